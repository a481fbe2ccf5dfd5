package configuration_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func parseAddress(t *testing.T, text string) markers.Address {
	t.Helper()
	a, err := markers.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func block(header string, lines ...string) string {
	return header + " {\n" + strings.Join(lines, "\n") + "\n}\n"
}

func remoteState(lines ...string) string {
	return block(`data "terraform_remote_state" "d"`, append(lines, `backend = "local"`, `config = { path = "other.json" }`)...)
}

func dependent(lines ...string) string { return block(`resource "terraform_data" "r"`, lines...) }

func moduleCall(name string, lines ...string) string {
	return block(`module "`+name+`"`, append(lines, `source = "../`+name+`"`)...)
}

func condition(kind, expr string) string {
	return block(kind, "condition = "+expr, `error_message = "No."`)
}

// effectCases are modules in which terraform_data.t is updated. terraform_data.next and local.id refer to its id.
var effectCases = map[string]struct{ text, verb, only string }{
	"direct":              {text: remoteState(`defaults = { a = terraform_data.t.id }`), verb: "defer"},
	"through_local":       {text: remoteState(`defaults = { a = local.id }`)},
	"through_resource":    {text: remoteState(`defaults = { a = terraform_data.next.id }`)},
	"through_variable":    {text: moduleCall("reader", `in = terraform_data.t.id`)},
	"in_count":            {text: remoteState(`count = length([terraform_data.t.id])`), verb: "defer"},
	"no_instance":         {text: remoteState(`count = 0`, `depends_on = [terraform_data.t]`)},
	"no_module":           {text: moduleCall("reader", `count = 0`, `depends_on = [terraform_data.t]`)},
	"depends_on":          {text: remoteState(`depends_on = [terraform_data.t]`), verb: "defer"},
	"depends_on_next":     {text: remoteState(`depends_on = [terraform_data.next]`)},
	"depends_on_local":    {text: remoteState(`depends_on = [local.id]`), verb: "defer"},
	"depends_on_module":   {text: moduleCall("pass", `in = local.id`) + remoteState(`depends_on = [module.pass]`), verb: "defer"},
	"depends_on_output":   {text: moduleCall("pass", `in = local.id`) + remoteState(`depends_on = [module.pass.out]`), verb: "defer"},
	"depends_on_constant": {text: moduleCall("pass", `in = local.id`) + remoteState(`depends_on = [module.pass.constant]`)},
	"enclosing":           {text: moduleCall("reader", `depends_on = [terraform_data.next]`), verb: "defer"},
	"enclosing_twice":     {text: moduleCall("outer", `depends_on = [terraform_data.t]`), verb: "defer"},
	"enclosing_count":     {text: moduleCall("reader", `count = length([terraform_data.t.id])`)},
	"output_of_waiting": {
		text: moduleCall("pass", `depends_on = [terraform_data.t]`) + remoteState(`defaults = { a = module.pass.constant }`),
	},
	"whole_of_waiting": {
		text: moduleCall("pass", `depends_on = [terraform_data.t]`) + remoteState(`defaults = module.pass`),
		verb: "defer", only: "Terraform",
	},
	"precondition": {text: remoteState(block("lifecycle", condition("precondition", `local.id != ""`))), verb: "defer"},
	"postcondition": {
		text: remoteState(`defaults = { a = terraform_data.next.id }`, block("lifecycle", condition("postcondition", `self.backend != ""`))),
		verb: "defer",
	},
	"unrelated_condition": {text: remoteState(block("lifecycle", condition("postcondition", `self.backend != ""`)))},
	"trigger":             {text: dependent(`lifecycle { replace_triggered_by = [terraform_data.t] }`), verb: "replace"},
	"trigger_by_id":       {text: dependent(`lifecycle { replace_triggered_by = [terraform_data.t.id] }`)},
	"whole":               {text: dependent(`triggers_replace = [terraform_data.t]`), verb: "change"},
	"whole_by_module":     {text: moduleCall("pass", `in = terraform_data.t`) + dependent(`input = module.pass.out`), verb: "change"},
	"id_by_module":        {text: moduleCall("pass", `in = terraform_data.t`) + dependent(`input = module.pass.out.id`)},
	"json_trigger": {
		text: `{"resource": {"terraform_data": {"r": {"lifecycle": {"replace_triggered_by": ["terraform_data.t"]}}}}}`, verb: "replace",
	},
	"json_depends_on": {text: `{"module": {"m": {"source": "../reader", "depends_on": ["terraform_data.t"]}}}`, verb: "defer"},
}

func effectFiles() map[string]string {
	in := block(`variable "in"`, `default = "old"`)
	files := map[string]string{
		"main.tf":        in,
		"other.json":     `{"version": 4, "terraform_version": "1.0.0", "serial": 1, "lineage": "other", "outputs": {}}`,
		"reader/main.tf": in + remoteState(`defaults = { a = var.in }`),
		"outer/main.tf":  moduleCall("reader"),
		"pass/main.tf":   in + block(`output "out"`, `value = var.in`) + block(`output "constant"`, `value = 1`),
	}
	for name, c := range effectCases {
		files["main.tf"] += block(`module "`+name+`"`, `source = "./`+name+`"`, `in = var.in`)
		files[name+"/common.tf"] = in + block(`resource "terraform_data" "t"`, `input = var.in`) +
			block(`resource "terraform_data" "next"`, `input = local.id`) + block(`locals`, `id = terraform_data.t.id`)
		if strings.HasPrefix(c.text, "{") {
			files[name+"/main.tf.json"] = c.text
		} else {
			files[name+"/main.tf"] = c.text
		}
	}
	return files
}

func TestUpdateEffect(t *testing.T) {
	loaded := loadFiles(t, effectFiles())
	g := configuration.NewReferences(loaded)
	g.Absent = configuration.Evaluate(loaded, configuration.Options{}).Absent
	for name, c := range effectCases {
		a := parseAddress(t, "module."+name+".terraform_data.t")
		got := g.UpdateEffect(a)
		if verb, _, _ := strings.Cut(strings.TrimPrefix(got, "an update would "), " "); verb != c.verb {
			t.Errorf("%s: got %q, want %q", name, got, c.verb)
		}
		if got := g.UsedWhole(a); got != (c.verb == "change") {
			t.Errorf("%s: UsedWhole is %v", name, got)
		}
	}
}

// TestUpdateEffectAgainstCLIs checks the expectations of TestUpdateEffect with real plans.
func TestUpdateEffectAgainstCLIs(t *testing.T) {
	tier.Needs(t, tier.CI)
	if os.Getenv("ESTATE_ACCEPTANCE") == "" {
		t.Skip("needs the CLIs: run make test")
	}
	found, err := clis.Find(t.Context(), "../../..")
	if err != nil || len(found) == 0 {
		t.Fatalf("OpenTofu and Terraform: %v, %v", found, err)
	}
	for _, tool := range found {
		t.Run(tool.String(), func(t *testing.T) {
			c, x := cli{CLI: tool}, tree{files: effectFiles()}
			dir := x.write(t, t.TempDir(), "")
			c.apply(t, x, dir)
			c.must(t, dir, "plan", "-out=p", "-var=in=new")
			var plan tfjson.Plan
			if err := json.Unmarshal([]byte(c.must(t, dir, "show", "-json", "p")), &plan); err != nil {
				t.Fatal(err)
			}
			others := map[string]string{}
			for _, r := range plan.ResourceChanges {
				if r.Name != "t" && !r.Change.Actions.NoOp() {
					others[strings.Split(r.Address, ".")[1]] = fmt.Sprint(r.Address, r.Change.Actions)
				}
			}
			for name, want := range effectCases {
				if (want.only == "" || want.only == tool.Name) && (others[name] != "") != (want.verb != "") {
					t.Errorf("%s: the plan has %q, want %q", name, others[name], want.verb)
				}
			}
		})
	}
}

// TestUpdateEffectWithProviders covers what the built-in provider cannot show.
func TestUpdateEffectWithProviders(t *testing.T) {
	target := block(`resource "aws_x" "y"`, "count = 2")
	action := func(event string) string {
		return block(`resource "aws_x" "y"`, block("lifecycle", block("action_trigger", "events = ["+event+"]", "actions = [action.a.b]")))
	}
	provider := block(`provider "k"`, "host = aws_x.y[0].id")
	for _, c := range [][2]string{
		{action("after_update"), "invoke an action (action_trigger)"},
		{action("after_create"), ""},
		{target + block(`ephemeral "e" "e"`, "a = aws_x.y[0].id"), "defer ephemeral.e.e"},
		{target + block(`data "d" "d"`, block(`dynamic "f"`, "for_each = aws_x.y", "content {}")), "defer data.d.d"},
		{target + provider + block(`data "k_d" "d"`), ""},
		{target + provider + block(`data "k_d" "d"`, block("lifecycle", condition("postcondition", "self.ok"))), "defer data.k_d.d"},
		{target + block(`check "c"`, block(`data "d" "d"`, "a = aws_x.y[0].id")), ""},
		{target + dependent("lifecycle { replace_triggered_by = [aws_x.y[count.index]] }"), "replace terraform_data.r (replace_triggered_by)"},
		{target + dependent("lifecycle { replace_triggered_by = [aws_x.y[count.index].id] }"), ""},
		{target + dependent("input = aws_x.y[*].tofu_address"), "change input of terraform_data.r"},
		{target + dependent("depends_on = [aws_x.y]", "for_each = { a = aws_x.y }"), ""},
	} {
		g := configuration.NewReferences(loadFiles(t, map[string]string{"main.tf": c[0]}))
		if got := g.UpdateEffect(parseAddress(t, "aws_x.y[0]")); strings.TrimPrefix(got, "an update would ") != c[1] {
			t.Errorf("%s\ngot %q, want %q", c[0], got, c[1])
		}
	}
}
