package providerconfig

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Apply gives each resource the settings of its provider block, or of all blocks if its own is not known. After an
// error, the resources must not be used.
func (p Settings) Apply(ctx context.Context, ui console.UI, all []inventory.StateResource) error {
	_, err := console.Compute(ctx, ui, "Evaluating the configuration", func() (struct{}, error) {
		p.apply(all)
		return struct{}{}, nil
	})
	return err
}

// ApplyAccess is Apply for a command that disregards the ownership settings. It sets only each resource's block.
func (p Settings) ApplyAccess(ctx context.Context, ui console.UI, all []inventory.StateResource) error {
	err := p.Apply(ctx, ui, all)
	for i := 0; i < len(all) && err == nil; i++ {
		all[i].Provider = inventory.Settings{Block: all[i].Provider.Block}
	}
	return err
}

func (p Settings) apply(all []inventory.StateResource) {
	if len(p.Blocks) == 0 {
		return
	}
	byKind := map[bool][]Block{}
	for _, b := range p.Blocks {
		byKind[b.Native] = append(byKind[b.Native], b)
	}
	declared, recorded := p.declaredBlocks(), map[string]string{}
	for _, b := range p.Blocks {
		recorded[withoutHost(b.StateName())] = b.Address()
	}
	for i, r := range all {
		planned, stored := cmp.Or(declared[r.Address.String()], declared[r.Address.Block().String()]), recorded[withoutHost(r.ProviderConfig)]
		if strings.HasSuffix(planned, "]") { // the key may come from a variable's default
			planned = cmp.Or(stored, planned)
		}
		s, blocks := &all[i].Provider, byKind[r.IsNative()]
		// Until a change of the provider argument is applied, the resource is where the state's block has created it.
		s.Block = cmp.Or(stored, planned)
		for _, b := range blocks {
			if planned != "" && b.Address() != planned {
				continue
			}
			s.PreviousEstates = append(s.PreviousEstates, b.PreviousEstates...)
			s.Excluded = s.Excluded || b.Excluded.Covers(r.Address.Type, r.Address)
			if (planned != "" || len(blocks) == 1) && (b.constant || p.VariablesSet) {
				s.Estate = b.Estate
			}
		}
	}
}

var providerSource = regexp.MustCompile(`provider\["([^"]*/)?([^/"]*)"\]`)

// withoutHost shortens the source in a state's name for a provider configuration to its type, because the CLIs differ in it.
func withoutHost(name string) string { return providerSource.ReplaceAllString(name, "provider.$2") }

// declaredBlocks returns the address of each managed instance's provider block, by the address of the instance and,
// without for_each in the provider block, by that of its resource.
func (p Settings) declaredBlocks() map[string]string {
	out := map[string]string{}
	for _, i := range p.Evaluation.List().Instances {
		if block := BlockOf(i); block != "" && i.Mode == addrs.Managed {
			if out[i.Address.String()] = block; !strings.HasSuffix(block, "]") {
				out[i.Address.Block().String()] = block
			}
		}
	}
	return out
}

// BlockOf returns the address of an instance's provider block, which may be implicit, or "" if it is not known.
func BlockOf(i configuration.ResourceInstance) string {
	module, name, _ := i.ProviderBlock()
	return module + name
}

// ManagedRegions returns the addresses of the provider blocks that manage resources, or may have done so, each with the
// regions that its resources set. It omits the blocks that only data sources use, whose credentials often allow little else.
func (p Settings) ManagedRegions() map[string][]string {
	out, reads := map[string][]string{}, map[string]bool{}
	var visit func(*configuration.Instance)
	visit = func(m *configuration.Instance) {
		for _, r := range m.Module.Resources {
			if !inventory.IsAWSType(r.Type) {
				continue
			}
			for _, i := range m.Instances(r) {
				if block := BlockOf(i); r.Mode != addrs.Managed {
					reads[block] = true
				} else if regions := out[block]; block != "" && !slices.Contains(regions, regionOf(i)) {
					out[block] = append(regions, regionOf(i))
				}
			}
		}
		for _, call := range m.Module.Calls {
			for _, child := range m.Called(call) {
				visit(child)
			}
		}
	}
	if p.Evaluation != nil {
		visit(p.Evaluation.Root())
	}
	for _, b := range p.Blocks {
		if address := b.Address(); out[address] != nil || !reads[address] {
			out[address] = append(out[address], "")
		}
	}
	return out
}

// regionOf returns the region argument of an instance, or "" if it is not set or not known.
func regionOf(i configuration.ResourceInstance) string {
	if v, ok := i.Module.Argument(i.Resource, i.Repetition, "region"); ok {
		if v, _ = v.Unmark(); v.Type() == cty.String && v.IsKnown() && !v.IsNull() {
			return v.AsString()
		}
	}
	return ""
}
