package codefix

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file gives one value of a block its live value.

// obstacle is a sentence that says why a value is not edited.
type obstacle string

func (o obstacle) Error() string { return string(o) }

const (
	// notLiteral needs no sentence, because the advice names the expression.
	notLiteral obstacle = ""
	notExact   obstacle = "The value cannot be written exactly."
)

// onlyDefault is for an argument that neither the code nor the resource has, but to which the provider gives a default.
func onlyDefault(typeName string) obstacle {
	return obstacle(report.Capitalized(report.Service(typeName)) + " has no value for it, and the provider's default applies.")
}

// cursor is a place in a draft. It finds its node anew after each edit.
type cursor struct {
	d        *draft
	typeName string
	shape    *report.Shape
	// parent is nil for the top-level block. name is "" for the element at index.
	parent *cursor
	name   string
	index  int
}

func (c *cursor) node() node {
	switch {
	case c.parent == nil:
		return node{block: c.d.block}
	case c.name != "":
		return c.parent.node().field(c.name)
	}
	if elements := c.parent.node().elements(); c.index < len(elements) {
		return elements[c.index]
	}
	return node{}
}

func (c *cursor) field(name string) *cursor {
	return &cursor{d: c.d, typeName: c.typeName, shape: shapeIn(c.shape, name), parent: c, name: name}
}

func (c *cursor) element(index int) *cursor {
	return &cursor{d: c.d, typeName: c.typeName, shape: c.shape, parent: c, index: index}
}

// edit makes a change in a draft. After an obstacle, the draft may have a part of the change.
func (d *draft) edit(c *change) error {
	if d.isSpoiled {
		return notExact
	}
	top := &cursor{d: d, typeName: c.of.Type, shape: &report.Shape{Fields: map[string]*report.Shape{c.Argument: c.Shape}}}
	err := top.field(c.Argument).descend(c, 0)
	if d.isSpoiled {
		return notExact
	}
	if c.Replaces {
		d.replacements = d.text
	}
	return err
}

// descend follows the steps of a change, of which depth are done, and edits what is at their end.
func (c *cursor) descend(to *change, depth int) error {
	part, n := to.parts[0], c.node()
	configured, live := valueAt(to.Configured, part.Steps[:depth]), valueAt(to.Live, part.Steps[:depth])
	rest := part.Steps[depth:]
	_, isDocument := live.(string) // or, in a policy, a list of one element
	switch {
	case c.shape.IsReadOnly:
		return obstacle("The provider computes " + c.name + ", so the code cannot set it.")
	case len(rest) == 0 && !part.Member && to.Argument == tagsArgument && depth == 0: // the live value includes default tags
		return notLiteral
	case len(rest) == 0 && !part.Member:
		return c.set(part.Configured, part.Live)
	case isDocument && (!n.exists() || n.expr != nil && n.isLiteral()):
		return c.set(configured, live)
	case len(rest) == 0:
		surplus, missing := to.members()
		return c.setMembers(configured, report.Content(live), surplus, missing)
	case rest[0].Name == "" || rest[0].Label != "":
		if index := n.indexOf(rest[0]); index >= 0 {
			return c.element(index).descend(to, depth+1)
		}
		return notLiteral
	case n.block != nil || n.object() != nil:
		return c.field(rest[0].Name).descend(to, depth+1)
	case len(rest) == 1 && !part.Member && isEmpty(configured) && part.Live != nil && !c.shape.IsBlock && c.shape.Fields == nil:
		return c.set(nil, map[string]any{rest[0].Name: part.Live})
	}
	return notLiteral
}

// set replaces, adds or removes a whole value.
func (c *cursor) set(configured, live any) error {
	n, outer := c.node(), c.parent.node()
	// An argument for which AWS has no value is empty in a state, and many arguments reject "". In a map, "" is a value.
	isArgument := c.name != "" && (outer.block != nil || c.parent.shape.Fields != nil)
	isUnset := live == nil || isArgument && live == "" || outer.block != nil && isEmpty(live) && !c.shape.IsComputed
	switch {
	case isMasked(live):
		return obstacle("Other parts of the value may be secret.")
	case !survivesWriting(live):
		return notExact
	case n.isBlocks() || c.shape.IsBlock:
		return notLiteral
	case !n.exists() && !isZero(configured), n.exists() && !n.isLiteral():
		return notLiteral
	case isUnset && hasDefaultLabel(c.typeName, c.name):
		return obstacle("Without the argument, the provider writes a text of its own.")
	case isUnset && !n.exists():
		return onlyDefault(c.typeName)
	case !n.exists():
		return c.add(live)
	case isUnset && c.shape.IsRequired:
		return obstacle("The argument is required.")
	case isUnset && c.name != "" && c.isRemovable():
		return c.remove()
	case isUnset:
		return c.replace(nil)
	}
	return c.replace(live)
}

// isRemovable is false for an attribute of an object whose type requires all attributes.
func (c *cursor) isRemovable() bool {
	return c.parent.node().block != nil || c.parent.shape.Fields == nil
}

