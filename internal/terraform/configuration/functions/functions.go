// Package functions implements the built-in functions of OpenTofu 1.12 and Terraform 1.15. The caller adds
// provider-defined functions.
//
// They serve to evaluate a configuration without a CLI, credentials, providers or a network. A function returns a value
// only if both CLIs return that value, and an error only if both fail. If they differ, or the value is not known until
// apply, the result is unknown. A caller can therefore rely on every known result, including those of try and can.
//
// Most functions come from go-cty and go-cty-funcs, which the CLIs also use or which were extracted from them.
// testdata/expressions.txt records the results of both CLIs for the functions that are implemented here or that differ.
package functions

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/go-cty-funcs/cidr"
	"github.com/hashicorp/go-cty-funcs/collection"
	"github.com/hashicorp/go-cty-funcs/encoding"
	"github.com/hashicorp/go-cty-funcs/filesystem"
	"github.com/hashicorp/go-cty-funcs/uuid"
	"github.com/hashicorp/hcl/v2/ext/tryfunc"
	yaml "github.com/zclconf/go-cty-yaml"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// mark is the type of this package's marks, so that they equal no others.
type mark string

// Marks of the values that a configuration declares as sensitive or ephemeral. Neither kind may be printed.
const (
	Sensitive = mark("sensitive")
	Ephemeral = mark("ephemeral")
)

// alwaysUnknown are the functions whose result is always unknown.
var alwaysUnknown = []string{
	"bcrypt", "uuid", "plantimestamp", "timestamp", // differ in each run
	"base64gzip", // depends on the Go release that built the CLI
	"rsadecrypt", // its result is a secret, and identifies no resource
}

// baseDir is the CLI's working directory, which is that of the root module. Relative paths start there, even in other
// modules. Empty means the working directory of this process.
type baseDir string

// Table returns the built-in functions by name, each also with the prefix core::, for the root module in dir. The caller
// may modify the map.
func Table(dir string) map[string]function.Function {
	table := maps.Clone(language)
	maps.Copy(table, baseDir(dir).files())
	for _, name := range alwaysUnknown {
		table[name] = Unknown(name)
	}
	maps.Copy(table, baseDir(dir).templates(table))
	return withPrefix(table)
}

// core is the optional prefix of a built-in function.
const core = "core::"

func withPrefix(table map[string]function.Function) map[string]function.Function {
	for _, name := range slices.Collect(maps.Keys(table)) {
		table[core+name] = table[name]
	}
	return table
}

var language = map[string]function.Function{
	"can": tryfunc.CanFunc, "try": tryfunc.TryFunc,

	"abs": stdlib.AbsoluteFunc, "ceil": stdlib.CeilFunc, "floor": stdlib.FloorFunc, "log": stdlib.LogFunc, "max": stdlib.MaxFunc,
	"min": stdlib.MinFunc, "parseint": stdlib.ParseIntFunc, "pow": stdlib.PowFunc, "signum": stdlib.SignumFunc,

	"chomp": stdlib.ChompFunc, "format": unknownIf(hasUntyped, stdlib.FormatFunc),
	"formatlist": unknownIf(hasUnknown, stdlib.FormatListFunc),
	"indent":     stdlib.IndentFunc, "join": stdlib.JoinFunc, "lower": stdlib.LowerFunc, "regex": stdlib.RegexFunc,
	"regexall": stdlib.RegexAllFunc, "replace": replace, "split": stdlib.SplitFunc, "strrev": stdlib.ReverseFunc,
	"substr": stdlib.SubstrFunc, "title": stdlib.TitleFunc, "trim": stdlib.TrimFunc, "trimprefix": stdlib.TrimPrefixFunc,
	"trimspace": stdlib.TrimSpaceFunc, "trimsuffix": stdlib.TrimSuffixFunc, "upper": stdlib.UpperFunc,
	"startswith": stringPredicate(strings.HasPrefix), "endswith": stringPredicate(strings.HasSuffix),
	"strcontains": stringPredicate(strings.Contains),

	"chunklist": stdlib.ChunklistFunc, "coalesce": collection.CoalesceFunc, "coalescelist": stdlib.CoalesceListFunc,
	"compact": stdlib.CompactFunc, "concat": stdlib.ConcatFunc, "contains": unknownIf(looksForNull, stdlib.ContainsFunc),
	"distinct": stdlib.DistinctFunc, "element": unknownIf(hasNegativeIndex, stdlib.ElementFunc), "flatten": stdlib.FlattenFunc,
	"keys": stdlib.KeysFunc, "merge": unknownIf(allNull, stdlib.MergeFunc), "range": stdlib.RangeFunc,
	"reverse": unknownIf(isPartlyUnknownSet, stdlib.ReverseListFunc), "setintersection": stdlib.SetIntersectionFunc,
	"setproduct": stdlib.SetProductFunc, "setsubtract": stdlib.SetSubtractFunc, "setunion": stdlib.SetUnionFunc, "sort": stdlib.SortFunc,
	"values": stdlib.ValuesFunc, "zipmap": stdlib.ZipmapFunc, "length": length, "lookup": lookup, "slice": slice,
	"alltrue": allTrue, "anytrue": anyTrue, "index": index, "one": one, "sum": sum,
	"matchkeys": matchKeys, "transpose": transpose,

	"tobool": to(cty.Bool), "tolist": to(cty.List(cty.DynamicPseudoType)),
	"tomap": to(cty.Map(cty.DynamicPseudoType)), "tonumber": to(cty.Number),
	"toset": to(cty.Set(cty.DynamicPseudoType)), "tostring": to(cty.String),
	"sensitive": markFunction(func(v cty.Value) cty.Value { return v.Mark(Sensitive) }), "nonsensitive": markFunction(nonsensitive),
	"issensitive": isSensitive, "ephemeralasnull": ephemeralAsNull, "convert": convertTo,

	"base64decode": base64Decode, "base64encode": encoding.Base64EncodeFunc, "urlencode": encoding.URLEncodeFunc,
	"csvdecode": stdlib.CSVDecodeFunc, "base64gunzip": base64Gunzip, "urldecode": urlDecode,
	"textdecodebase64": textDecodeBase64, "textencodebase64": textEncodeBase64,
	"jsondecode": withinLimits(input.CheckJSON, stdlib.JSONDecodeFunc), "jsonencode": stdlib.JSONEncodeFunc,
	"yamldecode": withinLimits(input.CheckYAML, unknownIf(mergesKeys, yaml.YAMLDecodeFunc)), "yamlencode": yaml.YAMLEncodeFunc,
	"uuidv5": uuid.V5Func,

	"cidrhost": ofPrefix(cty.String, cidr.HostFunc), "cidrsubnet": cidrSubnet,
	"cidrsubnets": ofPrefix(cty.List(cty.String), cidr.SubnetsFunc), "cidrnetmask": cidrNetmask, "cidrcontains": cidrContains,

	"formatdate": stdlib.FormatDateFunc, "timeadd": stdlib.TimeAddFunc, "timecmp": timeCmp,

	"basename": filesystem.BasenameFunc, "dirname": filesystem.DirnameFunc, "pathexpand": filesystem.PathExpandFunc,
}

