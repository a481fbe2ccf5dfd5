package command

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
)

// This file changes blocks in the text of a file, and leaves the rest of it as it is: comments, order and layout.

// nativeFile is the fileEditor for the native syntax. Its pieces are the top-level blocks and the text between them.
type nativeFile struct {
	pieces []*sourceBlock
}

// sourceBlock is a piece of a file, whose text may change.
type sourceBlock struct {
	// name is the block's type with its labels, such as "module.net"; "" for what is no block.
	name      string
	was, text string
}

func openNative(text string) *nativeFile {
	f := &nativeFile{}
	at := 0
	cut := func(to int, name ...string) {
		f.pieces = append(f.pieces, &sourceBlock{strings.Join(name, "."), text[at:to], text[at:to]})
		at = to
	}
	for _, b := range bodyOf(text).Blocks {
		cut(b.TypeRange.Start.Byte)
		cut(b.CloseBraceRange.End.Byte, append([]string{b.Type}, b.Labels...)...)
	}
	cut(len(text))
	return f
}

// bodyOf reads a text. One that cannot be read is empty, and is found out before it is written.
func bodyOf(text string) *hclsyntax.Body {
	file, diags := hclsyntax.ParseConfig([]byte(text), "", hcl.InitialPos)
	if body, ok := file.Body.(*hclsyntax.Body); ok && !diags.HasErrors() {
		return body
	}
	return &hclsyntax.Body{}
}

// text is that of the whole file. A block that was formatted as the tools do it is so afterwards.
func (f *nativeFile) text() string {
	var out strings.Builder
	for _, p := range f.pieces {
		if p.text != p.was && string(hclwrite.Format([]byte(p.was))) == p.was {
			p.text = string(hclwrite.Format([]byte(p.text)))
		}
		out.WriteString(p.text)
	}
	return out.String()
}

func (f *nativeFile) blocks() map[string][]blockEditor {
	out := map[string][]blockEditor{}
	for _, b := range f.pieces {
		out[b.name] = append(out[b.name], b)
	}
	return out
}

func (f *nativeFile) addVariable(name string) {
	f.add("variable", fmt.Sprintf("variable %q {\n  type = string\n}\n", name))
}

func (f *nativeFile) addRequirement(name, source string) {
	b := &sourceBlock{text: "terraform {\n}"}
	b.require(name, source)
	f.add("terraform", b.text+"\n")
}

// lineEnd is where the line ends on which an offset lies, behind its newline.
func lineEnd(text string, offset int) int {
	if n := strings.IndexByte(text[offset:], '\n'); n >= 0 {
		return offset + n + 1
	}
	return len(text)
}

// add puts a new block behind the last one of its kind, or at the end.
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

func (b *sourceBlock) is(kind string) bool { return strings.HasPrefix(b.name+".", kind+".") }

// parsed is the block as it is now.
func (b *sourceBlock) parsed() *hclsyntax.Block {
	if body := bodyOf(b.text); len(body.Blocks) == 1 {
		return body.Blocks[0]
	}
	return &hclsyntax.Block{Body: &hclsyntax.Body{}}
}

// argument is the text of an argument's expression; "" where the block has none.
func (b *sourceBlock) argument(name string) string {
	a := b.parsed().Body.Attributes[name]
	if a == nil {
		return ""
	}
	return string(a.Expr.Range().SliceBytes([]byte(b.text)))
}

// replace gives an argument that the block has another expression.
func (b *sourceBlock) replace(name, expr string) {
	at := b.parsed().Body.Attributes[name].Expr.Range()
	if strings.HasSuffix(b.text[at.Start.Byte:at.End.Byte], "\n") { // a heredoc
		expr += "\n"
	}
	b.text = b.text[:at.Start.Byte] + expr + b.text[at.End.Byte:]
}

// remove takes an argument away, with its line.
func (b *sourceBlock) remove(name string) {
	b.lengthen()
	at := b.parsed().Body.Attributes[name].SrcRange
	b.text = b.text[:strings.LastIndexByte(b.text[:at.Start.Byte], '\n')+1] + b.text[lineEnd(b.text, at.End.Byte-1):]
}

// insert adds arguments, the longest name first, behind the last of those that are named, or at the top, and an empty line behind them.
func (b *sourceBlock) insert(args []argument, after ...string) {
	var lines strings.Builder
	for _, a := range args {
		fmt.Fprintf(&lines, "  %-*s = %s\n", len(args[0].name), a.name, a.expr)
	}
	b.lengthen()
	now := b.parsed()
	at := now.OpenBraceRange.End.Byte
	for _, name := range after {
		if a := now.Body.Attributes[name]; a != nil {
			at = max(at, a.SrcRange.End.Byte)
		}
	}
	at = lineEnd(b.text, at-1) // a heredoc ends behind its newline
	if rest := strings.TrimLeft(b.text[at:], " \t"); rest[0] != '\n' && rest[0] != '}' {
		lines.WriteString("\n")
	}
	b.text = b.text[:at] + lines.String() + b.text[at:]
}

// lengthen gives a block that stands on one line a line for its braces each.
func (b *sourceBlock) lengthen() {
	if now := b.parsed(); !strings.Contains(b.text, "\n") {
		open, closed := now.OpenBraceRange.End.Byte, now.CloseBraceRange.Start.Byte
		inside := strings.TrimSpace(b.text[open:closed])
		if inside != "" {
			inside = "  " + inside + "\n"
		}
		b.text = b.text[:open] + "\n" + inside + b.text[closed:]
	}
}

func (b *sourceBlock) hasRequirements() bool {
	return slices.ContainsFunc(b.parsed().Body.Blocks, func(b *hclsyntax.Block) bool { return b.Type == requiredProviders })
}

func (b *sourceBlock) require(name, source string) {
	b.lengthen()
	file, diags := hclwrite.ParseConfig([]byte(b.text), "", hcl.InitialPos)
	if diags.HasErrors() {
		return // it parsed before, so that this does not happen
	}
	settings := file.Body().Blocks()[0].Body()
	required := settings.FirstMatchingBlock(requiredProviders, nil)
	if required == nil {
		required = settings.AppendNewBlock(requiredProviders, nil)
	}
	required.Body().SetAttributeValue(name, cty.ObjectVal(map[string]cty.Value{"source": cty.StringVal(source)}))
	b.text = strings.TrimSuffix(string(file.Bytes()), "\n")
}
