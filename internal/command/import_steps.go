package command

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
)

// importSteps builds the steps of import's JSON. Each round appends to one file. A shell would empty a file after > before the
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
	stdout, _ := file.Stat() // no file is the same as nil
	for _, name := range rootPaths(in.dir) {
		if info, err := os.Stat(name); err == nil && os.SameFile(info, stdout) {
			return name, true
		}
	}
	return path, false
}

// rootPaths returns the files of a module that can have comments. The CLI ignores those whose names begin with a dot.
func rootPaths(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // it has been read before
	for _, entry := range entries {
		if name := entry.Name(); name[0] != '.' && slices.Contains([]string{".tf", ".tofu"}, filepath.Ext(name)) {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	return paths
}

// rootFiles returns the text of each of rootPaths.
func rootFiles(dir string) map[string]string {
	files := map[string]string{}
	for _, path := range rootPaths(dir) {
		if text, err := os.ReadFile(path); err == nil { //nolint:gosec // G304: a file of the user's configuration.
			files[path] = string(text)
		}
	}
	return files
}

// all returns the steps, safest first. While there are decisions, they end with the next round.
func (s importSteps) all() []advice.Step {
	var steps []advice.Step
	if s.report.HasMatches() || s.report.HasChoices() {
		steps = append(steps, advice.Do("Check that these resources are yours: a name does not prove ownership. The variables, the "+
			"workspace and the account must be those of this deployment. If another configuration may manage some of them, save its "+
			`"state pull" output, and add -exclude-state FILE. Before you run import with other options, delete the blocks that it `+
			"has printed, because an import block overrides an exclusion."))
	}
	for _, holder := range s.out.Holders {
		steps = append(steps, advice.Do(letGo(holder)))
	}
	switch {
	case s.file == "" && s.isUnusable():
		return s.list(steps, advice.Do("Do not apply import blocks to what the backend holds. Write a state instead, and follow the steps "+
			"that put it there:", s.asState()))
	case len(s.out.Moves) > 0:
		return s.list(steps, s.stepForMoves(s.out)...)
	case s.report.NeedsState():
		return s.list(steps, advice.Do("Do not apply import blocks, because they cannot restore all of these instances. Write a state "+
			"instead, and follow the steps that are printed then:", s.asState()))
	case s.file == "":
		steps = append(steps, s.withBlocks()...)
	case s.out.File != "":
		steps = append(steps, s.withState()...)
	default:
		steps = append(append(steps, s.saveChoices()...), s.nextRound()...)
	}
	if len(steps) == 0 {
		return []advice.Step{}
	}
	return s.list(steps)
}

func letGo(holder string) string {
	return "Before you apply anything, make " + holder + " let go of the resources, as the warning about it describes. " +
		"Otherwise it can still delete them."
}

// isUnusable reports whether the backend holds something to which import blocks must not be applied.
func (n recoverySteps) isUnusable() bool {
	return n.stored.Has(backend.Unparsable, backend.Undecryptable, backend.DigestMismatch, backend.Unrelated, backend.Unreadable)
}

// again returns the command line that appends the next blocks.
func (s importSteps) again() string {
	line := s.lines.Again(without(s.typed, "json")) + s.appended()
	if s.out.File != "" {
		return "rm -f " + advice.Quote(s.file) + " && " + line
	}
	return line
}

func (s importSteps) appended() string { return " >> " + advice.Quote(s.blocks) }

func (s importSteps) asState() string {
	return s.lines.Again(without(s.typed, "json"), "-state-out=imported.tfstate") + s.appended()
}

// saveChoices returns the step that gets the commented blocks into the configuration, if they are not there.
func (s importSteps) saveChoices() []advice.Step {
	if s.saved || !s.report.HasNewChoices() {
		return nil
	}
	return []advice.Step{s.save()}
}

func (s importSteps) save() advice.Step {
	return advice.Do("Unless you have saved the blocks in the configuration, add them to "+s.blocks+":", s.again())
}

// nextRound returns the step that answers what is open, or none.
func (s importSteps) nextRound() []advice.Step {
	const keep = " Keep the >>, because > would empty the file that has your answers."
	switch {
	case s.out.Matched():
		return nil
	case !s.report.HasChoices():
		return []advice.Step{advice.Do("Deal with the instances listed above. If you know the resource of one, add an import block for "+
			"it to "+s.blocks+". Then run import again."+keep, s.again())}
	}
	// Earlier runs may have left commented blocks for instances that have an import block by now.
	addresses, files := s.report.Choices()
	if len(files) == 0 || s.report.HasNewChoices() && !slices.Contains(files, s.blocks) {
		files = append(files, s.blocks)
	}
	text := "In " + strings.Join(files, " and ") + ", uncomment each block that names the right resource, but only for these " +
		"instances, and at most one for each: " + abridgeNames(addresses) + ". Then run import again, which adds what follows from " +
		"your answers. If no block of an instance is right, uncomment none, and the apply tries to create it." + keep
	if len(s.report.Decisions) > 0 {
		text += " To take all proposals instead, add -accept-proposals."
	}
	return []advice.Step{advice.Do(text, s.again())}
}

func (s importSteps) withBlocks() []advice.Step {
	var steps []advice.Step
	if !s.saved && (s.report.HasNewBlocks() || s.report.HasNewChoices()) {
		steps = append(steps, s.save())
	}
	if steps = append(steps, s.nextRound()...); len(s.report.Decisions) > 0 || !s.report.HasMatches() {
		return steps
	}
	text := "Review the plan, and apply it. Then you can delete the import blocks."
	switch harm := describeHarm(s.out.Result); {
	case !s.out.Matched():
		text = "Review the plan. " + harm + "Apply it only if the resources that it creates do not exist, and you accept what it changes."
	case harm != "":
		text = "Review the plan. " + harm + "Apply it only if you accept that. Then you can delete the import blocks."
	}
	return slices.Concat(steps, s.stored.Checks(), []advice.Step{advice.Do(text, s.lines.CLI("plan"))})
}

func (s importSteps) withState() []advice.Step {
	steps := append(s.saveChoices(), s.nextRound()...)
	if len(s.report.Decisions) > 0 {
		return steps
	}
	push := s.push(s.out.state, s.out.Result, s.out.Matched() && s.out.Complete())
	if len(steps) > 0 {
		push[0].Text = "When you have no more answers: " + push[0].Text
	}
	return append(steps, push...)
}
