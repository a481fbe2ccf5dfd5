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

// newFunction returns a function that takes known arguments, and returns a non-null value of one type.
func newFunction(result cty.Type, params []function.Parameter, run func(args []cty.Value) (cty.Value, error)) function.Function {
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

func stringPredicate(test func(a, b string) bool) function.Function {
	return newFunction(cty.Bool, params(cty.String, "str", "part"), func(args []cty.Value) (cty.Value, error) {
		return cty.BoolVal(test(args[0].AsString(), args[1].AsString())), nil
	})
}

// replace treats a substring between slashes as a regular expression.
var replace = newFunction(cty.String, params(cty.String, "str", "substr", "replace"), func(args []cty.Value) (cty.Value, error) {
	what := args[1].AsString()
	if len(what) > 1 && strings.HasPrefix(what, "/") && strings.HasSuffix(what, "/") {
		return stdlib.RegexReplace(args[0], cty.StringVal(what[1:len(what)-1]), args[2])
	}
	return stdlib.Replace(args[0], args[1], args[2])
})

// to returns a type conversion function. Elements keep their own marks, so that a map with a sensitive element can be used
// in for_each.
func to(want cty.Type) function.Function {
	return function.New(&function.Spec{
		Params: []function.Parameter{{Name: "v", Type: cty.DynamicPseudoType, AllowNull: true, AllowMarked: true, AllowDynamicType: true}},
		Type:   func(args []cty.Value) (cty.Type, error) { return stdlib.MakeToFunc(want).ReturnTypeForValues(args) },
		Impl:   func(args []cty.Value, t cty.Type) (cty.Value, error) { return convert.Convert(args[0], t) },
	})
}

// markFunction returns a function that changes only the marks of a value.
func markFunction(change func(cty.Value) cty.Value) function.Function {
	return function.New(&function.Spec{
		Params: []function.Parameter{anyValue},
		Type:   func(args []cty.Value) (cty.Type, error) { return args[0].Type(), nil },
		Impl:   func(args []cty.Value, _ cty.Type) (cty.Value, error) { return change(args[0]), nil },
	})
}

var anyValue = function.Parameter{
	Name: "value", Type: cty.DynamicPseudoType, AllowNull: true, AllowUnknown: true, AllowDynamicType: true, AllowMarked: true,
}

// nonsensitive keeps other marks, and those of the elements.
func nonsensitive(v cty.Value) cty.Value {
	bare, marks := v.Unmark()
	delete(marks, Sensitive)
	return bare.WithMarks(marks)
}

// isSensitive checks the value's own mark, not those of its elements. An unknown value may still become sensitive.
var isSensitive = newFunction(cty.Bool, []function.Parameter{anyValue}, func(args []cty.Value) (cty.Value, error) {
	if !args[0].IsKnown() {
		return cty.UnknownVal(cty.Bool), nil
	}
	return cty.BoolVal(args[0].HasMark(Sensitive)), nil
})

// length counts the elements of a collection, or the grapheme clusters of a string.
var length = newFunction(cty.Number, []function.Parameter{{Name: "value", Type: cty.DynamicPseudoType, AllowMarked: true}},
	func(args []cty.Value) (n cty.Value, err error) {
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
			return cty.NilVal, function.NewArgErrorf(0, "the argument must be a map or an object")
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

// allTrue is false if any element is false or null. anyTrue is true if any element is true.
var (
	allTrue = newFunction(cty.Bool, params(cty.List(cty.Bool), "list"), func(args []cty.Value) (cty.Value, error) {
		return shortCircuit(args[0], cty.False)
	})
	anyTrue = newFunction(cty.Bool, params(cty.List(cty.Bool), "list"), func(args []cty.Value) (cty.Value, error) {
		return shortCircuit(args[0], cty.True)
	})
)

// shortCircuit returns by if any element equals it, and otherwise its negation, or unknown if an element is unknown.
func shortCircuit(list, by cty.Value) (cty.Value, error) {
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

var index = newFunction(cty.Number, params(cty.DynamicPseudoType, "list", "value"), func(args []cty.Value) (cty.Value, error) {
	if t := args[0].Type(); !t.IsListType() && !t.IsTupleType() {
		return cty.NilVal, function.NewArgErrorf(0, "the argument must be a list or a tuple")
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

var errNotOne = function.NewArgErrorf(0, "the argument must be a list, set or tuple with at most one element")

var sum = newFunction(cty.Number, params(cty.DynamicPseudoType, "list"), func(args []cty.Value) (cty.Value, error) {
	if t := args[0].Type(); !t.IsListType() && !t.IsSetType() && !t.IsTupleType() || args[0].LengthInt() == 0 {
		return cty.NilVal, function.NewArgErrorf(0, "the argument must be a list, set or tuple that is not empty")
	}
	if !args[0].IsWhollyKnown() {
		return cty.UnknownVal(cty.Number), nil
	}
	result := cty.Zero
	for i, v := range args[0].AsValueSlice() {
		number, err := convert.Convert(v, cty.Number)
		if err != nil || number.IsNull() {
			return cty.NilVal, function.NewArgErrorf(0, "element %d is not a number", i)
		}
		result = result.Add(number)
	}
	return result, nil
})

// maxElements limits the length of a slice of an unknown list.
const maxElements = 1000

// slice returns a result of known length even for an unknown list, because the CLIs fail if the list is too short. Many
// configurations count the first availability zones this way.
var slice = function.New(&function.Spec{
	Params: []function.Parameter{anyValue, {Name: "start_index", Type: cty.Number}, {Name: "end_index", Type: cty.Number}},
	Type: func(args []cty.Value) (cty.Type, error) {
		if args[0].Type() != cty.DynamicPseudoType {
			return stdlib.SliceFunc.ReturnTypeForValues(args)
		}
		return sliceOfUnknown(args).Type(), nil
	},
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		if args[0].Type() != cty.DynamicPseudoType {
			return stdlib.SliceFunc.Call(args)
		}
		return sliceOfUnknown(args).WithSameMarks(args[0]), nil
	},
})

func sliceOfUnknown(args []cty.Value) cty.Value {
	start, _ := args[1].Unmark()
	end, _ := args[2].Unmark()
	if !start.IsKnown() || !end.IsKnown() || start.LessThan(cty.Zero).True() {
		return cty.DynamicVal
	}
	n, accuracy := end.Subtract(start).AsBigFloat().Int64()
	if accuracy != 0 || n <= 0 || n > maxElements {
		return cty.DynamicVal
	}
	return cty.TupleVal(slices.Repeat([]cty.Value{cty.DynamicVal}, int(n)))
}
