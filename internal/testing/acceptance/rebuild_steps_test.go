package acceptance

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// awsCLIDir returns the directory of the AWS CLI that make has installed beside the emulator, or else of the one on the PATH.
func awsCLIDir(t *testing.T) string {
	t.Helper()
	path, err := exec.LookPath(filepath.Join(cmp.Or(os.Getenv("ESTATE_MOTO"), filepath.Join(harness.Root, ".cache", "moto")), "bin", "aws"))
	if err != nil {
		path, err = exec.LookPath("aws")
	}
	must(t, err)
	return filepath.Dir(path)
}

// printedSteps returns the indented lines from the first step on, as a script.
func printedSteps(t *testing.T, r Result) (script string) {
	t.Helper()
	at := regexp.MustCompile(`\n(Step 1\.|Next step:) `).FindStringIndex(r.Stdout)
	if at == nil {
		t.Fatalf("no steps were printed\n%s", r.explain())
	}
	for line := range strings.Lines(r.Stdout[at[1]:]) {
		if strings.HasPrefix(line, "  ") {
			script += line
		} else if len(line) > 101 && strings.Contains(line, " ") {
			t.Errorf("this line does not fit a terminal: %s", line)
		}
	}
	return script
}

// followSteps runs the printed commands in one shell, and stops at a failure.
func followSteps(t *testing.T, w *Workspace, r Result) Result {
	t.Helper()
	t.Log(r.Stdout)
	shell := *w
	shell.Env = append(slices.Clone(w.Env), "TF_CLI_ARGS_plan=-no-color -detailed-exitcode", "TF_INPUT=0", "AWS_PAGER=")
	script := printedSteps(t, r)
	if strings.Contains(script, "aws ") {
		script = `PATH="` + awsCLIDir(t) + `:$PATH"` + "\n" + script
	}
	return runInShell(t, &shell, "set -e\n"+script)
}

// recoverInShell runs recover as a user types it, and checks that it writes nothing to AWS.
func recoverInShell(t *testing.T, w *Workspace, options string) Result {
	t.Helper()
	must(t, os.RemoveAll(filepath.Join(w.Dir, rebuiltFile)))
	mark := w.Proxy.Mark()
	r := runInShell(t, w, "terraform-provider-estate recover -estate shop -state-out "+rebuiltFile+" "+options)
	w.MustNotWrite(t, mark)
	return r
}

// takeCopy returns the copy of the stored state that the steps have made, and removes all their copies.
func takeCopy(t *testing.T, w *Workspace) (state string) {
	t.Helper()
	copies, _ := filepath.Glob(filepath.Join(w.Dir, "stored-*"))
	if len(copies) == 0 {
		t.Error("the steps have copied nothing")
	}
	for _, path := range copies {
		if filepath.Ext(path) == ".tfstate" {
			state = workspaceFile(t, w, filepath.Base(path))
		}
		must(t, os.Remove(path))
	}
	return state
}

const (
	stepsNetwork = `
resource "estate_vpc" "main" {
  cidr_block   = "10.0.0.0/16"
  tofu_address = "estate_vpc.main"
}

resource "terraform_data" "note" {}
`
	// unrelatedState has a resource that a recovery must not take over, because the next apply would destroy it.
	unrelatedState = `{"version": 4, "terraform_version": "1.5.0", "serial": 90, "lineage": "theirs", "outputs": {}, "resources": [
  {"mode": "managed", "type": "terraform_data", "name": "theirs", "provider": "provider[\"terraform.io/builtin/terraform\"]",
   "instances": [{"schema_version": 0, "attributes": {"id": "1"}}]}]}`
	staleLock = `{"ID":"0f8fad5b-d9cb-469f-a165-70867728950e","Operation":"OperationTypeApply","Info":"","Who":"ci@runner",` +
		`"Version":"1.11.5","Created":"2025-01-02T03:04:05Z","Path":"elsewhere"}`
)

