package command

import (
	"cmp"
	"context"
	"flag"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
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
Lists every AWS resource that has tags, with its owner, and compares the list with the backend's
state or with the states that -state names. With -estate, it compares the list with the configuration
instead. The command only reads, in the accounts of the provider blocks. A listing that fails is
reported as a warning.

These classes need attention, unless they concern only other estates:

  claimed    in the state, but tagged with another owner
  collision  tagged with the same address as another resource
  orphan     tagged with this estate, but not in the state or configuration
  missing    in the configuration, but no resource is tagged with its address
`,
		success:  "Nothing needs attention.",
		findings: "Some resources need attention or, with -estate, could not be listed.",
		examples: []string{
			"terraform-provider-estate audit",
			"terraform-provider-estate audit -by Repository -html audit.html",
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
		c.states = []string{orPipe(ctx, "")}
	}
	var states [][]inventory.StateResource
	for _, path := range c.states {
		resources, err := in.readResources(ctx, path, c.variables...)
		if err != nil {
			return Failed, err
		}
		states = append(states, resources)
	}
	settings := in.optionalSettings(ctx)
	accounts := in.accounts(settings, c.regions...)
	var main *awsclient.Session
	settings.VariablesSet = len(c.variables) > 0
	for i, resources := range states { // each may be in another account
		apply := settings.Apply
		if c.states[i] != "" { // it may be another configuration's
			apply = settings.ApplyAccess
		}
		if err := apply(ctx, ui{in}, resources); err != nil {
			return Failed, err
		}
		session, err := accounts.Assign(ctx, resources)
		if err != nil {
			return Failed, err
		}
		main = cmp.Or(main, session)
	}
	return c.inventory(ctx, in, accounts.Areas(main, slices.Concat(states...)), "", nil)
}

func (c *auditCommand) auditConfiguration(ctx context.Context, in *invocation) (int, error) {
	if err := c.addPlanVariables(in.dir); err != nil {
		return Failed, err
	}
	e, listing, ok := c.expand(ctx, in, in.dir)
	if !ok {
		return Failed, nil
	}
	in.add(listing.Diagnostics())
	settings, err := providerconfig.New(e)
	if err != nil || in.diags.HasErrors() {
		return Failed, err
	}
	areas, err := in.declaredAreas(ctx, in.accounts(settings, c.regions...), listing)
	if err != nil {
		return Failed, err
	}
	return c.inventory(ctx, in, areas, c.estate, listing.Unexpanded)
}

// declaredAreas connects to the accounts of a configuration, and returns them with their declared resources.
func (in *invocation) declaredAreas(ctx context.Context, accounts *access.Accounts, listing configuration.Listing) ([]inventory.Area, error) {
	resources := declared(listing)
	if err := accounts.Settings.Apply(ctx, ui{in}, resources); err != nil {
		return nil, err
	}
	main, err := accounts.Assign(ctx, resources)
	if err != nil {
		return nil, err
	}
	return accounts.DeclaredAreas(ctx, main, resources), nil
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
