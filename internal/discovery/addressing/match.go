package addressing

import (
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// request is a configuration that the CLI has sent.
type request struct {
	*blockSchema
	values map[string]cty.Value
	// exists is set if the resource exists, so that ignore_changes applies.
	exists bool
}

// newRequest returns false if the configuration does not fit the schema, which may be nil.
func newRequest(k *blockSchema, config tfvalue.Object, exists bool) (request, bool) {
	if k == nil || config == nil {
		return request{}, false
	}
	given, err := config.Decode(k.typ)
	if err != nil {
		return request{}, false
	}
	return request{k, given.AsValueMap(), exists}, true
}

// unevaluatedArguments returns the arguments that the request knows and the evaluation of an instance does not.
func (q request) unevaluatedArguments(c *Instance) (names []string) {
	for name := range c.Resource.Args {
		if typ, ok := q.attributes[name]; ok && !c.argument(name, typ).IsWhollyKnown() && q.values[name].IsWhollyKnown() {
			names = append(names, name)
		}
	}
	for name := range q.blocks {
		blocks, ok := c.nestedBlocks(q.blockSchema)
		if ok && !blocks.GetAttr(name).IsWhollyKnown() && q.values[name].IsWhollyKnown() {
			names = append(names, name)
		}
	}
	return names
}

// matches reports whether the request may be for an instance: no value that both know differs.
func (q request) matches(c *Instance) bool {
	for name, given := range q.values {
		_, isAttribute := q.attributes[name]
		switch {
		case q.exists && c.ignores(name):
		case isAttribute && c.Resource.Args[name] == nil: // the CLI sends null for it, never an unknown value
			if !given.IsNull() && !c.HasBlock(name) {
				return false
			}
		case differ(c.comparedValue(q.blockSchema, name), given):
			return false
		}
	}
	return true
}

// differ reports whether two values of a type differ, whatever their unknown parts become.
func differ(a, b cty.Value) bool {
	switch t := a.Type(); {
	case !a.IsKnown():
		return excludes(a, b)
	case !b.IsKnown():
		return excludes(b, a)
	case a.IsNull() || b.IsNull():
		return a.IsNull() != b.IsNull()
	case a.IsWhollyKnown() && b.IsWhollyKnown():
		return !a.RawEquals(b)
	case t.IsSetType():
		return hasUnmatchedElement(a, b) || hasUnmatchedElement(b, a)
	case t.IsMapType() || t.IsObjectType():
		as, bs := a.AsValueMap(), b.AsValueMap()
		if len(as) != len(bs) {
			return true
		}
		for key, v := range as {
			if other, ok := bs[key]; !ok || differ(v, other) {
				return true
			}
		}
	case t.IsListType() || t.IsTupleType():
		as, bs := a.AsValueSlice(), b.AsValueSlice()
		if len(as) != len(bs) {
			return true
		}
		for n := range as {
			if differ(as[n], bs[n]) {
				return true
			}
		}
	}
	return false
}

// excludes reports whether the refinements of an unknown value, such as its prefix, rule out another value.
func excludes(open, other cty.Value) bool {
	if other.IsKnown() && other.IsNull() {
		return open.Range().DefinitelyNotNull()
	}
	if open.Type() != cty.String || other.Type() != cty.String {
		return false
	}
	begins := open.Range().StringPrefix()
	if other.IsKnown() {
		return !strings.HasPrefix(other.AsString(), begins)
	}
	also := other.Range().StringPrefix()
	return !strings.HasPrefix(also, begins) && !strings.HasPrefix(begins, also)
}

// hasUnmatchedElement reports whether an element of the set a differs from all elements of b.
func hasUnmatchedElement(a, b cty.Value) bool {
	return slices.ContainsFunc(a.AsValueSlice(), func(v cty.Value) bool {
		return !slices.ContainsFunc(b.AsValueSlice(), func(other cty.Value) bool { return !differ(v, other) })
	})
}
