package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// through runs a command of the CLI that another program starts. It may fail.
func (s *scenario) through(launcher []string, args ...string) {
	s.mark = s.Proxy.Mark()
	s.last = withProgram(s.Workspace, launcher[0]).Run(s.t.Context(), append(launcher[1:], args...)...)
}

// TestBehindALauncher uses the dynamic loader, which shows in the process list as the emulator of a container does.
func TestBehindALauncher(t *testing.T) {
	loaders, _ := filepath.Glob("/lib*/ld-linux-*.so.*")
	if len(loaders) == 0 {
		t.Skip("needs the dynamic loader of Linux")
	}
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openScenario(t, w, filepath.Join("testdata", "surroundings.tf"))
		s.write("main.tftest.hcl", `run "creates" {}`)
		renamed := filepath.Join(t.TempDir(), "iac")
		must(t, os.Symlink(s.CLI.Path, renamed))
		known, unknown := []string{loaders[0], s.CLI.Path}, []string{loaders[0], "--inhibit-cache", renamed}
		s.run("apply")
		live := s.AWS.MustEstate(t, "shop")

		s.through(known, "test", "-no-color")
		s.said("existed before this test")
		s.wroteNothing()
		s.through(unknown, "test", "-no-color")
		s.said("Unknown subcommand or state location", "recover -estate shop -state-out recovered.tfstate")
		s.wroteNothing()

		// The advice for a lost state works, and so does a recovery behind a launcher or a script.
		s.run("state", "rm", "aws_vpc.main")
		s.runOurs("recover", "-estate", "shop", "-state-out", "recovered.tfstate")
		s.run("state", "push", "recovered.tfstate")
		s.through(unknown, "plan", "-detailed-exitcode", "-no-color")
		s.require(s.last.Err == nil, "the plan is not empty: %s", s.last.Text())

		s.run("state", "rm", "aws_vpc.main")
		script := filepath.Join(t.TempDir(), "script")
		must(t, os.WriteFile(script, []byte("#!/bin/sh\n"+s.program(wrapped)+"\nexit $?\n"), 0o755))
		s.setenv(programVariable + "=" + script)
		s.through(known, "apply", "-auto-approve", "-no-color")
		s.require(s.last.Err == nil && !strings.Contains(s.last.Text(), "limited"), "recovery: %s", s.last.Text())
		if now := s.AWS.MustEstate(t, "shop"); len(now) != 1 || now[0].ID != live[0].ID {
			t.Errorf("the estate had %v and has %v", live, now)
		}
	})
}

func TestWrappedWrongAccount(t *testing.T) {
	eachWrapped(t, onlyVpc(""), func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		other := otherAccount(t).NewWorkspace(w.CLI, w.Dir)
		other.TakeAWS(wrapped)

		other.Plan(ctx).MustFail(t, "Wrong AWS account", w.Account, other.Account, "state rm 'aws_vpc.a'")
		other.Destroy(ctx, "-refresh=false").MustFail(t, "Wrong AWS account")
		withProgram(other, other.program(own)).Run(ctx, "drill", "-cli", w.CLI.Path).MustFail(t, "Wrong AWS account", w.Account, other.Account)
		other.MustNotWrite(t, 0)
		w.Plan(ctx).MustBeEmpty(t)

		other.StateRm(ctx, "aws_vpc.a").Must(t)
		other.Apply(ctx).Must(t)
		if first, second := w.AWS.MustEstate(t, "shop"), other.AWS.MustEstate(t, "shop"); len(first) != 1 || len(second) != 1 {
			t.Errorf("the accounts have %v and %v", first, second)
		}
	})
}
