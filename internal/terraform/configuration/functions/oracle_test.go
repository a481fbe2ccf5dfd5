package functions

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestCLIsAgree asks each CLI for its functions, and for each expression, in one apply.
func TestCLIsAgree(t *testing.T) {
	tier.Needs(t, tier.CI)
	if os.Getenv("ESTATE_ACCEPTANCE") == "" {
		t.Skip("asks the CLIs: only with ESTATE_ACCEPTANCE=1")
	}
	found, err := clis.Find(t.Context(), "../../../..")
	if err != nil {
		t.Fatal(err)
	}
	ours := Table("")
	for _, c := range found {
		var signatures struct {
			Functions map[string]json.RawMessage `json:"function_signatures"`
		}
		if err := json.Unmarshal(runs(t, t.TempDir(), c.Path, "metadata", "functions", "-json"), &signatures); err != nil {
			t.Fatal(err)
		}
		for name := range maps.Keys(signatures.Functions) {
			if _, ok := ours[name]; !ok {
				t.Errorf("%s has the function %s", c.Name, name)
			}
		}
		if len(signatures.Functions) == 0 {
			t.Errorf("%s lists no functions", c.Name)
		}
		if !c.IsModel() {
			t.Logf("values are not compared with %v", c)
			continue
		}
		asked := slices.DeleteFunc(expressions(t), func(e expected) bool {
			// A CLI without convert takes its type for an invalid reference, which try does not catch.
			return e.want == unknown || e.only == "terraform" && signatures.Functions["convert"] == nil
		})
		for i, got := range ask(t, c.Path, asked) {
			want := asked[i].want
			if asked[i].only == "tofu" && c.Name == clis.Terraform {
				want = refused
			}
			if got != want {
				t.Errorf("%s: %s says %s, the list %s", asked[i].text, c.Name, got, want)
			}
		}
	}
}

func runs(t *testing.T, dir, cli string, args ...string) []byte {
	t.Helper()
	command := exec.CommandContext(t.Context(), cli, args...)
	command.Dir = dir
	command.Env = append(os.Environ(), "TF_CLI_CONFIG_FILE="+os.DevNull, "CHECKPOINT_DISABLE=1")
	var complaints strings.Builder
	command.Stderr = &complaints
	out, err := command.Output()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", cli, args[0], err, complaints.String())
	}
	return out
}

// ask has a CLI evaluate expressions. Each is an output with a tuple of one element, or of none after an error. The
// outputs are sensitive, because the CLI would otherwise reject those with sensitive values.
func ask(t *testing.T, cli string, asked []expected) []string {
	t.Helper()
	dir := testDir(t)
	locals, err := os.ReadFile("testdata/locals.tf")
	if err != nil {
		t.Fatal(err)
	}
	configuration := string(locals)
	for i, e := range asked {
		configuration += fmt.Sprintf("output \"e%d\" {\n  value     = try([%s], [])\n  sensitive = true\n}\n", i, e.text)
	}
	if err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(configuration), 0o600); err != nil { //nolint:gosec // the test's own directory
		t.Fatal(err)
	}
	runs(t, dir, cli, "apply", "-auto-approve", "-input=false", "-no-color")
	var outputs map[string]struct{ Type, Value json.RawMessage }
	if err := json.Unmarshal(runs(t, dir, cli, "output", "-json"), &outputs); err != nil {
		t.Fatal(err)
	}
	out := make([]string, len(asked))
	for i := range asked {
		o := outputs[fmt.Sprintf("e%d", i)]
		var kind, types, values []json.RawMessage
		if json.Unmarshal(o.Type, &kind) != nil || len(kind) != 2 || json.Unmarshal(kind[1], &types) != nil || json.Unmarshal(o.Value, &values) != nil {
			t.Fatalf("%s: the type is %s", asked[i].text, o.Type)
		}
		out[i] = refused
		if len(values) == 1 {
			out[i] = pair(t, types[0], values[0])
		}
	}
	return out
}
