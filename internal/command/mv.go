package command

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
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
Changes the address tag of the resources at FROM to TO. Works before or after the same move in the
state, which it does not change. After a moved block is applied, "mark" corrects all addresses.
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
	resources, err := in.currentResources(ctx, c.state)
	if err != nil {
		return Failed, err
	}
	moved, before, err := move(resources, from, to)
	if err != nil {
		return Failed, fmt.Errorf("cannot move %s to %s: %w", from, to, err)
	}
	next := fmt.Sprintf("If the state still has the old address, add a moved block or run:\n\n  %s %s %s",
		in.defaultCommands().State("mv"), diagnostics.Quote(from), diagnostics.Quote(to))
	return c.retag(ctx, in, retagging{resources: moved, request: retag.Request{Before: before}, afterWrite: next})
}

// move returns the resources at either address, each with its new address. before maps new addresses to old ones.
func move(all []inventory.StateResource, from, to string) (moved []inventory.StateResource, before map[string]markers.Address, err error) {
	before = map[string]markers.Address{}
	for _, r := range all {
		rest, ok := cutAddress(r.Address, from)
		if there, is := cutAddress(r.Address, to); is && (!ok || len(there) < len(rest)) {
			rest, ok = there, true // the state has been moved
		} else if strings.HasPrefix(to, from+"[") && strings.HasPrefix(rest, "[") {
			ok = false // a sibling of the instance that gains a key
		}
		if !ok {
			continue
		}
		was, err := markers.Parse(from + rest)
		if err == nil {
			r.Address, err = markers.Parse(to + rest)
		}
		if err == nil && awstypes.Name(was.Type) != awstypes.Name(r.Address.Type) {
			err = errors.New("the resource type cannot change")
		}
		if err != nil {
			return nil, nil, err
		}
		if _, twice := before[r.Address.String()]; twice {
			return nil, nil, fmt.Errorf("the state has another resource at %s", r.Address)
		}
		before[r.Address.String()], moved = was, append(moved, r)
	}
	if len(moved) == 0 {
		err = errors.New("the state has no resource at either address")
	}
	return moved, before, err
}

// cutAddress returns the rest of an address after that of a module, resource or instance, and whether it is within it.
func cutAddress(a markers.Address, prefix string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(a.String(), prefix)
	return rest, ok && (rest == "" || rest[0] == '.' || rest[0] == '[')
}
