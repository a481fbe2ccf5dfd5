package functions

import (
	"errors"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

// of makes a function of known arguments that returns a value of one type, never null.
func of(result cty.Type, params []function.Parameter, run func(args []cty.Value) (cty.Value, error)) function.Function {
	return function.New(&function.Spec{
		Params: params, Type: function.StaticReturnType(result),
		RefineResult: func(b *cty.RefinementBuilder) *cty.RefinementBuilder { return b.NotNull() },
		Impl:         func(args []cty.Value, _ cty.Type) (cty.Value, error) { return run(args) },
	})
}

func params(t cty.Type, names ...string) []function.Parameter {
	out := make([]function.Parameter, len(names))
	for i, name := range names {
		out[i] = function.Parameter{Name: name, Type: t}
	}
	return out
}

func compares(holds func(a, b string) bool) function.Function {
	return of(cty.Bool, params(cty.String, "str", "part"), func(args []cty.Value) (cty.Value, error) {
		return cty.BoolVal(holds(args[0].AsString(), args[1].AsString())), nil
	})
}

// replace takes what stands between two slashes for a regular expression.
var replace = of(cty.String, params(cty.String, "str", "substr", "replace"), func(args []cty.Value) (cty.Value, error) {
	what := args[1].AsString()
	if len(what) > 1 && strings.HasPrefix(what, "/") && strings.HasSuffix(what, "/") {
		return stdlib.RegexReplace(args[0], cty.StringVal(what[1:len(what)-1]), args[2])
	}
	return stdlib.Replace(args[0], args[1], args[2])
})

// to makes the function that converts to a type. Elements keep their own marks, so that a map with a secret can be one of instances.
func to(want cty.Type) function.Function {
	return function.New(&function.Spec{
		Params: []function.Parameter{{Name: "v", Type: cty.DynamicPseudoType, AllowNull: true, AllowMarked: true, AllowDynamicType: true}},
		Type:   func(args []cty.Value) (cty.Type, error) { return stdlib.MakeToFunc(want).ReturnTypeForValues(args) },
		Impl:   func(args []cty.Value, t cty.Type) (cty.Value, error) { return convert.Convert(args[0], t) },
	})
}

// marking makes a function that leaves a value as it is but for its marks.
func marking(change func(cty.Value) cty.Value) function.Function {
	return function.New(&function.Spec{
		Params: []function.Parameter{anything},
		Type:   func(args []cty.Value) (cty.Type, error) { return args[0].Type(), nil },
		Impl:   func(args []cty.Value, _ cty.Type) (cty.Value, error) { return change(args[0]), nil },
	})
}

var anything = function.Parameter{Name: "value", Type: cty.DynamicPseudoType, AllowNull: true, AllowUnknown: true, AllowDynamicType: true, AllowMarked: true}

// nonsensitive keeps other marks, and those of the elements.
func nonsensitive(v cty.Value) cty.Value {
	bare, marks := v.Unmark()
	delete(marks, Sensitive)
	return bare.WithMarks(marks)
}

// isSensitive asks for the value's own mark, not for those of elements. What is unknown may yet become sensitive.
var isSensitive = of(cty.Bool, []function.Parameter{anything}, func(args []cty.Value) (cty.Value, error) {
	if !args[0].IsKnown() {
		return cty.UnknownVal(cty.Bool), nil
	}
	return cty.BoolVal(args[0].HasMark(Sensitive)), nil
})

// length counts the elements of a collection, or the characters of a string as a reader would.
var length = of(cty.Number, []function.Parameter{{Name: "value", Type: cty.DynamicPseudoType, AllowMarked: true}}, func(args []cty.Value) (n cty.Value, err error) {
	value, marks := args[0].Unmark()
	switch t := value.Type(); {
	case t == cty.String:
		n, err = stdlib.Strlen(value)
	case t.IsObjectType():
		n = cty.NumberIntVal(int64(len(t.AttributeTypes())))
	default:
		n, err = stdlib.Length(value)
	}
	return n.WithMarks(marks), err
})

var lookup = function.New(&function.Spec{
	Params: []function.Parameter{{Name: "inputMap", Type: cty.DynamicPseudoType, AllowMarked: true}, {Name: "key", Type: cty.String, AllowMarked: true}},
	VarParam: &function.Parameter{
		Name: "default", Type: cty.DynamicPseudoType, AllowUnknown: true, AllowDynamicType: true, AllowNull: true, AllowMarked: true,
	},
	Type: function.StaticReturnType(cty.DynamicPseudoType),
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		from, marks := args[0].Unmark()
		key, keyMarks := args[1].Unmark()
		t := from.Type()
		if !t.IsMapType() && !t.IsObjectType() {
			return cty.NilVal, function.NewArgErrorf(0, "this is no map")
		}
		v, diags := hcl.Index(from, key, nil)
		var err error
		switch {
		case len(args) > 3:
			return cty.NilVal, function.NewArgErrorf(3, "lookup takes at most three arguments")
		case !diags.HasErrors():
		case len(args) != 3:
			return cty.NilVal, function.NewArgErrorf(1, "there is no such key, and no default")
		case !t.IsMapType():
			v = args[2]
		case t.ElementType() == cty.DynamicPseudoType && !from.IsWhollyKnown(): // an element that is unknown may yet decide the type
			v = cty.DynamicVal
		default:
			v, err = convert.Convert(args[2], t.ElementType())
		}
		return v.WithMarks(marks, keyMarks), err
	},
})

