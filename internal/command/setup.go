package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

type setupCommand struct {
	configOptions
	cliOptions
	estate                   string
	write, undo, installOnly bool
	anywhere                 bool
	wait                     time.Duration
}

func (*setupCommand) describe() description {
	return description{
		name:     "setup",
		synopsis: "Install the wrapper in a configuration, and tag its resources",
		operands: []operand{dirOperand},
		details: `
Shows these changes, and makes them with -write:

  1. Installs the wrapper around the locked hashicorp/aws, after verifying its checksum.
  2. Adds the wrapper's checksum to the dependency lock file.
  3. Adds estate to the aws provider blocks of the root module.
  4. Tags the resources in the state, as "mark" does, waits until they are listed, and runs "drill".

It stops before the first change if another backend or workspace uses the estate, in a Terragrunt
unit, and if a variable is missing or a read is denied.

Run it again in each new clone, after deleting .terraform, and after upgrading hashicorp/aws or this
program. It runs "init" if hashicorp/aws is not installed. It is safe to interrupt and repeat.

Give it the same variables as a plan. Credentials for the tags come from the environment. The CLI
configuration is not changed. hashicorp/aws is stored once, in the user's cache directory or in
` + install.CacheVariable + `.
`,
		success:  "Nothing is left to do.",
		findings: "There are changes to write, some resources were not tagged, or the drill did not pass.",
		examples: []string{
			"terraform-provider-estate setup -estate shop",
			"terraform-provider-estate setup -estate shop -write",
			"terraform-provider-estate setup -install-only -write",
			"terraform-provider-estate setup -undo -write",
		},
		allWarnings: true,
	}
}

func (c *setupCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.cliOptions.register(flags)
	flags.StringVar(&c.estate, "estate", "", "`NAME` of the estate, such as platform-prod. Required unless a provider "+
		"block sets it.")
	flags.BoolVar(&c.write, "write", false, "Make the changes.")
	flags.BoolVar(&c.undo, "undo", false, "Remove the tags, the provider arguments and the wrapper instead.")
	flags.BoolVar(&c.installOnly, "install-only", false, "Stop after step 2, without reading the state or tags. For CI "+
		"jobs and hooks.")
	flags.BoolVar(&c.anywhere, "anywhere", false, anywhereHelp)
	flags.DurationVar(&c.wait, "wait", defaultWait, "Wait at most `DURATION` until AWS lists the new tags, before the drill. "+
		"Defaults to 5m.")
}

// setupResult is the JSON output of setup.
type setupResult struct {
	Written bool `json:"written"`
	// Changes are those that were made, or would be.
	Changes   []string       `json:"changes"`
	Resources []retag.Result `json:"resources,omitempty"`
	Drill     any            `json:"drill,omitempty"`
}

// setupRun is one run of setup.
type setupRun struct {
	*setupCommand
	in           *invocation
	executable   tfcli.CLI
	installation *install.Installation
	settings     providerSettings
	// severalEstates is true if the provider blocks set different estates.
	severalEstates bool
	// emptyState is true if the state was read, and has no AWS resources.
	emptyState bool
	// state has all AWS resources of the state, which is at the location here.
	state   []inventory.StateResource
	here    location.Location
	session *awsclient.Session
	// collides is true if another state has resources with the same estate and address.
	collides bool
	result   setupResult
}

func (s *setupRun) lines() commandLines { return s.in.commandLines(s.cli, s.executable, s.variables) }

func (s *setupRun) owner(estate string) ownership.Owner {
	return ownership.Owner{Estate: estate, Location: s.here, Anywhere: s.anywhere}
}

// setupStep is one piece of work, with the changes that it makes. Without changes it is skipped.
type setupStep struct {
	changes []string
	apply   func() error
}

func (c *setupCommand) run(ctx context.Context, in *invocation) (status int, err error) {
	if err := c.validate(in); err != nil {
		return Failed, err
	}
	if !c.installOnly {
		if err := c.addPlanVariables(in.dir); err != nil {
			return Failed, err
		}
	}
	s := &setupRun{setupCommand: c, in: in, result: setupResult{Written: c.write, Changes: []string{}}}
	if s.executable, err = c.findCLI(in, c.variables); err != nil {
		return Failed, err
	}
	c.tool = s.executable.Tool
	status, err = s.execute(ctx)
	in.result = s.result
	if ctx.Err() != nil {
		err = fmt.Errorf("%w; run the same command again to finish", errInterrupted)
	}
	return status, err
}

