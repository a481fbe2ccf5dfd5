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
	writeOptions
	acceptProposals bool
	otherStates     []string
	html            string
}

func (*importCommand) describe() description {
	return description{
		name:     "import",
		synopsis: "Bring existing resources into the state, or recover a lost state",
		operands: []operand{dirOperand},
		details: `
Finds the existing resource of each AWS resource instance that the state lacks,
by ownership tags, names and references. It finds Kubernetes objects, Helm
releases and some resources of other providers by their names. It needs no tags
or wrapper, and never changes a resource. Run it in an initialized directory,
with the same variables as a plan.

With -write, it does the whole job. In a terminal it asks about each doubtful
resource, and offers a diff where your code differs from a resource. After you
confirm, it saves the present state, pushes the new one, and runs a plan. It
lists the plan's changes, worst first, and asks you to accept each harmful one.
An interrupted run keeps your answers. Without a terminal it asks nothing, and
pushes only with -auto-approve.

Without -write, it only reads, and prints an import block for each resource that
it has found. The block of a doubtful resource is commented out: uncomment the
right one, and run the command again. Always redirect with >>, because > would
empty the file that has your answers.

A name shows which resource is meant, but not who manages it. The resources of
the backend's other workspaces are left out. Name the states of other
configurations in the account with -exclude-state.
`,
		success: "Every instance was found. With -write: no question is open, and the plan has no harmful change that you have not accepted.",
		findings: "Some instances need a decision, or were not found. With -write: a question is open, the push was not made, or the plan " +
			"fails or has a harmful change.",
		examples: []string{
			"terraform-provider-estate import -write",
			"terraform-provider-estate import -write -var-file prod.tfvars -exclude-state staging.json",
			"terraform-provider-estate import -write -blocks-out imports.tf",
			"terraform-provider-estate import >> imports.tf",
		},
		allWarnings: true,
	}
}

func (c *importCommand) register(flags *flag.FlagSet) {
	c.recoveryOptions.register(flags)
	c.writeOptions.register(flags)
	c.optional = true
	flags.Lookup("orphans").Usage = "With -write or -state-out, include the estate's resources that no block declares, so that the " +
		"next apply destroys them."
	flags.Lookup("estate").Usage = "`NAME` of the estate, if resources have ownership tags. Defaults to any in the provider " +
		"blocks or in TOFU_ESTATE."
	flags.Lookup("region").Usage = "Comma-separated `NAMES` of further regions to search with -orphans."
	flags.BoolVar(&c.acceptProposals, "accept-proposals", false, "Take each proposed resource without asking.")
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
	c.pushes = c.write && c.blocksOut == ""
	others, err := readOtherStates(ctx, c.otherStates)
	if err = cmp.Or(c.checkWrite(in.dir, c.stateOut), c.checkOrphans(), err, checkOutputs(c.html)); err != nil {
		return Failed, err
	}
	matching := &recovery.Matching{AcceptProposals: c.acceptProposals, ForImportBlocks: c.stateOut == "" && !c.pushes, OtherStates: others}
	if c.write {
		in.bypassTerragrunt()
		return newImportWriter(c, in).run(ctx, matching)
	}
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
