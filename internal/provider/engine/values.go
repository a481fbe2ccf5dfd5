package engine

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// This file compares and merges the values of configuration, plan, state and AWS, following their attr.Type through
// collections and blocks. The framework applies semantic equality only to the results of calls. The CLI lets a plan
// keep the prior value in place of an equivalent one, which is how a plan avoids showing a mere difference in form.

// attrMap has the attributes of an object value, or the elements of a map value.
type attrMap map[string]tftypes.Value

// attrsOf returns the attributes of v, or none if it is null or unknown. The result is a copy, because tftypes returns
// its internal map, and values are shared with the index and between calls.
func attrsOf(v tftypes.Value) attrMap {
	o := attrMap{}
	if v.IsKnown() && !v.IsNull() {
		_ = v.As((*map[string]tftypes.Value)(&o)) // cannot fail: every caller passes an object
	}
	return maps.Clone(o)
}

// value converts the attributes back to a value.
func (o attrMap) value(t tftypes.Type) tftypes.Value {
	return tftypes.NewValue(t, map[string]tftypes.Value(o))
}

// elements returns a copy of the elements of a list or set.
func elements(v tftypes.Value) []tftypes.Value {
	var e []tftypes.Value
	if v.IsKnown() && !v.IsNull() {
		_ = v.As(&e) // cannot fail: the type was checked
	}
	return slices.Clone(e)
}

// attributeTypes returns the attribute types of an object type, or nil for other types.
func attributeTypes(t attr.Type) map[string]attr.Type {
	if t, ok := t.(attr.TypeWithAttributeTypes); ok {
		return t.AttributeTypes()
	}
	return nil
}

// elementType returns the element type of a list or set type, or nil for other types.
func elementType(t attr.Type) attr.Type {
	if t, ok := t.(attr.TypeWithElementType); ok {
		return t.ElementType()
	}
	return nil
}

// isSet reports whether a configuration value is unknown or not null.
func isSet(config tftypes.Value) bool { return !config.IsKnown() || !config.IsNull() }

// nullOf returns a null of the type of v.
func nullOf(v tftypes.Value) tftypes.Value { return tftypes.NewValue(v.Type(), nil) }

// unknownOf returns an unknown value of the type of v.
func unknownOf(v tftypes.Value) tftypes.Value {
	return tftypes.NewValue(v.Type(), tftypes.UnknownValue)
}

// semanticEqual compares two known primitive values.
func semanticEqual(ctx context.Context, t attr.Type, a, b tftypes.Value) bool {
	if a.Equal(b) {
		return true
	}
	if a.IsNull() || b.IsNull() {
		blank, ok := t.(attrs.Unsettable)
		return ok && (a.Equal(blank.Unset()) || b.Equal(blank.Unset()))
	}
	x, errX := t.ValueFromTerraform(ctx, a)
	y, errY := t.ValueFromTerraform(ctx, b)
	left, ok := x.(basetypes.StringValuableWithSemanticEquals)
	right, also := y.(basetypes.StringValuable)
	if errX != nil || errY != nil || !ok || !also {
		return false
	}
	same, diags := left.StringSemanticEquals(ctx, right)
	return same && !diags.HasError()
}

// agrees reports whether have matches every known part of wanted. Null equals an empty collection.
func agrees(ctx context.Context, t attr.Type, wanted, have tftypes.Value) bool {
	types, element := attributeTypes(t), elementType(t)
	switch {
	case !wanted.IsKnown():
		return true
	case element != nil:
		rest := elements(have)
		for _, v := range elements(wanted) {
			i := counterpart(ctx, t, v, rest)
			if i < 0 || !agrees(ctx, element, v, rest[i]) {
				return false
			}
			rest = slices.Delete(rest, i, i+1)
		}
		return have.IsKnown() && len(rest) == 0
	case types == nil || wanted.IsNull() || have.IsNull():
		return semanticEqual(ctx, t, wanted, have)
	}
	is := attrsOf(have)
	for name, v := range attrsOf(wanted) {
		if !agrees(ctx, types[name], v, is[name]) {
			return false
		}
	}
	return true
}

