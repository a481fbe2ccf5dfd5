package command

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

type recoverCommand struct{ recoveryOptions }

func (*recoverCommand) describe() description {
	return description{
		name:     "recover",
		synopsis: "Like import, but find resources only by their ownership tags",
		operands: []operand{dirOperand},
		details: `
This is the tags-only form of "import". To recover a lost state in one step, with ownership tags or
without, run "import -write" instead.

Prints an import block for each AWS resource that is in the configuration but not in the state.
Resources are found by their ownership tags. The IDs of untaggable resources, such as routes and
attachments, are derived from their arguments. The command only reads from AWS.

Resources that were not found are listed on stderr with the reason. Review the plan before you apply
it. If the plan reports that an untaggable resource does not exist, remove that import block.

With -state-out, the command writes a state for "state push" instead of import blocks. A state also
restores random values that appear in resources, and arguments that an import does not set. It has
the Kubernetes objects, Helm releases and other providers' resources that are found by their names.
Instances that are still in the backend's state are kept. The command then runs plans in the
initialized directory, but takes no lock and does not change the backend. It lists each instance that
it could not recover, and prints the commands that push the state, or that repair a damaged backend.
`,
		success:  "Every AWS resource was found.",
		findings: "Some resources were not found, or lack a value. With -state-out, the state has those that were found.",
		examples: []string{
			"terraform-provider-estate recover -state-out recovered.tfstate",
			"terraform-provider-estate recover -estate platform-prod >> imports.tf",
		},
	}
}

func (c *recoverCommand) register(flags *flag.FlagSet) {
	c.recoveryOptions.register(flags)
	flags.Bool("write", false, "Accepted for compatibility. Has no effect.")
}

func (c *recoverCommand) run(ctx context.Context, in *invocation) (int, error) {
	if err := c.checkOrphans(); err != nil {
		return Failed, err
	}
	if c.stateOut != "" {
		return c.rebuildState(ctx, in)
	}
	status, err := c.findImports(ctx, in)
	// A unit's own files can be enough, but if not, Terragrunt is the next step.
	switch unit, inUnit := errors.AsType[*diagnostics.Diagnostic](in.checkUnit()); {
	case status == Failed && !inUnit, ctx.Err() != nil:
	case status == Fine, !inUnit:
		err = in.tellNextStep(status)
	case status == Findings:
		in.warn(unit.Summary, unit.Detail)
	default:
		err = cmp.Or(err, error(unit))
	}
	return status, err
}

// rebuildState runs recover with -state-out.
func (c *recoverCommand) rebuildState(ctx context.Context, in *invocation) (int, error) {
	out, next, err := c.rebuild(ctx, in, nil)
	if err == nil {
		err = c.writeState(out)
	}
	if out != nil && out.Result == nil {
		in.result = out
		in.print("%s", next.describe(out))
	}
	if err != nil {
		return Failed, err
	}
	if out.File != "" {
		out.Steps = next.afterRecovery(out)
	} else {
		out.Steps = next.afterNothingFound(out.Result)
	}
	in.result = out
	in.print("%s\n%s", next.names.Fill(rebuiltReport(out.Result, next.lines)), next.describeSteps(out, nil, next.shownAfterRecovery(out)))
	if !out.Complete() {
		return Findings, nil
	}
	return Fine, nil
}

// findImports runs recover without -state-out.
func (c *recoverCommand) findImports(ctx context.Context, in *invocation) (int, error) {
	cli, _ := c.findCLI(in, nil) // it is not run, and without one the configuration is read as OpenTofu reads it
	c.tool = cli.Tool
	if err := c.useConfiguredWorkspace(ctx, in); err != nil {
		return Failed, err
	}
	if err := c.addPlanVariables(in.dir); err != nil {
		return Failed, err
	}
	e, listing, ok := c.expand(ctx, in, in.dir)
	if !ok {
		return Failed, nil
	}
	state, err := c.priorState(ctx, in)
	if err != nil {
		return Failed, err
	}
	settings, _ := providerconfig.New(e) // its errors concern exclusions, which a plan reports
	in.keepSettings(ctx, settings)
	owner, err := c.owner(ctx, in)
	if err != nil {
		return Failed, err
	}
	accounts := in.accounts(settings, c.regions...)
	areas, err := in.declaredAreas(ctx, accounts, listing)
	if err != nil {
		return Failed, err
	}
	search, err := recovery.NewImportSearch(ctx, recovery.ImportOptions{
		Owner: owner, PreviousEstates: settings.PreviousEstates(owner.Estate), Tree: in.tree, Evaluation: e, Prior: state,
		Deployment: in.deployment(settings, owner.Estate),
		List: func(ctx context.Context, estates []string) ([]inventory.Listed, error) {
			return in.list(ctx, areas, owner.Estate, estates)
		},
		Access: func(i configuration.ResourceInstance) inventory.Access {
			return accounts.Assigned(providerconfig.BlockOf(i))
		},
		BeforeV6: mirror.LockedBefore(in.dir, "6.0.0"),
	})
	if err != nil {
		return Failed, err
	}
	all, err := compute(ctx, in, "Matching resources", func() ([]recovery.Import, error) { return search.Find(ctx) })
	if err != nil {
		return Failed, err
	}
	for _, notice := range search.Notices() {
		in.warn(notice.Summary, notice.Detail)
	}
	if others := search.OtherProviders(); len(others) > 0 {
		in.warn("Resources of other providers", diagnostics.Listed("The state lacks these, and they get no import block:",
			diagnostics.Abridged(others))+"\n\nAn apply tries to create them again. A new random value or key can change or replace the resources "+
			"that use it. To recover random values, and to find Kubernetes objects, Helm releases and other resources by their names, "+
			"run import -write instead, or add -state-out.")
	}
	in.warnOfExclusive(all)
	in.result = all
	return in.printImports(all, areas), nil
}

// deployment tells a recovery how far it can rely on the variables.
func (in *invocation) deployment(settings providerconfig.Settings, estate string) *recovery.Deployment {
	d := &recovery.Deployment{
		Confirmed: in.option("estate") != "", Estates: settings.AllEstates(),
		HasImplicitVariables: len(settings.Evaluation.ImplicitVariables()) > 0,
	}
	isUnknown := func(b providerconfig.Block) bool { return b.EstateUnknown }
	if !slices.Contains(d.Estates, estate) && !slices.ContainsFunc(settings.Blocks, isUnknown) {
		d.Forgotten = settings.AssumedVariables()
	}
	return d
}

// priorState returns the state that -state or a pipe gives, or else the backend's. A state that the CLI cannot pull
// counts as lost, which is safe: a plan ignores the import blocks of resources that it still has.
func (c *recoverCommand) priorState(ctx context.Context, in *invocation) (*tfstate.State, error) {
	path := orPipe(ctx, c.state)
	state, err := in.readState(ctx, path)
	if err == nil || path != "" || ctx.Err() != nil {
		return state, err
	}
	if _, remote := errors.AsType[*configuration.RemoteStateError](err); remote || errors.Is(err, tfstate.ErrEncrypted) {
		if state, err = in.storedState(ctx, c.variables); err != nil {
			return &tfstate.State{}, ctx.Err()
		}
		return state, nil
	}
	return nil, fmt.Errorf("reading what remains of the state: %w\n\nRestore the state from a backup, or move the file away and "+
		"run this command again", err)
}
