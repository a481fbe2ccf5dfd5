package command

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// recoveryOptions are the options that recover and import share.
type recoveryOptions struct {
	configOptions
	ownerOptions
	regionOptions
	cliOptions
	stateOut string
	orphans  bool
	// pushes is set if the command puts the rebuilt state into the backend itself.
	pushes bool
}

func (c *recoveryOptions) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.ownerOptions.register(flags)
	c.regionOptions.register(flags)
	c.cliOptions.register(flags)
	flags.Func("state-out", "Write a rebuilt state to the new `FILE`, instead of printing import blocks.", func(path string) error {
		if c.stateOut = path; path == "" {
			return errors.New("expected a file name")
		}
		return nil
	})
	flags.BoolVar(&c.orphans, "orphans", false, "With -state-out, include the estate's resources that no block declares, "+
		"so that the next apply destroys them.")
}

func (c *recoveryOptions) checkOrphans() error {
	if c.orphans && c.stateOut == "" && !c.pushes {
		return errors.New("-orphans needs -state-out, because an import block needs a resource block")
	}
	return nil
}

// rebuilt is the result of import, and of recover with -state-out.
type rebuilt struct {
	// Result is nil if the backend must be repaired before a recovery.
	*report.Result
	// File is "" if none was written.
	File    string          `json:"state_file,omitempty"`
	Backend *backend.Stored `json:"backend"`
	Steps   []advice.Step   `json:"next_steps"`

	// state is the content of File.
	state *tfstate.File
	// isStateGiven is set if the kept instances are from -state or a pipe, and not from the backend.
	isStateGiven bool
	// tool is the user's CLI.
	tool tfcli.CLI
}

// search finds the resources. The result has what is known about the backend.
type search func(ctx context.Context, o recovery.Options, out *rebuilt) (*report.Result, error)

// rebuild inspects the backend, and runs a recovery. With an error, it returns a result only if that has the steps which
// repair the backend.
func (c *recoveryOptions) rebuild(ctx context.Context, in *invocation, matching *recovery.Matching) (*rebuilt, recoverySteps, error) {
	progress, end := in.rebuildProgress()
	defer end()
	return c.rebuildWith(ctx, in, matching, func(ctx context.Context, o recovery.Options, _ *rebuilt) (*report.Result, error) {
		o.Progress = progress
		return recovery.Run(ctx, o)
	})
}

// rebuildWith is rebuild with another way to search.
func (c *recoveryOptions) rebuildWith(
	ctx context.Context, in *invocation, matching *recovery.Matching, find search,
) (out *rebuilt, next recoverySteps, err error) {
	if err := c.useWorkspace(ctx, in); err != nil {
		return nil, next, err
	}
	owner, err := c.owner(ctx, in)
	if err = cmp.Or(in.checkVariableFiles(), err, in.checkUnit()); err != nil {
		return nil, next, err
	}
	if c.orphans && owner.Estate == "" {
		return nil, next, errors.New("-orphans needs an estate, because only ownership tags show that an undeclared resource is " +
			"this configuration's; leave the option out, or add -estate")
	}
	if c.stateOut != "" {
		if err := checkNewFile(c.stateOut); err != nil {
			return nil, next, fmt.Errorf("-state-out: %w", err)
		}
	}
	tool, err := c.findCLI(in, c.variables)
	if err != nil {
		return nil, next, err
	}
	before := in.diags
	settings, err := in.currentSettings(ctx)
	if in.diags = before; settings.Tree == nil { // the recovery reports other problems
		return nil, next, fmt.Errorf("loading the configuration: %w", err)
	}
	stored, prior, err := c.remainingState(ctx, in, tool, settings, owner.Estate)
	if err != nil {
		return nil, next, err
	}
	var added map[string]bool // their values have never come from the variables
	if matching != nil {
		added = readUnapplied(in.dir, stored.Key(), prior)
		matching.Unapplied = added
		if matching.Workspaces, err = in.otherWorkspaces(ctx, tool, settings.Tree, stored.ReadWorkspaces); err != nil {
			return nil, next, err
		}
	}
	if state, err := tfstate.Parse(prior); err == nil {
		applied := slices.DeleteFunc(inventory.FromState(state), func(r inventory.StateResource) bool { return added[r.Address.String()] })
		if misfits := settings.Misfits(applied); len(misfits) > 0 {
			in.warn(providerconfig.MisfitSummary, diagnostics.Listed("These arguments depend on variables, and have other values in "+
				"what remains of the state:", diagnostics.Abridged(misfits))+"\n\nUnless you have changed them since the last apply, "+
				"do not use the result, and run "+in.name+" with the -var and -var-file options of that apply.")
		}
	}
	next, out = c.newNextSteps(in, tool, owner, stored), &rebuilt{Backend: stored, tool: tool, isStateGiven: !bytes.Equal(prior, stored.Remaining)}
	repairFirst := func(cause string) (*rebuilt, recoverySteps, error) {
		out.Steps = next.beforeRecovery()
		return out, next, diagnostics.Error("Backend must be repaired first", cause, "No state was written. Follow the printed steps.")
	}
	if stored.NeedsRepair {
		return repairFirst("Only the CLI can read the stored state, and it does not while the digest differs.")
	}
	if c.pushes && !stored.AcceptsPush() && !slices.ContainsFunc(stored.Findings, isNoLock) {
		out.Steps = next.list(next.repair(), advice.Do("When the lock is gone, run "+advice.ThisCommand+" again.", next.lines.Again(next.typed)))
		return out, next, diagnostics.Error("State is locked", "Another run may be writing the state, so nothing was searched or written.",
			"Follow the printed steps.")
	}
	options := recovery.Options{
		CLI: tool, Prior: prior, Deployment: in.deployment(settings, owner.Estate), Matching: matching,
		Owner: owner, Orphans: c.orphans, Regions: c.regions, Version: Version, Guard: true,
	}
	if out.Result, err = find.withRenames(ctx, options, out); err == nil && stored.Reconsider(owner, countDisplaced(out.Result)) {
		options.Prior = nil
		out.Result, err = find(ctx, options, out)
	}
	if err != nil && ctx.Err() == nil && !errors.Is(err, console.ErrInterrupted) && next.lacksProviders {
		return repairFirst(fmt.Sprintf("No providers are installed, and init fails on this backend. The recovery failed: %s", err))
	}
	switch {
	case err != nil && c.stateOut != "":
		return nil, next, fmt.Errorf("no state was written: %w", err)
	case err != nil:
		return nil, next, err
	}
	return out, next, nil
}

