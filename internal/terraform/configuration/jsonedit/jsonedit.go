// Package jsonedit edits files in HCL's JSON syntax. It splices text at the positions that the parser reports, so order
// and white space are kept, and new properties follow the layout of their neighbors.
package jsonedit

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	hcljson "github.com/hashicorp/hcl/v2/json"
)

// Document is a JSON file, or the body of a block in one. Lines end in "\n".
type Document struct {
	Text string
	// indent is that of the line on which Text starts, and unit one level of indentation, or "" in a one-line file.
	indent, unit string
}

// New returns the document of a valid JSON file.
func New(text string) *Document {
	d := &Document{Text: text}
	if _, rest, ok := strings.Cut(strings.TrimSpace(text), "\n"); ok {
		d.unit = cmp.Or(leadingSpace(rest), "  ")
	}
	return d
}

// Block is the position of a block's body in a file, with a copy that can be edited on its own.
type Block struct {
	// Path is the block's type, followed by its labels.
	Path       []string
	Start, End int
	Body       *Document
}

// Blocks returns, in order, the blocks of the given types, each of which maps to its number of labels.
func (d *Document) Blocks(labels map[string]int) []Block {
	var out []Block
	var visit func(hcl.Expression, []string)
	visit = func(e hcl.Expression, path []string) {
		for _, object := range objects(e) {
			if len(path) > 0 && len(path) > labels[path[0]] {
				body := &Document{Text: d.Text[start(object):end(object)], indent: d.indentAt(start(object)), unit: d.unit}
				out = append(out, Block{path, start(object), end(object), body})
				continue
			}
			for _, p := range properties(object) {
				if _, wanted := labels[nameOf(p)]; wanted || len(path) > 0 {
					visit(p.Value, append(slices.Clone(path), nameOf(p)))
				}
			}
		}
	}
	visit(d.root(), nil)
	return out
}

// Argument returns an argument of a block body as an expression in the native syntax, or "" if it is not set.
func (d *Document) Argument(name string) string {
	if all, n := d.find(name); n >= 0 {
		return d.toNative(all[n].Value)
	}
	return ""
}

// Replace sets an existing argument to an expression in the native syntax.
func (d *Document) Replace(name, expr string) {
	all, n := d.find(name)
	d.splice(start(all[n].Value), end(all[n].Value), fromNative(expr))
}

// Remove deletes an existing argument.
func (d *Document) Remove(name string) {
	switch all, n := d.find(name); {
	case len(all) == 1:
		d.Text = "{}"
	case n == len(all)-1:
		d.splice(end(all[n-1].Value), end(all[n].Value), "")
	default:
		d.splice(start(all[n].Key), start(all[n+1].Key), "")
	}
}

// Insert adds an argument with an expression in the native syntax, and the objects on its path that are missing. The
// new property follows the last of those named in after, or else comes first.
func (d *Document) Insert(path []string, expr string, after ...string) {
	found := objects(d.root())
	if len(found) == 0 { // a file may be an empty array
		d.Text = "{}\n"
		found = objects(d.root())
	}
	for len(path) > 1 {
		var next []hcl.Expression
		for _, object := range found {
			for _, p := range properties(object) {
				if nameOf(p) == path[0] {
					next = append(next, objects(p.Value)...)
				}
			}
		}
		if len(next) == 0 {
			break
		}
		found, path = next, path[1:]
	}
	d.insertInto(found[0], path, fromNative(expr), after)
}

func (d *Document) insertInto(object hcl.Expression, path []string, value string, after []string) {
	all := properties(object)
	if len(all) == 0 {
		gap := " "
		if d.unit != "" {
			gap = "\n" + d.indentAt(start(object))
		}
		d.splice(start(object), end(object), d.nested(path, value, ": ", gap))
		return
	}
	colon, gap := d.Text[end(all[0].Key):start(all[0].Value)], d.Text[start(object)+1:start(all[0].Key)]
	if len(all) > 1 {
		_, gap, _ = strings.Cut(d.Text[end(all[0].Value):start(all[1].Key)], ",")
	} else if !strings.Contains(gap, "\n") {
		_, gap, _ = strings.Cut(colon, ":")
	}
	property := quote(path[0]) + colon + d.nested(path[1:], value, colon, gap)
	for _, p := range slices.Backward(all) {
		if slices.Contains(after, nameOf(p)) {
			d.splice(end(p.Value), end(p.Value), ","+gap+property)
			return
		}
	}
	d.splice(start(all[0].Key), start(all[0].Key), property+","+gap)
}

// nested wraps a value in one object for each name. gap is the white space before the property that gets the result.
func (d *Document) nested(names []string, value, colon, gap string) string {
	if len(names) == 0 {
		return value
	}
	var inner, outer string
	if at := strings.LastIndexByte(gap, '\n'); at >= 0 {
		inner, outer = gap[at:]+d.unit, gap[at:]
	}
	return "{" + inner + quote(names[0]) + colon + d.nested(names[1:], value, colon, inner) + outer + "}"
}

func (d *Document) root() hcl.Expression {
	e, _ := hcljson.ParseExpression([]byte(d.Text), "") // the text was valid, and edits keep it so
	return e
}

// find returns the properties of a block body and the index of one, or -1.
func (d *Document) find(name string) ([]hcl.KeyValuePair, int) {
	all := properties(d.root())
	return all, slices.IndexFunc(all, func(p hcl.KeyValuePair) bool { return nameOf(p) == name })
}

func (d *Document) splice(from, to int, text string) { d.Text = d.Text[:from] + text + d.Text[to:] }

func (d *Document) indentAt(offset int) string {
	if d.unit != "" {
		if at := strings.LastIndexByte(d.Text[:offset], '\n'); at >= 0 {
			return leadingSpace(d.Text[at+1:])
		}
	}
	return d.indent
}

func leadingSpace(text string) string { return text[:len(text)-len(strings.TrimLeft(text, " \t"))] }

// objects returns an object itself, or the objects in an array. HCL accepts both at every level of a block.
func objects(e hcl.Expression) []hcl.Expression {
	all, _ := hcl.ExprList(e)
	return slices.DeleteFunc(append(all, e), func(e hcl.Expression) bool { return properties(e) == nil })
}

// properties returns nil for anything but an object.
func properties(e hcl.Expression) []hcl.KeyValuePair {
	all, _ := hcl.ExprMap(e)
	return all
}

func nameOf(p hcl.KeyValuePair) string { return stringOf(p.Key) }

func stringOf(e hcl.Expression) string {
	v, _ := e.Value(nil) // without a context a string is literal
	return v.AsString()
}

func start(e hcl.Expression) int { return e.Range().Start.Byte }

func end(e hcl.Expression) int { return e.Range().End.Byte }
