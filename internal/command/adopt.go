package command

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

type adoptCommand struct {
	retagOptions
	from string
}

func (*adoptCommand) describe() description {
	return description{
		name:     "adopt",
		synopsis: "Write ownership tags on one existing resource",
		operands: []operand{
			{name: "ADDRESS", help: "Address of the resource instance in this configuration."},
			{name: "ARN", help: "ARN of the existing resource."},
			dirOperand,
		},
		details: `
Tags an existing resource with the estate and ADDRESS, and prints an import block for it. The
resource must have no owner, or belong to the estate that -from names. With -from, also remove the resource
from that estate's configuration and state. A resource that is in this state already keeps the
binding that the state expects. To move resources between states, follow
` + diagnostics.TransferGuide + ` instead.
` + retagDetails,
		success:  retagSuccess,
		findings: retagFindings,
		examples: []string{
			"terraform-provider-estate adopt -estate shop -write aws_sqs_queue.mail arn:aws:sqs:eu-west-1:123456789012:mail",
		},
	}
}

func (c *adoptCommand) register(flags *flag.FlagSet) {
	c.retagOptions.register(flags)
	flags.StringVar(&c.from, "from", "", "`NAME` of the estate that owns the resource now.")
}

func (c *adoptCommand) run(ctx context.Context, in *invocation) (int, error) {
	address, err := markers.Parse(in.args[0])
	if err != nil {
		return Failed, err
	}
	name := in.args[1]
	parsed, err := arn.Parse(name)
	if err != nil {
		return Failed, fmt.Errorf("%q is not an ARN", name)
	}
	if types := imports.Types(name); len(types) > 0 && !slices.Contains(types, awstypes.Name(address.Type)) {
		return Failed, fmt.Errorf("%s is the ARN of %s, not of %s", name, strings.Join(types, " or "), address.Type)
	}
	state, err := in.currentState(ctx, c.state, c.variables)
	if err != nil {
		return Failed, err
	}
	// A new binding would keep the state from updating a resource that it has already.
	managed := inventory.FromState(state)
	if resource, inState := inventory.Find(managed, parsed); inState {
		if resource.Address.String() != address.String() {
			return Failed, fmt.Errorf("the state has this resource as %s; use that address, or move it first", resource.Address)
		}
		return c.retag(ctx, in, retagging{resources: []inventory.StateResource{resource}, request: retag.Request{From: c.from}})
	}
	next := "Next, import the resource into the state"
	if id, err := imports.Of(address.Type, name); err == nil {
		next += ":\n\n" + importreport.Block(address.String(), source.Target{ImportID: id})
	} else {
		next += "; " + err.Error()
	}
	resources := []inventory.StateResource{{Address: address, ARN: parsed, ID: name, Region: parsed.Region, Taggable: true}}
	occupant := slices.IndexFunc(managed, func(r inventory.StateResource) bool { return r.Address.String() == address.String() })
	if occupant >= 0 {
		next = strings.Replace(next, "Next,", "After you have removed the other resource from the state,", 1)
	}
	status, err := c.retag(ctx, in, retagging{resources: resources, request: retag.Request{From: c.from}, afterWrite: next})
	if occupant >= 0 && err == nil {
		c.warnAboutOccupant(in, managed[occupant], name)
	}
	return status, err
}

// warnAboutOccupant is no error, because the user may be about to put the adopted resource in the occupant's place.
func (c *adoptCommand) warnAboutOccupant(in *invocation, occupant inventory.StateResource, adopted string) {
	address, commands := occupant.Address.String(), in.defaultCommands(c.variables...)
	other := occupant.ID
	if occupant.ARN.Resource != "" {
		other = occupant.ARN.String()
	}
	keep := "To manage both, adopt " + adopted + " at another address."
	if c.write {
		keep += " If its tags were written, first remove its " + markers.EstateKey + " tag."
	}
	paragraphs := []string{
		fmt.Sprintf("The state has another resource at %s: %s. The CLI ignores an import block for an address that is in the "+
			"state, and a recovery cannot choose between two resources that are tagged with one address.", address, other),
		keep,
		diagnostics.Advice("To manage it instead of the other, remove the other's ownership tags, unless it no longer exists",
			commands.Release("-estate "+c.estate+" -write", address)),
		diagnostics.Advice("Then remove the other from the state, which does not destroy it",
			commands.State("rm")+" "+advice.Quote(address)),
	}
	if commands.OmitsVariables {
		paragraphs = append(paragraphs, "Add your -var options to these commands.")
	}
	in.warn("Address is in use", strings.Join(paragraphs, "\n\n"))
}