func isNoLock(f backend.Finding) bool { return f.Kind != backend.Locked }

// countDisplaced counts the kept instances whose address another resource is tagged with.
func countDisplaced(result *report.Result) (n int) {
	for _, i := range result.Instances {
		if i.Outcome == problem.Partial && i.Cause == problem.Mismatch && i.Method == "" {
			n++
		}
	}
	return n
}

func hasProviders(dir string) bool {
	entries, _ := os.ReadDir(filepath.Join(tfcli.DataDir(dir), "providers"))
	return len(entries) > 0
}

// writeState writes the rebuilt state unless nothing was found.
func (c *recoveryOptions) writeState(out *rebuilt) (err error) {
	if out.state, err = tfstate.ParseFile(out.State); err == nil && !foundNothing(out.Result, out.state) {
		out.File, err = c.stateOut, writeNewFile(c.stateOut, out.State)
	}
	if err != nil {
		return fmt.Errorf("no state was written: %w", err)
	}
	return nil
}

// foundNothing reports whether a state is not worth a push. Instances that exist only in the state are no sign that the
// right account was searched, so they and outputs count only if nothing is missing.
func foundNothing(result *report.Result, state *tfstate.File) bool {
	if result.Complete() {
		return len(state.Objects)+len(state.Outputs) == 0
	}
	return !slices.ContainsFunc(result.Instances, func(i report.Instance) bool {
		return i.Outcome != problem.Missing && i.Outcome != problem.Harmless && i.Method != match.Recreated
	})
}

// digestDelay is ample for the call that writes a digest to follow the one that writes the state.
const digestDelay = 3 * time.Second

// remainingState inspects the backend, and returns the state whose instances are kept: the one that -state or a pipe
// gives, or else the stored one if it is this configuration's.
func (c *recoveryOptions) remainingState(
	ctx context.Context, in *invocation, tool tfcli.CLI, settings providerconfig.Settings, estate string,
) (*backend.Stored, []byte, error) {
	o, err := backendOptions(tool, settings.Tree)
	if err != nil {
		return nil, nil, err
	}
	o.Estates = []string{estate, os.Getenv(ownership.EstateVariable)}
	for _, b := range settings.Blocks {
		o.Estates, o.PreviousEstates = append(o.Estates, b.Estate), append(o.PreviousEstates, b.PreviousEstates...)
	}

	var given []byte
	if path := orPipe(ctx, c.state); path != "" {
		if given, err = readGivenState(ctx, path); err == nil {
			o.Given, err = tfstate.OrEmpty(tfstate.Parse(given))
		}
		if err != nil {
			return nil, nil, fmt.Errorf("reading what remains of the state: %w", err)
		}
		if doubt := backend.Doubt(o); doubt != "" {
			in.warn("Given state may be unrelated", "Its instances are kept, as you asked, but "+doubt+". If it is another "+
				"configuration's, delete the result, because the next apply could destroy its resources.")
		}
	}
	_, end := in.progress("Reading the backend", 0)
	defer end()
	stored, err := backend.Inspect(ctx, o)
	if err != nil || o.Given != nil {
		return stored, given, err
	}
	return stored, stored.Remaining, nil
}

func readGivenState(ctx context.Context, path string) ([]byte, error) {
	if path == stdinPath {
		return console.Interruptible(ctx, func() ([]byte, error) { return input.ReadAll(stdin, input.MaxState) })
	}
	return input.ReadFile(path, input.MaxState)
}

// checkNewFile reports what would make writeNewFile fail, before the work that precedes it.
func checkNewFile(path string) error {
	if path == stdinPath {
		return errors.New("a state contains secrets and is not printed; give a file name")
	}
	if _, err := os.Lstat(path); err == nil {
		return fmt.Errorf("%s exists and is never overwritten; move it away, or choose another name", path)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	probe, err := os.CreateTemp(filepath.Dir(path), ".estate-")
	if err != nil {
		return fmt.Errorf("cannot create a file in %s: %w", filepath.Dir(path), errors.Unwrap(err))
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// writeNewFile creates a file with mode 0600, whole or not at all. It fails if the file exists.
func writeNewFile(path string, content []byte) error { return atomicfile.Create(path, content, 0o600) }
