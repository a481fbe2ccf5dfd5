package command

import (
	"context"
	"flag"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

type planCommand struct {
	configOptions
	state string
}

func (*planCommand) describe() description {
	return description{
		name:     "plan",
		synopsis: "Preview which addresses would be added, destroyed or moved",
		operands: []operand{dirOperand},
		details: `
Compares the addresses in the configuration with those in the state, after applying moved, removed
and import blocks. Needs no credentials or providers, and so does not detect changed arguments.

  + ADDRESS             will be created
  - ADDRESS             will be destroyed
  -/+ ADDRESS           is tainted, and will be replaced
  -> ADDRESS (was OLD)  has moved
  . ADDRESS             will be removed from the state, but not destroyed
  <= ADDRESS            will be imported
  ? BLOCK               has instances that are known only after apply
`,
		success:  "There are no changes.",
		findings: "There are changes.",
		examples: []string{
			"terraform-provider-estate plan infra",
			"tofu state pull | terraform-provider-estate plan -state -",
			"terraform-provider-estate plan -json | jq '.plan.counts'",
		},
		offline: true,
	}
}

func (c *planCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.registerTool(flags)
	flags.StringVar(&c.state, "state", "", "Read the state from `FILE`, or from stdin if it is \"-\". "+
		"Defaults to the state of the local backend.")
}

func (c *planCommand) run(ctx context.Context, in *invocation) (int, error) {
	e, ok := c.evaluate(in, in.dir)
	if !ok {
		return Failed, nil
	}
	state, err := in.readState(ctx, c.state)
	if err != nil {
		return Failed, err
	}
	plan, diags := e.Plan(state)
	in.add(e.Diagnostics())
	if in.add(diags); plan == nil || in.diags.HasErrors() {
		return Failed, nil
	}
	in.result = plan
	for _, c := range plan.Changes {
		in.print("%s", c)
	}
	for _, u := range plan.Unplanned {
		in.print("? %s (%d in the state)", u.Block, len(u.InState))
		in.add(hcl.Diagnostics{{
			Severity: hcl.DiagWarning, Summary: "Instances are not known", Subject: u.Unknown.Range().Ptr(),
			Detail: "The instances of " + u.Block + " depend on a value that is not in the configuration, so they were not compared.",
		}})
	}
	if len(plan.Blocked) > 0 {
		var lines []string
		for _, b := range plan.Blocked {
			lines = append(lines, "\n  - "+b.From+" to "+b.To)
		}
		in.warn("Moves are blocked",
			"These moves will not happen, because their destinations are already in the state:"+strings.Join(lines, ""))
	}
	if len(plan.Changes)+len(plan.Unplanned) == 0 {
		in.print("No changes: every address of the state is declared, and every declared address is in the state.")
		return Fine, nil
	}
	in.print("%s", plan.Counts)
	return Findings, nil
}
