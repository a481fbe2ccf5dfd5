package command

import (
	"context"
	"flag"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ignoreTags is the advice for users of hashicorp/aws without the wrapper.
const ignoreTags = `
Without the wrapper, hashicorp/aws removes tags that are not in the configuration. Add this
before the first -write:

  provider "aws" {
    ignore_tags {
      key_prefixes = ["tofu-"]
    }
  }

Do not add it if the provider block sets estate, or TOFU_ESTATE is set: the wrapper needs the tags.
`

type markCommand struct {
	retagOptions
	remove, readdress bool
}

func (*markCommand) describe() description {
	return description{
		name:     "mark",
		synopsis: "Write ownership tags on the resources in a state",
		operands: []operand{dirOperand},
		details: `
Tags every AWS resource in the state with the estate, its address and the state's location. Makes
only tag calls, and changes neither the configuration nor the state. Resources that are excluded or
cannot take the tags are skipped. The command stops if another state has the same addresses in the estate.

With the wrapper, run mark when a plan or an apply tells you to: for example after you set estate, rename
the estate or apply a moved block. After moving the state to another backend, add -anywhere.
After moving resources here from another state, also list their estate in previous_estates, as in
` + diagnostics.TransferGuide + `.

Variables are needed only if the provider blocks use them.
` + retagDetails + ignoreTags,
		success:  retagSuccess,
		findings: retagFindings,
		examples: []string{
			"terraform-provider-estate mark -write",
			"terraform-provider-estate mark -estate platform-prod -var-file prod.tfvars",
		},
	}
}

func (c *markCommand) register(flags *flag.FlagSet) {
	c.retagOptions.register(flags)
	flags.BoolVar(&c.remove, "remove", false, "Remove the ownership tags instead.")
	flags.BoolVar(&c.readdress, "readdress", false, "Also replace addresses and, with -anywhere, locations that may be newer "+
		"than the state, such as two swapped addresses. Use this only with the current state, never with a backup.")
}

func (c *markCommand) run(ctx context.Context, in *invocation) (int, error) {
	resources, err := in.currentResources(ctx, c.state, c.variables...)
	if err != nil {
		return Failed, err
	}
	settings, err := in.readSettings(ctx)
	if err != nil {
		return Failed, err
	}
	if err := settings.Apply(ctx, ui{in}, resources); err != nil {
		return Failed, err
	}
	request := retag.Request{Remove: c.remove, Readdress: c.readdress, InState: inventory.AddressesOf(resources)}
	request.Declared = settings.Declared()
	r := retagging{resources: resources, request: request, settings: &settings, exclusive: !c.remove}
	switch removing := settings.RemovingBlocks(resources); {
	case c.remove, settings.Wrapped(resources), len(removing) == 0:
	case settings.IgnoresOwnership():
		in.warn("Ownership tags are not ignored", diagnostics.Listed("An apply removes the ownership tags from the resources of "+
			"these provider blocks:", removing)+"\n\n"+diagnostics.Advice("Add this to each", `ignore_tags { key_prefixes = ["tofu-"] }`))
	default:
		r.beforeWrite = "\n" + ignoreTags
	}
	return c.retag(ctx, in, r)
}
