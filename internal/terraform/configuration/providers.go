package configuration

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// providerName returns the name in a reference to a provider configuration, and its instance key, if any.
func providerName(e hcl.Expression) (name string, key hcl.Expression) {
	e = unquoted(e)
	if index, ok := e.(*hclsyntax.IndexExpr); ok {
		e, key = index.Collection, index.Key
	}
	t, diags := hcl.AbsTraversalForExpr(e)
	if diags.HasErrors() {
		return literal(e), key
	}
	var names []string
	for _, step := range t {
		if index, ok := step.(hcl.TraverseIndex); ok {
			key = &hclsyntax.LiteralValueExpr{Val: index.Key, SrcRange: index.SrcRange}
		} else {
			names = append(names, addrs.NameAt(hcl.Traversal{step}, 0))
		}
	}
	return strings.Join(names, "."), key
}

// Provider returns the root module's name for the provider configuration that an instance uses. It returns false if the
// provider block has for_each, or if a child module configures the provider itself.
func (r ResourceInstance) Provider() (string, bool) {
	if name, ok := r.ProviderInstance(); ok && !strings.Contains(name, "[") {
		return name, true
	}
	return "", false
}

// ProviderInstance is like Provider, but includes the key of a provider block with for_each: aws.r["eu-west-1"]. It
// returns false if the key is not known, or if a called module configures the provider itself.
func (r ResourceInstance) ProviderInstance() (string, bool) {
	if module, name, ok := r.ProviderBlock(); ok && module == "" {
		return name, true
	}
	return "", false
}

// ProviderBlock is like ProviderInstance, but also finds a block in a child module. module is "" or a prefix of addresses,
// such as "module.net.".
func (r ResourceInstance) ProviderBlock() (module, name string, ok bool) {
	name, _, _ = strings.Cut(r.Resource.Type, "_")
	var index markers.Index
	e, rep := r.Resource.ProviderExpr, r.Repetition
	for i := r.Module; ; i = i.parent {
		var key hcl.Expression
		if e != nil {
			name, key = providerName(e)
		}
		if key != nil {
			value, _ := i.Value(key, rep)
			value, _ = value.Unmark()
			value, err := convert.Convert(value, cty.String)
			if err != nil || !value.IsKnown() || value.IsNull() {
				return "", "", false
			}
			index = markers.Index{Kind: markers.KeyIndex, Key: value.AsString()}
		}
		if i.parent == nil || i.Configures(name) {
			return addrs.ModulePath(i.Path), name + index.String(), true
		}
		e, rep = i.call.Providers[name], i.rep
	}
}

// Configures reports whether the module has a provider block of its own with a name such as "aws.eu". An empty block for
// which the module call passes a configuration is only a proxy.
func (i *Instance) Configures(name string) bool {
	block := i.Module.Configurations[name]
	if block == nil || i.parent == nil || i.call.Providers[name] == nil {
		return block != nil
	}
	for argument := range block.Args {
		if argument != "alias" && argument != "version" {
			return true
		}
	}
	return len(block.Blocks) > 0
}

// ProviderInstances returns the instances of the root module's provider blocks, by the names that ProviderInstance gives.
// Blocks whose for_each is not known are left out.
func (e *Evaluation) ProviderInstances() map[string]ResourceInstance {
	out := map[string]ResourceInstance{}
	for name, block := range e.tree.Root.Configurations {
		for _, rep := range e.root.expand(block.Repeat).Instances {
			if !rep.unknown {
				out[name+rep.Index.String()] = ResourceInstance{Resource: block, Module: e.root, Repetition: rep}
			}
		}
	}
	return out
}
