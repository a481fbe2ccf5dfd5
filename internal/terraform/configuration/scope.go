package configuration

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
)

// This file resolves the references in expressions.

// resolve returns the names at the start of a traversal that lead to something declared, such as "var" and "x".
func resolve(t hcl.Traversal) []string {
	names := []string{addrs.NameAt(t, 0), addrs.NameAt(t, 1)}
	if slices.Contains([]string{"data", "ephemeral", "resource", "action"}, names[0]) {
		names = append(names, addrs.NameAt(t, 2))
	}
	return names
}

// typeKeywords look like references in the second argument of convert.
var typeKeywords = []string{"any", "bool", "number", "string"}

func isKeyword(t hcl.Traversal, keywords []string) bool {
	return len(t) == 1 && slices.Contains(keywords, t.RootName())
}

// declaredName joins the result of resolve, without the optional prefix of a managed resource.
func declaredName(names []string) string {
	return strings.TrimPrefix(strings.Join(names, "."), "resource.")
}

// selectedAttribute returns the resource attribute or module output that a traversal selects, or "" for the whole object.
func (m *Module) selectedAttribute(t hcl.Traversal) string {
	names := resolve(t)
	var repeat Repeat
	if r := m.Resources[declaredName(names)]; r != nil {
		repeat = r.Repeat
	} else if c := m.Calls[names[1]]; c != nil && names[0] == "module" {
		repeat = c.Repeat
	}
	if repeat.Count != nil || repeat.ForEach != nil { // the key comes first, and may be written like an attribute
		return addrs.NameAt(t, len(names)+1)
	}
	return addrs.NameAt(t, len(names))
}

// scope evaluates only what the traversals of one expression need, down to a single output or attribute. If one refers to
// something undeclared, it reports that and returns false.
func (i *Instance) scope(traversals []hcl.Traversal, rep Repetition) (*hcl.EvalContext, bool) {
	if len(traversals) == 0 {
		return i.e.base, true
	}
	wanted := map[string][]string{}
	for _, t := range traversals {
		name := strings.Join(resolve(t), ".")
		wanted[name] = append(wanted[name], i.Module.selectedAttribute(t))
	}
	values := namespace{}
	for _, t := range traversals {
		if isKeyword(t, typeKeywords) {
			continue
		}
		names := resolve(t)
		name := strings.Join(names, ".")
		selected := slices.Compact(slices.Sorted(slices.Values(wanted[name])))
		if selected[0] == "" {
			selected = nil
		}
		value := i.referenceValue(names, selected, rep)
		if value == cty.NilVal {
			i.e.report(undeclared(t))
			return nil, false
		}
		values.put(value, names...)
	}
	ctx := i.e.base.NewChild()
	ctx.Variables = values.variables()
	return ctx, true
}

func undeclared(t hcl.Traversal) *hcl.Diagnostic {
	name := strings.TrimRight(strings.Join(resolve(t), "."), ".")
	summary := "Reference to undeclared resource"
	switch t.RootName() {
	case "var":
		summary = "Reference to undeclared input variable"
	case "local":
		summary = "Reference to undeclared local value"
	case "module":
		summary = "Reference to undeclared module"
	case "each", "count", "self", "path", "terraform", "tofu":
		summary = "Invalid reference"
	}
	return errorAt(t.SourceRange(), summary, "There is no %s here.", name)
}

// namespace has values and nested namespaces, by name.
type namespace map[string]any

func (n namespace) put(value cty.Value, names ...string) {
	if len(names) == 1 {
		n[names[0]] = value
		return
	}
	below, ok := n[names[0]].(namespace) // all paths under one root have the same length
	if !ok {
		below = namespace{}
		n[names[0]] = below
	}
	below.put(value, names[1:]...)
}

func (n namespace) variables() map[string]cty.Value {
	out := map[string]cty.Value{}
	for name, v := range n {
		switch v := v.(type) {
		case cty.Value:
			out[name] = v
		case namespace:
			out[name] = cty.ObjectVal(v.variables())
		}
	}
	return out
}

// referenceValue returns the value that names refer to, with the selected attributes, or cty.NilVal if it is not declared.
func (i *Instance) referenceValue(names, selected []string, rep Repetition) cty.Value {
	switch name := names[1]; names[0] {
	case "var":
		if v := i.Module.Variables[name]; v != nil {
			return i.variable(v)
		}
	case "local":
		if expr := i.Module.Locals[name]; expr != nil {
			return once(i, "local."+name, cty.DynamicVal, func() cty.Value { return i.eval(expr, Repetition{}) })
		}
	case "module":
		if c := i.Module.Calls[name]; c != nil {
			return i.callValue(c, selected)
		}
	case "each", "count":
		return rep.value(names[0] + "." + name)
	case "path":
		return i.pathValue(name)
	case "terraform", "tofu":
		if name == "workspace" {
			return cty.StringVal(i.e.tree.workspace)
		}
		if name == "applying" {
			return cty.UnknownVal(cty.Bool).Mark(functions.Ephemeral)
		}
		return cty.DynamicVal
	default:
		if r := i.Module.Resources[declaredName(names)]; r != nil {
			return i.resourceValue(r, selected)
		}
	}
	return cty.NilVal
}

func (i *Instance) pathValue(name string) cty.Value {
	switch name {
	case "module":
		return cty.StringVal(filepath.ToSlash(i.Module.relativeDir))
	case "root":
		return cty.StringVal(".")
	case "cwd":
		if abs, err := filepath.Abs(i.e.tree.Root.Dir); err == nil {
			return cty.StringVal(filepath.ToSlash(abs))
		}
	}
	return cty.NilVal
}
