package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
)

const (
	appliedFile = "applied.json"
	lostFile    = "lost.tfstate"
)

// applied is what a resumed run of route import or sibling needs to know of the held one.
type applied struct {
	Variables      []string
	Ours           bool // Whether the configuration itself is applied, and not only its sibling.
	Plan           plan
	ChangedOutputs []string
}

// holdApplied leaves an initialized directory without a state, for -resume and for a shell.
func (r *importRoute) holdApplied(e *emulator) stage {
	return func(ctx context.Context) error {
		return errors.Join(r.startOver(ctx), r.saveApplied(ctx), r.hold(e))
	}
}

func (r *importRoute) saveApplied(context.Context) error {
	content, err := json.Marshal(applied{r.variables, r.lost != nil, r.before.plan, r.before.changedOutputs})
	if r.lost != nil && r.logs != r.home {
		err = errors.Join(err, copyTree(filepath.Join(r.logs, lostFile), filepath.Join(r.home, lostFile)))
	}
	return errors.Join(err, os.WriteFile(filepath.Join(r.home, appliedFile), content, 0o600))
}

// resumeApplied takes the place of the applies.
func (r *importRoute) resumeApplied(context.Context) error {
	var held applied
	content, err := os.ReadFile(filepath.Join(r.home, appliedFile))
	if err != nil {
		return err
	}
	if err := json.Unmarshal(content, &held); err != nil {
		return err
	}
	r.mode, r.variables = mirrored, held.Variables
	if held.Ours {
		r.before = step{plan: held.Plan, changedOutputs: held.ChangedOutputs}
		r.lost, err = readState(filepath.Join(r.home, lostFile))
		r.instances = countAWS(r.lost)
	}
	return err
}
