package hcledit

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// NestedList names an argument of a nested block without labels.
type NestedList struct{ Block, Argument string }

// nested returns the nested block of a type, or nil if there is none. ok is false for several, and for a dynamic one.
func (b *nativeBlock) nested(typ string) (found *hclsyntax.Block, ok bool) {
	for _, nested := range b.parsed().Body.Blocks {
		if nested.Type == typ && found != nil || nested.Type == "dynamic" && slices.Contains(nested.Labels, typ) {
			return nil, false
		} else if nested.Type == typ {
			found = nested
		}
	}
	return found, true
}

func (b *nativeBlock) splice(from, to int, text string) { b.text = b.text[:from] + text + b.text[to:] }

func (b *nativeBlock) AddElement(l NestedList, element string) bool {
	nested, ok := b.nested(l.Block)
	quoted := strconv.Quote(element)
	line := fmt.Sprintf("    %s = [%s]\n", l.Argument, quoted)
	switch {
	case !ok:
		return false
	case nested == nil:
		b.expand()
		block, text := b.parsed(), fmt.Sprintf("  %s {\n%s  }\n", l.Block, line)
		if len(block.Body.Attributes)+len(block.Body.Blocks) > 0 {
			text = "\n" + text
		}
		at := strings.LastIndexByte(b.text, '\n') + 1
		b.splice(at, at, text)
	case nested.Body.Attributes[l.Argument] == nil:
		open, closed := nested.OpenBraceRange.End.Byte, nested.CloseBraceRange.Start.Byte
		if inside := b.text[open:closed]; strings.Contains(inside, "\n") {
			b.splice(lineEnd(b.text, open), lineEnd(b.text, open), line)
		} else if inside = strings.TrimSpace(inside); inside == "" {
			b.splice(open, closed, "\n"+line+"  ")
		} else {
			b.splice(open, closed, "\n"+line+"    "+inside+"\n  ")
		}
	default:
		list, ok := nested.Body.Attributes[l.Argument].Expr.(*hclsyntax.TupleConsExpr)
		if !ok {
			return false
		}
		at := list.OpenRange.End.Byte
		if len(list.Exprs) > 0 {
			at, quoted = list.Exprs[len(list.Exprs)-1].Range().End.Byte, ", "+quoted
		}
		b.splice(at, at, quoted)
	}
	return true
}

func (b *nativeBlock) RemoveElement(l NestedList, element string) bool {
	nested, _ := b.nested(l.Block)
	if nested == nil || nested.Body.Attributes[l.Argument] == nil {
		return false
	}
	argument := nested.Body.Attributes[l.Argument]
	list, ok := argument.Expr.(*hclsyntax.TupleConsExpr)
	if !ok {
		return false
	}
	i := slices.IndexFunc(list.Exprs, func(e hclsyntax.Expression) bool {
		value, _ := e.Value(nil) // unknown for a reference
		return value.RawEquals(cty.StringVal(element))
	})
	lineStart := func(offset int) int { return strings.LastIndexByte(b.text[:offset], '\n') + 1 }
	switch {
	case i < 0:
		return false
	case i > 0:
		b.splice(list.Exprs[i-1].Range().End.Byte, list.Exprs[i].Range().End.Byte, "")
	case len(list.Exprs) > 1:
		b.splice(list.Exprs[0].Range().Start.Byte, list.Exprs[1].Range().Start.Byte, "")
	case len(nested.Body.Attributes) > 1:
		b.splice(lineStart(argument.SrcRange.Start.Byte), lineEnd(b.text, argument.SrcRange.End.Byte), "")
	default:
		from := lineStart(nested.TypeRange.Start.Byte)
		if strings.HasSuffix(b.text[:from], "\n\n") {
			from--
		}
		b.splice(from, lineEnd(b.text, nested.CloseBraceRange.End.Byte), "")
	}
	return true
}

func (b jsonBlock) AddElement(l NestedList, element string) bool {
	if b.Argument(l.Block) != "" || b.Argument("dynamic") != "" {
		return false
	}
	b.body.Insert([]string{l.Block, l.Argument}, "["+strconv.Quote(element)+"]")
	return true
}

// RemoveElement removes only a block that has nothing else.
func (b jsonBlock) RemoveElement(l NestedList, element string) bool {
	var body map[string]any
	if json.Unmarshal([]byte(b.body.Text), &body) != nil {
		return false
	}
	nested, _ := body[l.Block].(map[string]any)
	asTemplate := "${[" + strconv.Quote(element) + "]}"
	if value := nested[l.Argument]; len(nested) != 1 || !reflect.DeepEqual(value, asTemplate) && !reflect.DeepEqual(value, []any{element}) {
		return false
	}
	b.Remove(l.Block)
	return true
}
