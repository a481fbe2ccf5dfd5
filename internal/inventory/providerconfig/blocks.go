package providerconfig

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hcldec"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/gocty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// providerBlocks evaluates the aws and estate provider blocks of a module and its descendants.
func providerBlocks(m *configuration.Instance) ([]Block, error) {
	var out []Block
	for _, name := range slices.Sorted(maps.Keys(m.Module.Configurations)) {
		local, _, _ := strings.Cut(name, ".")
		own, _ := declarations.LocalName(m.Module)
		if local != own && local != "aws" && !strings.HasSuffix(m.Module.Providers[local], "hashicorp/aws") || !m.Configures(name) {
			continue
		}
		block := m.Module.Configurations[name]
		repetitions := []configuration.Repetition{{}}
		if x := m.Expand(block); len(x.Instances) > 0 { // OpenTofu allows for_each here
			repetitions = x.Instances
		}
		for _, rep := range repetitions {
			b, err := readProviderBlock(m, block, rep)
			if err != nil {
				return nil, fmt.Errorf("provider %s (%s): %w", name, block.Range, err)
			}
			b.Native, b.source = local == own, cmp.Or(m.Module.Providers[local], "hashicorp/"+local)
			out = append(out, b)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(m.Module.Calls)) {
		for _, child := range m.Called(m.Module.Calls[name]) {
			more, err := providerBlocks(child)
			if err != nil {
				return nil, err
			}
			out = append(out, more...)
		}
	}
	return out, nil
}

func readProviderBlock(m *configuration.Instance, block *configuration.Resource, rep configuration.Repetition) (Block, error) {
	decode := func(name string, typ cty.Type, into any) bool {
		if block.Args[name] == nil {
			return true
		}
		v, ok := m.Value(block.Args[name].Expr, rep)
		if !ok {
			return false
		}
		v, _ = v.UnmarkDeep()
		v, err := convert.Convert(v, typ)
		return err == nil && (v.IsNull() || gocty.FromCtyValue(v, into) == nil)
	}
	b := Block{Name: block.Type, Module: addrs.ModulePath(m.Path), Key: rep.Index.String(), Access: accessArguments(m, block, rep)}
	b.IgnoresOwnership = ignoresOwnership(m, block, rep)
	var args ownership.Arguments
	if estate := block.Args[ownership.EstateArgument]; estate != nil {
		b.SetsEstate, b.constant = true, len(estate.Expr.Variables()) == 0
		if !decode(ownership.EstateArgument, cty.String, &args.Estate) {
			args.Estate, args.EstateUnknown = nil, true
		}
	}
	// Unknown previous names are safe to omit: resources that are tagged with them are left alone and reported.
	if !decode(ownership.PreviousEstatesArgument, cty.List(cty.String), &args.PreviousEstates) {
		args.PreviousEstates = nil
	}
	exclusions := map[string]*[]string{
		ownership.ExcludeTypesArgument: &args.ExcludeTypes, ownership.ExcludeAddressesArgument: &args.ExcludeAddresses,
	}
	for _, name := range slices.Sorted(maps.Keys(exclusions)) {
		if !decode(name, cty.List(cty.String), exclusions[name]) {
			return b, fmt.Errorf("%s is not a known list of strings; set the variables that it uses with -var or -var-file", name)
		}
	}
	var invalid []*ownership.SettingError
	b.Settings, invalid = ownership.ReadSettings(args, func(string) string { return "" })
	for _, err := range invalid {
		if exclusions[err.Name] != nil { // an invalid name may come from a variable's default, and is for a plan to report
			return b, err
		}
	}
	return b, nil
}

// accessArguments evaluates the arguments and nested blocks that concern access to AWS. What cannot be evaluated is unknown.
func accessArguments(m *configuration.Instance, block *configuration.Resource, rep configuration.Repetition) cty.Value {
	values := map[string]cty.Value{}
	for name, argument := range block.Args {
		if name == "dynamic" { // in JSON, where nested blocks are among the arguments
			values[name] = cty.DynamicVal
		} else if awsclient.IsAccessArgument(name) {
			values[name] = cty.DynamicVal
			if v, ok := m.Value(argument.Expr, rep); ok {
				values[name] = v
			}
		}
	}
	for _, nested := range block.Blocks {
		if name := blockType(nested); awsclient.IsAccessArgument(name) {
			values[name] = nestedBlocks(m, block, rep, name)
		}
	}
	out, _ := cty.ObjectVal(values).UnmarkDeep()
	return out
}

// The nested block and its argument with which hashicorp/aws leaves tags alone, and the prefix of all ownership tags.
const (
	IgnoreBlock    = "ignore_tags"
	IgnoreArgument = "key_prefixes"
	IgnoredPrefix  = "tofu-"
)

func ignoresOwnership(m *configuration.Instance, block *configuration.Resource, rep configuration.Repetition) (ignores bool) {
	value := nestedBlocks(m, block, rep, IgnoreBlock)
	if a := block.Args[IgnoreBlock]; a != nil { // JSON
		value, _ = m.Value(a.Expr, rep)
	}
	value, _ = value.UnmarkDeep()
	_ = cty.Walk(value, func(path cty.Path, v cty.Value) (bool, error) { // the function returns no error
		isPrefix := slices.ContainsFunc(path, func(step cty.PathStep) bool {
			attribute, _ := step.(cty.GetAttrStep)
			return attribute.Name == IgnoreArgument
		})
		if isPrefix && v.Type() == cty.String && v.IsKnown() && !v.IsNull() && v.AsString() != "" {
			ignores = ignores || strings.HasPrefix(IgnoredPrefix, v.AsString())
		}
		return true, nil
	})
	return ignores
}

func blockType(b *hclsyntax.Block) string {
	if b.Type == "dynamic" && len(b.Labels) > 0 {
		return b.Labels[0]
	}
	return b.Type
}

// nestedBlocks evaluates the static and dynamic blocks of one type, without a schema.
func nestedBlocks(m *configuration.Instance, block *configuration.Resource, rep configuration.Repetition, typ string) cty.Value {
	only, arguments := *block, hcldec.ObjectSpec{}
	only.Blocks = slices.DeleteFunc(slices.Clone(block.Blocks), func(b *hclsyntax.Block) bool { return blockType(b) != typ })
	for _, nested := range only.Blocks {
		body := nested.Body
		if nested.Type == "dynamic" && len(body.Blocks) > 0 {
			body = body.Blocks[0].Body
		}
		for name := range body.Attributes {
			arguments[name] = &hcldec.AttrSpec{Name: name, Type: cty.DynamicPseudoType}
		}
	}
	instance := configuration.ResourceInstance{Resource: &only, Module: m, Repetition: rep}
	if v, ok := instance.Blocks(&hcldec.BlockTupleSpec{TypeName: typ, Nested: arguments}); ok {
		return v
	}
	return cty.DynamicVal
}

// UnknownAccess returns the sorted names of the access arguments that are not wholly known.
func (b Block) UnknownAccess() (names []string) {
	for name, value := range b.Access.AsValueMap() {
		if !value.IsWhollyKnown() {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Evaluated returns the block with the estate and the access arguments of the value that a CLI has given to the provider.
func (b Block) Evaluated(config cty.Value) Block {
	values := config.AsValueMap()
	if v, ok := values[ownership.EstateArgument]; ok && b.EstateUnknown && v.IsKnown() && !v.IsNull() && v.Type() == cty.String {
		b.Estate, b.EstateUnknown = v.AsString(), false
	}
	maps.DeleteFunc(values, func(name string, _ cty.Value) bool { return !awsclient.IsAccessArgument(name) })
	b.Access = cty.ObjectVal(values)
	return b
}

// StateName returns the name of the provider configuration in a state.
func (b Block) StateName() string {
	_, alias, _ := strings.Cut(b.Name, ".")
	return b.Module + strings.TrimSuffix(fmt.Sprintf("provider[%q].%s", b.source, alias), ".") + b.Key
}