// allTrue is false as soon as one element is, or is null; anyTrue is true as soon as one is.
var (
	allTrue = of(cty.Bool, params(cty.List(cty.Bool), "list"), func(args []cty.Value) (cty.Value, error) { return settle(args[0], cty.False) })
	anyTrue = of(cty.Bool, params(cty.List(cty.Bool), "list"), func(args []cty.Value) (cty.Value, error) { return settle(args[0], cty.True) })
)

// settle is a value where an element is it, and else the other one.
func settle(list, by cty.Value) (cty.Value, error) {
	result := by.Not()
	for _, v := range list.Elements() {
		switch {
		case !v.IsKnown():
			result = cty.UnknownVal(cty.Bool)
		case v.IsNull() && by.False() || !v.IsNull() && v.RawEquals(by):
			return by, nil
		}
	}
	return result, nil
}

var index = of(cty.Number, params(cty.DynamicPseudoType, "list", "value"), func(args []cty.Value) (cty.Value, error) {
	if t := args[0].Type(); !t.IsListType() && !t.IsTupleType() {
		return cty.NilVal, function.NewArgErrorf(0, "this is no list or tuple")
	}
	for i, v := range args[0].Elements() {
		same, err := stdlib.Equal(v, args[1])
		switch {
		case err != nil:
			return cty.NilVal, err
		case !same.IsKnown():
			return cty.UnknownVal(cty.Number), nil
		case same.True():
			return i, nil
		}
	}
	return cty.NilVal, errors.New("no element equals the value")
})

var one = function.New(&function.Spec{
	Params: params(cty.DynamicPseudoType, "list"),
	Type: func(args []cty.Value) (cty.Type, error) {
		switch t := args[0].Type(); {
		case t.IsListType() || t.IsSetType():
			return t.ElementType(), nil
		case t.IsTupleType() && t.Length() == 0:
			return cty.DynamicPseudoType, nil
		case t.IsTupleType() && t.Length() == 1:
			return t.TupleElementType(0), nil
		}
		return cty.NilType, errNotOne
	},
	Impl: func(args []cty.Value, t cty.Type) (cty.Value, error) {
		if !args[0].Length().IsKnown() { // a set of unknown elements may turn out smaller
			return cty.UnknownVal(t), nil
		}
		switch elements := args[0].AsValueSlice(); len(elements) {
		case 0:
			return cty.NullVal(t), nil
		case 1:
			return elements[0], nil
		}
		return cty.NilVal, errNotOne
	},
})

var errNotOne = function.NewArgErrorf(0, "this is no list, set or tuple of at most one element")

var sum = of(cty.Number, params(cty.DynamicPseudoType, "list"), func(args []cty.Value) (cty.Value, error) {
	if t := args[0].Type(); !t.IsListType() && !t.IsSetType() && !t.IsTupleType() || args[0].LengthInt() == 0 {
		return cty.NilVal, function.NewArgErrorf(0, "this is no list, set or tuple, or holds nothing to add")
	}
	if !args[0].IsWhollyKnown() {
		return cty.UnknownVal(cty.Number), nil
	}
	result := cty.Zero
	for i, v := range args[0].AsValueSlice() {
		number, err := convert.Convert(v, cty.Number)
		if err != nil || number.IsNull() {
			return cty.NilVal, function.NewArgErrorf(0, "element %d is no number", i)
		}
		result = result.Add(number)
	}
	return result, nil
})

// mostElements bounds the parts of lists that are not known.
const mostElements = 1000

// slice has a length also where the list is not known: it is that long, or the CLIs refuse it. Many a configuration counts the
// first availability zones so.
var slice = function.New(&function.Spec{
	Params: []function.Parameter{anything, {Name: "start_index", Type: cty.Number}, {Name: "end_index", Type: cty.Number}},
	Type: func(args []cty.Value) (cty.Type, error) {
		if args[0].Type() != cty.DynamicPseudoType {
			return stdlib.SliceFunc.ReturnTypeForValues(args)
		}
		return partOfUnknown(args).Type(), nil
	},
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		if args[0].Type() != cty.DynamicPseudoType {
			return stdlib.SliceFunc.Call(args)
		}
		return partOfUnknown(args).WithSameMarks(args[0]), nil
	},
})

func partOfUnknown(args []cty.Value) cty.Value {
	start, _ := args[1].Unmark()
	end, _ := args[2].Unmark()
	if !start.IsKnown() || !end.IsKnown() || start.LessThan(cty.Zero).True() {
		return cty.DynamicVal
	}
	n, accuracy := end.Subtract(start).AsBigFloat().Int64()
	if accuracy != 0 || n <= 0 || n > mostElements {
		return cty.DynamicVal
	}
	return cty.TupleVal(slices.Repeat([]cty.Value{cty.DynamicVal}, int(n)))
}
