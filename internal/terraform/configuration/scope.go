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

// This file finds what the names in an expression stand for.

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

// askedOf returns the attribute of a resource, or the output of a module, that a traversal names; "" for the whole.
func (m *Module) askedOf(t hcl.Traversal) string {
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

// scope makes the values that the traversals of one expression need, and no others: one output of a module, one attribute of a resource.
// It is false where one of them refers to something that is not there, which has been reported.
func (i *Instance) scope(traversals []hcl.Traversal, rep Repetition) (*hcl.EvalContext, bool) {
	if len(traversals) == 0 {
		return i.e.base, true
	}
	wanted := map[string][]string{}
	for _, t := range traversals {
		name := strings.Join(resolve(t), ".")
		wanted[name] = append(wanted[name], i.Module.askedOf(t))
	}
	values := namespace{}
	for _, t := range traversals {
		if isKeyword(t, typeKeywords) {
			continue
		}
		names := resolve(t)
		name := strings.Join(names, ".")
		asked := slices.Compact(slices.Sorted(slices.Values(wanted[name])))
		if asked[0] == "" {
			asked = nil
		}
		value := i.referred(names, asked, rep)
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

// namespace holds values and namespaces by name.
type namespace map[string]any

func (n namespace) put(value cty.Value, names ...string) {
	if len(names) == 1 {
		n[names[0]] = value
		return
	}
	below, ok := n[names[0]].(namespace) // a root has paths of one length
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

// referred is the value of what names lead to, with what is asked of it; cty.NilVal where there is no such thing.
func (i *Instance) referred(names, asked []string, rep Repetition) cty.Value {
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
			return i.callValue(c, asked)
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
			return i.resourceValue(r, asked)
		}
	}
	return cty.NilVal
}

func (i *Instance) pathValue(name string) cty.Value {
	switch name {
	case "module":
		return cty.StringVal(filepath.ToSlash(i.Module.from))
	case "root":
		return cty.StringVal(".")
	case "cwd":
		if abs, err := filepath.Abs(i.e.tree.Root.Dir); err == nil {
			return cty.StringVal(filepath.ToSlash(abs))
		}
	}
	return cty.NilVal
}
