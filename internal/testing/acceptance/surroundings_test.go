package acceptance

import (
	"debug/buildinfo"
	"debug/elf"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// through runs a command of the CLI that another program starts. It may fail.
func (s *scenario) through(launcher []string, args ...string) {
	s.mark = s.Proxy.Mark()
	s.last = withProgram(s.Workspace, launcher[0]).Run(s.t.Context(), append(launcher[1:], args...)...)
}

// launchersOf returns two ways to start a CLI. The provider can tell the subcommand from the command line of the first, and not
// from that of the second.
//
// The dynamic loader shows in the process list as the emulator of a container does. It does not stay there for a statically
// linked program, so such a CLI is only given another name in the process list.
func launchersOf(t *testing.T, cli string) (known, unknown []string) {
	t.Helper()
	if loader := loaderOf(cli); loader != "" {
		renamed := filepath.Join(t.TempDir(), "iac")
		must(t, os.Symlink(cli, renamed))
		return []string{loader, cli}, []string{loader, "--inhibit-cache", renamed}
	}
	if info, err := buildinfo.ReadFile(cli); err != nil || !strings.HasSuffix(info.Main.Path, "/terraform") &&
		!strings.HasSuffix(info.Main.Path, "/opentofu") {
		t.Skipf("%s may be a script or a shim, which hides a launcher from the provider", cli)
	}
	bash, err := exec.LookPath("bash")
	must(t, err)
	named := func(name string) []string { return []string{bash, "-c", `exec -a "$0" "$@"`, name, cli} }
	return named("iac"), named("qemu-x86_64")
}

// loaderOf returns the dynamic loader that a Linux program names, or "" if it has none or that is not the GNU one.
func loaderOf(program string) string {
	file, err := elf.Open(program)
	if err != nil {
		return ""
	}
	defer file.Close()
	for _, segment := range file.Progs {
		if segment.Type != elf.PT_INTERP {
			continue
		}
		if name, _ := io.ReadAll(segment.Open()); strings.Contains(string(name), "ld-linux") {
			return strings.TrimRight(string(name), "\x00")
		}
	}
	return ""
}

func TestBehindALauncher(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		known, unknown := launchersOf(t, w.CLI.Path)
		s := openScenario(t, w, filepath.Join("testdata", "surroundings.tf"))
		s.write("main.tftest.hcl", `run "creates" {}`)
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
	tier.Needs(t, tier.CI)
	withWrapped(t, onlyVpc(""), func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		other := openSandbox(t).NewWorkspace(w.CLI, w.Dir)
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
