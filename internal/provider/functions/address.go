package functions

import (
	"errors"
	"fmt"
	"math"
	"math/big"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

var buildAddress = &pure{
	name: "address",
	definition: function.Definition{
		Summary: "The address of a resource instance, from its parts",
		MarkdownDescription: "Builds the address of a resource instance, with its key quoted as the CLI does. A number " +
			"becomes a `count` index, and a string a `for_each` key.",
		Parameters: []function.Parameter{
			text("module_path", "The address of the module that contains the block, such as `module.net[\"a\"]`, with or "+
				"without a dot at its end. Empty in the root module."),
			text("type", "The resource type, such as `aws_subnet`."),
			text("name", "The name of the block."),
		},
		VariadicParameter: function.DynamicParameter{
			Name:                "key",
			MarkdownDescription: "For a member of `count` or `for_each`, at most one key: `count.index` or `each.key`.",
		},
		Return: function.StringReturn{},
	},
	run: func(path, typ, name string, keys []types.Dynamic) (any, *function.FuncError) {
		if path = strings.TrimSuffix(path, "."); path != "" {
			path += "."
		}
		block := path + typ + "." + name
		parsed, err := markers.Parse(block)
		if err != nil {
			return nil, function.NewFuncError(fmt.Sprintf("%s: %s", block, err))
		}
		if parsed.Index.Kind != markers.NoIndex {
			return nil, argumentError(2, errors.New("the name contains an index; give it as the key"))
		}
		parsed.Index, err = indexOf(keys)
		if err != nil {
			return nil, argumentError(3, err)
		}
		// Parse again, to validate the key and the total length.
		if _, err := markers.Parse(parsed.String()); err != nil {
			return nil, argumentError(3, err)
		}
		return parsed.String(), nil
	},
}

func indexOf(keys []types.Dynamic) (markers.Index, error) {
	if len(keys) == 0 {
		return markers.Index{}, nil
	}
	if len(keys) > 1 {
		return markers.Index{}, fmt.Errorf("%d keys were given, and an instance has one", len(keys))
	}
	switch key := keys[0].UnderlyingValue().(type) {
	case types.String:
		return markers.Index{Kind: markers.KeyIndex, Key: key.ValueString()}, markers.CheckKey(key.ValueString())
	case types.Number:
		number := key.ValueBigFloat()
		index, exact := number.Uint64()
		if !number.IsInt() || exact != big.Exact || index > math.MaxInt64 {
			return markers.Index{}, fmt.Errorf("the index %s is not a whole number from 0 to %d", number.Text('g', -1), math.MaxInt64)
		}
		return markers.Index{Kind: markers.CountIndex, Number: index}, nil
	}
	return markers.Index{}, errors.New("a key is a number or a string")
}

// step is one module of a path, and instance is the result of parse_address. Absent parts are null.
type (
	step struct {
		Name    string  `tfsdk:"name"`
		Key     *string `tfsdk:"key"`
		KeyType *string `tfsdk:"key_type"`
	}
	instance struct {
		Module  []step  `tfsdk:"module"`
		Mode    string  `tfsdk:"mode"`
		Type    string  `tfsdk:"type"`
		Name    string  `tfsdk:"name"`
		Key     *string `tfsdk:"key"`
		KeyType *string `tfsdk:"key_type"`
	}
)

var parseAddress = &pure{
	name: "parse_address",
	definition: function.Definition{
		Summary: "The parts of the address of a resource instance",
		MarkdownDescription: "Splits an address into its parts. An invalid address is an error. The result is an object:\n\n" +
			"- `module`: the modules from the root on, each with `name`, `key` and `key_type`\n" +
			"- `mode`: `managed`, `data` or `ephemeral`; only managed resources have ownership tags\n" +
			"- `type`, `name`\n" +
			"- `key`: the index as a string, null without one; `key_type`: `number`, `string` or null",
		Parameters: []function.Parameter{text("address", "The address, such as `module.net[\"a\"].aws_subnet.this[0]`.")},
		Return: function.ObjectReturn{AttributeTypes: map[string]attr.Type{
			"module": types.ListType{ElemType: types.ObjectType{AttrTypes: map[string]attr.Type{
				"name": types.StringType, "key": types.StringType, "key_type": types.StringType,
			}}},
			"mode": types.StringType, "type": types.StringType, "name": types.StringType,
			"key": types.StringType, "key_type": types.StringType,
		}},
	},
	run: func(address string) (any, *function.FuncError) {
		mode, parsed, err := markers.ParseInstance(address)
		if err != nil {
			return nil, argumentError(0, err)
		}
		out := instance{Module: []step{}, Mode: string(mode), Type: parsed.Type, Name: parsed.Name}
		out.Key, out.KeyType = keyOf(parsed.Index)
		for _, s := range parsed.Module {
			key, typ := keyOf(s.Index)
			out.Module = append(out.Module, step{Name: s.Name, Key: key, KeyType: typ})
		}
		return out, nil
	},
}

// keyOf returns an index as a string, and the name of its type.
func keyOf(i markers.Index) (key, typ *string) {
	word := map[markers.IndexKind]string{markers.CountIndex: "number", markers.KeyIndex: "string"}[i.Kind]
	return nullIfEmpty(i.Text()), nullIfEmpty(word)
}

var addressCovers = &pure{
	name: "address_covers",
	definition: function.Definition{
		Summary: "Whether a target selects a resource instance",
		MarkdownDescription: "Returns whether a `-target` address selects a resource instance. A module selects everything " +
			"in it, and an address without an index selects all instances. As in tags, `[0]` equals `[\"0\"]`, and " +
			"`aws_x` equals `estate_x`.",
		Parameters: []function.Parameter{
			text("target", "A module, a block or an instance."),
			text("address", "The address of an instance."),
		},
		Return: function.BoolReturn{},
	},
	run: func(target, address string) (any, *function.FuncError) {
		selects, err := markers.ParseTarget(target)
		if err != nil {
			return nil, argumentError(0, err)
		}
		parsed, err := markers.Parse(address)
		if err != nil {
			return nil, argumentError(1, err)
		}
		return selects.Covers(parsed), nil
	},
}

var escapeAddress = &pure{
	name: "escape_address",
	definition: function.Definition{
		Summary: "An address, escaped for a tag value",
		MarkdownDescription: "Escapes an address for use in tag values, without validating it or splitting it at 256 " +
			"characters. Text without `[` is returned unchanged. Use `parse_address` to validate, and `marker_tags` " +
			"for the complete tags.",
		Parameters: []function.Parameter{text("address", "The text, such as `aws_eip.nat[0]`.")},
		Return:     function.StringReturn{},
	},
	run: func(address string) (any, *function.FuncError) { return markers.Escape(address), nil },
}

var unescapeAddress = &pure{
	name: "unescape_address",
	definition: function.Definition{
		Summary: "The address in an escaped tag value",
		MarkdownDescription: "Decodes an escaped address, with its parts joined, for display. To check whether a resource " +
			"has a given address, escape that address and compare instead. Only the structure of the value is " +
			"validated.",
		Parameters: []function.Parameter{text("value", "The value, such as `aws_eip.nat:0`.")},
		Return:     function.StringReturn{},
	},
	run: func(value string) (any, *function.FuncError) {
		address, ok := markers.Unescape(value)
		if !ok {
			return nil, argumentError(0, errors.New("the value is not an escaped address, such as module.net:a.aws_subnet.this:0"))
		}
		return address, nil
	},
}
