package command

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
)

type listCommand struct {
	inventoryOptions
}

func (*listCommand) describe() description {
	return description{
		name:     "list",
		synopsis: "List the tagged resources in AWS and their owners",
		operands: []operand{{name: "DIR", help: "Accepted for compatibility. Has no effect.", optional: true}},
		details: `
Lists every AWS resource that has tags, with its estate and address if it has ownership tags. Only
reads from AWS, and needs no configuration or state. Listings that fail are reported as a warning.
`,
		success: "The resources were listed.",
		examples: []string{
			"terraform-provider-estate list -by Repository",
			"terraform-provider-estate list -region eu-west-1,us-east-1",
		},
	}
}

func (c *listCommand) run(ctx context.Context, in *invocation) (int, error) {
	return c.inventory(ctx, in, inventory.Scope{}, nil)
}
