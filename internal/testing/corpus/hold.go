package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
)

// The files that a run with -hold leaves in a route's directory. Recovery only reads, so one apply serves many runs.
const (
	appliedState    = "applied.tfstate"
	endpointFile    = "endpoint"
	environmentFile = "env.sh"
)

// hold records how to reach the emulator, for -resume and for a shell.
func (r *route) hold(e *emulator) error {
	var script []byte
	for _, variable := range append(r.tools.environment(r.mode, e.url), r.variables...) {
		script = fmt.Appendf(script, "export %s\n", quote(variable))
	}
	script = fmt.Appendf(script, "cd %s\n", quote(r.dir()))
	r.held = true
	return errors.Join(
		os.WriteFile(filepath.Join(r.home, environmentFile), script, 0o644),
		os.WriteFile(filepath.Join(r.home, endpointFile), []byte(e.url), 0o644),
	)
}

func quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// heldAs returns the route after which a directory is named. Route write shares its -hold with the route that starts as it does.
func (t *toolchain) heldAs(example, route string) string {
	switch {
	case route != routeWrite || !t.hold && t.resume == "":
		return route
	case hasScript(filepath.Join(t.corpus, example)):
		return routeAccounts
	}
	return routeImport
}

// emulatorFor starts an example's emulator, or returns the held one if this run resumes another.
func emulatorFor(ctx context.Context, t *toolchain, example string) (*emulator, error) {
	if t.resume == "" {
		return startEmulator(ctx, t, filepath.Join(t.work, example))
	}
	url, err := os.ReadFile(filepath.Join(routeDir(t.resume, example, t.heldAs(example, t.routes[0])), endpointFile))
	if err != nil {
		return nil, fmt.Errorf("no run with -hold has this configuration applied: %w", err)
	}
	response, err := http.Head(string(url) + "/moto-api/")
	if err != nil {
		return nil, fmt.Errorf("the run with -hold has ended: %w", err)
	}
	return &emulator{url: string(url), stop: func() {}}, response.Body.Close()
}

// resume takes the place of the first apply. It runs mark again, because this build may write other tags.
func (r *route) resume(ctx context.Context) error {
	r.mode = wrapped
	if err := errors.Join(copyTree(filepath.Join(r.home, appliedState), r.statePath()), r.readOriginal()); err != nil {
		return err
	}
	r.mark(ctx)
	return nil
}
