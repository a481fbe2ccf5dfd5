// Package setup installs the wrapper in a root module, sets its estate and tags its resources, or undoes that. It can also
// write the tags without the wrapper.
//
// A run first makes every check, which yields a list of steps, and then performs them. Only what it takes to read the
// state, such as init, comes before the checks. Each step can be interrupted and repeated.
package setup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Options select what Run does. The first group are the flags of the setup command.
type Options struct {
	// Estate is "" to use the one that the provider blocks set.
	Estate                             string
	Write, Undo, InstallOnly, Anywhere bool
	// TagsOnly has hashicorp/aws ignore the ownership tags, instead of installing the wrapper.
	TagsOnly bool
	// Wait limits the time until AWS lists the new tags.
	Wait time.Duration
	// Variables are those of a plan. A relative path starts at the working directory.
	Variables []tfcli.Option
	// CLIOption is the value of -cli, which suggested commands repeat.
	CLIOption string

	// CommandLine is what the user typed. Its directory is the root module, and that of the CLI.
	CommandLine advice.CommandLine
	CLI         tfcli.CLI
	// Machine returns where to install the wrapper, for the platform of the CLI.
	Machine func(platform string) (install.Machine, error)
	// ReadSettings loads the configuration. It is called after init, which installs the modules.
	ReadSettings func() (providerconfig.Settings, error)
	// Accounts returns the sessions of the provider blocks.
	Accounts func(providerconfig.Settings) *access.Accounts
	// Drill runs a drill and prints its report. Its fixes do not repeat the writes that have failed.
	Drill func(ctx context.Context, writes []retag.Result) (*drill.Report, error)
	UI    UI
}

// UI receives what a run reports.
type UI interface {
	console.UI
	// Flush shows the warnings so far.
	Flush() error
	// PrintReasons lists the resources that were not tagged.
	PrintReasons([]retag.Result)
}

// Result is what a run has done, also if it has failed. It is the JSON output of the setup command.
type Result struct {
	Written bool `json:"written"`
	// Changes are those that were made, or would be.
	Changes   []string       `json:"changes"`
	Resources []retag.Result `json:"resources,omitempty"`
	Drill     *drill.Report  `json:"drill,omitempty"`
	// Finished is set if no change is left to write, no resource needs attention, and any drill has passed.
	Finished bool `json:"-"`
}

// run is one run of setup. Its Estate is the chosen one.
type run struct {
	Options
	dir          string
	installation *install.Installation
	settings     providerconfig.Settings
	// estateGiven is true if -estate names it.
	estateGiven bool
	// severalEstates is true if the provider blocks set different estates.
	severalEstates bool
	// emptyState is true if the state was read, and has no AWS resources.
	emptyState bool
	// state has all AWS resources of the state, which is at the location here.
	state []inventory.StateResource
	here  location.Location
	// session is the main one, and areas are the accounts of the state and the configuration.
	session *awsclient.Session
	areas   []inventory.Area
	// collides is true if another state has resources with the same estate and address.
	collides bool
	result   Result
}

// step is one piece of work, with the changes that it makes. Without changes it is skipped.
type step struct {
	changes []string
	apply   func() error
	// made, if set, returns what apply has achieved, which then replaces changes.
	made func() []string
}

// Run shows the changes, and makes them if Write is set.
func Run(ctx context.Context, o Options) (Result, error) {
	s := &run{Options: o, estateGiven: o.Estate != "", dir: o.CommandLine.Dir, result: Result{Written: o.Write, Changes: []string{}}}
	if err := o.Validate(); err != nil {
		return s.result, err
	}
	finished, err := s.execute(ctx)
	if ctx.Err() != nil {
		err = console.ErrUnfinished
	}
	s.result.Finished = finished && err == nil
	return s.result, err
}

// commands are not kept, because init can change what the directory is to Terragrunt.
func (s *run) commands() advice.Commands {
	return advice.NewCommands(s.CLI, s.CLIOption, s.Variables)
}

func (s *run) owner(estate string) ownership.Owner {
	return ownership.Owner{Estate: estate, Location: s.here, Anywhere: s.Anywhere}
}

func (s *run) loadTree() (*configuration.Tree, hcl.Diagnostics) {
	return configuration.LoadWith(s.dir, configuration.LoadOptions{Tool: s.CLI.Tool, Variables: s.Variables})
}

