// Command bench measures the bare, wrapped and native providers side by side. `make bench` runs it in the repository's
// root, and docs/guides/performance.md describes the method.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
)

func main() {
	if err := run(os.Args[1:]); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	o, err := parseOptions(args)
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var all results
	if o.report {
		all, err = readResults(o.files)
	} else {
		all, err = benchmark(ctx, o)
	}
	if len(all) > 0 {
		fmt.Print(all.markdown())
	}
	if err == nil && o.guide {
		return all.writeGuide(".")
	}
	return err
}

func benchmark(ctx context.Context, o options) (all results, err error) {
	subjects := o.subjects()
	if len(subjects) == 0 {
		return nil, errors.New("none of these steps runs in these modes and workloads")
	}
	work := o.dir
	if work == "" {
		work, err = os.MkdirTemp("", "estate-bench-")
		defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	} else {
		err = errors.Join(os.MkdirAll(filepath.Dir(filepath.Clean(work)), 0o755), os.Mkdir(work, 0o755))
	}
	resolved, pathErr := realPath(work)
	if err := errors.Join(err, pathErr); err != nil {
		return nil, err
	}
	t, err := newToolchain(ctx, o, resolved)
	if err != nil {
		return nil, err
	}
	for _, s := range subjects {
		if failed := t.runSubject(ctx, s, &all); failed != nil {
			err = errors.Join(err, fmt.Errorf("%s %d: %w", s.Mode, s.resources(), failed))
		}
		if ctx.Err() != nil || o.serve {
			break
		}
	}
	return all, err
}

// runSubject adds the results of a subject's steps to all. It saves them after each step, because a run can take hours.
func (t *toolchain) runSubject(ctx context.Context, of subject, all *results) error {
	w, err := t.open(ctx, of)
	if err != nil {
		return err
	}
	defer w.stop()
	if t.serve {
		return w.serveUntilDone(ctx)
	}
	if err := w.prepare(ctx, !slices.Contains(t.steps, applyStep)); err != nil {
		return err
	}
	for _, s := range t.stepsOf(of) {
		r, failed := w.measure(ctx, s)
		if ctx.Err() != nil {
			return errors.Join(err, ctx.Err())
		}
		if failed != nil {
			r.Error, err = failed.Error(), errors.Join(err, fmt.Errorf("%s failed", s.name))
		}
		t.printProgress(r)
		if *all = append(*all, r); t.out != "" {
			err = errors.Join(err, writeJSON(t.out, *all))
		}
		if failed != nil && s.writes {
			break
		}
	}
	return err
}

func (t *toolchain) printProgress(r result) {
	fmt.Fprintln(os.Stderr, r)
	if t.verbose {
		for _, name := range slices.Sorted(maps.Keys(r.Calls)) {
			fmt.Fprintf(os.Stderr, "%8d %s\n", r.Calls[name], name)
		}
	}
	if r.Error != "" {
		fmt.Fprintln(os.Stderr, "FAILED:", r.Error)
	}
}