func TestStepsOverADamagedLocalState(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		start(t, w, "shop", stepsNetwork)
		w.Apply(t.Context()).Must(t)
		vpc := ids(t, w)["estate_vpc.main"]
		sound, err := w.StateText()
		must(t, err)
		must(t, w.Write("empty", ""))
		must(t, w.Write(".terraform.tfstate.lock.info", staleLock))
		for _, c := range []struct{ stored, options, says string }{
			{sound[:500], "", "ci@runner"},
			{sound[:500], "-state empty", "is truncated"},
			{unrelatedState, "", "no block declares terraform_data.theirs"},
			{sound, "-state empty", "is sound"},
		} {
			must(t, w.SetStateText(c.stored))
			followSteps(t, w, recoverInShell(t, w, c.options).Must(t).MustSay(t, c.says)).Must(t).MustSay(t, "No changes.")
			if got := ids(t, w)["estate_vpc.main"]; got != vpc || takeCopy(t, w) != c.stored {
				t.Errorf("%s: the state has the VPC %s, or the copy is not what was stored", c.says, got)
			}
		}

		// A state that is written after the recovery is not overwritten.
		must(t, w.SetStateText(sound[:500]))
		r := recoverInShell(t, w, "").Must(t)
		copyStep, rest, _ := strings.Cut(r.Stdout, "\nStep 2. ")
		followSteps(t, w, Result{Stdout: copyStep}).Must(t)
		must(t, w.SetStateText(unrelatedState))
		followSteps(t, w, Result{Stdout: "\nStep 1. " + rest}).MustFail(t)
		mustHaveFile(t, w, stateFile, unrelatedState)
	})
}

// Both workspaces use one estate and the same addresses.
func TestStepsOverAnotherEnvironmentsState(t *testing.T) {
	tier.Needs(t, tier.All)
	withWrapped(t, `resource "aws_eip" "main" {}`, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		lost, staging := ids(t, w), *w
		staging.Env = append(slices.Clone(w.Env), "TF_WORKSPACE=staging", "TOFU_ON_EXISTING=create")
		staging.Apply(t.Context()).Must(t)
		must(t, w.SetStateText(workspaceFile(t, w, filepath.Join(stateFile+".d", "staging", stateFile))))
		followSteps(t, w, recoverInShell(t, w, "").Must(t).MustSay(t, "another environment's")).Must(t)
		mustHaveIDs(t, w, lost)
	})
}

// The state was in another directory, so the first recovery finds nothing.
func TestStepsCarryTheVariablesAndTheDirectory(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		main := "variable \"range\" {}\nvariable \"note\" {}\n" + strings.Replace(stepsNetwork, `"10.0.0.0/16"`, "var.range", 1)
		start(t, w, "shop", main)
		w.Apply(t.Context(), "-var=range=10.0.0.0/16", "-var=note=a").Must(t)
		must(t, w.Write("new root/main.tf", ProviderBlock("shop")+main))
		must(t, w.Write("site.tfvars", `range = "10.0.0.0/16"`))
		w.Run(t.Context(), "-chdir=new root", "init").Must(t)

		r := recoverInShell(t, w, "-var-file=site.tfvars -var note=hunter2 'new root'").MustFail(t, "no file was written")
		if _, err := os.Stat(filepath.Join(w.Dir, rebuiltFile)); err == nil || strings.Contains(printedSteps(t, r), "push") {
			t.Fatalf("there is a file, or advice to push it\n%s", r.Stdout)
		}
		followSteps(t, w, r).MustFail(t, "TF_VAR_note")
		w.Env = append(w.Env, "TF_VAR_note=hunter2")
		retried := followSteps(t, w, r).Must(t)
		done := followSteps(t, w, retried).Must(t).MustSay(t, "No changes.")
		if strings.Contains(r.Text()+retried.Text(), "hunter2") || strings.Contains(done.Text(), "Warning") {
			t.Errorf("a value was printed, or the plan warns\n%s%s%s", r.Stdout, retried.Stdout, done.Stdout)
		}
	})
}

func TestStepsAfterARenamedBlock(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, `resource "aws_eip" "before" {}`, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		id := ids(t, w)["aws_eip.before"]
		must(t, w.ForgetState())
		must(t, w.Write("main.tf", `resource "aws_eip" "after" {}`))
		r := recoverInShell(t, w, "").MustFail(t, "aws_eip.before ("+id+")", "-orphans", "no file was written")
		_, block, _ := strings.Cut(r.Stdout, "moved {")
		block, _, _ = strings.Cut(block, "}")
		must(t, w.Write("moved.tf", "moved {"+block+"}\n"))
		followSteps(t, w, recoverInShell(t, w, "").Must(t)).Must(t).MustSay(t, "No changes.")
		mustHaveIDs(t, w, map[string]string{"aws_eip.after": id})
	})
}