func (c *setupCommand) validate(in *invocation) error {
	dir := in.dir
	if c.undo && c.installOnly {
		return errors.New("-undo and -install-only cannot be combined")
	}
	if err := markers.CheckEstate(c.estate); c.estate != "" && err != nil {
		return fmt.Errorf("-estate: %w", err)
	}
	files, err := os.ReadDir(dir)
	isModule := slices.ContainsFunc(files, func(f os.DirEntry) bool { return configuration.IsConfiguration(f.Name()) })
	if bypassesTerragrunt(dir) && !(isModule && c.installOnly) {
		return c.terragruntError(in)
	}
	if err != nil || isModule {
		return err
	}
	return fmt.Errorf("the directory %q has no configuration files; run setup in a root module", dir)
}

func (s *setupRun) execute(ctx context.Context) (int, error) {
	if ready, err := s.initialize(ctx); err != nil || !ready {
		return Findings, err
	}
	steps, err := s.plan(ctx)
	if s.emptyState {
		s.in.print("The state has no AWS resources, so no tags are read or changed. If it should have some, check the\n"+
			"backend and the workspace, or see: %s recover -help\n", program)
	}
	if err != nil {
		return Failed, err
	}
	if err = s.in.flush(); err == nil { // a warning is of most use before the changes
		err = s.perform(ctx, steps...)
	}
	if err = errors.Join(err, s.printUntagged()); err != nil {
		return Failed, err
	}
	status := Fine
	if s.count(retag.Left)+s.count(retag.Failed) > 0 || s.collides {
		status = Findings
	}
	if err := ctx.Err(); err != nil {
		return Failed, err
	}
	switch {
	case len(s.result.Changes) == 0 && status == Findings:
		s.in.print("\nNothing else to change.")
	case len(s.result.Changes) == 0:
		s.in.print("Nothing to change.")
	case !s.write:
		s.in.print("\nNothing was changed. To make these changes, add -write.")
		return Findings, nil
	case s.undo:
		s.in.print("\nThe wrapper is removed. Commit the changed files, and run \"%s init\" in other clones.\n"+
			"Then run \"%s\": \"%[1]s show\" fails while the state has the wrapper's attributes.",
			s.lines().tool, s.lines().cli("apply -refresh-only"))
	case !s.installOnly:
		s.in.print("\nThe wrapper is installed. Commit any changed files, and run \"setup -write\" in other clones.")
	}
	if !s.write || s.undo || len(s.result.Resources) == 0 {
		return status, nil
	}
	if err := s.awaitListing(ctx); err != nil {
		return Failed, err
	}
	drilled, err := s.drill(ctx)
	return max(status, drilled), err
}

// plan makes every check before the first change. The order of the steps keeps the directory valid between them: the
// wrapper is installed whenever estate is set, and estate is set whenever tags exist.
func (s *setupRun) plan(ctx context.Context) (steps []setupStep, err error) {
	s.warnAboutCLIConfiguration()
	if s.installOnly {
		s.warnWithoutEstate()
		return []setupStep{s.installStep()}, nil
	}
	if s.settings, err = s.readSettings(s.in); err != nil {
		return nil, err
	}
	if err := s.chooseEstate(); err != nil {
		return nil, err
	}
	edits, err := s.editSteps()
	if err != nil {
		return nil, err
	}
	if len(edits) > 0 {
		if err := s.checkWorkspaces(ctx); err != nil {
			return nil, err
		}
	}
	tags, err := s.tagStep(ctx, len(edits) > 0)
	steps = slices.Concat([]setupStep{s.installStep()}, edits, []setupStep{tags})
	if s.undo {
		slices.Reverse(steps)
	}
	return steps, err
}

// perform prints the steps, and applies them if -write is set.
func (s *setupRun) perform(ctx context.Context, steps ...setupStep) error {
	for _, step := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		for _, change := range step.changes {
			s.in.print("- %s", change)
		}
		if s.write && len(step.changes) > 0 {
			if err := step.apply(); err != nil {
				return err
			}
		}
		s.result.Changes = append(s.result.Changes, step.changes...)
	}
	return nil
}

func (s *setupRun) drill(ctx context.Context) (int, error) {
	s.in.print("\nChecking what would come back if the state were lost:\n")
	status, err := (&drillCommand{configOptions: s.configOptions, cliOptions: s.cliOptions}).run(ctx, s.in)
	s.result.Drill = s.in.result
	if err != nil {
		return Failed, fmt.Errorf("the wrapper is installed, but the drill could not run: %w", err)
	}
	return status, nil
}
