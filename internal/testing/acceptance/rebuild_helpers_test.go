package acceptance

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

const rebuiltFile = "rebuilt.tfstate"

// withProgram returns the workspace with another program in place of its CLI.
func withProgram(w *Workspace, path string) *Workspace {
	other := *w
	other.CLI.Path = path
	return &other
}

// runRebuild runs recover -state-out, and checks that it writes nothing to AWS and leaves no other file.
func runRebuild(t *testing.T, w *Workspace, args ...string) Result {
	t.Helper()
	temporary, err := os.MkdirTemp("", "t") //nolint:usetesting // the path of t.TempDir is too long for a socket.
	must(t, err)
	must(t, os.RemoveAll(filepath.Join(w.Dir, rebuiltFile)))
	files := func() []string {
		names, _ := filepath.Glob(filepath.Join(w.Dir, "*"))
		return slices.DeleteFunc(names, func(name string) bool { return filepath.Base(name) == rebuiltFile })
	}
	before, mark, program := files(), w.Proxy.Mark(), withProgram(w, w.program(own))
	program.Env = append(slices.Clone(w.Env), "TMPDIR="+temporary)
	r := program.Run(t.Context(),
		append([]string{"recover", "-estate", "shop", "-cli", w.CLI.Path, "-state-out", rebuiltFile}, args...)...)
	w.MustNotWrite(t, mark)
	left, _ := filepath.Glob(filepath.Join(temporary, "estate-*"))
	if diff := cmp.Diff(before, append(files(), left...)); diff != "" {
		t.Errorf("recover left files behind:\n%s", diff)
	}
	must(t, os.RemoveAll(temporary))
	reported := strings.Contains(r.Stdout, "Wrote "+rebuiltFile) || strings.Contains(r.Stdout, `"state_file"`)
	if info, err := os.Stat(filepath.Join(w.Dir, rebuiltFile)); (err == nil) != reported || reported && r.Exit > 1 {
		t.Fatalf("the output or the exit status %d does not fit the file: %v\n%s%s", r.Exit, err, r.Stdout, r.Stderr)
	} else if err == nil && info.Mode().Perm() != 0o600 {
		t.Errorf("the file has mode %v", info.Mode())
	}
	return r
}

// rebuildAndPush recovers the state with an exit status, pushes it if any was found, and returns the report by address.
func rebuildAndPush(t *testing.T, w *Workspace, exit int, args ...string) map[string]report.Instance {
	t.Helper()
	r := runRebuild(t, w, append(args, "-json")...)
	if r.Exit != exit {
		t.Fatalf("recover exited with %d, want %d\n%s%s", r.Exit, exit, r.Stdout, r.Stderr)
	}
	var output struct {
		Result report.Result `json:"recover"`
	}
	must(t, json.Unmarshal([]byte(r.Stdout), &output))
	t.Logf("%d plans, warnings: %q", output.Result.Plans, output.Result.Warnings)
	if _, err := os.Stat(filepath.Join(w.Dir, rebuiltFile)); err == nil {
		w.Run(t.Context(), "state", "push", rebuiltFile).Must(t)
	}
	report := map[string]report.Instance{}
	for _, i := range output.Result.Instances {
		report[i.Address] = i
	}
	return report
}

// stateOutline is what a rebuilt state must share with the lost one.
type stateOutline struct {
	Outputs   map[string]any
	Resources []struct {
		Module, Mode, Type, Name, Provider string
		Instances                          []struct {
			Key          any `json:"index_key"`
			Version      int `json:"schema_version"`
			Provider     string
			Dependencies []string
			Attributes   struct {
				ID, Result any
				Binding    string `json:"tofu_binding"`
			}
		}
	}
}

func pullOutline(t *testing.T, w *Workspace) (s stateOutline) {
	t.Helper()
	must(t, json.Unmarshal([]byte(w.Run(t.Context(), "state", "pull").Must(t).Stdout), &s))
	for _, r := range s.Resources {
		if r.Type == "terraform_data" { // it gets a new id
			r.Instances[0].Attributes.ID = nil
		}
	}
	return s
}

// mustBeRestored fails the test unless the state is the lost one again, and its plan is empty.
func mustBeRestored(t *testing.T, w *Workspace, lost stateOutline) {
	t.Helper()
	if diff := cmp.Diff(lost, pullOutline(t, w), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("the state differs (-lost +rebuilt):\n%s", diff)
	}
	w.Plan(t.Context()).MustBeEmpty(t)
}

// applyRebuildCase applies a configuration of testdata/rebuild.
func applyRebuildCase(t *testing.T, w *Workspace, name, provider string) stateOutline {
	t.Helper()
	w.TakeAWS(wrapped)
	must(t, w.CopyEstate(filepath.Join("testdata", "rebuild", name)))
	must(t, w.Write("provider.tf", provider))
	w.Init(t.Context()).Must(t)
	w.Apply(t.Context()).Must(t)
	return pullOutline(t, w)
}

// mustHaveCauses compares the instances that were not simply recovered, each as "outcome cause".
func mustHaveCauses(t *testing.T, report map[string]report.Instance, want map[string]string) {
	t.Helper()
	got := map[string]string{}
	for address, i := range report {
		if i.Outcome != problem.Recovered {
			got[address] = strings.TrimSpace(string(i.Outcome) + " " + string(i.Cause))
		}
		if i.NeedsAttention() && (i.Reason == "" || i.Consequence == "" || len(i.Choices) == 0) {
			t.Errorf("%s lacks a reason, a consequence or a choice: %+v", address, i)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("outcomes (-want +got):\n%s\n%+v", diff, report)
	}
}
