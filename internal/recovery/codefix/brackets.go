package codefix

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// This file adds items to blocks, objects and lists, and removes them, in the layout that the text has.

// span is the text between two offsets.
type span struct{ from, to int }

func spanOf(r hcl.Range) span { return span{r.Start.Byte, r.End.Byte} }

// brackets is the inside of a block, an object or a list.
type brackets struct {
	span
	items []span
	// isBody is set for a block, which can have only one argument on a line. isList is set if a line break separates no items.
	isBody, isList bool
}

func (d *draft) bodyOf(b *hclsyntax.Block) brackets {
	out := brackets{span: span{b.OpenBraceRange.End.Byte, b.CloseBraceRange.Start.Byte}, isBody: true}
	for _, a := range b.Body.Attributes {
		out.items = append(out.items, spanOf(a.SrcRange))
	}
	for _, inner := range b.Body.Blocks {
		out.items = append(out.items, spanOf(inner.Range()))
	}
	slices.SortFunc(out.items, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	return out
}

// insideOf returns the brackets of an object or a list.
func insideOf(e hcl.Expression) brackets {
	out := brackets{span: span{e.Range().Start.Byte + 1, e.Range().End.Byte - 1}}
	switch e := e.(type) {
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			out.items = append(out.items, spanOf(hcl.RangeBetween(item.KeyExpr.Range(), item.ValueExpr.Range())))
		}
	case *hclsyntax.TupleConsExpr:
		for _, element := range e.Exprs {
			out.items = append(out.items, spanOf(element.Range()))
		}
		out.isList = true
	}
	return out
}

// marginIn returns the indentation of the items.
func (d *draft) marginIn(b brackets) string {
	for _, item := range b.items {
		if d.startsLine(item.from) {
			return d.marginAt(item.from)
		}
	}
	return d.marginAt(b.from) + d.unit
}

// afterComma returns the offset after the comma that follows an item, or the end of the item if none does.
func (d *draft) afterComma(item span) int {
	if rest, ok := strings.CutPrefix(strings.TrimLeft(d.text[item.to:], " \t"), ","); ok {
		return len(d.text) - len(rest)
	}
	return item.to
}

// afterComments returns the end of the line on which the comments after an offset end.
func (d *draft) afterComments(offset int) int {
	for {
		rest := strings.TrimLeft(d.text[offset:], " \t,")
		_, after, isClosed := strings.Cut(rest, "*/")
		if !strings.HasPrefix(rest, "/*") || !isClosed {
			return d.lineEnd(offset)
		}
		offset = len(d.text) - len(after)
	}
}

// insert adds an item at an index. The lines of text after the first are indented relative to that line. An empty line sets
// a nested block apart.
func (d *draft) insert(b brackets, index int, text string, isBlock bool) {
	margin := d.marginIn(b)
	hasLines := d.startsLine(b.to) && (index == len(b.items) || d.startsLine(b.items[index].from))
	switch {
	case hasLines:
		d.insertLine(b, index, indented(text, margin), isBlock)
	case b.isBody || len(b.items) == 0 && (!b.isList || strings.Contains(text, "\n")):
		lines := []string{text}
		if inside := strings.TrimSpace(d.text[b.from:b.to]); inside != "" && isBlock {
			lines = []string{inside, "", text}
		} else if inside != "" {
			lines = []string{inside, text}
		}
		lines[len(lines)-1] = strings.TrimPrefix(indented(text, margin), margin)
		for n, line := range lines {
			lines[n] = strings.TrimRight(margin+line, " \t")
		}
		d.splice(b.from, b.to, "\n"+strings.Join(lines, "\n")+"\n"+d.marginAt(b.from))
	case len(b.items) == 0:
		d.splice(b.to, b.to, text)
	case index == 0:
		d.splice(b.items[0].from, b.items[0].from, d.continued(b.items[0].from, text)+", ")
	default:
		at := b.items[index-1].to
		d.splice(at, at, ", "+d.continued(at, text))
	}
}

// continued indents the lines of a text after the first, for a text that starts at an offset.
func (d *draft) continued(offset int, text string) string {
	return strings.TrimPrefix(indented(text, d.marginAt(offset)), d.marginAt(offset))
}

// insertLine is insert for brackets whose items have their own lines.
func (d *draft) insertLine(b brackets, index int, text string, isBlock bool) {
	if index == 0 {
		if b.isList {
			text += ","
		} else if len(b.items) > 0 && b.isBody {
			text += "\n" // what follows is a block
		}
		at := d.afterComments(b.from)
		d.splice(at, at, "\n"+text)
		return
	}
	previous := b.items[index-1]
	at, hasComma := d.afterComments(previous.to), d.afterComma(previous) > previous.to
	if isBlock {
		text = "\n" + text
	}
	between := d.text[previous.to:at]
	if hasComma {
		text += ","
	} else if b.isList {
		between = "," + between
	}
	d.splice(previous.to, at, between+"\n"+text)
}

// remove removes an item. A comment on its line stays.
func (d *draft) remove(b brackets, index int) {
	item := b.items[index]
	from, to := item.from, d.afterComma(item)
	rest := strings.TrimLeft(d.text[to:d.lineEnd(to)], " \t")
	switch {
	case len(b.items) == 1 && strings.TrimSpace(d.text[b.from:from]+d.text[to:b.to]) == "" && (!b.isBody || !d.startsLine(from)):
		from, to = b.from, b.to
	case d.startsLine(from) && rest == "":
		from, to = d.lineStart(from), to+strings.IndexByte(d.text[to:], '\n')+1
		before, after := strings.TrimRight(d.text[:from], " \t\r\n"), strings.TrimLeft(d.text[to:], " \t")
		isEmptyBefore, isEmptyAfter := strings.HasSuffix(d.text[:from], "\n\n"), strings.HasPrefix(after, "\n")
		if isEmptyBefore && (isEmptyAfter || len(d.text)-len(after) == b.to) {
			from--
		} else if isEmptyAfter && len(before) == b.from {
			to = len(d.text) - len(after) + 1
		}
	case to == item.to && index > 0 && strings.Trim(d.text[b.items[index-1].to:from], " \t") == ",":
		from = b.items[index-1].to
	default:
		to = d.lineEnd(to) - len(rest)
	}
	d.splice(from, to, "")
}
