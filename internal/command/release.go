package command

import (
	"context"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

type releaseCommand struct {
	retagOptions
}

func (*releaseCommand) describe() description {
	return description{
		name:     "release",
		synopsis: "Remove ownership tags from resources",
		operands: []operand{
			{name: "ADDRESS", help: "Address of a resource, a resource instance or a module."},
			dirOperand,
		},
		details: `
Removes the ownership tags from the resources at ADDRESS. Does not destroy them or change the state.
` + retagDetails,
		success:  retagSuccess,
		findings: retagFindings,
		examples: []string{
			"terraform-provider-estate release -estate shop -write module.net",
		},
	}
}

func (c *releaseCommand) run(ctx context.Context, in *invocation) (int, error) {
	address := in.args[0]
	resources, err := in.currentResources(ctx, c.state, c.variables...)
	if err != nil {
		return Failed, err
	}
	resources = retag.Within(resources, address)
	if len(resources) == 0 {
		return Failed, fmt.Errorf("the state has no AWS resource at %s", address)
	}
	next := "To stop managing these resources, remove them from the configuration and run:\n\n  " +
		in.defaultCommands(c.variables...).State("rm") + " " + advice.Quote(address)
	return c.retag(ctx, in, retagging{resources: resources, request: retag.Request{Remove: true}, afterWrite: next})
}
