package configuration

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/gohcl"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// This file splits blocks into their parts. It leaves unexpected or duplicate content for the CLI to reject: a later
// version may accept it, and a valid configuration must stay readable.

func blocksOf(types ...string) *hcl.BodySchema {
	out := &hcl.BodySchema{}
	for _, t := range types {
		out.Blocks = append(out.Blocks, hcl.BlockHeaderSchema{Type: t, LabelNames: labels[t]})
	}
	return out
}

// labels are the label names of the block types that have labels.
var labels = map[string][]string{
	"provider": {"name"}, "variable": {"name"}, "output": {"name"}, "module": {"name"}, "check": {"name"}, "backend": {"type"},
	"resource": {"type", "name"}, "data": {"type", "name"}, "ephemeral": {"type", "name"}, "provisioner": {"type"},
	"action": {"type", "name"}, "dynamic": {"type"}, "state_store": {"type"}, "provider_meta": {"provider"},
}

var fileSchema = blocksOf("terraform", "provider", "variable", "locals", "output", "module", "resource", "data", "ephemeral", "moved", "removed", "import", "check", "action")

// nested are the nested blocks that the language defines, as opposed to a provider's schema.
var nested = map[string]*hcl.BodySchema{
	"terraform": blocksOf("required_providers", "backend", "cloud", "state_store"), "variable": blocksOf("validation"), "output": blocksOf("precondition"),
	"module": blocksOf("lifecycle", "_"), "resource": blocksOf("lifecycle", "provisioner", "connection", "_"), "data": blocksOf("lifecycle", "_"),
	"ephemeral": blocksOf("lifecycle"), "removed": blocksOf("lifecycle"), "check": blocksOf("data"),
}

// draft is a block that is not decoded yet, merged with its overrides.
type draft struct {
	*hcl.Block
	Arguments
	// lifecycle has the arguments of its lifecycle blocks, and conditions its validations and preconditions.
	lifecycle  hcl.Attributes
	conditions []Condition
	// nested are the nested blocks that the language defines, and blocks are the others.
	nested []*hcl.Block
	blocks []*hclsyntax.Block
	// inCheck is set for the data source of a check block.
	inCheck bool
}

type reader struct {
	m *Module
	// override is set in an override file.
	override bool
	drafts   map[string]*draft
	diags    hcl.Diagnostics
}

func (r *reader) add(diags hcl.Diagnostics) { r.diags = append(r.diags, diags...) }

func (r *reader) file(body hcl.Body) {
	r.m.files = append(r.m.files, body)
	content, _, diags := body.PartialContent(fileSchema)
	r.add(diags)
	for _, b := range content.Blocks {
		d := r.draft(b)
		switch b.Type {
		case "locals":
			for name, a := range d.Args {
				r.m.Locals[name] = a.Expr
			}
		case "terraform":
			r.terraform(d)
		case "moved":
			r.moved(d)
		case "removed":
			r.removed(d)
		case "import":
			if to := d.Args["to"]; to != nil {
				r.m.Imports = append(r.m.Imports, &Import{To: to.Expr, ForEach: d.take("for_each"), ID: cmp.Or(d.take("id"), d.take("identity"))})
			}
		case "check":
			for _, data := range d.nested {
				scoped := r.draft(data)
				scoped.inCheck = true
				r.declare(scoped)
			}
		default:
			r.declare(d)
		}
	}
}

// draft splits a block in either syntax into its parts.
func (r *reader) draft(b *hcl.Block) *draft {
	schema := cmp.Or(nested[b.Type], blocksOf())
	content, remain, _ := b.Body.PartialContent(schema)
	attrs, _ := remain.JustAttributes() // returns the attributes even with an error about nested blocks
	if attrs == nil {
		attrs = hcl.Attributes{}
	}
	d := &draft{Block: b, Arguments: Arguments{Args: attrs, own: maps.Clone(attrs)}, nested: content.Blocks, lifecycle: hcl.Attributes{}}
	d.bodies = bodies{b.Body}
	d.readNested(content.Blocks)
	for name, a := range attrs {
		if b.Type != "variable" && b.Type != "output" || name != "type" { // a type constraint looks like function calls
			r.m.expressions = append(r.m.expressions, a.Expr)
		}
	}
	if native, ok := b.Body.(*hclsyntax.Body); ok {
		for _, inner := range native.Blocks {
			// The visitor returns no diagnostics.
			_ = hclsyntax.VisitAll(inner.Body, func(n hclsyntax.Node) hcl.Diagnostics {
				if a, ok := n.(*hclsyntax.Attribute); ok {
					r.m.expressions = append(r.m.expressions, a.Expr)
				}
				return nil
			})
			if !slices.ContainsFunc(schema.Blocks, func(s hcl.BlockHeaderSchema) bool { return s.Type == inner.Type }) {
				d.blocks = append(d.blocks, inner)
			}
		}
	}
	return d
}

