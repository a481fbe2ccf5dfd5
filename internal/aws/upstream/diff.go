package upstream

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// This file compares and combines resource values as the CLIs do.

// ReplacingAttributes returns the attributes that force a replacement. Like the CLIs it disregards paths whose value
// does not change: hashicorp/aws 6 names region in every update of some types.
func ReplacingAttributes(paths []*tfplugin5.AttributePath, prior, planned cty.Value) []string {
	var names []string
	for _, path := range paths {
		if len(path.Steps) > 0 && !Equivalent(valueAt(prior, path), valueAt(planned, path)) {
			names = append(names, path.Steps[0].GetAttributeName())
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// valueAt follows a path as far as it can be followed. A missing element is null.
func valueAt(v cty.Value, path *tfplugin5.AttributePath) cty.Value {
	for _, step := range path.Steps {
		if !v.IsKnown() || v.IsNull() || v.Type().IsSetType() {
			break
		}
		var next cty.PathStep = cty.GetAttrStep{Name: step.GetAttributeName()}
		switch selector := step.Selector.(type) {
		case *tfplugin5.AttributePath_Step_ElementKeyString:
			next = cty.IndexStep{Key: cty.StringVal(selector.ElementKeyString)}
		case *tfplugin5.AttributePath_Step_ElementKeyInt:
			next = cty.IndexStep{Key: cty.NumberIntVal(selector.ElementKeyInt)}
		}
		var err error
		if v, err = next.Apply(v); err != nil {
			return cty.NullVal(cty.DynamicPseudoType)
		}
	}
	return v
}

// IsZero reports whether a value is null or its type's zero value, which the plugin SDK does not tell apart.
func IsZero(v cty.Value) bool {
	switch {
	case !v.IsKnown():
		return false
	case v.IsNull():
		return true
	case v.Type().IsCollectionType():
		return v.LengthInt() == 0
	}
	return v.RawEquals(cty.StringVal("")) || v.RawEquals(cty.False) || v.RawEquals(cty.Zero)
}

// Equivalent reports whether two values are known, and equal but for null against zero values.
func Equivalent(a, b cty.Value) bool {
	if IsZero(a) || IsZero(b) {
		return IsZero(a) && IsZero(b)
	}
	normalize := func(_ cty.Path, v cty.Value) (cty.Value, error) {
		if IsZero(v) {
			return cty.NullVal(v.Type()), nil
		}
		return v, nil
	}
	a, _ = cty.Transform(a, normalize) // normalize returns no error
	b, _ = cty.Transform(b, normalize)
	return a.IsWhollyKnown() && a.RawEquals(b)
}

// ResolveUnknowns replaces the unknown parts of a planned value with those of a live one, or with null.
func ResolveUnknowns(planned, live cty.Value) cty.Value {
	return cty.UnknownAsNull(FillUnknowns(planned, live))
}

// ResolveCreated is ResolveUnknowns for the state of an adoption. A computed collection that no read sets is empty after a
// create. Left null, as after an import, the plugin SDK would plan it as unknown again.
func ResolveCreated(planned, live cty.Value) cty.Value {
	parts := ResolveUnknowns(planned, live).AsValueMap()
	for name, v := range parts {
		switch t := v.Type(); {
		case planned.GetAttr(name).IsKnown() || !v.IsNull():
		case t.IsListType():
			parts[name] = cty.ListValEmpty(t.ElementType())
		case t.IsSetType():
			parts[name] = cty.SetValEmpty(t.ElementType())
		case t.IsMapType():
			parts[name] = cty.MapValEmpty(t.ElementType())
		}
	}
	return cty.ObjectVal(parts)
}

// FillUnknowns replaces the unknown parts of a planned value with those of a live one. Set elements are matched by
// their known parts.
func FillUnknowns(planned, live cty.Value) cty.Value {
	switch t := planned.Type(); {
	case !planned.IsKnown():
		return live
	case planned.IsWhollyKnown() || !live.IsKnown() || live.IsNull() || !t.Equals(live.Type()):
		return planned
	case t.IsObjectType():
		parts := planned.AsValueMap()
		for name := range parts {
			parts[name] = FillUnknowns(parts[name], live.GetAttr(name))
		}
		return cty.ObjectVal(parts)
	}
	return mergeElements(planned, live, FillUnknowns)
}

// mergeElements merges each element of a collection with its counterpart in the prior collection, if it has one.
func mergeElements(v, prior cty.Value, merge func(v, prior cty.Value) cty.Value) cty.Value {
	if !v.IsKnown() || !prior.IsKnown() || IsZero(v) || IsZero(prior) {
		return v
	}
	switch t := v.Type(); {
	case t.IsMapType():
		parts := v.AsValueMap()
		for key, old := range prior.AsValueMap() {
			if part, ok := parts[key]; ok {
				parts[key] = merge(part, old)
			}
		}
		return cty.MapVal(parts)
	case t.IsListType():
		parts, old := v.AsValueSlice(), prior.AsValueSlice()
		for i := range min(len(parts), len(old)) {
			parts[i] = merge(parts[i], old[i])
		}
		return cty.ListVal(parts)
	case t.IsSetType():
		parts, unused := v.AsValueSlice(), prior.AsValueSlice()
		for i, part := range parts {
			at := slices.IndexFunc(unused, func(old cty.Value) bool { return Equivalent(merge(part, old), old) })
			if at >= 0 {
				parts[i] = merge(part, unused[at])
				unused = slices.Delete(unused, at, at+1)
			}
		}
		return cty.SetVal(parts)
	}
	return v
}

// ProposedNewState returns the function that computes the proposed new state of a block: its configuration, with the prior
// values of the computed attributes that it leaves unset.
func ProposedNewState(b *tfplugin5.Schema_Block) func(config, prior cty.Value) cty.Value {
	return func(config, prior cty.Value) cty.Value {
		if !config.IsKnown() || config.IsNull() || prior.IsNull() {
			return config
		}
		parts := config.AsValueMap()
		for _, a := range b.GetAttributes() {
			if a.Computed && parts[a.Name].IsNull() || a.WriteOnly {
				parts[a.Name] = prior.GetAttr(a.Name)
			}
		}
		for _, n := range b.GetBlockTypes() {
			if part, old := parts[n.TypeName], prior.GetAttr(n.TypeName); part.Type().IsObjectType() {
				parts[n.TypeName] = ProposedNewState(n.Block)(part, old)
			} else {
				parts[n.TypeName] = mergeElements(part, old, ProposedNewState(n.Block))
			}
		}
		return cty.ObjectVal(parts)
	}
}
