package command

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/command/storedstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// importSteps builds what follows import. Each round appends to one file. A shell would empty a file after > before the
// command could read the answers in it, also when the user repeats an earlier command line.
type importSteps struct {
	recoverySteps
	report *importreport.Report
	out    *rebuilt
	// blocks is the file for the import blocks. saved is set if they were printed into it.
	blocks string
	saved  bool
}

// blocksFile returns the configuration file that stdout is redirected to, or else the one to suggest.
func blocksFile(in *invocation) (path string, isStdout bool) {
	path = filepath.Join(in.dir, "imports.tf")
	file, ok := in.out.(*os.File)
	if !ok || in.json {
		return path, false
	}
	stdout, _ := file.Stat()         // no file is the same as nil
	entries, _ := os.ReadDir(in.dir) // it has been read before
	for _, entry := range entries {
		name := filepath.Join(in.dir, entry.Name())
		info, err := os.Stat(name)
		if err == nil && os.SameFile(info, stdout) && slices.Contains([]string{".tf", ".tofu"}, filepath.Ext(name)) {
			return name, true
		}
	}
	return path, false
}

// all returns the steps, safest first. While there are decisions, they end with the next round.
func (s importSteps) all() []storedstate.Step {
	var steps []storedstate.Step
	if s.report.HasMatches() || s.report.HasChoices() {
		steps = append(steps, step("Check that these resources are yours: a name does not prove ownership. The variables, the "+
			"workspace and the account must be those of this deployment. If another configuration may manage some of them, save its "+
			`"state pull" output, and add -exclude-state FILE. Before you run import with other options, delete the blocks that it `+
			"has printed, because an import block overrides an exclusion."))
	}
	switch {
	case s.file == "" && s.stored.Has(storedstate.Unparsable, storedstate.Undecryptable, storedstate.DigestMismatch,
		storedstate.Unrelated, storedstate.Unreadable):
		return s.list(steps, step("Do not apply import blocks to what the backend holds. Write a state instead, and follow the steps "+
			"that put it there:", s.asState()))
	case s.report.NeedsState():
		return s.list(steps, step("Do not apply import blocks, because they cannot restore all of these instances. Write a state "+
			"instead, and follow the steps that are printed then:", s.asState()))
	case s.file == "":
		steps = append(steps, s.withBlocks()...)
	case s.out.File != "":
		steps = append(steps, s.withState()...)
	default:
		steps = append(append(steps, s.saveChoices()...), s.nextRound()...)
	}
	if len(steps) == 0 {
		return []storedstate.Step{}
	}
	return s.list(steps)
}

// again returns the command line that appends the next blocks.
func (s importSteps) again() string {
	line := s.lines.Again(without(s.typed, "json")) + s.appended()
	if s.out.File != "" {
		return "rm -f " + diagnostics.Quote(s.file) + " && " + line
	}
	return line
}

func (s importSteps) appended() string { return " >> " + diagnostics.Quote(s.blocks) }

func (s importSteps) asState() string {
	return s.lines.Again(without(s.typed, "json"), "-state-out=imported.tfstate") + s.appended()
}

// saveChoices returns the step that gets the commented blocks into the configuration, if they are not there.
func (s importSteps) saveChoices() []storedstate.Step {
	if s.saved || !s.report.HasChoices() {
		return nil
	}
	return []storedstate.Step{s.save()}
}

func (s importSteps) save() storedstate.Step {
	return step("Unless you have saved the blocks in the configuration, add them to "+s.blocks+":", s.again())
}

// nextRound returns the step that answers what is open, or none.
func (s importSteps) nextRound() []storedstate.Step {
	const keep = " Keep the >>, because > would empty the file that has your answers."
	switch {
	case s.out.Matched():
		return nil
	case !s.report.HasChoices():
		return []storedstate.Step{step("Deal with the instances listed above. If you know the resource of one, add an import block for "+
			"it to "+s.blocks+". Then run import again."+keep, s.again())}
	}
	text := "In " + s.blocks + ", uncomment each block that names the right resource. Then run import again, which adds what " +
		"follows from your answers." + keep
	if len(s.report.Decisions) > 0 {
		text += " To take all proposals instead, add -accept-proposals."
	}
	return []storedstate.Step{step(text, s.again())}
}

func (s importSteps) withBlocks() []storedstate.Step {
	var steps []storedstate.Step
	if !s.saved && (s.report.HasNewBlocks() || s.report.HasChoices()) {
		steps = append(steps, s.save())
	}
	if steps = append(steps, s.nextRound()...); len(s.report.Decisions) > 0 || !s.report.HasMatches() {
		return steps
	}
	text := "Review the plan, and apply it. Then you can delete the import blocks."
	if !s.out.Matched() {
		text = "Review the plan. Apply it only if the resources that it creates do not exist, and you accept what it replaces."
	}
	return slices.Concat(steps, s.stored.Checks(), []storedstate.Step{step(text, s.lines.CLI("plan"))})
}

func (s importSteps) withState() []storedstate.Step {
	steps := append(s.saveChoices(), s.nextRound()...)
	if len(s.report.Decisions) > 0 {
		return steps
	}
	push := s.push(s.out.state, s.out.Matched() && s.out.Complete())
	if len(steps) > 0 {
		push[0].Text = "When you have no more answers: " + push[0].Text
	}
	return append(steps, push...)
}
