package command

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

type importCommand struct {
	recoveryOptions
	acceptProposals bool
	otherStates     []string
	html            string
}

func (*importCommand) describe() description {
	return description{
		name:     "import",
		synopsis: "Find the existing resources of a configuration, and print import blocks",
		operands: []operand{dirOperand},
		details: `
Finds the live resource of each AWS resource instance that the state lacks, by names and references.
It needs no estate, tags or wrapper. Run it in an initialized directory, with the same variables as
a plan. It only reads, takes no lock, and does not change the backend.

Prints an import block for each instance that the evidence identifies, and a summary on stderr.
Where the evidence leaves a choice, the block is commented out. Uncomment the right one and run the
command again: it goes on from the import blocks that the configuration has, and prints only new
ones. It repeats no commented block either. Always redirect with >>, because > would empty the file
that has your answers.

Answer the questions in their order, because one answer can settle the instances that wait for it.
Each difference from the configuration is shown with both values, unless a value may be secret.

A name shows which resource is meant, not who manages it. Check the variables, and name the states
of other configurations in the account with -exclude-state.

With -state-out, writes the identified instances to a state for "state push", and prints only the
commented blocks. A state also has random values, and arguments that an import lacks.
`,
		success:  "Every instance was identified, or its proposal accepted.",
		findings: "Some instances need a decision, or were not found.",
		examples: []string{
			"terraform-provider-estate import >> imports.tf",
			"terraform-provider-estate import -var-file prod.tfvars -exclude-state staging.json >> imports.tf",
			"terraform-provider-estate import -state-out imported.tfstate -html import.html >> imports.tf",
		},
		allWarnings: true,
	}
}

func (c *importCommand) register(flags *flag.FlagSet) {
	c.recoveryOptions.register(flags)
	c.optional = true
	flags.Lookup("estate").Usage = "`NAME` of the estate, if resources have ownership tags. Defaults to any in the provider " +
		"blocks or in TOFU_ESTATE."
	flags.Lookup("region").Usage = "Comma-separated `NAMES` of further regions to search with -orphans."
	flags.BoolVar(&c.acceptProposals, "accept-proposals", false, "Take each proposed resource as if you had uncommented its block.")
	flags.Func("exclude-state", "Match no resource of `FILE`, an output of \"state pull\". Can be repeated.",
		func(path string) error {
			if c.otherStates = append(c.otherStates, path); path == "" || path == stdinPath {
				return errors.New("expected a file name")
			}
			return nil
		})
	flags.StringVar(&c.html, "html", "", htmlHelp)
}

func (c *importCommand) run(ctx context.Context, in *invocation) (int, error) {
	others, err := readOtherStates(ctx, c.otherStates)
	if err = cmp.Or(c.checkOrphans(), err, checkOutputs(c.html)); err != nil {
		return Failed, err
	}
	matching := &recovery.Matching{AcceptProposals: c.acceptProposals, ForImportBlocks: c.stateOut == "", OtherStates: others}
	out, next, err := c.rebuild(ctx, in, matching)
	if err == nil && c.stateOut != "" {
		err = c.writeState(out)
	}
	if out != nil && out.Result == nil {
		in.result = out
		in.tell(next.describe(out))
	}
	if err != nil {
		return Failed, err
	}
	return c.report(in, out, next)
}

// readOtherStates rejects a state without resources, because a failed `state pull` leaves one, and it would exclude nothing.
func readOtherStates(ctx context.Context, paths []string) (all []source.OtherState, err error) {
	for _, path := range paths {
		state, err := console.Interruptible(ctx, func() (*tfstate.State, error) { return tfstate.OrEmpty(tfstate.ReadFile(path)) })
		if err == nil && !slices.ContainsFunc(state.Objects, func(o tfstate.Object) bool { return o.Mode == addrs.Managed }) {
			err = errors.New("it has no resources, and so would exclude nothing")
		}
		if err != nil {
			return nil, diagnostics.Error("State to exclude cannot be used", fmt.Sprintf("-exclude-state %s: %s.", path, err),
				`Save the output of "state pull" in the other configuration's directory and workspace, and give that file.`)
		}
		all = append(all, source.OtherState{Name: path, State: state})
	}
	return all, nil
}
