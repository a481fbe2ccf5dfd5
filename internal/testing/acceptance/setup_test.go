package acceptance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const setupVPC = `resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }` + "\n"

// TestSetupLifecycle runs with nothing on the PATH. ESTATE_PROVIDER can name the program from a release archive.
func TestSetupLifecycle(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		w.useRealAWS()
		ctx, w := t.Context(), newMachine(t, w)
		w.Env = append(w.Env, "PATH="+t.TempDir())
		must(t, w.CopyEstate(filepath.Join(w.Root, "examples", "estates", "aws")))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		lock, main, before := workspaceFile(t, w, dependencyLockFile), workspaceFile(t, w, "main.tf"), ids(t, w)

		mark := w.Proxy.Mark()
		rule := w.Proxy.On(faultproxy.Action("ec2:DescribeTags", "iam:GetAccountAuthorizationDetails"), faultproxy.Deny())
		runSetup(t, w, "-estate=shop", "-write").MustFail(t, "ec2:DescribeTags", "iam:GetAccountAuthorizationDetails", w.Account)
		rule.Remove()
		w.MustNotWrite(t, mark)
		mustHaveFile(t, w, dependencyLockFile, lock)

		killAtFirst(t, w, TagWrites(), killCLI, func() Result { return runSetup(t, w, "-estate=shop", "-write") })
		runSetup(t, w, "-estate=shop", "-write").Must(t)
		w.Init(ctx).Must(t)
		w.Plan(ctx).MustBeEmpty(t)

		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		w.Plan(ctx).MustBeEmpty(t)
		mustHaveIDs(t, w, before)

		runSetup(t, w, "-undo", "-write").Must(t)
		mustHaveFile(t, w, dependencyLockFile, lock)
		mustHaveFile(t, w, "main.tf", main)
		w.Plan(ctx).MustBeEmpty(t)
		w.Apply(ctx, "-refresh-only").Must(t)
		w.Run(ctx, "show").Must(t)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
	})
}

// killAtFirst runs a command, and kills it after AWS has served a matching call, before the response arrives.
func killAtFirst(t *testing.T, w *Workspace, call faultproxy.Match, kill func(*process.Process) error, run func() Result) {
	t.Helper()
	var started atomic.Pointer[process.Process]
	var killed atomic.Bool
	w.Started = started.Store
	rule := w.Proxy.On(call, faultproxy.Run(func(faultproxy.Call) {
		killed.Store(true)
		if err := kill(started.Load()); err != nil {
			t.Error(err)
		}
	})).Times(1)
	r := run()
	rule.Remove()
	if w.Started = nil; r.Err == nil || !killed.Load() {
		t.Fatalf("the command was not killed: %s", r.Text())
	}
}

func mustHaveIDs(t *testing.T, w *Workspace, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, ids(t, w)); diff != "" {
		t.Fatalf("IDs in the state (-want +got):\n%s", diff)
	}
}

// TestSetupSecondClone plans on one machine and applies on another, which has a different build and a plugin cache.
func TestSetupSecondClone(t *testing.T) {
	tier.Needs(t, tier.All)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx, first, second := t.Context(), newMachine(t, w), newMachine(t, w)
		backend := fmt.Sprintf("terraform {\n  backend \"local\" { path = %q }\n}\n", filepath.Join(t.TempDir(), "state"))
		must(t, first.Write("main.tf", backend+AWSBlock()+setupVPC))
		runSetup(t, first, "-estate=shop", "-write").Must(t)
		first.Plan(ctx).Must(t)

		for _, name := range []string{"main.tf", dependencyLockFile, planFile} {
			must(t, second.CopyFile(filepath.Join(first.Dir, name), name))
		}
		second.Env = append(second.Env, "TF_PLUGIN_CACHE_DIR="+t.TempDir())
		second.Run(ctx, "init", "-lockfile=readonly").Must(t)
		mark := w.Proxy.Mark()
		second.Run(ctx, "apply", "-auto-approve").MustFail(t, "Unsupported argument", "terraform-provider-estate setup -install-only -write")
		second.ApplyPlan(ctx).MustFail(t)
		w.MustNotWrite(t, mark)

		binary, err := os.ReadFile(w.program(own))
		must(t, err)
		otherBuild := filepath.Join(t.TempDir(), "terraform-provider-estate_v9.9.9")
		must(t, os.WriteFile(otherBuild, append(binary, 0), 0o755))
		withProgram(second, otherBuild).Run(ctx, "setup", "-cli", w.CLI.Path, "-write").Must(t)
		must(t, os.Remove(otherBuild))
		second.Run(ctx, "init", "-upgrade").Must(t)
		mustHaveFile(t, second, dependencyLockFile, workspaceFile(t, first, dependencyLockFile))
		first.Plan(ctx).Must(t) // the failed apply has made the first plan stale
		must(t, second.CopyFile(filepath.Join(first.Dir, planFile), planFile))
		second.ApplyPlan(ctx).Must(t)
		w.AWS.MustHold(t, "shop", "estate_vpc", 1)

		must(t, os.RemoveAll(filepath.Join(first.Dir, ".terraform")))
		runSetup(t, first, "-install-only", "-write").Must(t)
		first.Plan(ctx).MustBeEmpty(t)
	})
}

