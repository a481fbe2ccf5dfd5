// Package functions holds the functions of the language that configurations are written in, as OpenTofu 1.12 and
// Terraform 1.15 have them. Those of providers are a caller's to add.
//
// They are for reading a configuration before any CLI has: without credentials, without other providers, without a network.
// A function returns a value only where both CLIs return that value, and an error only where both refuse; where they differ,
// or where only an apply can tell, the result is unknown. So what is known here is what the CLIs come to, and a caller may
// rely on it, also through try and can.
//
// Most functions are those of go-cty and go-cty-funcs, which the CLIs use as well or have given away;
// testdata/expressions.txt holds what both answer to those that are written here, or differ.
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

// mark is the type of our marks, so that nobody else's is equal.
type mark string

// Marks of the values that a configuration declares as sensitive or ephemeral. Neither kind may be printed.
const (
	Sensitive = mark("sensitive")
	Ephemeral = mark("ephemeral")
)

// unsettled are the functions whose result is always unknown.
var unsettled = []string{
	"bcrypt", "uuid", "plantimestamp", "timestamp", // differ in each run
	"base64gzip", // depends on the Go release that built the CLI
	"rsadecrypt", // its result is a secret, and identifies no resource
}

// base is the working directory of the CLI, which is the directory of the root module: relative paths start there, also in other modules.
// Empty stands for the working directory of this process.
type base string

// Table returns the functions of the language by name, each also with the prefix core::, for a configuration whose root module is in dir. The map
// is the caller's to add to.
func Table(dir string) map[string]function.Function {
	table := maps.Clone(language)
	maps.Copy(table, base(dir).files())
	for _, name := range unsettled {
		table[name] = Unsettled(name)
	}
	maps.Copy(table, base(dir).templates(table))
	return withPrefix(table)
}

// core is the prefix that the language's own functions may be called with.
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

	"chomp": stdlib.ChompFunc, "format": unless(nullish, stdlib.FormatFunc), "formatlist": unless(partial, stdlib.FormatListFunc),
	"indent": stdlib.IndentFunc, "join": stdlib.JoinFunc, "lower": stdlib.LowerFunc, "regex": stdlib.RegexFunc,
	"regexall": stdlib.RegexAllFunc, "replace": replace, "split": stdlib.SplitFunc, "strrev": stdlib.ReverseFunc,
	"substr": stdlib.SubstrFunc, "title": stdlib.TitleFunc, "trim": stdlib.TrimFunc, "trimprefix": stdlib.TrimPrefixFunc,
	"trimspace": stdlib.TrimSpaceFunc, "trimsuffix": stdlib.TrimSuffixFunc, "upper": stdlib.UpperFunc,
	"startswith": compares(strings.HasPrefix), "endswith": compares(strings.HasSuffix), "strcontains": compares(strings.Contains),

	"chunklist": stdlib.ChunklistFunc, "coalesce": collection.CoalesceFunc, "coalescelist": stdlib.CoalesceListFunc,
	"compact": stdlib.CompactFunc, "concat": stdlib.ConcatFunc, "contains": unless(looksForNull, stdlib.ContainsFunc),
	"distinct": stdlib.DistinctFunc, "element": unless(countsBack, stdlib.ElementFunc), "flatten": stdlib.FlattenFunc,
	"keys": stdlib.KeysFunc, "merge": unless(allNull, stdlib.MergeFunc), "range": stdlib.RangeFunc,
	"reverse": unless(isOpenSet, stdlib.ReverseListFunc), "setintersection": stdlib.SetIntersectionFunc,
	"setproduct": stdlib.SetProductFunc, "setsubtract": stdlib.SetSubtractFunc, "setunion": stdlib.SetUnionFunc, "sort": stdlib.SortFunc,
	"values": stdlib.ValuesFunc, "zipmap": stdlib.ZipmapFunc, "length": length, "lookup": lookup, "slice": slice,
	"alltrue": allTrue, "anytrue": anyTrue, "index": index, "one": one, "sum": sum,
	"matchkeys": matchKeys, "transpose": transpose,

	"tobool": to(cty.Bool), "tolist": to(cty.List(cty.DynamicPseudoType)),
	"tomap": to(cty.Map(cty.DynamicPseudoType)), "tonumber": to(cty.Number),
	"toset": to(cty.Set(cty.DynamicPseudoType)), "tostring": to(cty.String),
	"sensitive": marking(func(v cty.Value) cty.Value { return v.Mark(Sensitive) }), "nonsensitive": marking(nonsensitive),
	"issensitive": isSensitive, "ephemeralasnull": ephemeralAsNull, "convert": convertTo,

	"base64decode": base64Decode, "base64encode": encoding.Base64EncodeFunc, "urlencode": encoding.URLEncodeFunc,
	"csvdecode": stdlib.CSVDecodeFunc, "base64gunzip": base64Gunzip, "urldecode": urlDecode,
	"textdecodebase64": textDecodeBase64, "textencodebase64": textEncodeBase64,
	"jsondecode": withinLimits(input.CheckJSON, stdlib.JSONDecodeFunc), "jsonencode": stdlib.JSONEncodeFunc,
	"yamldecode": withinLimits(input.CheckYAML, unless(mergesKeys, yaml.YAMLDecodeFunc)), "yamlencode": yaml.YAMLEncodeFunc,
	"uuidv5": uuid.V5Func,

	"cidrhost": ofPrefix(cty.String, cidr.HostFunc), "cidrsubnet": cidrSubnet,
	"cidrsubnets": ofPrefix(cty.List(cty.String), cidr.SubnetsFunc), "cidrnetmask": cidrNetmask, "cidrcontains": cidrContains,

	"formatdate": stdlib.FormatDateFunc, "timeadd": stdlib.TimeAddFunc, "timecmp": timeCmp,

	"basename": filesystem.BasenameFunc, "dirname": filesystem.DirnameFunc, "pathexpand": filesystem.PathExpandFunc,
}

