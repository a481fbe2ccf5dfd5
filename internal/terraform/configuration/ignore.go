package configuration

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/gocty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// ignoreAll is the keyword of ignore_changes that stands for every argument.
const ignoreAll = "all"

// readIgnored reads ignore_changes. An override file replaces the list, but can neither empty it nor withdraw "all".
func readIgnored(b bodies) (names []string, paths []cty.Path) {
	for _, e := range b.blocks("lifecycle").attributes("ignore_changes") {
		items, _ := hcl.ExprList(e)
		isWildcard := func(item hcl.Expression) bool { return literal(item) == "*" }
		if hcl.ExprAsKeyword(e) == ignoreAll || slices.ContainsFunc(items, isWildcard) {
			return []string{ignoreAll}, nil
		}
		if len(items) > 0 {
			names, paths = nil, nil
		}
		for _, item := range items {
			if t, ok := unquoted(item).(*hclsyntax.ScopeTraversalExpr); ok {
				names, paths = append(names, t.Traversal.RootName()), append(paths, pathOf(t.Traversal))
			}
		}
	}
	return names, paths
}

func pathOf(t hcl.Traversal) cty.Path {
	var path cty.Path
	for n, step := range t {
		if index, ok := step.(hcl.TraverseIndex); ok {
			path = path.Index(index.Key)
		} else {
			path = path.GetAttr(addrs.NameAt(t, n))
		}
	}
	return path
}

func (r *Resource) ignoresAll() bool {
	return len(r.IgnoredPaths) == 0 && slices.Contains(r.Ignored, ignoreAll)
}

// ignores reports whether ignore_changes covers an argument or a part of it.
func (r *Resource) ignores(name string) bool {
	return r.ignoresAll() || slices.Contains(r.Ignored, name)
}

// IgnoreChanges returns config with the paths of ignore_changes taken from prior, as for an update. A path that either
// value lacks is left alone, except that a final map key is added or removed. An unknown value is replaced if it is
// ignored as a whole, and stays unknown if only a part of it is.
//
// For ignore_changes = all the result is prior, computed attributes included. Without a prior object it is config.
func (r *Resource) IgnoreChanges(prior, config cty.Value) cty.Value {
	if r == nil || prior == cty.NilVal || config == cty.NilVal || prior.IsNull() {
		return config
	}
	if r.ignoresAll() {
		return prior
	}
	for _, path := range r.IgnoredPaths {
		config = restore(prior, config, path)
	}
	return config
}

// restore returns config with the value that prior has at the path.
func restore(prior, config cty.Value, path cty.Path) cty.Value {
	if len(path) == 0 {
		return prior
	}
	var key cty.Value
	switch step := path[0].(type) {
	case cty.GetAttrStep:
		key = cty.StringVal(step.Name)
	case cty.IndexStep:
		key = step.Key
	}
	name, err := convert.Convert(key, cty.String)
	if err != nil || name.IsNull() || !prior.IsKnown() || !config.IsKnown() {
		return config
	}
	config, marks := config.Unmark()
	old, missing := hcl.Index(prior, key, nil)
	current, unset := hcl.Index(config, key, nil)
	isMapKey := len(path) == 1 && config.Type().IsMapType()
	switch {
	case isMapKey && missing.HasErrors():
		config = withEntry(config, name.AsString(), cty.NilVal)
	case isMapKey:
		config = withEntry(config, name.AsString(), old)
	case missing.HasErrors() || unset.HasErrors():
	case config.Type().IsMapType() || config.Type().IsObjectType():
		config = withEntry(config, name.AsString(), restore(old, current, path[1:]))
	default:
		config = withElement(config, key, restore(old, current, path[1:]))
	}
	return config.WithMarks(marks)
}

// withEntry sets an entry of a map or object; cty.NilVal removes it. A value of the wrong type changes nothing.
func withEntry(in cty.Value, key string, value cty.Value) cty.Value {
	entries := map[string]cty.Value{}
	if !in.IsNull() {
		maps.Copy(entries, in.AsValueMap())
	}
	if entries[key] = value; value == cty.NilVal {
		delete(entries, key)
	}
	switch {
	case in.Type().IsObjectType():
		return cty.ObjectVal(entries)
	case len(entries) == 0 && !in.IsNull():
		return cty.MapValEmpty(in.Type().ElementType())
	case len(entries) > 0 && cty.CanMapVal(entries):
		return cty.MapVal(entries)
	}
	return in
}

// withElement replaces an existing element of a list or tuple. A value of the wrong type changes nothing.
func withElement(in, index, value cty.Value) cty.Value {
	var n int
	if gocty.FromCtyValue(index, &n) != nil {
		return in
	}
	all := in.AsValueSlice()
	all[n] = value
	switch {
	case in.Type().IsTupleType():
		return cty.TupleVal(all)
	case cty.CanListVal(all):
		return cty.ListVal(all)
	}
	return in
}
