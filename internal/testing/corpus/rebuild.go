package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// createMarked runs a wrapped first apply, and keeps its state for a resumed run.
func (r *route) createMarked(ctx context.Context) error {
	if _, err := r.create(ctx, wrapped); err != nil {
		return err
	}
	r.mark(ctx)
	return copyTree(r.statePath(), filepath.Join(r.home, appliedState))
}

// rebuildState runs drill, loses the state, rebuilds it with recover, and compares states, reports and plans.
func (r *route) rebuildState(ctx context.Context) error {
	before := r.plan(ctx, "plan before the loss")
	if before.err != nil {
		return before.err
	}
	r.checkReadOnly(before)
	r.fail(before.name+": not settled", unsettled(before.plan))
	r.notePlan(before.name, before.plan)

	var predicted report
	if r.tools.drill {
		var err error
		if predicted, err = r.report(ctx, "drill"); err != nil {
			return err
		}
	}
	lost, err := r.loseState(ctx)
	if err != nil {
		return err
	}
	rebuilt := filepath.Join(r.logs, "rebuilt.tfstate")
	reported, err := r.report(ctx, "recover", "-estate", estate, "-state-out", rebuilt)
	if err != nil {
		return err
	}
	if pushed := r.run(ctx, "state push", r.tools.cli, "state", "push", rebuilt); pushed.err != nil {
		return pushed.err
	}
	was, lostErr := readState(lost)
	is, pushedErr := readState(r.statePath())
	if err := errors.Join(lostErr, pushedErr); err != nil {
		return err
	}
	outcomes := r.checkRebuilt(was, is, reported)
	if r.tools.drill {
		r.checkPrediction(outcomes, predicted)
	}

	after := r.plan(ctx, "plan after recovery")
	if after.err != nil {
		return after.err
	}
	r.checkSamePlan(before, after)
	if r.outcome() != whole {
		return copyTree(lost, r.statePath()) // For the destroy.
	}
	return nil
}

// report runs drill or recover, which must not write, and must exit with 1 exactly if they list an instance.
func (r *route) report(ctx context.Context, command string, args ...string) (report, error) {
	s := r.run(ctx, command, r.tools.provider, append([]string{command, "-json", "-cli", r.tools.cli}, args...)...)
	r.checkReadOnly(s)
	if !s.completed() {
		return nil, s.err
	}
	parsed, err := parseReport(s.output)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: reading its report: %w", command, err), s.err)
	}
	if listed := parsed.listed(); (len(listed) > 0) != (s.err != nil) {
		r.problems = append(r.problems, fmt.Sprintf("%s: wrong exit status for %d listed instances", command, len(listed)))
	}
	return parsed, nil
}

// parseReport reads the JSON of drill or recover. It declares the keys itself, as a user's script would.
func parseReport(output string) (report, error) {
	var document struct {
		Drill, Recover struct{ Instances []reportEntry }
	}
	if err := decodeOutput(output, &document); err != nil {
		return nil, err
	}
	return newReport(slices.Concat(document.Drill.Instances, document.Recover.Instances)), nil
}

// decodeOutput reads the JSON object in a command's output, which includes stderr.
func decodeOutput(output string, into any) error {
	start := max(strings.Index("\n"+output, "\n{"), 0)
	return json.NewDecoder(strings.NewReader(output[start:])).Decode(into)
}
