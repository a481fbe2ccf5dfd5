package hcledit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
)

// nativeFile is the fileEditor for the native syntax. Its pieces are the top-level blocks and the text between them.
type nativeFile struct {
	pieces []*nativeBlock
}

// nativeBlock is a piece of a file: a top-level block, or the text between two.
type nativeBlock struct {
	// name is the block's type with its labels, such as "module.net"; it is "" between blocks.
	name           string
	original, text string
}

func openNative(text string) *nativeFile {
	f := &nativeFile{}
	at := 0
	cut := func(to int, name ...string) {
		f.pieces = append(f.pieces, &nativeBlock{strings.Join(name, "."), text[at:to], text[at:to]})
		at = to
	}
	for _, b := range bodyOf(text).Blocks {
		cut(b.TypeRange.Start.Byte)
		cut(b.CloseBraceRange.End.Byte, append([]string{b.Type}, b.Labels...)...)
	}
	cut(len(text))
	return f
}

// bodyOf parses text. Invalid text gives an empty body; File.Result reports the error before anything is written.
func bodyOf(text string) *hclsyntax.Body {
	file, diags := hclsyntax.ParseConfig([]byte(text), "", hcl.InitialPos)
	if body, ok := file.Body.(*hclsyntax.Body); ok && !diags.HasErrors() {
		return body
	}
	return &hclsyntax.Body{}
}

// text returns the whole file. An edited block that original in canonical format is formatted again.
func (f *nativeFile) text() string {
	var out strings.Builder
	for _, p := range f.pieces {
		if p.text != p.original && string(hclwrite.Format([]byte(p.original))) == p.original {
			p.text = string(hclwrite.Format([]byte(p.text)))
		}
		out.WriteString(p.text)
	}
	return out.String()
}

func (f *nativeFile) Blocks() map[string][]Block {
	out := map[string][]Block{}
	for _, b := range f.pieces {
		out[b.name] = append(out[b.name], b)
	}
	return out
}

func (f *nativeFile) AddVariable(name string) {
	f.add("variable", fmt.Sprintf("variable %q {\n  type = string\n}\n", name))
}

func (f *nativeFile) AddRequirement(name, source string) {
	b := &nativeBlock{text: "terraform {\n}"}
	b.Require(name, source)
	f.add("terraform", b.text+"\n")
}

// lineEnd returns the offset after the newline of the line that contains offset.
func lineEnd(text string, offset int) int {
	if n := strings.IndexByte(text[offset:], '\n'); n >= 0 {
		return offset + n + 1
	}
	return len(text)
}

// add inserts a new block after the last one of its type, or at the end.
func (f *nativeFile) add(kind, text string) {
	into := f.pieces[len(f.pieces)-1]
	at := len(into.text)
	for n, p := range f.pieces {
		if p.is(kind) {
			into = f.pieces[n+1]
			at = lineEnd(into.text, 0)
		}
	}
	before := into.text[:at]
	switch {
	case len(f.pieces) == 1 && before == "":
	case strings.HasSuffix(before, "\n"):
		before += "\n"
	default:
		before += "\n\n"
	}
	into.text = before + text + into.text[at:]
}

func (b *nativeBlock) is(kind string) bool { return strings.HasPrefix(b.name+".", kind+".") }

// parsed parses the current text of the block.
func (b *nativeBlock) parsed() *hclsyntax.Block {
	if body := bodyOf(b.text); len(body.Blocks) == 1 {
		return body.Blocks[0]
	}
	return &hclsyntax.Block{Body: &hclsyntax.Body{}}
}

// Argument returns the text of an argument's expression, or "" if it is not set.
func (b *nativeBlock) Argument(name string) string {
	a := b.parsed().Body.Attributes[name]
	if a == nil {
		return ""
	}
	return string(a.Expr.Range().SliceBytes([]byte(b.text)))
}

// Replace sets the expression of an existing argument.
func (b *nativeBlock) Replace(name, expr string) {
	at := b.parsed().Body.Attributes[name].Expr.Range()
	if strings.HasSuffix(b.text[at.Start.Byte:at.End.Byte], "\n") { // a heredoc
		expr += "\n"
	}
	b.text = b.text[:at.Start.Byte] + expr + b.text[at.End.Byte:]
}

// Remove removes an argument and its line.
func (b *nativeBlock) Remove(name string) {
	b.expand()
	at := b.parsed().Body.Attributes[name].SrcRange
	b.text = b.text[:strings.LastIndexByte(b.text[:at.Start.Byte], '\n')+1] + b.text[lineEnd(b.text, at.End.Byte-1):]
}

// Insert aligns the arguments to the first name, and adds an empty line after them.
func (b *nativeBlock) Insert(args []Argument, after ...string) {
	var lines strings.Builder
	for _, a := range args {
		fmt.Fprintf(&lines, "  %-*s = %s\n", len(args[0].Name), a.Name, a.Expr)
	}
	b.expand()
	block := b.parsed()
	at := block.OpenBraceRange.End.Byte
	for _, name := range after {
		if a := block.Body.Attributes[name]; a != nil {
			at = max(at, a.SrcRange.End.Byte)
		}
	}
	at = lineEnd(b.text, at-1) // a heredoc ends after its newline
	if rest := strings.TrimLeft(b.text[at:], " \t"); rest[0] != '\n' && rest[0] != '}' {
		lines.WriteString("\n")
	}
	b.text = b.text[:at] + lines.String() + b.text[at:]
}

// expand puts the braces of a single-line block on lines of their own.
func (b *nativeBlock) expand() {
	if block := b.parsed(); !strings.Contains(b.text, "\n") {
		open, closed := block.OpenBraceRange.End.Byte, block.CloseBraceRange.Start.Byte
		inside := strings.TrimSpace(b.text[open:closed])
		if inside != "" {
			inside = "  " + inside + "\n"
		}
		b.text = b.text[:open] + "\n" + inside + b.text[closed:]
	}
}

func (b *nativeBlock) RemoveLeadingEmptyLine() {
	header, body, _ := strings.Cut(b.text, "\n")
	b.text = header + "\n" + strings.TrimPrefix(body, "\n")
}

func (b *nativeBlock) HasRequirements() bool {
	return slices.ContainsFunc(b.parsed().Body.Blocks, func(b *hclsyntax.Block) bool { return b.Type == requiredProviders })
}

func (b *nativeBlock) Require(name, source string) {
	b.expand()
	file, diags := hclwrite.ParseConfig([]byte(b.text), "", hcl.InitialPos)
	if diags.HasErrors() {
		return // it parsed before, so this cannot happen
	}
	settings := file.Body().Blocks()[0].Body()
	required := settings.FirstMatchingBlock(requiredProviders, nil)
	if required == nil {
		required = settings.AppendNewBlock(requiredProviders, nil)
	}
	required.Body().SetAttributeValue(name, cty.ObjectVal(map[string]cty.Value{"source": cty.StringVal(source)}))
	b.text = strings.TrimSuffix(string(file.Bytes()), "\n")
}