// Unsettled returns a function that takes any arguments, and whose result is unknown in value and type. The marks of the
// arguments are those of the result.
func Unsettled(name string) function.Function {
	return function.New(&function.Spec{
		Description: "The result of " + name + " is not known before an apply.",
		VarParam: &function.Parameter{
			Name: "args", Type: cty.DynamicPseudoType, AllowNull: true, AllowUnknown: true, AllowDynamicType: true,
		},
		Type: function.StaticReturnType(cty.DynamicPseudoType),
		Impl: func([]cty.Value, cty.Type) (cty.Value, error) { return cty.DynamicVal, nil },
	})
}

// unless is a function but for arguments of which the CLIs, with their releases of the libraries, make different things.
func unless(differs func(args []cty.Value) bool, f function.Function) function.Function {
	open := Unsettled("this")
	by := func(args []cty.Value) function.Function {
		if differs(args) {
			return open
		}
		return f
	}
	return function.New(&function.Spec{
		Params: f.Params(), VarParam: f.VarParam(),
		Type: func(args []cty.Value) (cty.Type, error) { return by(args).ReturnTypeForValues(args) },
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) { return by(args).Call(args) },
	})
}

func nullish(args []cty.Value) bool {
	return slices.ContainsFunc(args, func(v cty.Value) bool { return v.Type() == cty.DynamicPseudoType })
}

// partial also says whether an argument, or what it holds, is unknown: lists are then counted from different places.
func partial(args []cty.Value) bool {
	return nullish(args) || slices.ContainsFunc(args, func(v cty.Value) bool { return !v.IsWhollyKnown() })
}

func looksForNull(args []cty.Value) bool { return args[1].IsNull() }

func countsBack(args []cty.Value) bool {
	i, _ := args[1].Unmark()
	return args[0].Type().IsTupleType() && i.IsKnown() && i.LessThan(cty.Zero).True()
}

// allNull says whether nothing is merged, or an object that may turn out to be null.
func allNull(args []cty.Value) bool {
	return len(args) > 0 && !slices.ContainsFunc(args, func(v cty.Value) bool { return !v.IsNull() }) ||
		slices.ContainsFunc(args, func(v cty.Value) bool {
			bare, _ := v.Unmark()
			return v.Type().IsObjectType() && !v.IsKnown() && !bare.Range().DefinitelyNotNull()
		})
}

func isOpenSet(args []cty.Value) bool { return args[0].Type().IsSetType() && !args[0].IsWhollyKnown() }

// mergesKeys says whether YAML may hold a merge key. Older releases of the library know only the simplest.
func mergesKeys(args []cty.Value) bool {
	text, _ := args[0].Unmark()
	return text.IsKnown() && !text.IsNull() && mergeKey.MatchString(text.AsString())
}

var mergeKey = regexp.MustCompile(`<<|[!:]merge`)