func (c *cursor) replace(live any) error {
	at := spanOf(unwrap(c.node().expr).Range())
	old := c.d.text[at.from:at.to]
	if document, isText := live.(string); isText && strings.HasPrefix(old, "<<") && json.Valid([]byte(document)) {
		return c.replaceHeredoc(at, document)
	}
	tokens, _ := hclsyntax.LexExpression([]byte(old), "", c.node().at.Start) // it has been parsed
	if slices.ContainsFunc(tokens, func(t hclsyntax.Token) bool { return t.Type == hclsyntax.TokenComment }) {
		return obstacle("An edit would lose the comments in the value.")
	}
	c.d.splice(at.from, at.to, c.d.continued(at.from, expression(live, c.d.unit)))
	return nil
}

// replaceHeredoc writes a JSON document between the markers of a heredoc.
func (c *cursor) replaceHeredoc(at span, document string) error {
	if old, _ := literalOf(c.node().expr); report.IsSame(old, document) { // an earlier part of the same document has been edited
		return nil
	}
	from, to := at.from+strings.IndexByte(c.d.text[at.from:], '\n')+1, c.d.lineStart(at.to)
	margin, unit := c.d.marginAt(from), c.d.unit
	if second := from + strings.IndexByte(c.d.text[from:], '\n') + 1; second < to {
		unit = cmp.Or(strings.TrimPrefix(c.d.marginAt(second), margin), unit)
	}
	var text bytes.Buffer
	if json.Indent(&text, []byte(strings.TrimSpace(document)), margin, unit) != nil {
		return notExact
	}
	c.d.splice(from, to, margin+strings.NewReplacer("${", "$${", "%{", "%%{").Replace(text.String())+"\n")
	if n := c.node(); n.expr != nil {
		if again, _ := literalOf(n.expr); report.IsSame(again, document) {
			return nil
		}
	}
	return notExact
}

// checkConflicts returns an obstacle if the block has an argument that excludes the cursor's.
func (c *cursor) checkConflicts() error {
	outer := c.parent.node()
	for _, other := range outer.names() {
		if outer.block != nil && conflict(c.name, other) {
			return conflictWith(other)
		}
	}
	return nil
}

func conflictWith(argument string) obstacle {
	return obstacle("It conflicts with " + argument + ", which must then be removed.")
}

// add writes an argument after the last one before any nested block, or a key at the end of its object.
func (c *cursor) add(live any) error {
	if err := c.checkConflicts(); err != nil {
		return err
	}
	outer := c.parent.node()
	if outer.block == nil {
		object := outer.object()
		if object == nil {
			return notLiteral
		}
		inside, key, unit := insideOf(object), keyText(c.name), c.d.unit
		if count := len(inside.items); count > 0 && c.d.text[inside.items[count-1].from] == '"' {
			key = quote(c.name)
		}
		if len(inside.items) > 0 && !c.d.startsLine(inside.to) {
			unit = ""
		}
		c.d.insert(inside, len(inside.items), key+" = "+expression(live, unit), false)
		return nil
	}
	inside, index := c.d.bodyOf(outer.block), 0
	for n, item := range inside.items {
		name, isArgument := argumentAt(outer.block, item)
		if !isArgument && index > 0 {
			break
		}
		// By convention the tags and depends_on come last.
		if isLast := name == tagsArgument || name == "depends_on" || name == "tags_all"; isArgument && (!isLast || index == 0) {
			index = n + 1
		}
	}
	c.d.insert(inside, index, c.name+" = "+expression(live, c.d.unit), false)
	return nil
}

func argumentAt(b *hclsyntax.Block, item span) (string, bool) {
	for name, a := range b.Body.Attributes {
		if a.SrcRange.Start.Byte == item.from {
			return name, true
		}
	}
	return "", false
}

// remove removes an argument, a key, a nested block or an element.
func (c *cursor) remove() error {
	n, outer := c.node(), c.parent.node()
	if n.block != nil {
		outer = c.parent.parent.node()
	}
	var inside brackets
	if outer.block != nil {
		inside = c.d.bodyOf(outer.block)
	} else if content, isPartial := outer.content(); content != nil && !isPartial {
		inside = insideOf(content)
	}
	index := slices.IndexFunc(inside.items, func(item span) bool { return item.from == n.at.Start.Byte })
	if index < 0 || !n.isLiteral() {
		return notLiteral
	}
	c.d.remove(inside, index)
	return nil
}

// setFields gives a block or an object the live values of its counterpart.
func (c *cursor) setFields(configured, live map[string]any) error {
	all := maps.Clone(configured)
	maps.Copy(all, live)
	names := slices.Sorted(maps.Keys(all))
	slices.SortStableFunc(names, func(a, b string) int { return trueFirst(isEmpty(live[a]), isEmpty(live[b])) })
	for _, name := range names {
		inner, was, is := c.field(name), configured[name], live[name]
		isWritten := inner.node().exists()
		var err error
		switch _, isList := is.([]any); {
		case report.IsSame(was, is), inner.shape.IsReadOnly, inner.shape.IsComputed && !isWritten:
		case isList && (inner.shape.IsBlock || isWritten && !isEmpty(is)):
			err = inner.setMembers(was, is, without(was, is), without(is, was))
		case fieldsOf(was) != nil && fieldsOf(is) != nil && inner.node().object() != nil:
			err = inner.setFields(fieldsOf(was), fieldsOf(is))
		case !isWritten && c.node().block != nil: // the configured value is the provider's default
			err = inner.set(nil, is)
		default:
			err = inner.set(was, is)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