// Unknown returns a function that takes any arguments, and whose result has an unknown value and type, with the marks of
// the arguments.
func Unknown(name string) function.Function {
	return function.New(&function.Spec{
		Description: "The result of " + name + " is not known before an apply.",
		VarParam: &function.Parameter{
			Name: "args", Type: cty.DynamicPseudoType, AllowNull: true, AllowUnknown: true, AllowDynamicType: true,
		},
		Type: function.StaticReturnType(cty.DynamicPseudoType),
		Impl: func([]cty.Value, cty.Type) (cty.Value, error) { return cty.DynamicVal, nil },
	})
}

// unknownIf returns f with an unknown result for the arguments on which the CLIs disagree, because they use different
// library versions.
func unknownIf(differs func(args []cty.Value) bool, f function.Function) function.Function {
	unknown := Unknown("this")
	by := func(args []cty.Value) function.Function {
		if differs(args) {
			return unknown
		}
		return f
	}
	return function.New(&function.Spec{
		Params: f.Params(), VarParam: f.VarParam(),
		Type: func(args []cty.Value) (cty.Type, error) { return by(args).ReturnTypeForValues(args) },
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) { return by(args).Call(args) },
	})
}

func hasUntyped(args []cty.Value) bool {
	return slices.ContainsFunc(args, func(v cty.Value) bool { return v.Type() == cty.DynamicPseudoType })
}

// hasUnknown reports whether an argument is untyped or partly unknown. The CLIs then determine the lengths of lists
// differently.
func hasUnknown(args []cty.Value) bool {
	return hasUntyped(args) || slices.ContainsFunc(args, func(v cty.Value) bool { return !v.IsWhollyKnown() })
}

func looksForNull(args []cty.Value) bool { return args[1].IsNull() }

func hasNegativeIndex(args []cty.Value) bool {
	i, _ := args[1].Unmark()
	return args[0].Type().IsTupleType() && i.IsKnown() && i.LessThan(cty.Zero).True()
}

// allNull reports whether all arguments are null, or one is an unknown object that may be null.
func allNull(args []cty.Value) bool {
	return len(args) > 0 && !slices.ContainsFunc(args, func(v cty.Value) bool { return !v.IsNull() }) ||
		slices.ContainsFunc(args, func(v cty.Value) bool {
			bare, _ := v.Unmark()
			return v.Type().IsObjectType() && !v.IsKnown() && !bare.Range().DefinitelyNotNull()
		})
}

func isPartlyUnknownSet(args []cty.Value) bool {
	return args[0].Type().IsSetType() && !args[0].IsWhollyKnown()
}

// mergesKeys reports whether YAML may contain a merge key. Older versions of the library support only the simplest form.
func mergesKeys(args []cty.Value) bool {
	text, _ := args[0].Unmark()
	return text.IsKnown() && !text.IsNull() && mergeKey.MatchString(text.AsString())
}

var mergeKey = regexp.MustCompile(`<<|[!:]merge`)
