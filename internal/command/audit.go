package command

import (
	"context"
	"flag"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

type auditCommand struct {
	configOptions
	inventoryOptions
	estate string
	states []string
}

func (*auditCommand) describe() description {
	return description{
		name:     "audit",
		synopsis: "Compare states or a configuration with the resources in AWS",
		operands: []operand{dirOperand},
		details: `
Lists every AWS resource that has tags, and reports who owns it and whether it is in the given
states. With -estate, compares with the configuration instead, and reads no state. Only reads from
AWS. Listings that fail are reported as a warning.

These classes need attention:

  claimed    in the state, but tagged with another owner
  collision  tagged with the same address as another resource
  orphan     tagged with this estate, but not in the state or configuration
  missing    in the configuration, but no resource is tagged with its address
`,
		success:  "Nothing needs attention.",
		findings: "Some resources need attention or, with -estate, could not be listed.",
		examples: []string{
			"tofu state pull | terraform-provider-estate audit",
			"tofu state pull | terraform-provider-estate audit -by Repository -html audit.html",
			"terraform-provider-estate audit -state network.tfstate -state shop.tfstate -json",
			"terraform-provider-estate audit -estate platform-prod",
		},
	}
}

func (c *auditCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.inventoryOptions.register(flags)
	flags.StringVar(&c.estate, "estate", "", "Compare the resources of the estate `NAME` with the configuration.")
	flags.Func("state", stateHelp+" Can be repeated.", func(path string) error {
		c.states = append(c.states, path)
		return nil
	})
}

func (c *auditCommand) run(ctx context.Context, in *invocation) (int, error) {
	if c.estate != "" {
		return c.auditConfiguration(ctx, in)
	}
	if len(c.states) == 0 {
		c.states = []string{""}
	}
	var scope inventory.Scope
	for _, path := range c.states {
		resources, err := in.readResources(ctx, path, c.variables...)
		if err != nil {
			return Failed, err
		}
		scope.Known = append(scope.Known, resources...)
	}
	return c.inventory(ctx, in, scope, nil)
}

func (c *auditCommand) auditConfiguration(ctx context.Context, in *invocation) (int, error) {
	e, listing, ok := c.expand(ctx, in, in.dir)
	if !ok {
		return Failed, nil
	}
	in.add(listing.Diagnostics())
	settings, err := providerconfig.New(e)
	if err != nil || in.diags.HasErrors() {
		return Failed, err
	}
	scope := inventory.Scope{Estate: c.estate, Regions: providerconfig.Regions(e, listing), Known: declared(listing)}
	if err := settings.Apply(ctx, ui{in}, scope.Known); err != nil {
		return Failed, err
	}
	return c.inventory(ctx, in, scope, listing.Unexpanded)
}

// declared returns the AWS resources of a configuration.
func declared(listing configuration.Listing) (all []inventory.StateResource) {
	for _, i := range listing.Instances {
		if typ := i.Address.Type; i.Mode == addrs.Managed && inventory.IsAWSType(typ) {
			taggable := taggableTypes().IsTaggable(typ) || awstypes.Of(typ).TagBlocks
			all = append(all, inventory.StateResource{Address: i.Address, Taggable: taggable})
		}
	}
	return all
}
