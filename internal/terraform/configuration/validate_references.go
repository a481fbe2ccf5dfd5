package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file checks references without evaluating them, so it covers nested blocks and blocks that have no instance.

// referenceChecker checks the expressions of one block.
type referenceChecker struct {
	*Evaluation
	module *Module
	// repeat decides whether count and each are available, and self whether self is.
	repeat Repeat
	self   bool
	// fallback locates errors in JSON, whose templates have no position of their own.
	fallback hcl.Range
}

var (
	provisionerKeywords = []string{"create", "destroy", "continue", "fail"}
	builtinArguments    = []string{"input", "triggers_replace", "store"}
)

func (e *Evaluation) validateReferences(m *Module) {
	in := func(at hcl.Range) referenceChecker { return referenceChecker{Evaluation: e, module: m, fallback: at} }
	for _, name := range sorted(m.Variables) {
		in(m.Variables[name].Range).expression(m.declarations["var."+name].blocks("validation").object())
	}
	for _, name := range sorted(m.Locals) {
		in(m.Locals[name].Range()).expression(m.Locals[name])
	}
	for _, name := range sorted(m.Calls) {
		in(m.Calls[name].Range).block(m.Calls[name].bodies, m.Calls[name].Repeat, "providers")
	}
	for _, name := range sorted(m.Resources) {
		in(m.Resources[name].Range).block(m.Resources[name].bodies, m.Resources[name].Repeat, "provider")
	}
	for _, name := range sorted(m.Outputs) {
		in(m.Outputs[name].Range).block(m.declarations["output."+name], Repeat{}, "type", "description", "deprecated")
	}
	for _, file := range m.files {
		content, _, _ := file.PartialContent(blocksOf("check", "import"))
		for _, b := range content.Blocks {
			var repeat Repeat
			for _, forEach := range (bodies{b.Body}).attributes("for_each") {
				repeat.ForEach = forEach
			}
			in(b.DefRange).block(bodies{b.Body}, repeat, "data", "to", "provider")
		}
	}
}

// block checks all arguments and nested blocks but the skipped ones.
func (c referenceChecker) block(b bodies, repeat Repeat, skipped ...string) {
	for _, e := range []hcl.Expression{repeat.Count, repeat.ForEach, repeat.Enabled} {
		c.expression(e)
	}
	for _, e := range b.references("depends_on") {
		c.dependency(e)
	}
	c.repeat, skipped = repeat, append(skipped, "count", "for_each", "depends_on", "lifecycle")
	all := b.expressions()
	for _, name := range sorted(all) {
		if !slices.Contains(skipped, name) {
			c.self = name == "provisioner" || name == "connection"
			c.expression(&hclsyntax.TupleConsExpr{Exprs: all[name]})
			c.moduleOutput(all[name][0])
		}
	}
	for _, name := range []string{"precondition", "postcondition"} {
		c.self = name == "postcondition"
		c.expression(b.blocks("lifecycle").blocks(name).object())
	}
}

func (c referenceChecker) fail(d *hcl.Diagnostic) {
	if d.Subject.Filename == "" {
		d.Subject = &c.fallback
		if slices.ContainsFunc(c.found.All, func(other *hcl.Diagnostic) bool { return other.Detail == d.Detail }) {
			return // the evaluation has reported it, with a better position
		}
	}
	c.report(d)
}

func (c referenceChecker) expression(e hcl.Expression) {
	if e == nil {
		return
	}
	calls, traversals := Calls(e), e.Variables()
	callsAny := func(names ...string) bool {
		return slices.ContainsFunc(calls, func(call *hclsyntax.FunctionCallExpr) bool {
			return slices.Contains(names, strings.TrimPrefix(call.Name, "core::"))
		})
	}
	slices.SortStableFunc(traversals, func(a, b hcl.Traversal) int {
		return a.SourceRange().Start.Byte - b.SourceRange().Start.Byte
	})
	for _, t := range traversals {
		switch {
		case c.self && isKeyword(t, provisionerKeywords), isKeyword(t, typeKeywords) && callsAny("convert"):
		case !c.isDeclared(resolve(t)):
			c.fail(undeclared(t))
		default:
			c.resourceAttribute(t)
		}
	}
	for _, call := range calls {
		if c.uncomputed[call.Name] != nil && !strings.HasPrefix(call.Name, "provider::") && !callsAny("try", "can") {
			c.found.All = slices.DeleteFunc(c.found.All, func(d *hcl.Diagnostic) bool { return d == c.uncomputed[call.Name] })
			c.fail(errorAt(call.NameRange, "Call to unknown function", "There is no function named %q.", call.Name))
		}
	}
}

func (c referenceChecker) isDeclared(names []string) bool {
	switch name := names[1]; names[0] {
	case "var":
		return c.module.Variables[name] != nil
	case "local":
		return c.module.Locals[name] != nil
	case "module":
		return c.module.Calls[name] != nil
	case "each":
		return c.repeat.ForEach != nil && (name == "key" || name == "value")
	case "count":
		return c.repeat.Count != nil && name == "index"
	case "path":
		return name == "module" || name == "root" || name == "cwd"
	case "terraform", "tofu":
		return name == "workspace" || name == "applying"
	case "self":
		return c.self
	}
	return c.module.Resources[declaredName(names)] != nil
}

func (c referenceChecker) resourceAttribute(t hcl.Traversal) {
	names := resolve(t)
	r, attribute := c.module.Resources[declaredName(names)], c.module.selectedAttribute(t)
	switch {
	case r == nil:
	case (r.Count != nil || r.ForEach != nil) && addrs.NameAt(t, len(names)) != "":
		c.fail(errorAt(t.SourceRange(), "Missing resource instance key",
			"%s has count or for_each, so select an instance in brackets first.", r.Reference()))
	case r.Type == builtinType && !slices.Contains(append([]string{"", "id", "output"}, builtinArguments...), attribute):
		c.fail(errorAt(t[len(t)-1].SourceRange(), "Unsupported attribute", "%s has no attribute %q.", r.Type, attribute))
	}
}

// moduleOutput checks an argument that is nothing but a reference. Elsewhere, try or a condition may hide a missing output.
func (c referenceChecker) moduleOutput(e hcl.Expression) {
	t, _ := hcl.AbsTraversalForExpr(e)
	child, output := c.module.Children[addrs.NameAt(t, 1)], c.module.selectedAttribute(t)
	if addrs.NameAt(t, 0) == "module" && child != nil && output != "" && child.Outputs[output] == nil {
		c.fail(errorAt(t[len(t)-1].SourceRange(), "Unsupported attribute", "The module %q has no output %q.", addrs.NameAt(t, 1), output))
	}
}

func (c referenceChecker) dependency(e hcl.Expression) {
	t, diags := hcl.AbsTraversalForExpr(e)
	if diags.HasErrors() || c.module.Resources[declaredName(resolve(t))] != nil && c.module.selectedAttribute(t) != "" {
		c.fail(errorAt(e.Range(), "Invalid depends_on reference", "Name a whole resource or module, without an attribute."))
		return
	}
	c.expression(e)
}
