package setup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Validate checks the flags and the directory. It needs no CLI. Run calls it too.
func (o Options) Validate() error {
	dir := o.CommandLine.Dir
	if o.Undo && o.InstallOnly {
		return errors.New("-undo and -install-only cannot be combined")
	}
	if o.TagsOnly && o.InstallOnly {
		return errors.New("-tags-only and -install-only cannot be combined")
	}
	if err := markers.CheckEstate(o.Estate); o.Estate != "" && err != nil {
		return fmt.Errorf("-estate: %w", err)
	}
	files, err := os.ReadDir(dir)
	isModule := slices.ContainsFunc(files, func(f os.DirEntry) bool { return configuration.IsConfiguration(f.Name()) })
	if terragrunt.Inspect(dir).Bypassed() && !(isModule && o.InstallOnly) {
		return o.terragruntError()
	}
	if err != nil || isModule {
		return err
	}
	return fmt.Errorf("the directory %q has no configuration files; run setup in a root module", dir)
}

// terragruntError names the command that works in a unit.
func (o Options) terragruntError() error {
	first := "Set estate in the provider block that the unit generates or contains, add the hook"
	if o.Undo || o.InstallOnly || o.TagsOnly {
		first = "Follow the steps"
	}
	var leftover string
	if _, err := os.Stat(filepath.Join(o.CommandLine.Dir, providerFile)); err == nil {
		leftover = fmt.Sprintf("If the unit generates its provider block, remove %s, which duplicates it.", providerFile)
	}
	return diagnostics.TerragruntUnit(
		"Terragrunt runs the CLI with a backend, provider blocks and inputs that setup does not see here. Nothing was changed.",
		o.CommandLine.UnderTerragrunt(first+` under "Terragrunt" in the guide "Installation", and run`), leftover)
}

// checkDrill finds the input that would make the drill fail after everything was changed.
func (s *run) checkDrill() error {
	_, diags := configuration.ReadValues(s.settings.Tree, os.Environ(), s.Variables)
	var problems []string
	for _, d := range diags.Errs() {
		problems = append(problems, d.Error())
	}
	if len(problems) > 0 {
		slices.Sort(problems)
		return fmt.Errorf("nothing was changed, because setup needs the same variables as a plan; set them with -var or "+
			"-var-file:\n  %s\n\n%s", strings.Join(problems, "\n  "), installOnlyHint)
	}
	_, _, err := drill.ReadExceptions(s.dir, "")
	return err
}

// checkWorkspaces stops before a name goes into the provider blocks that workspaces with resources would then share.
func (s *run) checkWorkspaces(ctx context.Context) error {
	const summary = "Several workspaces"
	_, end := s.UI.Progress("Running "+s.CLI.Name()+" workspace", 0)
	list, err := s.CLI.Workspaces(ctx)
	end()
	if err != nil {
		return ctx.Err() // some backends have no workspaces
	}
	selected, _ := tfcli.Workspace(tfcli.DataDir(s.dir)) // the CLI has just read it
	others := slices.DeleteFunc(list, func(name string) bool { return name == selected })
	if len(others) == 0 {
		return nil
	}
	if s.Undo {
		s.UI.Warn(summary, diagnostics.Advice("Only the tags of the selected workspace are changed. In each of the others, run",
			s.commands().Mark("-estate NAME -remove -write")))
		return nil
	}
	advice := diagnostics.Advice("Each workspace needs an estate of its own. Put this line in the provider blocks, and run "+
		"setup without -estate in each workspace", "estate = "+diagnostics.EstateByWorkspace(s.Estate, selected, others...))
	for _, name := range others {
		if !s.isUnused(ctx, name) {
			return diagnostics.Error(summary, fmt.Sprintf("The workspace %q would get the estate %q too. Nothing was changed.", name, s.Estate),
				advice, fmt.Sprintf("If each workspace has an AWS account of its own, the line can be: estate = %q", s.Estate))
		}
	}
	s.UI.Warn(summary, "The other workspaces have no AWS resources yet. "+advice)
	return nil
}

// isUnused reports whether the state of a workspace is known to have no AWS resources.
func (s *run) isUnused(ctx context.Context, workspace string) bool {
	_, end := s.UI.Progress("Reading the state of "+workspace, 0)
	defer end()
	cli := s.CLI
	cli.Workspace = workspace
	text, err := cli.PullState(ctx)
	if err != nil {
		return false
	}
	state, err := tfstate.OrEmpty(tfstate.Parse(text))
	return err == nil && len(inventory.FromState(state)) == 0
}