// readNested records the lifecycle arguments and the conditions in nested blocks.
func (d *draft) readNested(blocks []*hcl.Block) {
	for _, b := range blocks {
		content, remain, _ := b.Body.PartialContent(blocksOf("precondition"))
		attrs, _ := remain.JustAttributes()
		if condition, message := attrs["condition"], attrs["error_message"]; condition != nil && message != nil {
			d.conditions = append(d.conditions, Condition{condition.Expr, message.Expr})
		}
		if b.Type == "lifecycle" {
			maps.Copy(d.lifecycle, attrs)
			d.readNested(content.Blocks)
		}
	}
}

// declare stores a block by its labels. In an override file it merges the block into the original.
func (r *reader) declare(d *draft) {
	key := d.Type
	for _, label := range d.Labels {
		key += "." + label
	}
	if alias := d.Args["alias"]; d.Type == "provider" && alias != nil {
		key += "." + literal(alias.Expr)
	}
	old := r.drafts[key]
	if old == nil && r.override && (d.Type == "resource" || d.Type == "module") {
		r.m.UnmatchedOverrides = append(r.m.UnmatchedOverrides, d.DefRange)
		return
	}
	if old == nil || !r.override {
		r.drafts[key] = d
		return
	}
	old.bodies = append(old.bodies, d.Body)
	// An argument, a nested block and a dynamic block of one name all override each other.
	replaced := bodyExpressions(d.Body)
	maps.DeleteFunc(old.Args, func(name string, _ *hcl.Attribute) bool { return replaced[name] != nil })
	maps.Copy(old.Args, d.Args)
	maps.Copy(old.lifecycle, d.lifecycle)
	old.conditions = append(old.conditions, d.conditions...)
	old.blocks = slices.Concat(slices.DeleteFunc(old.blocks, func(b *hclsyntax.Block) bool {
		return replaced[b.Type] != nil || b.Type == "dynamic" && len(b.Labels) == 1 && replaced[b.Labels[0]] != nil
	}), d.blocks)
}

func (r *reader) finish() {
	for _, key := range sorted(r.drafts) {
		d, name := r.drafts[key], r.drafts[key].Labels[0]
		switch d.Type {
		case "action":
		case "variable":
			r.m.Variables[name], key = r.variable(d), "var."+name
		case "output":
			r.m.Outputs[name] = r.output(d)
		case "module":
			r.m.Calls[name] = r.call(d)
			continue
		case "provider":
			if alias := d.take("alias"); alias != nil {
				name += "." + literal(alias)
			}
			r.m.Configurations[name] = &Resource{Repeat: Repeat{ForEach: d.take("for_each")}, Arguments: d.Arguments, Type: name, Blocks: d.blocks, Range: d.DefRange}
		default:
			res := r.resource(d)
			r.m.Resources[res.Reference()], key = res, res.Reference()
		}
		r.m.declarations[key] = d.bodies
	}
}

// take removes a meta-argument from Args and returns it, or nil if it is not set.
func (d *draft) take(name string) hcl.Expression {
	a := d.Args[name]
	delete(d.Args, name)
	if a == nil {
		return nil
	}
	return a.Expr
}

func (r *reader) flag(attrs hcl.Attributes, name string) bool {
	out := false
	if a := attrs[name]; a != nil {
		r.add(gohcl.DecodeExpression(a.Expr, nil, &out))
	}
	return out
}

// literal returns the value of a constant string expression, and "" for any other.
func literal(e hcl.Expression) string {
	v, diags := e.Value(nil)
	if diags.HasErrors() || v.IsNull() || !v.IsKnown() || v.Type() != cty.String {
		return ""
	}
	return v.AsString()
}

func sorted[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }

func errorAt(at hcl.Range, summary, format string, args ...any) *hcl.Diagnostic {
	return failure(summary, fmt.Sprintf(format, args...), &at)
}

func failure(summary, detail string, subject *hcl.Range) *hcl.Diagnostic {
	return &hcl.Diagnostic{Severity: hcl.DiagError, Summary: summary, Detail: detail, Subject: subject}
}
