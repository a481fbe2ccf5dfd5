package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

const (
	applyStep   = "apply"
	planStep    = "plan"
	lostStep    = "lost"
	drillStep   = "drill"
	recoverStep = "recover"
	markStep    = "mark"

	importStep    = "import"
	ambiguousStep = "import-ambiguous"
	answeredStep  = "import-answered"
	renamedStep   = "import-renamed"
	blocksStep    = "import-blocks"
	singleStep    = "import-single"
	stateStep     = "import-state"
	writeStep     = "import-write"
	readingStep   = "import-write-reading"
)

// step is a measured command.
type step struct {
	name, title string
	modes       []string
	// command starts with the program. "CLI" and "ESTATE" stand for the binaries under test.
	command              string
	writes, withoutState bool
	// run replaces a single run of the command. It undoes what it changes.
	run func(ctx context.Context, w *workspace, c commandLine, ids map[string]string) (result, error)
	// verify checks more than the exit status. ids are those of the original state, by address.
	verify func(w *workspace, output string, ids map[string]string) error
}

var allModes = []string{bare, wrapped, native}

// allSteps run in this order. mark tags the resources that the bare provider created.
var allSteps = []step{
	{name: applyStep, title: "First apply", modes: allModes, command: "CLI apply -auto-approve -no-color", writes: true, verify: verifyApply},
	{name: planStep, title: "Plan without changes", modes: allModes, command: "CLI plan -detailed-exitcode -no-color"},
	{
		name: lostStep, title: "Plan from a lost state", modes: []string{wrapped, native},
		command: "CLI plan -no-color", withoutState: true, verify: verifyAdoptions,
	},
	{name: drillStep, title: "drill", modes: []string{wrapped, native}, command: "ESTATE drill -cli CLI -estate " + estate, verify: verifyDrill},
	{
		name: recoverStep, title: "recover -state-out", modes: []string{wrapped, native},
		command: "ESTATE recover -cli CLI -state-out recovered.tfstate -estate " + estate, withoutState: true, verify: verifyRecovery,
	},
	{
		name: importStep, title: "import, no answer: the VPC is proposed", modes: []string{bare},
		command: importCommand, withoutState: true, verify: verifyProposal,
	},
	{
		name: ambiguousStep, title: "import, no answer: no VPC has a tag", modes: []string{bare},
		command: importCommand, withoutState: true, run: runAmongUntagged, verify: verifyAmbiguity,
	},
	{
		name: answeredStep, title: "import, with an import block for the VPC", modes: []string{bare},
		command: importCommand, withoutState: true, run: runAnswered, verify: verifyIdentified,
	},
	{
		name: renamedStep, title: "import, with that block and every Name tag changed", modes: []string{bare},
		command: importCommand, withoutState: true, run: runRenamed, verify: verifyRenamed,
	},
	{
		name: writeStep, title: "import -write, each answer at once", modes: []string{bare},
		command: writeCommand, withoutState: true, run: runQuestions(0),
	},
	{
		name: readingStep, title: "import -write, each answer after " + readingTime.String() + " of reading", modes: []string{bare},
		command: writeCommand, withoutState: true, run: runQuestions(readingTime),
	},
	{
		name: blocksStep, title: "Plan with import blocks that give every ID", modes: []string{bare},
		command: "CLI plan -no-color", withoutState: true, run: runWithBlocks, verify: verifyImportPlan,
	},
	{
		name: singleStep, title: "The CLI's import command", modes: []string{bare},
		command: "CLI import -no-color", withoutState: true, run: runSample,
	},
	{
		name: stateStep, title: "import -state-out", modes: []string{bare},
		command: "ESTATE import -cli CLI -state-out " + importedState, withoutState: true, verify: verifyImportedState,
	},
	{name: markStep, title: "mark", modes: []string{bare}, command: "ESTATE mark -write -estate " + estate, writes: true, verify: verifyTags},
}

func stepNames() (names []string) {
	for _, s := range allSteps {
		names = append(names, s.name)
	}
	return names
}

// commandLine is a step's command, with the paths of the binaries.
type commandLine struct {
	step  string
	words []string
}

