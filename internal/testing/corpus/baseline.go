package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// maxRounds limits how often the bare provider may plan something new for an unchanged configuration.
const maxRounds = 4

// baseline is what the bare provider does with the state intact.
type baseline struct {
	// Created holds the writes of the first apply.
	Created writes
	// Rounds are the plans and applies that follow. The last is empty, or is drift: it repeats forever, because the
	// emulator does not keep some attribute.
	Rounds []round
}

type round struct {
	Plan   plan
	Writes writes
}

func (b *baseline) drift() round { return b.Rounds[len(b.Rounds)-1] }

// measureBaseline creates the resources with the bare provider, and applies until the plan is empty or repeats.
func (r *route) measureBaseline(ctx context.Context) error {
	created, err := r.create(ctx, bare)
	if err != nil {
		return err
	}
	b := &baseline{Created: created}
	for range maxRounds {
		planned := r.plan(ctx, "bare plan")
		if planned.err != nil {
			return planned.err
		}
		if len(b.Rounds) > 0 && len(comparePlans(b.drift().Plan, planned.plan)) == 0 {
			r.baseline = b
			return b.save(r.tools.baselinePath(r.example))
		}
		r.notePlan(fmt.Sprint("bare plan ", len(b.Rounds)+1), planned.plan)
		applied := r.apply(ctx, "bare apply", planned)
		if applied.err != nil {
			return applied.err
		}
		if _, differences := r.compareState(); len(differences) > 0 {
			return fmt.Errorf("the bare provider replaces resources on the emulator:\n%s", strings.Join(differences, "\n"))
		}
		_, others := countWrites(applied.calls)
		b.Rounds = append(b.Rounds, round{planned.plan, others})
		if len(planned.plan) == 0 {
			r.baseline = b
			return b.save(r.tools.baselinePath(r.example))
		}
	}
	return fmt.Errorf("the bare provider's plan still changes after %d applies", maxRounds)
}

func (b *baseline) save(path string) error {
	content, err := json.Marshal(b)
	if err := errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755)); err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o644)
}

// loadBaseline returns a saved baseline, or nil if there is no usable one and it has to be measured.
func loadBaseline(path string) *baseline {
	var b baseline
	if content, err := os.ReadFile(path); err == nil && json.Unmarshal(content, &b) == nil && len(b.Rounds) > 0 {
		return &b
	}
	return nil
}
