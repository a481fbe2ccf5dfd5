package command

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mitchellh/go-wordwrap"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// recoverySteps builds what follows import, or recover -state-out.
type recoverySteps struct {
	stored *backend.Stored
	owner  ownership.Owner
	lines  advice.Commands
	typed  advice.CommandLine
	names  advice.Names
	// preamble tells where the commands run, and which shell variables they need.
	preamble string
	// file is the rebuilt state, and copies begins the names of the copies of the backend's contents.
	file, copies string
	// lacksProviders is set if init has failed on the backend before it installed any.
	lacksProviders bool
}

func (c *recoveryOptions) newNextSteps(in *invocation, tool tfcli.CLI, owner ownership.Owner, stored *backend.Stored) recoverySteps {
	options := c.variables
	if stored.Encrypted { // the key may depend on variables that the environment gives only to a plan
		options, _ = tfcli.WithPlanVariables(in.dir, options) // they have been read before
	}
	lines, variables := advice.NewCommands(tool, c.cli, options).InFull()
	lines.PlansTakeNoVariables = in.workspace != nil && in.workspace.IgnoresLocalValues
	n := recoverySteps{stored: stored, owner: owner, lines: lines, typed: in.typed(), file: c.stateOut}
	n.names = advice.Names{CLI: tool.Name(), ThisCommand: in.name}
	n.lacksProviders = stored.StopsInit() && !hasProviders(in.dir)
	if absolute, err := filepath.Abs(n.file); err == nil && n.file != "" && lines.ChangeDirectory() {
		n.file = absolute
	}
	dir := filepath.Dir(n.file)
	if unit := terragrunt.UnitOf(dir); unit != "" { // a working copy is disposable
		dir = unit
	}
	n.copies = filepath.Join(dir, "stored-"+time.Now().UTC().Format("20060102-150405"))
	if lines.InUnit() {
		n.preamble = "Run the commands in the directory of the Terragrunt unit. "
	}
	if len(variables) > 0 {
		n.preamble += "The values of your -var options are not printed: first set " + strings.Join(variables, ", ") + " to them. "
	}
	return n
}

// list joins and renders steps, and puts the preamble before the first.
func (n recoverySteps) list(before []advice.Step, more ...advice.Step) []advice.Step {
	steps := slices.Concat(before, more)
	for i := range steps {
		steps[i] = n.names.Render(steps[i])
	}
	steps[0].Text = n.preamble + steps[0].Text
	return steps
}

// repair returns the steps after which the CLI can use the backend. A recovery of native types needs no installed provider, but
// a push and a plan do.
func (n recoverySteps) repair() []advice.Step {
	steps := n.stored.Repair(n.lines, n.copies)
	if n.lacksProviders {
		steps = append(steps, advice.Do("Finish the initialization.", n.lines.Backend("init")))
	}
	return steps
}

func (n recoverySteps) beforeRecovery() []advice.Step {
	return n.list(n.stored.Repair(n.lines, n.copies),
		advice.Do("Finish the initialization, and "+advice.ThisCommand+" again.", n.lines.Backend("init"), n.lines.Again(n.typed)))
}

// afterNothingFound changes nothing in the backend, because there is no state to put there.
func (n recoverySteps) afterNothingFound(result *report.Result) []advice.Step {
	switch {
	case result.Complete() && !slices.ContainsFunc(n.typed.Options, func(o tfcli.Option) bool { return o.Name == "orphans" }):
		return n.list(nil, advice.Do("The configuration declares nothing to recover. To include the estate's resources that no block "+
			"declares, so that the next apply destroys them:", n.lines.Again(n.typed, "-orphans")))
	case hasCause(result, problem.OtherDeployment):
		return n.list(nil, advice.Do("Run "+advice.ThisCommand+" again without -estate, and with the -var and -var-file "+
			"options of this state's last apply instead of any others. If you gave those already, check the workspace and the "+
			"backend's settings."))
	case hasCause(result, problem.OtherLocation):
		return n.list(nil,
			advice.Do("The resources are bound to another state. Check that the variables are those of this state's last apply. "+
				"Check the backend's settings and the workspace, and if they are mistyped, correct them and run init with -reconfigure."),
			advice.Do("Only if that state was moved here or no longer exists:", n.lines.Again(n.typed, "-anywhere")))
	}
	steps := n.list(nil, advice.Do(checkDeployment(result)+" An import needs no push. Then "+advice.ThisCommand+" again:", n.lines.Again(n.typed)))
	if hasCause(result, problem.Unconfirmed) {
		steps = append(steps, advice.Do("Only if the variables are those of this state's last apply:", n.confirmed()))
	}
	if foundNoTags(result) {
		steps = append(steps, advice.Do(neverTagged))
	}
	return steps
}

func checkDeployment(result *report.Result) string {
	places := whereSearched(result, awsPlaces)
	if strings.HasPrefix(places, awsPlaces) {
		places = "the estate's name, " + places
	}
	return "Check " + places + ", the workspace and the variables, and deal with what is listed above."
}

// confirmed returns the user's command line with -estate, which confirms that the variables are the right ones.
func (n recoverySteps) confirmed() string {
	return n.lines.Again(n.typed, "-estate="+advice.Quote(n.owner.Estate))
}

func hasCause(result *report.Result, cause problem.Cause) bool {
	return slices.ContainsFunc(result.Instances, func(i report.Instance) bool { return i.Cause == cause })
}

// neverTagged is an alternative to the steps, and so has no command among theirs, which run in one shell.
const neverTagged = "If the resources were never tagged, find them by their names and references instead: use the command " +
	"import in place of recover, with the same options."

