package configuration

import (
	"errors"
	"fmt"
	"math/big"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
)

// Repetition is one instance of a block: its key, and the values of each and count in it.
type Repetition struct {
	Index markers.Index
	// number is count.index, key is each.key and element is each.value. They are cty.NilVal if the block does not define
	// them.
	number, key, element cty.Value
	// unknown is set for a placeholder, which represents all instances while they are not known.
	unknown bool
}

func counted(n uint64) Repetition {
	return Repetition{Index: markers.Index{Kind: markers.CountIndex, Number: n}, number: cty.NumberUIntVal(n)}
}

// elements returns an instance for each element of a known collection.
func elements(value cty.Value) []Repetition {
	out := []Repetition{}
	for it := value.ElementIterator(); it.Next(); {
		key, element := it.Element() // in a set both are the element
		index, _ := addrs.KeyOf(hcl.TraverseIndex{Key: key})
		out = append(out, Repetition{Index: index, key: key, element: element})
	}
	return out
}

func (r Repetition) value(name string) cty.Value {
	return map[string]cty.Value{"count.index": r.number, "each.key": r.key, "each.value": r.element}[name]
}

// Expansion is the result of evaluating count, for_each or enabled.
type Expansion struct {
	// Instances are the block's instances, in order.
	Instances []Repetition
	// Unknown is the expression if its value is not known. Instances then has one placeholder.
	Unknown hcl.Expression
	// NeedsApply is set if a plan from an empty state does not know the value either.
	NeedsApply bool

	shape shape
	// invalid is set if there are no instances only because the argument is wrong.
	invalid bool
}

// shape is the type of a reference to the whole block: an object, a list, a map, or an object that may be null.
type shape int

const (
	single shape = iota
	list
	keyed
	optional
)

// expand evaluates the repetition arguments. It reports errors, and then returns no instances.
func (i *Instance) expand(r Repeat) Expansion {
	switch {
	case r.Count != nil:
		return i.expansionOf(r.Count, "count", list, Repetition{number: cty.UnknownVal(cty.Number)}, count)
	case r.ForEach != nil:
		return i.expansionOf(r.ForEach, "for_each", keyed, Repetition{key: cty.UnknownVal(cty.String), element: cty.DynamicVal}, forEach)
	case r.Enabled != nil:
		return i.expansionOf(r.Enabled, "enabled", optional, Repetition{}, enabled)
	}
	return Expansion{Instances: []Repetition{{}}}
}

// expansionOf evaluates and unmarks the argument that determines the instances. If it is unknown, the only instance is
// placeholder.
func (i *Instance) expansionOf(
	expr hcl.Expression, argument string, shape shape, placeholder Repetition, instances func(cty.Value) ([]Repetition, error),
) Expansion {
	out := Expansion{shape: shape}
	raw := i.eval(expr, Repetition{})
	value, marks := raw.Unmark()
	var err error
	switch _, secret := marks[functions.Sensitive]; {
	case secret && argument != "count": // the CLIs accept a sensitive count, which reveals little
		err = errSecret
	case value.IsKnown() && raw.HasMark(functions.Ephemeral):
		err = errSecret
	case value.IsKnown() && value.IsNull():
		err = errNull
	default:
		out.Instances, err = instances(value)
	}
	if err != nil {
		at := expr.Range()
		i.e.incomplete = true
		i.e.report(failure("Invalid "+argument+" argument", err.Error()+".", &at))
		return Expansion{shape: shape, invalid: true}
	}
	if out.Instances == nil {
		placeholder.unknown = true
		out.Unknown, out.NeedsApply, out.Instances = expr, NeedsApply(raw), []Repetition{placeholder}
	}
	return out
}

var (
	errSecret = errors.New("the value is derived from a sensitive or ephemeral value, which instance addresses would reveal")
	errNull   = errors.New("the value is null; for no instances, use 0 or an empty map")
)

// maxInstances is more than any plan can handle, and still fits in memory.
const maxInstances = 1_000_000

func count(value cty.Value) ([]Repetition, error) {
	number, err := convert.Convert(value, cty.Number)
	if err != nil || !number.IsKnown() {
		return nil, err
	}
	n, accuracy := number.AsBigFloat().Int64()
	if accuracy != big.Exact || n < 0 || n > maxInstances {
		return nil, fmt.Errorf("the value must be a whole number from 0 to %d, but is %s", maxInstances, number.AsBigFloat().Text('g', -1))
	}
	out := make([]Repetition, n)
	for k := range out {
		out[k] = counted(uint64(k)) //nolint:gosec // G115: not negative.
	}
	return out, nil
}

func forEach(value cty.Value) ([]Repetition, error) {
	typ := value.Type()
	switch {
	case typ == cty.DynamicPseudoType && !value.IsKnown():
		return nil, nil
	case !typ.IsMapType() && !typ.IsSetType() && !typ.IsObjectType():
		return nil, fmt.Errorf("the value must be a map or a set of strings, but is %s", typ.FriendlyName())
	case typ.IsSetType() && typ.ElementType() != cty.String && typ.ElementType() != cty.DynamicPseudoType:
		return nil, fmt.Errorf("the elements of a set must be strings, but have the type %s", typ.ElementType().FriendlyName())
	case !value.IsKnown() || typ.IsSetType() && !value.IsWhollyKnown():
		return nil, nil
	case typ.IsSetType() && value.HasElement(cty.NullVal(typ.ElementType())).True():
		return nil, errNull
	}
	return elements(value), nil
}

func enabled(value cty.Value) ([]Repetition, error) {
	on, err := convert.Convert(value, cty.Bool)
	if err != nil || !on.IsKnown() {
		return nil, err
	}
	if on.True() {
		return []Repetition{{}}, nil
	}
	return []Repetition{}, nil
}

// assumedKey is the key of an invented instance. No configuration is likely to use it.
const assumedKey = "supposed-instance"

// expansion invents instances for a block that has none, or whose instances are not known, if s.Instances is set.
func (s Assumptions) expansion(x Expansion) Expansion {
	if !s.Instances || x.Unknown == nil && len(x.Instances) > 0 {
		return x
	}
	switch x.shape {
	case list:
		x.Instances = []Repetition{counted(0)} // the only instance that a count of 0 or 1 can have
		if x.Unknown != nil {
			x.Instances = append(x.Instances, counted(1))
		}
	case keyed:
		x.Instances = elements(cty.ObjectVal(map[string]cty.Value{assumedKey: cty.DynamicVal}))
	case single, optional:
		x.Instances = []Repetition{{}}
	}
	x.Unknown, x.invalid = nil, false
	return x
}

// assemble combines the values of a block's instances into the value of the whole block.
func (x Expansion) assemble(value func(Repetition) cty.Value) cty.Value {
	switch {
	case x.Unknown != nil || x.invalid:
		return cty.DynamicVal
	case x.shape == optional && len(x.Instances) == 0:
		return cty.NullVal(cty.DynamicPseudoType)
	case x.shape == single || x.shape == optional:
		return value(x.Instances[0])
	}
	elements, byKey := []cty.Value{}, map[string]cty.Value{}
	for _, rep := range x.Instances {
		v := value(rep)
		elements, byKey[rep.Index.Key] = append(elements, v), v
	}
	if x.shape == list {
		return cty.TupleVal(elements)
	}
	return cty.ObjectVal(byKey)
}