func (s *run) execute(ctx context.Context) (finished bool, err error) {
	if ready, err := s.initialize(ctx); err != nil || !ready {
		return false, err
	}
	steps, err := s.plan(ctx)
	if s.emptyState {
		s.UI.Print("The state has no AWS resources, so no tags are read or changed. If it should have some, check the\n"+
			"backend and the workspace, or see: %s recover -help\n", advice.Program)
	}
	if err != nil {
		return false, err
	}
	usedWrapper := s.installation.Wrapped || s.settings.ConfiguresWrapper() || !s.settings.IgnoresOwnership()
	if err = s.UI.Flush(); err == nil { // a warning is of most use before the changes
		err = s.perform(ctx, steps...)
	}
	if s.printUntagged(); err != nil {
		return false, err
	}
	finished = s.count(retag.Left)+s.count(retag.Failed) == 0 && !s.collides
	if err := ctx.Err(); err != nil {
		return false, err
	}
	switch {
	case len(s.result.Changes) == 0 && !finished:
		s.UI.Print("\nNothing else to change.")
	case len(s.result.Changes) == 0:
		s.UI.Print("Nothing to change.")
	case !s.Write:
		s.UI.Print("\nNothing was changed. To make these changes, add -write.")
		return false, nil
	case s.Undo && !usedWrapper:
		s.UI.Print("\nThe ownership tags are removed. Commit any changed files, and remove the mark command from your pipeline.")
	case s.TagsOnly && !s.Undo:
		s.printPipelineStep()
	case s.Undo:
		if s.commands().InUnit() {
			s.UI.Print("\nFirst delete the after_hook that runs setup from the Terragrunt configuration, if you have not yet: with it,\n" +
				"init installs the wrapper again.")
		}
		s.UI.Print("\nThe wrapper is removed. Commit the changed files, and run \"%s init\" in other clones.\n"+
			"Then run \"%s\": \"%[1]s show\" fails while the state has the wrapper's attributes.",
			s.commands().Tool, s.commands().CLI("apply -refresh-only"))
	case !s.InstallOnly:
		s.UI.Print("\nThe wrapper is installed. Commit any changed files, and run \"setup -install-only -write\" in other clones.")
	}
	if !s.Write || s.Undo || len(s.result.Resources) == 0 {
		return finished, nil
	}
	if err := s.awaitListing(ctx); err != nil {
		return false, err
	}
	passed, err := s.drill(ctx)
	return finished && passed, err
}

// plan makes every check before the first change. The order of the steps keeps the directory valid between them: the
// wrapper is installed whenever estate is set, and estate or ignore_tags is set whenever tags exist.
func (s *run) plan(ctx context.Context) (steps []step, err error) {
	if !s.TagsOnly {
		s.warnAboutCLIConfiguration()
	}
	if s.InstallOnly {
		s.warnWithoutEstate()
		return []step{s.installStep()}, nil
	}
	if s.settings, err = s.ReadSettings(); err != nil {
		return nil, err
	}
	if err := s.chooseEstate(); err != nil {
		return nil, err
	}
	if err := s.checkTagsOnly(); s.TagsOnly && err != nil {
		return nil, err
	}
	edits, err := s.editSteps()
	if err != nil {
		return nil, err
	}
	if len(edits) > 0 && (!s.TagsOnly || s.Undo) { // ignore_tags has no name in it
		if err := s.checkWorkspaces(ctx); err != nil {
			return nil, err
		}
	}
	tags, err := s.tagStep(ctx, len(edits) > 0)
	steps = slices.Concat([]step{s.installStep()}, edits, []step{tags})
	if s.Undo {
		slices.Reverse(steps)
	}
	return steps, err
}

// perform prints the steps, and applies them if -write is set.
func (s *run) perform(ctx context.Context, steps ...step) error {
	for _, next := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		var err error
		applies := s.Write && len(next.changes) > 0
		if applies && next.made != nil {
			err = next.apply()
			next.changes, applies = next.made(), false
		}
		for _, change := range next.changes {
			s.UI.Print("- %s", change)
		}
		if applies {
			err = next.apply()
		}
		if err != nil {
			return err
		}
		s.result.Changes = append(s.result.Changes, next.changes...)
	}
	return nil
}

func (s *run) drill(ctx context.Context) (passed bool, err error) {
	s.UI.Print("\nChecking what would come back if the state were lost:\n")
	if s.result.Drill, err = s.Drill(ctx, s.result.Resources); err != nil {
		return false, fmt.Errorf("the changes are made, but the drill could not run: %w", err)
	}
	return s.result.Drill.Passed, nil
}
