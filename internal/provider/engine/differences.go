package engine

import (
	"context"
	"slices"

	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// This file compares a planned model with a live one.

// immutableDifferences returns the attributes that differ and cannot be updated in place. It ignores computed
// attributes that the configuration leaves to AWS.
func (k *kind) immutableDifferences(ctx context.Context, config attrMap, plan tftypes.Value, l *live) []string {
	out := slices.DeleteFunc(k.differences(ctx, plan, l.Model), func(name string) bool {
		_, mutable := k.updateOf(name)
		return mutable || k.leftToAWS(config, name)
	})
	out = append(out, k.presenceChanges(l.Model, plan)...)
	if k.Replaces != nil {
		planned := complete(ctx, k.modelType(), plan, l.Model)
		out = append(out, k.Replaces(&l.Model, &planned)...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// leftToAWS reports whether an attribute is computed, has no default and is not configured.
func (k *kind) leftToAWS(config attrMap, name string) bool {
	a, ok := k.Attrs[name]
	if !ok || !a.IsComputed() || isSet(config[name]) {
		return false
	}
	_, has := defaultOf(context.Background(), a)
	return !has
}

// differences returns the attributes in which a resource differs from the known values of a plan, except ConfigOnly
// ones.
func (k *kind) differences(ctx context.Context, plan, live tftypes.Value) []string {
	return slices.DeleteFunc(changes(ctx, k.modelType(), complete(ctx, k.modelType(), plan, live), live), k.isConfigOnly)
}

// presenceChanges returns the attributes of FixedPresence that one model sets and the other does not.
func (k *kind) presenceChanges(prior, plan tftypes.Value) []string {
	isAbsent := func(v tftypes.Value) bool {
		return v.IsNull() || (v.Type().Is(tftypes.Set{}) || v.Type().Is(tftypes.List{})) && len(elements(v)) == 0
	}
	was, is := attrsOf(prior), attrsOf(plan)
	return slices.DeleteFunc(slices.Clone(k.FixedPresence), func(name string) bool {
		return !is[name].IsKnown() || isAbsent(was[name]) == isAbsent(is[name])
	})
}