// counterpart returns the index of the element in rest that corresponds to v, or -1. In a list that is the first one.
// Set elements have no position, so they are matched by their known values.
func counterpart(ctx context.Context, t attr.Type, v tftypes.Value, rest []tftypes.Value) int {
	if !t.TerraformType(ctx).Is(tftypes.Set{}) {
		return min(len(rest), 1) - 1
	}
	return slices.IndexFunc(rest, func(other tftypes.Value) bool { return agrees(ctx, elementType(t), v, other) })
}

// complete returns plan with its unknown parts taken from live, or null if live has no counterpart. Known parts stay
// exactly as they are.
func complete(ctx context.Context, t attr.Type, plan, live tftypes.Value) tftypes.Value {
	if !plan.IsKnown() {
		return live
	}
	if plan.IsNull() || live.IsNull() {
		return withoutUnknown(plan)
	}
	if types := attributeTypes(t); types != nil {
		out, is := attrsOf(plan), attrsOf(live)
		for name, v := range out {
			out[name] = complete(ctx, types[name], v, is[name])
		}
		return out.value(plan.Type())
	}
	if element := elementType(t); element != nil {
		out, rest := elements(plan), elements(live)
		for i, v := range out {
			with := nullOf(v)
			if j := counterpart(ctx, t, v, rest); j >= 0 {
				with = rest[j]
				rest = slices.Delete(rest, j, j+1)
			}
			out[i] = complete(ctx, element, v, with)
		}
		return tftypes.NewValue(plan.Type(), out)
	}
	return plan
}

// keepPrior returns plan with the state's value for each attribute that is left to the provider or configured with an
// equivalent value. An attribute that changes in any part is planned entirely as configured.
func keepPrior(ctx context.Context, t attr.Type, config, plan, state tftypes.Value) tftypes.Value {
	types, configured, was := attributeTypes(t), attrsOf(config), attrsOf(state)
	out := attrsOf(plan)
	for name, v := range out {
		is := was[name]
		if configured[name].IsFullyKnown() && agrees(ctx, types[name], v, is) && (configured[name].IsNull() || !is.IsNull()) {
			out[name] = is
		}
	}
	return out.value(plan.Type())
}

// keepEquivalent returns live with the prior form of each equivalent attribute, so that a refresh shows no false
// change.
func keepEquivalent(ctx context.Context, t attr.Type, prior, live tftypes.Value) tftypes.Value {
	types, was := attributeTypes(t), attrsOf(prior)
	out := attrsOf(live)
	for name, v := range out {
		if agrees(ctx, types[name], was[name], v) {
			out[name] = was[name]
		}
	}
	return out.value(live.Type())
}

// withoutUnknown returns v with null in place of everything unknown, so that no unknown value reaches AWS or state.
func withoutUnknown(v tftypes.Value) tftypes.Value {
	out, err := tftypes.Transform(v, func(_ *tftypes.AttributePath, v tftypes.Value) (tftypes.Value, error) {
		if !v.IsKnown() {
			return nullOf(v), nil
		}
		return v, nil
	})
	if err != nil {
		return nullOf(v) // cannot happen: nulls fit every type
	}
	return out
}

// changes returns the attributes and blocks in which plan and state are not equivalent. An unknown value counts as a
// change.
func changes(ctx context.Context, t attr.Type, plan, state tftypes.Value) []string {
	types, is, was := attributeTypes(t), attrsOf(plan), attrsOf(state)
	return slices.DeleteFunc(sortedKeys(is), func(name string) bool {
		return is[name].IsFullyKnown() && agrees(ctx, types[name], is[name], was[name])
	})
}

// sortedKeys returns a map's keys in order, for deterministic output.
func sortedKeys[M ~map[K]V, K cmp.Ordered, V any](m M) []K { return slices.Sorted(maps.Keys(m)) }
