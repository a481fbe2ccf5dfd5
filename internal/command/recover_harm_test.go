package command

import (
	"io"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestLastStepSaysWhatTheApplyTakesAway(t *testing.T) {
	enter(t, nil)
	add := func(i report.Instance) func(*rebuilt) {
		return func(out *rebuilt) { out.Instances = append(out.Instances, i) }
	}
	for want, edit := range map[string]func(*rebuilt){
		"REPLACES aws_vpc.main.": func(out *rebuilt) {
			out.Instances[0].Replace, out.Instances[0].Action = true, report.Replace
		},
		"REPLACES aws_eip.kept.":   add(report.Instance{Address: "aws_eip.kept", Outcome: problem.Kept, Action: report.Replace}),
		"DESTROYS aws_eip.gone.":   add(report.Instance{Address: "aws_eip.gone", Outcome: problem.Kept, Action: report.Destroy}),
		"creates tls_key.k anew.":  add(report.Instance{Address: "tls_key.k", Outcome: problem.Missing, Action: report.Create}),
		"live settings of aws_a.a": add(report.Instance{Address: "aws_a.a", Outcome: problem.Harmless, Overwrites: true}),
		"DETACHES members of aws_vpc.main (roles: auditor)": func(out *rebuilt) {
			out.Instances[0].Detaches = []string{"roles: auditor"}
		},
		"members of aws_vpc.main were not compared": func(out *rebuilt) {
			out.Instances[0].MembersNotCompared = true
		},
		"could not be checked in full": func(out *rebuilt) { out.NextPlan = nil },
		"The next plan FAILS": func(out *rebuilt) {
			out.NextPlan.Errors = []string{"failed"}
		},
		"REPLACES aws_vpc.main (because it creates tls_key.k[0] anew)": func(out *rebuilt) {
			out.Instances[0].Action, out.Instances[0].Sources = report.Replace, []string{"tls_key.k"}
			add(report.Instance{Address: "tls_key.k[0]", Outcome: problem.Missing, Effect: report.Replace})(out)
		},
		"": func(*rebuilt) {},
	} {
		for _, command := range []string{"import", "import -state-out=new", "recover"} {
			out := matched(match.StatusIdentified)
			out.NextPlan = &report.NextPlan{}
			if edit(out); command != "import" {
				out.File, out.state = "new", &tfstate.File{}
			}
			if command == "recover" {
				options := recoveryOptions{stateOut: "new"}
				out.Steps = options.newNextSteps(&invocation{dir: "."}, tfcli.CLI{Dir: "."}, ownership.Owner{}, out.Backend).afterRecovery(out)
			} else {
				reportImport(t, io.Discard, out, strings.Fields(command)[1:]...)
			}
			if last := out.Steps[len(out.Steps)-1].Text; !strings.Contains(last, want) || strings.Contains(last, "only if") != (want != "") {
				t.Errorf("%s ends with %q, want %q in it", command, last, want)
			}
		}
	}
}

func TestImportBlocksOfRecoverWarnOfExclusiveTypes(t *testing.T) {
	enterInitialized(t, map[string]string{"main.tf": `resource "aws_iam_group_policies_exclusive" "all" { group_name = "team" }`})
	if _, errs := must(t, Fine, "recover", "-estate=shop"); !strings.Contains(errs, "Members not compared") ||
		!strings.Contains(errs, "aws_iam_group_policies_exclusive.all") {
		t.Error(errs)
	}
}