// foundNoTags reports whether resources are missing, and nothing shows that any was ever tagged.
func foundNoTags(result *report.Result) bool {
	isTagged := func(i report.Instance) bool { return i.Method == match.ByTag || i.Outcome == problem.Kept }
	isNotFound := func(i report.Instance) bool {
		return !i.IsNamed && (i.Cause == problem.NotFound || i.Cause == problem.Unconfirmed)
	}
	return !slices.ContainsFunc(result.Instances, isTagged) && slices.ContainsFunc(result.Instances, isNotFound)
}

func (n recoverySteps) afterRecovery(out *rebuilt) []advice.Step {
	steps := n.push(out.state, out.Result, out.Complete())
	if foundNoTags(out.Result) {
		steps[0].Text = neverTagged + " Otherwise: " + steps[0].Text
	}
	return n.list(steps)
}

// push returns the steps that put a state into the backend, and check it.
func (n recoverySteps) push(state *tfstate.File, result *report.Result, complete bool) []advice.Step {
	steps := slices.Concat(n.repair(), []advice.Step{n.stored.Push(n.lines, n.copies, n.file)}, n.retag(state))
	if slices.ContainsFunc(result.Instances, func(i report.Instance) bool { return i.IsNamed && i.ReadFailed }) {
		steps[0].Text = "Do not push yet, because this state lacks the resources that other providers could not read, and the values " +
			"that only those store. Let the providers read them, delete " + n.file + ", and repeat your last command. Only if that " +
			"is not possible: " + steps[0].Text
	}
	text := "Check the plan, and then delete " + n.file + "."
	if harm := describeHarm(result); harm != "" {
		text += " " + harm + "Apply only if you accept that."
	}
	if !complete {
		text += " Do not apply before you have dealt with the instances listed above."
	}
	return append(steps, advice.Do(text, n.lines.CLI("plan")))
}

// retag returns the step that brings the ownership tags up to date with a pushed state, or none.
func (n recoverySteps) retag(state *tfstate.File) []advice.Step {
	options := "-estate " + advice.Quote(n.owner.Estate)
	switch elsewhere, renamed := n.staleTags(state); {
	case n.owner.Estate == "":
	case elsewhere:
		return []advice.Step{advice.Do("Write this state's location into the ownership tags. Until then a plan takes the state for a "+
			"copy, and the next recovery needs -anywhere too.", n.lines.Mark(options+" -anywhere -write"))}
	case renamed:
		return []advice.Step{advice.Do("Write the current addresses into the ownership tags.", n.lines.Mark(options+" -write"))}
	}
	return nil
}

// staleTags reports whether the tags of a resource may name another location, or do name an earlier address. Without the
// wrapper, a state does not record them.
func (n recoverySteps) staleTags(file *tfstate.File) (elsewhere, renamed bool) {
	state := &tfstate.State{}
	for _, o := range file.Objects {
		state.Objects = append(state.Objects, o.Object)
	}
	for _, r := range inventory.FromState(state) {
		elsewhere = elsewhere || n.owner.Anywhere && r.Taggable && !n.owner.IsHere(r.Binding)
		tagged := r.SeenTags()
		renamed = renamed || tagged[markers.EstateKey] == n.owner.Estate &&
			markers.Matches(markers.Observe(tagged, false).Value, r.Address.Escaped()) == markers.NoMatch
	}
	return elsewhere, renamed
}

// describe returns what the backend holds, what was written and the steps, each paragraph after an empty line.
func (n recoverySteps) describe(out *rebuilt) string { return n.describeSteps(out, nil, out.Steps) }

// describeSteps is describe with other steps than those of the result, and with paragraphs before them.
func (n recoverySteps) describeSteps(out *rebuilt, notes []string, steps []advice.Step) string {
	var b strings.Builder
	paragraph := func(text string) { say(&b, "\n%s\n", wordwrap.WrapString(text, width)) }
	if len(out.Backend.Findings) > 0 {
		paragraph("The backend was not changed. In " + out.Backend.Location + ":")
	}
	for _, f := range out.Backend.Findings {
		say(&b, "- %s\n", strings.ReplaceAll(wordwrap.WrapString(f.Detail, width-2), "\n", "\n  "))
	}
	for _, text := range out.Backend.Unchecked {
		paragraph(text)
	}
	switch {
	case out.File != "" && (len(out.Backend.Findings) > 0 || !out.Complete()):
		paragraph("Wrote " + out.File + ". It is not encrypted and may contain secrets. Delete it before you run " +
			n.typed.Name + " again.")
	case out.File != "":
		paragraph("Wrote " + out.File + ". It is not encrypted and may contain secrets.")
	case out.Result != nil && n.file != "":
		paragraph("Nothing was found, so no file was written, and there is nothing to push.")
	}
	for _, note := range notes {
		paragraph(strings.TrimSpace(n.names.Fill(note)))
	}
	return strings.TrimSuffix(b.String()+formatSteps(steps), "\n")
}

// formatSteps returns steps and their commands, each paragraph after an empty line.
func formatSteps(steps []advice.Step) string {
	var b strings.Builder
	for i, s := range steps {
		label := fmt.Sprintf("Step %d. ", i+1)
		if len(steps) == 1 {
			label = "Next step: "
		}
		say(&b, "\n%s\n", wordwrap.WrapString(label+s.Text, width))
		if len(s.Commands) > 0 {
			say(&b, "\n")
		}
		for _, line := range strings.Split(strings.Join(s.Commands, "\n"), "\n") {
			if line != "" {
				say(&b, "%s\n", foldCommand("  "+line))
			}
		}
	}
	return strings.TrimSuffix(b.String(), "\n")
}