func TestSetupUpgradeFrom5To6(t *testing.T) {
	tier.Needs(t, tier.All)
	five := os.Getenv("ESTATE_AWS5")
	if five == "" || harness != nil && five == harness.RealAWS {
		t.Skip("needs hashicorp/aws 5 in ESTATE_AWS5, and 6 in ESTATE_AWS")
	}
	withCLI(t, func(t *testing.T, w *Workspace) {
		w.useRealAWS()
		ctx, w := t.Context(), newMachine(t, w, five)
		must(t, w.Write("main.tf", AWSBlock()+setupVPC))
		must(t, w.Write("versions.tf", requireAWS("~> 5.0")))
		runSetup(t, w, "-estate=shop", "-write").Must(t).MustSay(t, "hashicorp/aws 5.")
		w.Apply(ctx).Must(t)

		mark := w.Proxy.Mark()
		must(t, w.Write("versions.tf", requireAWS("~> 6.0")))
		w.Run(ctx, "init", "-upgrade").Must(t)
		runSetup(t, w, "-write").Must(t).MustSay(t, "hashicorp/aws 6.")
		w.Plan(ctx).MustBeEmpty(t)
		w.MustNotWrite(t, mark)
		w.AWS.MustHold(t, "shop", "estate_vpc", 1)
	})
}

const setupUnit = `
terraform {
  source = "../module"

  after_hook "estate" {
    commands = ["init"]
    execute  = ["terraform-provider-estate", "setup", "-install-only", "-write"]
  }
}

remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "${get_terragrunt_dir()}/terraform.tfstate" }
}

generate "provider" {
  path      = "provider.tf"
  if_exists = "overwrite"
  contents  = <<EOT
%sEOT
}
`

func TestSetupTerragrunt(t *testing.T) {
	tier.Needs(t, tier.CI)
	if _, err := exec.LookPath("terragrunt"); err != nil {
		t.Skip("needs terragrunt on the PATH")
	}
	eachCLI(t, func(t *testing.T, w *Workspace) {
		w = newMachine(t, w)
		cache := t.TempDir()
		w.Env = append(w.Env, "TG_TF_PATH="+w.CLI.Path, "TG_NON_INTERACTIVE=true", "TOFU_ESTATE_CACHE_DIR="+cache)
		run := func(unit, args string) { runInShell(t, w, "cd "+unit+" && terragrunt "+args).Must(t) }
		must(t, w.Write("module/main.tf", setupVPC))
		withoutHook := strings.Replace(setupUnit, `["init"]`, `["never"]`, 1)
		must(t, w.Write("old/terragrunt.hcl", fmt.Sprintf(withoutHook, AWSBlock())))
		run("old", "apply -auto-approve")

		unit := fmt.Sprintf(setupUnit, AWSBlock(`estate = "shop-${basename(get_terragrunt_dir())}"`))
		must(t, w.Write("old/terragrunt.hcl", unit))
		must(t, w.Write("new/terragrunt.hcl", unit))
		run("old", "exec --in-download-dir -- terraform-provider-estate setup -write")
		run("new", "apply -auto-approve")
		must(t, os.RemoveAll(filepath.Join(w.Dir, "old", ".terragrunt-cache")))
		for _, name := range []string{"old", "new"} {
			run(name, "plan -detailed-exitcode")
			w.AWS.MustHold(t, "shop-"+name, "estate_vpc", 1)
		}
		if stored, _ := filepath.Glob(filepath.Join(cache, "aws", "*", "*", "*")); len(stored) != 1 {
			t.Errorf("the cache has %v, want one package", stored)
		}
	})
}
