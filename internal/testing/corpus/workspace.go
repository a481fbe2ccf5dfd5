package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

const stateFile = "terraform.tfstate"

// workspace runs commands in a copy of one configuration.
type workspace struct {
	tools     *toolchain
	proxy     *faultproxy.Proxy
	example   string
	logs      string // The directory for logs and plan files.
	home      string // The directory for the copy of the corpus. A resumed run uses the held one, whose path is in the tags.
	mode      string // How hashicorp/aws is run.
	pinned    bool   // Whether the .pinned files apply.
	manifest  manifest
	variables []string // What overrides the toolchain's environment.
	overrides bool     // Whether the CLI runs the bare provider as a development override after init, which saves hashing it.
	steps     int
	cpu       time.Duration
}

func (w *workspace) dir() string       { return filepath.Join(w.home, "corpus", w.example, w.manifest.Root) }
func (w *workspace) statePath() string { return filepath.Join(w.dir(), stateFile) }

// checkout replaces the working directory with a fresh copy, which has no state and no local data of the wrapper.
func (w *workspace) checkout(ctx context.Context) error {
	err := w.copyFiles()
	if w.pinned {
		err = errors.Join(err, pin(w.dir()))
	}
	if err := errors.Join(err, localize(w.dir())); err != nil {
		return err
	}
	return w.getModules(ctx)
}

// checkoutAdapted is checkout for a configuration that keeps its backend and its profiles.
func (w *workspace) checkoutAdapted(ctx context.Context) error {
	err := w.copyFiles()
	if w.overrides && !w.manifest.exists { // A module example has no manifest with its profiles.
		err = errors.Join(err, localize(w.dir()))
	}
	if err := errors.Join(err, adapt(filepath.Join(w.home, "corpus"))); err != nil {
		return err
	}
	if err := w.getModules(ctx); err != nil {
		return err
	}
	return adapt(w.dir()) // The downloaded modules have version constraints too.
}

// copyFiles copies a directory with a manifest, or else the whole corpus, because modules may be anywhere in it.
func (w *workspace) copyFiles() error {
	root, part := filepath.Join(w.home, "corpus"), "."
	if w.manifest.exists {
		part = w.example
	}
	return errors.Join(
		os.MkdirAll(w.logs, 0o755), os.RemoveAll(root), copyTree(filepath.Join(w.tools.corpus, part), filepath.Join(root, part)),
	)
}

func (w *workspace) getModules(ctx context.Context) error {
	get := exec.CommandContext(ctx, w.tools.cli, "get", "-no-color")
	get.Dir = w.dir()
	get.Env = append(os.Environ(), "TF_DATA_DIR=.terraform", "CHECKPOINT_DISABLE=1") // Remote modules need the user's settings.
	if output, err := get.CombinedOutput(); err != nil {
		return fmt.Errorf("installing modules: %w\n%s", err, output)
	}
	return nil
}

// loseState moves the state out of the working directory, checks that out again, and returns the state's new path.
func (w *workspace) loseState(ctx context.Context) (string, error) {
	lost := filepath.Join(w.logs, lostFile)
	return lost, errors.Join(copyTree(w.statePath(), lost), w.checkout(ctx))
}

// run runs a program. It logs the output to NN-NAME.log and the API calls to NN-NAME.calls.
func (w *workspace) run(ctx context.Context, name, program string, args ...string) step {
	return w.runWith(ctx, (*exec.Cmd).Run, name, program, args...)
}

// runWith is run with a function that starts the command and waits for it. The command's standard output is the log.
func (w *workspace) runWith(ctx context.Context, execute func(*exec.Cmd) error, name, program string, args ...string) step {
	w.steps++
	base := filepath.Join(w.logs, fmt.Sprintf("%02d-%s", w.steps, strings.ReplaceAll(name, " ", "-")))
	log, err := os.Create(base + ".log")
	if err != nil {
		return step{name: name, err: err}
	}
	ctx, cancel := context.WithTimeout(ctx, w.tools.timeout)
	defer cancel()
	mode := w.mode
	if w.overrides && program == w.tools.cli && args[0] != "init" {
		mode = bare
	}
	command := exec.CommandContext(ctx, program, args...)
	command.Dir, command.Env = w.dir(), append(w.tools.environment(mode, w.proxy.URL()), w.variables...)
	command.Stdout, command.Stderr = log, log
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) } // Lets the CLI stop its providers.
	command.WaitDelay = time.Minute

	mark := w.proxy.Mark()
	runErr := errors.Join(execute(command), ctx.Err(), log.Close())
	if state := command.ProcessState; state != nil {
		w.cpu += state.UserTime() + state.SystemTime()
	}
	output, readErr := os.ReadFile(log.Name())
	s := parseOutput(output)
	s.name, s.log, s.calls = name, log.Name(), w.proxy.Since(mark)
	if err := errors.Join(runErr, readErr, os.WriteFile(base+".calls", formatCalls(s.calls), 0o644)); err != nil {
		s.err = fmt.Errorf("%s: %w\n%s%s", name, err, s.text, strings.Join(s.messages("error"), "\n"))
	}
	return s
}

// cli runs plan or apply. The parallelism is high because most of an apply is spent waiting.
func (w *workspace) cli(ctx context.Context, name, verb string, args ...string) step {
	return w.run(ctx, name, w.tools.cli, append([]string{verb, "-json", "-parallelism=30"}, args...)...)
}

// plan saves a plan, and finds the attributes that it changes.
func (w *workspace) plan(ctx context.Context, name string, args ...string) step {
	file := filepath.Join(w.logs, fmt.Sprintf("%02d.tfplan", w.steps+1))
	s := w.cli(ctx, name, "plan", append([]string{"-out=" + file}, args...)...)
	if s.err == nil {
		s.planFile, s.err = file, s.plan.readAttributes(file)
	}
	return s
}

// apply applies a saved plan, unless it is empty.
func (w *workspace) apply(ctx context.Context, name string, planned step) step {
	if len(planned.plan) == 0 {
		return step{name: name}
	}
	return w.cli(ctx, name, "apply", planned.planFile)
}

// formatCalls lists calls, with the parameters of writes and the responses of failures.
func formatCalls(calls []faultproxy.Call) []byte {
	var out []byte
	for _, c := range calls {
		out = fmt.Appendf(out, "%s %s %d", c.Name(), c.Region, c.Status)
		if c.Write {
			out = fmt.Appendf(out, " WRITE %s %.200q", c.Path, c.Params)
		}
		if c.ErrorCode != "" {
			out = fmt.Appendf(out, " %.400q", c.ResponseBody)
		}
		out = append(out, '\n')
	}
	return out
}
