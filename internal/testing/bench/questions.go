package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

// This file has the steps that answer the questions of import -write in a terminal.

const (
	writeCommand = "ESTATE import -write -cli CLI"
	// misnamedInstances is the number of module instances whose security group and rule differ from the account's.
	misnamedInstances = 3
	readingTime       = 5 * time.Second
)

// waits are the seconds for which a user waits for the prompts.
type waits struct {
	Questions int `json:"questions"`
	// First is measured from the start of the command.
	First float64 `json:"first"`
	// Median and Longest are measured from an answer to the next question.
	Median  float64 `json:"median"`
	Longest float64 `json:"longest"`
	// AfterLast is measured from the last answer to the next prompt.
	AfterLast float64 `json:"after_last"`
}

// runQuestions returns a step in which the user takes some time to read each question. The questions depend on each other:
// first comes the VPC, then its security groups with other names, and then their rules with other ranges.
func runQuestions(reading time.Duration) func(context.Context, *workspace, commandLine, map[string]string) (result, error) {
	return func(ctx context.Context, w *workspace, c commandLine, ids map[string]string) (result, error) {
		if err := writeConfiguration(w.dir, w.subject, w.moduleCalls(), misnamed); err != nil {
			return w.newResult(c.step), err
		}
		user := respondent.User{Knows: map[string]respondent.Resource{}, Reading: reading}
		for address, id := range ids {
			user.Knows[address] = respondent.Resource{IDs: []string{id}, ImportID: id}
		}
		r, err := w.runInTerminal(ctx, c, user)
		if err == nil {
			pushed, stateErr := stateIDs(w.path(stateFile))
			err = errors.Join(stateErr, compare("pushed ID", pushed, ids))
		}
		// The data directory has the answers, which the next step must not find.
		return r, errors.Join(err, os.RemoveAll(w.path(".terraform")), w.configure(ctx, w.moduleCalls()))
	}
}

// runInTerminal measures the waits and the calls of a command, but not its processes, because sampling would lengthen the waits.
func (w *workspace) runInTerminal(ctx context.Context, c commandLine, user respondent.User) (result, error) {
	r := w.newResult(c.step)
	command := exec.Command(c.words[0], c.words[1:]...)
	command.Dir, command.Env = w.dir, append(w.environment(w.Mode, w.endpoint), "TOFU_ESTATE=")
	start := time.Now()
	run, err := user.Answer(ctx, command)
	r.Wall, r.Counts = time.Since(start).Seconds(), w.takeCounts()
	err = errors.Join(err, writeFile(w.dir+"-"+c.step+".log", []byte(run.Log())))
	for message := range r.Unsupported {
		err = errors.Join(err, errors.New(message))
	}
	if len(run.Answers) < 2 || run.Status != 1 { // The other names of the security groups force replacements.
		return r, errors.Join(err, fmt.Errorf("%d questions and the status %d, want several and 1:\n%s", len(run.Answers), run.Status, run.Transcript))
	}
	median, longest := run.Waits()
	r.Waits = &waits{len(run.Answers), run.Answers[0].Waited.Seconds(), median.Seconds(), longest.Seconds(), run.AfterLast.Seconds()}
	return r, err
}

// questions returns a table of the waits, beside the wall time of a bare plan with the same setup.
func (all results) questions() (text string) {
	format := func(seconds float64) string { return fmt.Sprintf("%.1f", seconds) }
	for _, r := range all {
		if r.Waits == nil {
			continue
		}
		plan := notMeasured
		if i := slices.IndexFunc(all, func(p result) bool { return p.subject == r.subject && p.Setup == r.Setup && p.Step == planStep }); i >= 0 {
			plan = format(all[i].Wall)
		}
		text += row(r.title(), number(r.resources()), number(r.Waits.Questions), format(r.Waits.First), format(r.Waits.Median),
			format(r.Waits.Longest), format(r.Waits.AfterLast), plan, number(max(r.runs, 1)))
	}
	if text == "" {
		return ""
	}
	return "\nSeconds of waiting for the prompts:\n\n" + row("Step", "Resources", "Questions", "First question", "Next question, median",
		"Next question, longest", "After the last answer", "Bare plan", "Runs") + "|---|--:|--:|--:|--:|--:|--:|--:|--:|\n" + text
}
