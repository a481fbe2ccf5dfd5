package command

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestRebuiltReportHasEachRootCauseOnce(t *testing.T) {
	result := &report.Result{NextPlan: &report.NextPlan{Actions: map[report.Action]int{report.Create: 26}}}
	for _, name := range []string{"aws_x.a", "aws_x.b"} {
		result.Instances = append(result.Instances, report.Instance{
			Address: name, Outcome: problem.Missing, Reason: "It is gone." + strings.Repeat(" More words.", 20),
			Steps: []advice.Step{advice.Do("Import it", advice.CLI+" import "+name+" ID"), {Text: "Give up."}},
		})
	}
	for n := range 24 {
		result.Instances = append(result.Instances, report.Instance{
			Address: fmt.Sprintf("aws_route.r[%d]", n), Outcome: problem.Missing, Reason: "It depends.", FollowsFrom: "aws_x.b",
		})
	}
	lines := advice.NewCommands(tfcli.CLI{Dir: "."}, "tofu", []tfcli.Option{{Name: "var-file", Value: "/prod.tfvars"}})
	text := rebuiltReport(result, lines)
	for part, want := range map[string]int{
		"It is gone.": 1, "It depends.": 0, "24 more instances follow": 1, "Fix: ": 1, "Give up.": 0, "26 to create": 1,
		" tofu import -var-file=/prod.tfvars aws_x.a ID\n": 1, " tofu import -var-file=/prod.tfvars aws_x.b ID\n": 1,
	} {
		if got := strings.Count(text, part); got != want {
			t.Errorf("%q occurs %d times, want %d:\n%s", part, got, want, text)
		}
	}
	for n, line := range strings.Split(text, "\n") {
		if len(line) > width || n == 0 && line != "Instances: 0 found, 0 need a decision, 0 absent, 26 not checked." {
			t.Errorf("line %d is %q", n+1, line)
		}
	}
}
