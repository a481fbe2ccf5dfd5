package command

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// stateWith is a state with one resource for each of these names.
func stateWith(names ...string) string {
	var resources []string
	for _, name := range names {
		resources = append(resources, `{"mode": "managed", "type": "terraform_data", "name": "`+name+`", "instances": [{}]}`)
	}
	return `{"version": 4, "resources": [` + strings.Join(resources, ",") + `]}`
}

// TestPlan covers the rules of both OpenTofu and Terraform.
func TestPlan(t *testing.T) {
	enter(t, map[string]string{
		"main.tf": `resource "terraform_data" "new" {}
moved {
  from = terraform_data.old
  to   = terraform_data.new
}
removed {
  from = terraform_data.silent
}
`, "more.tf": `resource "terraform_data" "more" {}`, "more.tofu": `resource "terraform_data" "tofu" {}`,
		"terraform.tfstate": stateWith("old", "gone", "silent"), "other.json": stateWith("new", "tofu"),
	})
	const gone, moved = "- terraform_data.gone\n", "-> terraform_data.new (was terraform_data.old)\n"
	for _, test := range []struct {
		args   string
		status int
		want   string
	}{
		{"plan", Findings, gone + moved + ". terraform_data.silent\n+ terraform_data.tofu\nPlan: 1 to add, 1 to destroy, 1 to move, 1 to forget.\n"},
		{"plan -terraform", Findings, gone + "+ terraform_data.more\n" + moved + "- terraform_data.silent\nPlan: 1 to add, 2 to destroy, 1 to move.\n"},
		{"plan -terraform=false -state other.json", Fine, "No changes: every address of the state is declared, and every declared address is in the state.\n"},
		{"plan -state none.json", Failed, ""},
	} {
		if out, _ := must(t, test.status, strings.Fields(test.args)...); out != test.want {
			t.Errorf("%s prints\n%s\nwant\n%s", test.args, out, test.want)
		}
	}
}

// TestPlanJSON includes blocks whose instances are not known, and blocked moves.
func TestPlanJSON(t *testing.T) {
	enter(t, map[string]string{
		"main.tf": `resource "terraform_data" "new" {}
resource "terraform_data" "open" {
  count = length(terraform_data.new.id)
}
resource "terraform_data" "taken" {
  count = 1
}
moved {
  from = terraform_data.spare
  to   = terraform_data.taken
}
`, "terraform.tfstate": stateWith("taken", "spare", "open"),
	})
	out, _ := must(t, Findings, "plan", "-json")
	var result struct{ Plan json.RawMessage }
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err)
	}
	want := `{"changes": [{"action": "create", "address": "terraform_data.new"}, {"action": "delete", "address": "terraform_data.spare"},
		{"action": "delete", "address": "terraform_data.taken"}, {"action": "create", "address": "terraform_data.taken[0]"}],
		"blocked": [{"from": "terraform_data.spare", "to": "terraform_data.taken"}],
		"undecided": [{"block": "terraform_data.open", "held": ["terraform_data.open[0]"]}],
		"counts": {"add": 2, "destroy": 2, "move": 0, "forget": 0, "import": 0}}`
	if strings.Join(strings.Fields(string(result.Plan)), "") != strings.Join(strings.Fields(want), "") {
		t.Errorf("the plan is\n%s", result.Plan)
	}
}

// TestMoved checks the proposed blocks, the unmatched changes and the resulting plan.
func TestMoved(t *testing.T) {
	call := "module \"m\" {\n  source   = \"./m\"\n  for_each = { k = 1 }\n}\n"
	enter(t, map[string]string{
		"old/main.tf":   call + "resource \"terraform_data\" \"a\" {\n  input = 1\n}\nresource \"terraform_data\" \"gone\" {\n  input = 2\n}\n",
		"old/m/main.tf": "resource \"terraform_data\" \"x\" {\n  input = 3\n}\n",
		"new/main.tf":   call,
		"new/m/main.tf": "resource \"terraform_data\" \"in\" {\n  input = 1\n}\nresource \"terraform_data\" \"y\" {\n  input = 3\n}\n",
		"s.json":        stateWith("a"),
	})
	want := `# new/moved.tf

moved {
  from = terraform_data.a
  to   = module.m["k"].terraform_data.in
}

# new/m/moved.tf, for module.m

moved {
  from = terraform_data.x
  to   = terraform_data.y
}

# - terraform_data.gone: nothing of its type is added that has no partner already
# Without the blocks: Plan: 2 to add, 3 to destroy, 0 to move.
# With the blocks:    Plan: 0 to add, 1 to destroy, 2 to move.
`
	out, _ := must(t, Findings, "moved", "old", "new")
	if out != want {
		t.Errorf("it prints\n%s\nwant\n%s", out, want)
	}
	// The output is a valid configuration file.
	blocks, _, _ := strings.Cut(out, "# new/m/")
	if err := os.WriteFile("new/moved.tf", []byte(blocks), 0o600); err != nil {
		t.Fatal(err)
	}
	must(t, Fine, "check", "new")
	must(t, Fine, "moved", "old", "old")

	out, _ = must(t, Findings, "moved", "-json", "-state", "s.json", "old", "new")
	var result struct{ Moved configuration.Proposal }
	if err := json.Unmarshal([]byte(out), &result); err != nil || result.Moved.After.Add != 1 || len(result.Moved.Unmatched) != 1 || result.Moved.Unmatched[0].Reason == "" {
		t.Errorf("%v %s", err, out)
	}
}
