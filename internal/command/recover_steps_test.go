package command

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestFoldedCommandKeepsItsWords(t *testing.T) {
	quoted := `'` + strings.Repeat("a --b ", 7) + `'\''x --y'`
	line := "  test -s a && aws --key " + quoted + ` --query "a | b --c"` + strings.Repeat(" --region eu-west-1", 9)
	folded := foldCommand(line)
	if strings.ReplaceAll(folded, " \\\n     ", "") != line || !strings.Contains(folded, quoted) {
		t.Errorf("the command has changed:\n%s", folded)
	}
	for line := range strings.SplitSeq(folded, "\n") {
		if len(line) > width {
			t.Errorf("too long: %s", line)
		}
	}
}

func TestStepsRepeatTheWorkspaceAndNoValue(t *testing.T) {
	enter(t, nil)
	t.Setenv("TF_WORKSPACE", "prod")
	variables := []tfcli.Option{{Name: "var", Value: "db-password=hunter2"}, {Name: "var-file", Value: "a b.tfvars"}}
	lines, names := advice.NewCommands(tfcli.CLI{Dir: ".", Tool: tfcli.Terraform}, "", variables).InFull()
	want := `TF_WORKSPACE=prod terraform state pull | TF_WORKSPACE=prod terraform-provider-estate mark -write ` +
		`-var db-password="${TF_VAR_db_password?}" -var-file='a b.tfvars'`
	if got := lines.Mark("-write"); got != want || len(names) != 1 {
		t.Errorf("got %s and %q, want %s", got, names, want)
	}
}

func TestStateWithoutAFoundResourceIsNotWritten(t *testing.T) {
	missing := report.Instance{Outcome: problem.Missing}
	recreated := report.Instance{Outcome: problem.Recovered, Method: match.Recreated}
	for _, c := range []struct {
		instances []report.Instance
		objects   int
		want      bool
	}{
		{nil, 0, true},
		{[]report.Instance{missing, recreated}, 1, true},
		{[]report.Instance{recreated}, 1, false},
		{[]report.Instance{missing, {Outcome: problem.Kept}}, 1, false},
		{[]report.Instance{missing, {Outcome: problem.Partial, Method: match.ByTag}}, 1, false},
	} {
		state := &tfstate.File{Objects: make([]tfstate.RawObject, c.objects)}
		if got := foundNothing(&report.Result{Instances: c.instances}, state); got != c.want {
			t.Errorf("%+v: got %t", c.instances, got)
		}
	}
}

func TestFailedInitIsFinishedBeforeThePush(t *testing.T) {
	for name, c := range map[string]struct {
		files map[string]string
		want  bool
	}{
		"a new clone":              {map[string]string{"terraform.tfstate": "{"}, true},
		"an initialized directory": {map[string]string{"terraform.tfstate": "{", ".terraform/providers/file": ""}, false},
	} {
		t.Run(name, func(t *testing.T) {
			c.files["main.tf"] = ""
			enter(t, c.files)
			tree, diags := configuration.Load(".", tfcli.OpenTofu)
			noErrors(t, diags.Errs()...)
			stored, err := backend.Inspect(t.Context(), backend.Options{CLI: tfcli.CLI{Dir: "."}, Tree: tree})
			noErrors(t, err)
			options := recoveryOptions{stateOut: "recovered.tfstate"}
			steps := options.newNextSteps(&invocation{dir: "."}, tfcli.CLI{Dir: "."}, ownership.Owner{}, stored).push(&tfstate.File{}, &report.Result{}, true)
			position := func(command string) int {
				return slices.IndexFunc(steps, func(s advice.Step) bool {
					return strings.Contains(strings.Join(s.Commands, "\n"), command)
				})
			}
			if at := position("tofu init"); (at >= 0) != c.want || at > position("tofu state push") {
				t.Errorf("the steps are %q", steps)
			}
		})
	}
}
