package main

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/bench/responder"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

const stateFile = "terraform.tfstate"

// workspace is a working directory with an AWS account of its own.
type workspace struct {
	*toolchain
	subject
	dir, endpoint string
	account       *responder.Server // It is nil outside the modules workload.
	takeCounts    func() responder.Counts
	stop          func()
	// measured is the binary of the workload's provider. settings are the environment variables that it needs.
	measured string
	settings []string
	// withoutEstate is set during the steps that must not know of one.
	withoutEstate bool
}

func (t *toolchain) open(ctx context.Context, s subject) (*workspace, error) {
	w := &workspace{toolchain: t, subject: s, dir: filepath.Join(t.work, fmt.Sprintf("%s-%s-%d", s.Workload, s.Mode, s.Size))}
	w.measured = t.aws
	switch s.Workload {
	case types:
		return w, w.startEmulator(ctx)
	case kubernetes:
		return w, w.startCluster(ctx)
	}
	w.account = responder.New()
	if s.Mode == bare { // Ownership tags would make it easy for import to exclude the others.
		w.account.AddLookalikes(t.Others)
	} else {
		w.account.AddOthers(t.Others)
	}
	server := httptest.NewServer(w.account)
	w.endpoint, w.takeCounts, w.stop = server.URL, w.account.TakeCounts, server.Close
	return w, nil
}

func (w *workspace) startEmulator(ctx context.Context) error {
	emulator, err := sandbox.StartEmulator(ctx, ".")
	if err != nil {
		return err
	}
	proxy, err := faultproxy.Start(emulator.URL)
	if err != nil {
		emulator.Stop()
		return err
	}
	w.endpoint = proxy.URL()
	w.stop = func() {
		proxy.Close()
		emulator.Stop()
	}
	mark := 0
	w.takeCounts = func() responder.Counts {
		counts := responder.NewCounts()
		for _, call := range proxy.Since(mark) {
			counts.Add(call)
			mark = call.Seq
		}
		return counts
	}
	return nil
}

func (w *workspace) path(name string) string { return filepath.Join(w.dir, name) }

func (w *workspace) variables() []string {
	return append(w.environment(w.Mode, w.endpoint), w.settings...)
}

func (w *workspace) moduleCalls() []moduleCall { return moduleCalls(w.Size/perInstance, w.PerCall) }

// prepare writes the configuration and, if seeded is set, creates its resources and its state.
func (w *workspace) prepare(ctx context.Context, seeded bool) error {
	calls := w.moduleCalls()
	if seeded {
		if err := w.seed(ctx, calls); err != nil {
			return fmt.Errorf("seeding: %w", err)
		}
	}
	if w.account != nil {
		w.account.CatchUp()
		w.account.SetConditions(w.Conditions)
	}
	return w.configure(ctx, calls)
}

func (w *workspace) configure(ctx context.Context, calls []moduleCall) error {
	if err := writeConfiguration(w.dir, w.subject, calls, applied); err != nil {
		return err
	}
	_, err := w.run(ctx, "get", w.cli, "get")
	return err
}

func (w *workspace) seed(ctx context.Context, calls []moduleCall) error {
	if err := w.configure(ctx, moduleCalls(1, 1)); err != nil {
		return err
	}
	if _, err := w.run(ctx, "seed", w.cli, "apply", "-auto-approve", "-no-color"); err != nil || w.Workload != modules {
		return err
	}
	return replicate(w.path(stateFile), w.account, calls)
}

func (w *workspace) newResult(step string) result {
	return result{subject: w.subject, Step: step, Setup: w.setup, Programs: map[string]usage{}, Counts: responder.NewCounts()}
}

// run measures a command, and logs its output beside the working directory.
func (w *workspace) run(ctx context.Context, name, program string, args ...string) (result, error) {
	r := w.newResult(name)
	log, err := os.Create(w.dir + "-" + name + ".log")
	if err != nil {
		return r, err
	}
	command := exec.CommandContext(ctx, program, args...)
	command.Dir, command.Env, command.Stdout, command.Stderr = w.dir, w.variables(), log, log
	if w.withoutEstate {
		command.Env = append(command.Env, "TOFU_ESTATE=")
	}
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) } // Lets the CLI stop its providers.
	command.WaitDelay = time.Minute

	start := time.Now()
	r.Programs, err = runSampled(command, map[string]string{w.measured: awsProgram, w.provider: ownProgram})
	r.Wall, r.Counts = time.Since(start).Seconds(), w.takeCounts()
	output, readErr := os.ReadFile(log.Name())
	r.output = string(output)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 1 && slices.Contains(undecidedSteps, name) {
		err = nil
	}
	if err != nil {
		err = fmt.Errorf("%w\n%s", err, output[max(0, len(output)-2000):])
	}
	for message := range r.Unsupported {
		err = errors.Join(err, errors.New(message))
	}
	return r, errors.Join(err, readErr, log.Close())
}

// serveUntilDone keeps the account available for commands that are run by hand.
func (w *workspace) serveUntilDone(ctx context.Context) error {
	if err := w.prepare(ctx, !slices.Equal(w.steps, []string{applyStep})); err != nil {
		return err
	}
	quote := func(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
	script := "#!/bin/sh\ncd " + quote(w.dir) + " && exec env -i \\\n"
	for _, setting := range w.variables() {
		script += "  " + quote(setting) + " \\\n"
	}
	script += "  \"$@\"\n"
	path := filepath.Join(w.work, "run")
	if err := os.WriteFile(path, []byte(script), 0o755); err != nil {
		return err
	}
	fmt.Printf("%s\nRun a command in this environment: %s [NAME=VALUE...] COMMAND\n", script, path)
	fmt.Printf("Read and reset the call counts: curl %s/counts\nServing as process %d until interrupted.\n", w.endpoint, os.Getpid())
	<-ctx.Done()
	return nil
}
