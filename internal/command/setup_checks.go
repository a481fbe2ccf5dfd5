package command

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const wrongAccountSummary = "Wrong AWS account"

// addPlanVariables adds the variables that TF_CLI_ARGS gives to a plan, which the command line overrides.
func (c *setupCommand) addPlanVariables(dir string) error {
	options, err := tfcli.PlanVariables()
	c.variables = append(tfcli.ResolveFiles(dir, options), c.variables...)
	return err
}

// checkDrill finds the input that would make the drill fail after everything was changed.
func (s *setupRun) checkDrill() error {
	_, diags := configuration.ReadValues(s.in.tree, os.Environ(), s.variables)
	var problems []string
	for _, d := range diags.Errs() {
		problems = append(problems, d.Error())
	}
	if len(problems) > 0 {
		slices.Sort(problems)
		return fmt.Errorf("nothing was changed, because setup needs the same variables as a plan; set them with -var or "+
			"-var-file:\n  %s\n\n%s", strings.Join(problems, "\n  "), installOnlyHint)
	}
	_, err := (&drillCommand{}).readExceptions(s.in.dir)
	return err
}

// checkWorkspaces stops before a name goes into the provider blocks that workspaces with resources would then share.
func (s *setupRun) checkWorkspaces(ctx context.Context) error {
	const summary = "Several workspaces"
	_, end := s.in.progress("Running "+s.executable.Name()+" workspace", 0)
	list, err := s.executable.Workspaces(ctx)
	end()
	if err != nil {
		return ctx.Err() // some backends have no workspaces
	}
	selected, _ := tfcli.Workspace(tfcli.DataDir(s.in.dir)) // the CLI has just read it
	others := slices.DeleteFunc(list, func(name string) bool { return name == selected })
	if len(others) == 0 {
		return nil
	}
	if s.undo {
		s.in.warn(summary, diagnostics.Advice("Only the tags of the selected workspace are changed. In each of the others, run",
			s.lines().mark("-estate NAME -remove -write")))
		return nil
	}
	advice := diagnostics.Advice("Each workspace needs an estate of its own. Put this line in the provider blocks, and run "+
		"setup without -estate in each workspace", "estate = "+diagnostics.EstateByWorkspace(s.estate, selected, others...))
	for _, name := range others {
		if !s.isUnused(ctx, name) {
			return stop(summary, fmt.Sprintf("The workspace %q would get the estate %q too. Nothing was changed.", name, s.estate),
				advice, fmt.Sprintf("If each workspace has an AWS account of its own, the line can be: estate = %q", s.estate))
		}
	}
	s.in.warn(summary, "The other workspaces have no AWS resources yet. "+advice)
	return nil
}

// isUnused reports whether the state of a workspace is known to have no AWS resources.
func (s *setupRun) isUnused(ctx context.Context, workspace string) bool {
	_, end := s.in.progress("Reading the state of "+workspace, 0)
	defer end()
	cli := s.executable
	cli.Workspace = workspace
	text, err := cli.PullState(ctx)
	if err != nil {
		return false
	}
	state, err := tfstate.OrEmpty(tfstate.Parse(text))
	return err == nil && len(inventory.FromState(state)) == 0
}

// checkUndo stops if the state is older than some tags. They would stay, and nothing would respect them any more.
// It also stops if the credentials reach none of the tags.
func (s *setupRun) checkUndo() error {
	if inventory.InOtherAccounts(s.session, s.state) && s.isProtected() {
		return stop(wrongAccountSummary, fmt.Sprintf("The credentials are of the account %s, which has none of the state's "+
			"resources, so their tags cannot be removed. Nothing was changed.", s.session.Account),
			"Put credentials of the resources' account into the environment, and run this command again.",
			diagnostics.Advice("If only the provider blocks can reach that account, remove estate from them, and unset "+
				"TOFU_ESTATE. Then let the wrapper remove the tags, and remove the wrapper", s.lines().cli("apply"), s.command("-undo -write")))
	}
	var outdated []string
	for _, r := range s.result.Resources {
		if r.Outdated {
			outdated = append(outdated, r.Address+": "+r.Why)
		}
	}
	if len(outdated) == 0 {
		return s.checkOtherOwners()
	}
	return stop(notCurrentSummary, diagnostics.Listed("The tags of these resources are newer than the state. Nothing was changed.",
		abridged(outdated)), diagnostics.Advice("Restore the current state. If this is the current one, the drill names the repair",
		s.lines().own("drill", s.cliOption())))
}

// isProtected reports whether an undo has more to remove than tags. The estate may come from TOFU_ESTATE.
func (s *setupRun) isProtected() bool { return s.configuresEstate() || s.installation.Wrapped }

// checkOtherOwners stops an undo that would take away what keeps this state from destroying the resources of another one.
func (s *setupRun) checkOtherOwners() error {
	var left []string
	for _, r := range s.result.Resources {
		if r.Result == retag.Left && r.ARN != "" { // its tags were read
			left = append(left, r.Address+": "+r.Why)
		}
	}
	if len(left) == 0 || !s.isProtected() {
		return nil
	}
	return stop("Resource has another owner", diagnostics.Listed("The tags of these resources do not show that this state manages "+
		"them. Without the wrapper, an apply could change or destroy them. Nothing was changed.", abridged(left)),
		"If this is an old state or a copy, use the current one in its own directory and workspace.",
		diagnostics.Advice("If a resource belongs to another state, remove its block and run", s.lines().state("rm")+" ADDRESS"),
		diagnostics.Advice("If this state was moved here, and the old location is no longer used, run", s.again("-anywhere -undo")))
}

// abridged limits a list for a message.
func abridged(items []string) []string {
	const shown = 10
	if more := len(items) - shown; more > 0 {
		return append(items[:shown:shown], fmt.Sprintf("and %d more", more))
	}
	return items
}
