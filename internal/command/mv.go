package command

import (
	"context"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

type mvCommand struct {
	retagOptions
}

func (*mvCommand) describe() description {
	return description{
		name:     "mv",
		synopsis: "Change the address in ownership tags",
		operands: []operand{
			{name: "FROM", help: "Old address of a resource, a resource instance or a module."},
			{name: "TO", help: "New address."},
			dirOperand,
		},
		details: `
Changes the address tag of the resources at FROM to TO. The state is not changed, and you can
run the command before or after the same move in the state. After a moved block is applied, "mark" corrects all addresses.
` + retagDetails,
		success:  retagSuccess,
		findings: retagFindings,
		examples: []string{
			"terraform-provider-estate mv -estate shop -write aws_vpc.a module.net.aws_vpc.a",
		},
	}
}

func (c *mvCommand) run(ctx context.Context, in *invocation) (int, error) {
	from, to := in.args[0], in.args[1]
	resources, err := in.currentResources(ctx, c.state, c.variables...)
	if err != nil {
		return Failed, err
	}
	moved, before, err := retag.Move(resources, from, to)
	if err != nil {
		return Failed, fmt.Errorf("cannot move %s to %s: %w", from, to, err)
	}
	next := fmt.Sprintf("If the state still has the old address, add a moved block or run:\n\n  %s %s %s",
		in.defaultCommands(c.variables...).State("mv"), advice.Quote(from), advice.Quote(to))
	return c.retag(ctx, in, retagging{resources: moved, request: retag.Request{Before: before}, afterWrite: next})
}