func (c commandLine) run(ctx context.Context, w *workspace, more ...string) (result, error) {
	return w.run(ctx, c.step, c.words[0], slices.Concat(c.words[1:], more)...)
}

// measure runs a step and checks its result.
func (w *workspace) measure(ctx context.Context, s step) (result, error) {
	words := strings.Fields(s.command)
	for i, word := range words {
		words[i] = strings.NewReplacer("CLI", w.cli, "ESTATE", w.provider).Replace(word)
	}
	state, hidden := w.path(stateFile), w.hiddenState()
	var hideErr error
	if s.withoutState {
		hideErr = errors.Join(os.Rename(state, hidden), os.RemoveAll(state+".backup"))
	}
	w.withoutEstate = s.command == importCommand || s.name == stateStep
	r, err := w.runStep(ctx, s, commandLine{s.name, words})
	if s.withoutState {
		err = errors.Join(hideErr, err, os.Rename(hidden, state))
	}
	if info, err := os.Stat(state); err == nil {
		r.StateBytes = float64(info.Size())
	}
	ids, stateErr := stateIDs(state)
	switch {
	case err != nil || stateErr != nil:
		return r, errors.Join(err, stateErr)
	case len(ids) != w.resources():
		return r, fmt.Errorf("the state has %d instances, want %d", len(ids), w.resources())
	case w.account != nil && w.account.Size() != w.Others+len(ids):
		return r, fmt.Errorf("the account has %d resources, want %d", w.account.Size(), w.Others+len(ids))
	case r.Writes > 0 && !s.writes:
		return r, fmt.Errorf("%d calls were writes", r.Writes)
	case s.verify != nil:
		return r, s.verify(w, r.output, ids)
	}
	return r, nil
}

// hiddenState is where the state is during a step without it.
func (w *workspace) hiddenState() string { return w.dir + ".tfstate" }

func (w *workspace) runStep(ctx context.Context, s step, c commandLine) (result, error) {
	if s.run == nil {
		return c.run(ctx, w)
	}
	ids, err := stateIDs(w.hiddenState())
	if err != nil {
		return w.newResult(s.name), err
	}
	return s.run(ctx, w, c, ids)
}

func verifyApply(w *workspace, output string, ids map[string]string) error {
	if w.Mode == bare || w.account == nil {
		return nil
	}
	return verifyTags(w, output, ids)
}

func verifyTags(w *workspace, _ string, ids map[string]string) error {
	want := map[string]string{}
	for address, id := range ids {
		if !strings.Contains(address, "_iam_role_policy.") { // It cannot be tagged.
			want[id] = markers.Escape(address)
		}
	}
	return compare("address tag", w.account.Addresses(estate), want)
}

// plannedID matches the address and the ID of a planned create. The ID is known only in an adoption.
var plannedID = regexp.MustCompile(`(?s)# (\S+) will be created.*?\n {6}\+ id += "?([^"\n]*)`)

func verifyAdoptions(_ *workspace, output string, ids map[string]string) error {
	planned := map[string]string{}
	for _, match := range plannedID.FindAllStringSubmatch(output, -1) {
		planned[match[1]] = match[2]
	}
	return compare("planned ID", planned, ids)
}

func verifyDrill(_ *workspace, output string, ids map[string]string) error {
	if want := fmt.Sprintf("passed: %d of %[1]d ", len(ids)); !strings.Contains(strings.ReplaceAll(output, ",", ""), want) {
		return fmt.Errorf("the output lacks %q", want)
	}
	return nil
}

func verifyRecovery(w *workspace, _ string, ids map[string]string) error {
	recovered, err := stateIDs(w.path("recovered.tfstate"))
	return errors.Join(err, compare("recovered ID", recovered, ids))
}

// compare reports the first difference.
func compare(what string, got, want map[string]string) error {
	for _, key := range slices.AppendSeq(slices.Sorted(maps.Keys(want)), maps.Keys(got)) {
		if got[key] != want[key] {
			return fmt.Errorf("the %s of %s is %q, want %q", what, key, got[key], want[key])
		}
	}
	return nil
}
