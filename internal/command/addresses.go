package command

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

type addressesCommand struct {
	configOptions
}

func (*addressesCommand) describe() description {
	return description{
		name:     "addresses",
		synopsis: "List the resource instances that a configuration declares",
		operands: []operand{dirOperand},
		details: `
Prints the address of every resource instance in the configuration, as "state list" would after an
apply. Needs no credentials, providers or state.
`,
		success:  "The list is complete.",
		findings: "The instances of a block cannot be determined from the configuration.",
		examples: []string{
			"terraform-provider-estate addresses",
			`terraform-provider-estate addresses -var 'regions=["eu-west-1"]' infra`,
			"terraform-provider-estate addresses -json infra | jq -r '.addresses[]'",
		},
		offline: true,
	}
}

func (c *addressesCommand) run(ctx context.Context, in *invocation) (int, error) {
	_, listing, ok := c.expand(ctx, in, in.dir)
	if !ok {
		return Failed, nil
	}
	addresses := []string{}
	for _, r := range listing.Instances {
		if r.Mode != addrs.Ephemeral { // these are never in a state
			addresses = append(addresses, r.String())
		}
	}
	in.result = addresses
	for _, a := range addresses {
		in.print("%s", a)
	}
	in.add(listing.Diagnostics())
	if len(listing.Unexpanded) > 0 {
		return Findings, nil
	}
	return Fine, nil
}
