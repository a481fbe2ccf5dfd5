package main

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	tfjson "github.com/hashicorp/terraform-json"
)

// applyAndCompare applies the plan that follows import -write, and compares the resources before and after that. The findings
// fail the route if the command has ended with status 0. exists tells which instances had a resource before the import.
func (r *importRoute) applyAndCompare(ctx context.Context, planned step, exists func(address string) bool, lost map[string]storedInstance) error {
	if r.written.Status != 0 && !r.tools.apply {
		return nil
	}
	if len(planned.plan) == 0 {
		r.written.apply = "nothing to do"
		r.scoreApply(nil)
		return nil
	}
	a := appliedPlan{exists: exists, lost: lost, drift: r.before.plan, printed: r.written.Transcript}
	var shown tfjson.Plan
	err := errors.Join(r.decode(ctx, &shown, "show", "-json", planned.planFile), r.decode(ctx, &a.schemas, "providers", "schema", "-json"))
	if err != nil {
		return err
	}
	a.changes = shown.ResourceChanges
	if a.before, err = r.refreshedState(planned, "before-apply.tfstate"); err != nil {
		return err
	}
	applied := r.cli(ctx, r.tools.label("apply"), "apply", planned.planFile)
	if r.written.apply = "works"; applied.err != nil {
		r.written.apply = "fails" // What it has changed until then still counts.
	}
	refreshed := r.plan(ctx, r.tools.label("refresh"), "-lock=false", "-refresh-only")
	if refreshed.err != nil {
		return errors.Join(applied.err, refreshed.err)
	}
	if a.after, err = r.refreshedState(refreshed, "after-apply.tfstate"); err != nil {
		return err
	}
	r.notePlan("applied", planned.plan)
	r.scoreApply(a.surprises())
	if applied.err != nil && r.written.Status != 0 {
		r.notes = append(r.notes, applied.err.Error())
		return nil
	}
	return applied.err
}

// scoreApply records the surprises of an apply. After status 1 they show whether that status had a reason.
func (r *result) scoreApply(surprises []string) {
	switch {
	case r.written.Status == 0:
		r.written.surprises = len(surprises)
		r.fail("apply after status 0: harmful or unnamed changes", surprises)
	case len(surprises) == 0:
		r.notes = append(r.notes, "apply after status 1: the output has named every change")
	default:
		for _, text := range surprises {
			r.notes = append(r.notes, "apply after status 1: "+text)
		}
	}
}

// decode runs a subcommand of the CLI that prints one JSON document.
func (r *importRoute) decode(ctx context.Context, into any, args ...string) error {
	s := r.run(ctx, r.tools.label(args[0]), r.tools.cli, args...)
	if s.err != nil {
		return s.err
	}
	if err := decodeOutput(s.output, into); err != nil {
		return fmt.Errorf("%s: %w", s.name, err)
	}
	return nil
}

// refreshedState returns the resources as a saved plan has read them, and keeps that state with the logs.
func (r *importRoute) refreshedState(planned step, name string) (map[string]storedInstance, error) {
	archive, err := zip.OpenReader(planned.planFile)
	if err != nil {
		return nil, err
	}
	content, err := fs.ReadFile(archive, "tfstate")
	if err := errors.Join(err, archive.Close()); err != nil {
		return nil, fmt.Errorf("reading the state in %s: %w", planned.planFile, err)
	}
	path := filepath.Join(r.logs, name)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		return nil, err
	}
	return readInstances(path)
}
