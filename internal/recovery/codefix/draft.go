package codefix

import (
	"bytes"
	"cmp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

// draft is a top-level block that is being edited. Its texts have "\n" at the ends of lines, unless the block mixes line endings.
type draft struct {
	// start and end are offsets in the file.
	start, end int
	source     string
	isCRLF     bool
	// text has all edits so far, and replacements only those for that scope.
	original, text, replacements string
	// block is the parsed text. isSpoiled is set if a part of an edit was left out because it would have made the text invalid.
	block     *hclsyntax.Block
	isSpoiled bool
	// unit is one level of indentation.
	unit string
}

// draftOf returns the draft of a top-level block of the file.
func (f *file) draftOf(b *hclsyntax.Block) *draft {
	start, end := b.Range().Start.Byte, b.Range().End.Byte
	if d := f.drafts[start]; d != nil {
		return d
	}
	d := &draft{start: len(bytes.TrimRight(f.source[:start], " \t")), end: end}
	d.source = string(f.source[d.start:end])
	sample := d.source
	if !strings.Contains(sample, "\n") {
		sample = string(f.source)
	}
	d.original, d.isCRLF = d.source, strings.Contains(sample, "\n") && strings.Count(sample, "\n") == strings.Count(sample, "\r\n")
	if d.isCRLF {
		d.original = strings.ReplaceAll(d.source, "\r\n", "\n")
	}
	d.text = d.original
	d.setText(d.original)
	d.replacements, d.unit, f.drafts[start] = d.original, "  ", d
	if !d.isSpoiled {
		d.unit = cmp.Or(strings.TrimPrefix(d.marginIn(d.bodyOf(d.block)), d.marginAt(0)), d.unit)
	}
	return d
}

func (d *draft) setText(text string) {
	file, diags := hclsyntax.ParseConfig([]byte(text), "", hcl.InitialPos)
	if body, ok := file.Body.(*hclsyntax.Body); ok && !diags.HasErrors() && len(body.Blocks) == 1 {
		d.text, d.block = text, body.Blocks[0]
	} else {
		d.isSpoiled = true
	}
}

// splice replaces the text between two offsets.
func (d *draft) splice(from, to int, text string) { d.setText(d.text[:from] + text + d.text[to:]) }

// result returns the block with the edits of a scope. A block that was in canonical format is formatted again.
func (d *draft) result(scope Scope) string {
	text := d.text
	if scope == Replacements {
		text = d.replacements
	}
	if text == d.original {
		return d.source
	}
	if string(hclwrite.Format([]byte(d.original))) == d.original {
		text = string(hclwrite.Format([]byte(text)))
	}
	if d.isCRLF {
		return strings.ReplaceAll(text, "\n", "\r\n")
	}
	return text
}

func (d *draft) lineStart(offset int) int { return strings.LastIndexByte(d.text[:offset], '\n') + 1 }

// lineEnd returns the offset of the line break after an offset.
func (d *draft) lineEnd(offset int) int {
	rest, _, _ := strings.Cut(d.text[offset:], "\n")
	return offset + len(strings.TrimSuffix(rest, "\r"))
}

// marginAt returns the indentation of the line that has an offset.
func (d *draft) marginAt(offset int) string {
	line := d.text[d.lineStart(offset):]
	return line[:len(line)-len(strings.TrimLeft(line, " \t"))]
}

func (d *draft) startsLine(offset int) bool {
	return d.lineStart(offset)+len(d.marginAt(offset)) == offset
}
