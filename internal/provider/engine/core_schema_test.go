package engine

import (
	"fmt"
	"math/big"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// This file imitates how Terraform core uses a schema: to propose new states, and to check what a provider returns.

// coreLevel is one nesting level of a schema, with its attributes and blocks.
type coreLevel map[string]coreField

type coreField struct {
	computed, optional bool
	// inner is the content of a nested attribute or block, and nil for a plain attribute.
	inner coreLevel
	// block is set for a list of blocks, or with set for a set of them. timeouts, the only single block, counts as an
	// object.
	block, set bool
}

func levelOf(b *tfprotov6.SchemaBlock) coreLevel {
	level := levelOfAttributes(b.Attributes)
	for _, nested := range b.BlockTypes {
		level[nested.TypeName] = coreField{
			block: nested.Nesting != tfprotov6.SchemaNestedBlockNestingModeSingle, inner: levelOf(nested.Block),
			set: nested.Nesting == tfprotov6.SchemaNestedBlockNestingModeSet,
		}
	}
	return level
}

func levelOfAttributes(attributes []*tfprotov6.SchemaAttribute) coreLevel {
	level := coreLevel{}
	for _, a := range attributes {
		f := coreField{computed: a.Computed, optional: a.Optional}
		if a.NestedType != nil {
			f.inner = levelOfAttributes(a.NestedType.Attributes) // of a data source
		}
		level[a.Name] = f
	}
	return level
}

// propose is core's ProposedNew: the configuration, with prior values where it leaves a computed attribute out.
func (l coreLevel) propose(prior, config tftypes.Value) tftypes.Value {
	was, out := attrsOf(prior), attrsOf(config)
	for name, f := range l {
		c, p := out[name], was[name]
		switch {
		case f.block && c.IsKnown():
			blocks, old := elements(c), elements(p)
			for i, b := range blocks {
				at := i
				if f.set {
					at = slices.IndexFunc(old, func(o tftypes.Value) bool { return f.inner.cameFrom(o, b) })
				}
				if !b.IsKnown() {
					continue
				}
				if at >= 0 && at < len(old) {
					blocks[i] = f.inner.propose(old[at], b)
					if f.set {
						old[at] = nullOf(b)
					}
				} else {
					blocks[i] = f.inner.propose(nullOf(b), b)
				}
			}
			out[name] = tftypes.NewValue(c.Type(), blocks)
		case f.computed && c.IsKnown() && c.IsNull() && p.Type() != nil:
			out[name] = p
		}
	}
	return out.value(config.Type())
}

// cameFrom reports whether a prior set element differs from a configured one only in omitted computed attributes.
func (l coreLevel) cameFrom(prior, config tftypes.Value) bool {
	if prior.IsNull() || !config.IsKnown() {
		return false
	}
	conf := attrsOf(config)
	for name, p := range attrsOf(prior) {
		if c := conf[name]; !p.Equal(c) && (!l[name].computed || !c.IsKnown() || !c.IsNull()) {
			return false
		}
	}
	return true
}

// planFaults is core's AssertPlanValid: a planned value must be the configured or the prior one.
func (l coreLevel) planFaults(at string, prior, config, planned tftypes.Value) (faults []string) {
	was, conf, is := attrsOf(prior), attrsOf(config), attrsOf(planned)
	for name, f := range l {
		p, c, v, path := was[name], conf[name], is[name], at+"."+name
		if f.block {
			faults = append(faults, f.blockFaults(path, p, c, v)...)
			continue
		}
		null := c.IsKnown() && c.IsNull()
		if v.Equal(c) || null && f.computed || !null && p.Type() != nil && !p.IsNull() && v.Equal(p) {
			continue
		}
		faults = append(faults, fmt.Sprintf("%s: planned %s is neither the configuration %s nor the prior value %s", path, v, c, p))
	}
	return faults
}

// blockFaults checks what is nested. Like core it cannot match the elements of a set, and counts them.
func (f coreField) blockFaults(at string, prior, config, planned tftypes.Value) (faults []string) {
	if !config.IsKnown() || !planned.IsKnown() {
		if config.IsKnown() != planned.IsKnown() {
			return []string{at + ": what is known of the blocks is not what the configuration knows"}
		}
		return nil
	}
	was, conf, is := elements(prior), elements(config), elements(planned)
	if len(conf) != len(is) || planned.IsNull() {
		return []string{fmt.Sprintf("%s: %d blocks planned, %d configured", at, len(is), len(conf))}
	}
	for i := range is {
		if f.set || !conf[i].IsKnown() {
			continue
		}
		p := nullOf(is[i])
		if i < len(was) {
			p = was[i]
		}
		faults = append(faults, f.inner.planFaults(fmt.Sprintf("%s[%d]", at, i), p, conf[i], is[i])...)
	}
	return faults
}

// disagrees is core's AssertObjectCompatible: it returns where a later value contradicts a known earlier one.
func disagrees(at string, promised, actual tftypes.Value) []string {
	if !promised.IsKnown() {
		return nil
	}
	broken := []string{fmt.Sprintf("%s: was %s, is %s", at, promised, actual)}
	if !actual.IsKnown() || promised.IsNull() != actual.IsNull() {
		return broken
	}
	switch promised.Type().(type) {
	case tftypes.Object, tftypes.Map:
		was, is := attrsOf(promised), attrsOf(actual)
		if len(was) != len(is) {
			return broken
		}
		var faults []string
		for _, name := range sortedKeys(was) {
			faults = append(faults, disagrees(at+"."+name, was[name], is[name])...)
		}
		return faults
	case tftypes.List, tftypes.Set:
		was, is := elements(promised), elements(actual)
		if len(was) != len(is) && (promised.Type().Is(tftypes.List{}) || promised.IsFullyKnown()) {
			return broken
		}
		for i, w := range was {
			meets := func(v tftypes.Value) bool { return len(disagrees("", w, v)) == 0 }
			if promised.Type().Is(tftypes.Set{}) && !slices.ContainsFunc(is, meets) || promised.Type().Is(tftypes.List{}) && !meets(is[i]) {
				return broken
			}
		}
		return nil
	}
	if !promised.Equal(actual) {
		return broken
	}
	return nil
}

// stateFaults checks that a state has no unknown value, and no null in place of blocks.
func (l coreLevel) stateFaults(v tftypes.Value) (faults []string) {
	if !v.IsFullyKnown() {
		faults = append(faults, fmt.Sprintf("unknown values in state: %s", v))
	}
	for name, is := range attrsOf(v) {
		if l[name].block && is.IsNull() {
			faults = append(faults, name+": null in place of blocks")
		}
	}
	return faults
}

// jsonOf encodes a value as in a state file.
func jsonOf(t testing.TB, v tftypes.Value) any {
	t.Helper()
	if v.IsNull() {
		return nil
	}
	switch typ := v.Type().(type) {
	case tftypes.Object, tftypes.Map:
		out := map[string]any{}
		for name, e := range attrsOf(v) {
			out[name] = jsonOf(t, e)
		}
		return out
	case tftypes.List, tftypes.Set:
		out := []any{}
		for _, e := range elements(v) {
			out = append(out, jsonOf(t, e))
		}
		return out
	default:
		switch {
		case typ.Is(tftypes.String):
			return text(v)
		case typ.Is(tftypes.Bool):
			return flag(v)
		}
		var n *big.Float
		if err := v.As(&n); err != nil {
			t.Fatal(err)
		}
		f, _ := n.Float64()
		return f
	}
}

// conf is a configuration: attribute and block names with Go values. Lists and sets are []any, maps and objects conf.
type conf = map[string]any

// notYet represents a value that is known only after apply.
const notYet = unknownWord("known after apply")

type unknownWord string

// configured converts a Go value to a raw one. Omitted attributes are null, and omitted blocks are empty.
func configured(t testing.TB, l coreLevel, typ tftypes.Type, v any) tftypes.Value {
	t.Helper()
	switch v := v.(type) {
	case unknownWord:
		return tftypes.NewValue(typ, tftypes.UnknownValue)
	case conf:
		out := attrMap{}
		if m, ok := typ.(tftypes.Map); ok {
			for key, e := range v {
				out[key] = configured(t, l, m.ElementType, e)
			}
			return out.value(typ)
		}
		for name, at := range objectTypes(tftypes.NewValue(typ, nil)) {
			if e, ok := v[name]; ok {
				out[name] = configured(t, l[name].inner, at, e)
			} else if out[name] = tftypes.NewValue(at, nil); l[name].block {
				out[name] = emptyBlock(at)
			}
		}
		for name := range v {
			if _, ok := out[name]; !ok {
				t.Fatalf("the configuration says %q, which the schema does not have", name)
			}
		}
		return out.value(typ)
	case []any:
		element := tftypes.Type(tftypes.DynamicPseudoType)
		switch typ := typ.(type) {
		case tftypes.List:
			element = typ.ElementType
		case tftypes.Set:
			element = typ.ElementType
		}
		out := []tftypes.Value{}
		for _, e := range v {
			out = append(out, configured(t, l, element, e))
		}
		return tftypes.NewValue(typ, out)
	}
	return tftypes.NewValue(typ, v)
}
