package functions

import (
	"errors"
	"slices"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
)

var mapOfLists = cty.Map(cty.List(cty.String))

var transpose = newFunction(mapOfLists, params(mapOfLists, "values"), func(args []cty.Value) (cty.Value, error) {
	if !args[0].IsWhollyKnown() {
		return cty.UnknownVal(mapOfLists), nil
	}
	keys := map[string][]cty.Value{}
	for key, list := range args[0].Elements() { // in lexical order
		if list.IsNull() || slices.ContainsFunc(list.AsValueSlice(), cty.Value.IsNull) {
			return cty.NilVal, function.NewArgErrorf(0, "the lists and their elements must not be null")
		}
		for _, element := range list.Elements() {
			keys[element.AsString()] = append(keys[element.AsString()], key)
		}
	}
	out := map[string]cty.Value{}
	for element, list := range keys {
		out[element] = cty.ListVal(list)
	}
	return convert.Convert(cty.ObjectVal(out), mapOfLists)
})

var matchKeys = function.New(&function.Spec{
	Params: params(cty.List(cty.DynamicPseudoType), "values", "keys", "searchset"),
	Type:   func(args []cty.Value) (cty.Type, error) { return args[0].Type(), nil },
	Impl: func(args []cty.Value, result cty.Type) (cty.Value, error) {
		if hasUnknown(args) {
			return cty.UnknownVal(result), nil
		}
		common, _ := convert.UnifyUnsafe([]cty.Type{args[1].Type(), args[2].Type()})
		if common == cty.NilType {
			return cty.NilVal, errors.New("keys and searchset must have the same type")
		}
		keys, keysErr := convert.Convert(args[1], common)
		searchSet, searchErr := convert.Convert(args[2], common)
		if err := errors.Join(keysErr, searchErr); err != nil {
			return cty.NilVal, err
		}
		if args[0].LengthInt() != keys.LengthInt() {
			return cty.NilVal, errors.New("values and keys must have the same length")
		}
		var out []cty.Value
		wanted := searchSet.AsValueSlice()
		for i, key := range keys.Elements() {
			if slices.ContainsFunc(wanted, key.RawEquals) {
				out = append(out, args[0].Index(i))
			}
		}
		if len(out) == 0 {
			return cty.ListValEmpty(result.ElementType()), nil
		}
		return cty.ListVal(out), nil
	},
})
