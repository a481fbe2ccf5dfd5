package command

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestRebuiltReportHasEachRootCauseOnce(t *testing.T) {
	result := &recovery.Result{NextPlan: &recovery.NextPlan{Actions: map[recovery.Action]int{recovery.Create: 26}}}
	for _, name := range []string{"aws_x.a", "aws_x.b"} {
		result.Instances = append(result.Instances, recovery.Instance{
			Address: name, Outcome: recovery.Missing, Reason: "It is gone." + strings.Repeat(" More words.", 20),
			Steps: []recovery.Step{{Text: "Import it", Command: "import " + name + " ID"}, {Text: "Give up."}},
		})
	}
	for n := range 24 {
		result.Instances = append(result.Instances, recovery.Instance{
			Address: fmt.Sprintf("aws_route.r[%d]", n), Outcome: recovery.Missing, Reason: "It depends.", FollowsFrom: "aws_x.b",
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
		if len(line) > width || n == 0 && line != "Instances: 0 recovered, 26 not recovered." {
			t.Errorf("line %d is %q", n+1, line)
		}
	}
}
