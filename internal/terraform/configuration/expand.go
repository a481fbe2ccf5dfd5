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

// Repetition is one instance of a block: its key, and what each and count stand for in it.
type Repetition struct {
	Index markers.Index
	// number is count.index, key each.key and element each.value; cty.NilVal where the block does not repeat so.
	number, key, element cty.Value
	// unknown says that nobody knows yet which instances there are, and that this one stands for all.
	unknown bool
}

func counted(n uint64) Repetition {
	return Repetition{Index: markers.Index{Kind: markers.CountIndex, Number: n}, number: cty.NumberUIntVal(n)}
}

// elements are those of a value that is known, each as an instance.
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

// Expansion is what count, for_each or enabled come to.
type Expansion struct {
	// Instances are those that there are, in order.
	Instances []Repetition
	// Unknown is the expression that is not settled here; Instances then holds one that stands for all.
	Unknown hcl.Expression
	// NeedsApply says that no plan of an empty state settles it either.
	NeedsApply bool

	shape shape
	// invalid is set if there are no instances only because the argument is wrong.
	invalid bool
}

// shape is what a reference to the whole is: one object, a list or a map.
type shape int

const (
	single shape = iota
	list
	keyed
	optional
)

// expand works the arguments out. An error is reported, and then there are no instances.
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

// expansionOf evaluates the argument that decides which instances there are, and takes the marks off it. Where it is not known, one
// instance stands for all.
func (i *Instance) expansionOf(expr hcl.Expression, argument string, shape shape, one Repetition, instances func(cty.Value) ([]Repetition, error)) Expansion {
	out := Expansion{shape: shape}
	raw := i.eval(expr, Repetition{})
	value, marks := raw.Unmark()
	var err error
	switch _, secret := marks[functions.Sensitive]; {
	case secret && argument != "count": // a number gives little away, and the tools take it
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
		one.unknown = true
		out.Unknown, out.NeedsApply, out.Instances = expr, NeedsApply(raw), []Repetition{one}
	}
	return out
}

var (
	errSecret = errors.New("a sensitive or ephemeral value, or one that is made of it, cannot say which instances there are: it would be shown in their addresses")
	errNull   = errors.New("the value is null; where there shall be no instance, give 0 or an empty map")
)

// mostInstances is more than any plan gets through, and no more than memory holds.
const mostInstances = 1_000_000

func count(value cty.Value) ([]Repetition, error) {
	number, err := convert.Convert(value, cty.Number)
	if err != nil || !number.IsKnown() {
		return nil, err
	}
	n, accuracy := number.AsBigFloat().Int64()
	if accuracy != big.Exact || n < 0 || n > mostInstances {
		return nil, fmt.Errorf("the value has to be a whole number from 0 to %d, and is %s", mostInstances, number.AsBigFloat().Text('g', -1))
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
		return nil, fmt.Errorf("the value has to be a map, or a set of strings; it is %s", typ.FriendlyName())
	case typ.IsSetType() && typ.ElementType() != cty.String && typ.ElementType() != cty.DynamicPseudoType:
		return nil, fmt.Errorf("a set has to hold strings; this one holds %s", typ.ElementType().FriendlyName())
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

// supposedKey is a key that nobody has written anywhere.
const supposedKey = "supposed-instance"

// expansion adds the instances that are supposed.
func (s Supposed) expansion(x Expansion) Expansion {
	if !s.Instances || x.Unknown == nil && len(x.Instances) > 0 {
		return x
	}
	switch x.shape {
	case list:
		x.Instances = []Repetition{counted(0)} // the one that a count of 0 or 1 may have
		if x.Unknown != nil {
			x.Instances = append(x.Instances, counted(1))
		}
	case keyed:
		x.Instances = elements(cty.ObjectVal(map[string]cty.Value{supposedKey: cty.DynamicVal}))
	case single, optional:
		x.Instances = []Repetition{{}}
	}
	x.Unknown, x.invalid = nil, false
	return x
}

// assemble makes the value of a whole block of one value for each instance.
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
