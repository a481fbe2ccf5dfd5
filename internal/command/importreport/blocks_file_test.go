package importreport

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2/hclwrite"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// rootWith returns a directory with files, and the path of its imports.tf.
func rootWith(t *testing.T, files map[string]string) (dir, path string) {
	t.Helper()
	dir = t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir, filepath.Join(dir, "imports.tf")
}

// maintained returns the file with a block for each address.
func maintained(addresses ...string) string {
	text := blocksHeader
	for _, address := range addresses {
		text += "\n" + Block(address, source.Target{ImportID: "${id}"})
	}
	return text
}

func mustHaveText(t *testing.T, path, want string) {
	t.Helper()
	if got, err := os.ReadFile(path); string(got) != want || (err != nil) != (want == "") || string(hclwrite.Format(got)) != want {
		t.Errorf("got %v and\n%s\nwant\n%s", err, got, want)
	}
}

func TestOnlyOurFileInTheRootModuleTakesBlocks(t *testing.T) {
	dir, _ := rootWith(t, map[string]string{
		"empty.tf": "\n", "ours.tf": maintained("a_a.a"), "windows.tf": "\ufeff" + strings.ReplaceAll(maintained("a_a.a"), "\n", "\r\n"),
		"main.tf": Block("a_a.a", source.Target{ImportID: "a"}), "added.tf": maintained() + `resource "a_a" "a" {}`,
		"broken.tf": maintained() + "import {", "twice.tf": maintained("a_a.a") + Block("a_a.a", source.Target{ImportID: "b"}),
	})
	for name, isAllowed := range map[string]bool{
		"new.tf": true, "new.tofu": true, "empty.tf": true, "ours.tf": true, "windows.tf": true,
		"main.tf": false, "main.tofu": false, "added.tf": false, "broken.tf": false, "twice.tf": false, "new.txt": false,
		"new.tf.json": false, ".new.tf": false, "new_override.tf": false, "../new.tf": false, "sub/new.tf": false,
	} {
		if err := CheckBlocksFile(dir, filepath.Join(dir, name)); (err == nil) != isAllowed {
			t.Errorf("%s: got %v", name, err)
		}
	}
	if _, _, err := New(&report.Result{}, false).WriteBlocksFile(filepath.Join(dir, "main.tf")); err == nil {
		t.Error("the user's file was replaced")
	}
	if _, err := PruneBlocksFile(filepath.Join(dir, "new.tofu"), tfcli.CLI{Dir: dir, Tool: tfcli.Terraform}); err == nil {
		t.Error("Terraform is given a .tofu file")
	}
}

func TestBlocksFileFollowsTheState(t *testing.T) {
	instance := func(address string, m report.Match) report.Instance {
		m.ImportID = "${id}"
		return report.Instance{Address: address, Outcome: problem.Recovered, Match: &m}
	}
	found, declared := report.Match{Status: match.StatusIdentified}, report.Match{Status: match.StatusIdentified, Declared: true}
	kept := func(address string) report.Instance { return report.Instance{Address: address, Outcome: problem.Kept} }
	const keyed = `module.m["x y"].a_a.a[0]`
	_, path := rootWith(t, nil)
	for _, run := range []struct {
		instances      []report.Instance
		added, removed int
		want           string
	}{
		{[]report.Instance{
			instance(keyed, found), instance("a_a.b", found), instance("a_a.users", declared),
			instance("a_a.proposed", report.Match{Status: match.StatusProposed}),
			instance("a_a.replaced", report.Match{Status: match.StatusIdentified, NoBlock: "It would be replaced."}),
		}, 2, 0, maintained("a_a.b", keyed)},
		{[]report.Instance{instance(keyed, declared), instance("a_a.b", found)}, 0, 0, maintained("a_a.b", keyed)},
		{[]report.Instance{kept(keyed), instance("a_a.a", found)}, 1, 1, maintained("a_a.a", "a_a.b")},
		{[]report.Instance{kept("a_a.a"), {Address: "a_a.b", Outcome: problem.Partial, Cause: problem.Mismatch}}, 0, 2, ""},
	} {
		added, removed, err := New(&report.Result{Instances: run.instances}, false).WriteBlocksFile(path)
		if err != nil || added != run.added || removed != run.removed {
			t.Errorf("added %d and removed %d, want %d and %d: %v", added, removed, run.added, run.removed, err)
		}
		mustHaveText(t, path, run.want)
	}
}

func TestOnlyBlocksThatFailEveryPlanArePruned(t *testing.T) {
	const config = `
variable "n" {}
resource "a_a" "counted" { count = var.n }
resource "a_a" "unknown" { for_each = a_a.users.names }
resource "a_a" "users" {}
import {
  to = a_a.users
  id = "a"
}`
	all := maintained("a_a.counted[0]", "a_a.counted[1]", "a_a.gone", `a_a.unknown["a"]`, "a_a.users", "module.gone.a_a.a")
	for name, c := range map[string]struct {
		more      string
		variables []tfcli.Option
		removed   int
		want      string
	}{
		"sound":            {"", []tfcli.Option{{Name: "var", Value: "n=1"}}, 4, maintained("a_a.counted[0]", `a_a.unknown["a"]`)},
		"missing variable": {"", nil, 0, all},
		"syntax error":     {`resource "a_a" "gone" {`, []tfcli.Option{{Name: "var", Value: "n=1"}}, 0, all},
	} {
		t.Run(name, func(t *testing.T) {
			dir, path := rootWith(t, map[string]string{"main.tf": config, "more.tf": c.more, "imports.tf": all})
			if removed, err := PruneBlocksFile(path, tfcli.CLI{Dir: dir, Variables: c.variables}); err != nil || removed != c.removed {
				t.Errorf("removed %d, want %d: %v", removed, c.removed, err)
			}
			mustHaveText(t, path, c.want)
		})
	}
}
