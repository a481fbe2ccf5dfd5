package recovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

const remoteState = `data "terraform_remote_state" "other" {;backend = "local";};`

func withMissingRemoteState(t *testing.T, config string) *project {
	p := newProject(t, remoteState+config)
	p.cli.Failures = map[string]string{"data.terraform_remote_state.other": "Unable to find remote state"}
	return p
}

func TestUnreadableDataSourceThatNothingUsesCostsNothing(t *testing.T) {
	t.Parallel()
	// Only a plan can tell that the second block has no instances.
	p := withMissingRemoteState(t, vpc+`resource "aws_kms_key" "none" { count = aws_vpc.main.arn == "" ? 1 : 0 }`)
	id := p.own("aws_vpc.main", vpcArgs)
	r := p.rebuildState().has("aws_vpc.main", id)
	r.warns("Restore or recover the state that data.terraform_remote_state.other reads")
	if !r.result.Complete() || len(r.result.NextPlan.Errors) != 1 {
		t.Errorf("got %+v and %+v", r.result.Instances, r.result.NextPlan)
	}
}

func TestUnreadableDataSourceCostsWhatDependsOnIt(t *testing.T) {
	t.Parallel()
	p := withMissingRemoteState(t, vpc+`locals { names = data.terraform_remote_state.other.outputs.names };
		resource "aws_iam_user" "each" {; for_each = local.names; name = each.key; };
		resource "aws_kms_key" "after" { depends_on = [aws_iam_user.each] }`)
	id := p.own("aws_vpc.main", vpcArgs)
	r := p.rebuildState().has("aws_vpc.main", id)
	for _, address := range []string{"aws_iam_user.each", "aws_kms_key.after"} {
		i := r.reports(address, problem.Missing, problem.Dependency).instance(address)
		if i.FollowsFrom != "data.terraform_remote_state.other" || !strings.Contains(i.Choices[0], "recover the state that") {
			t.Errorf("got %+v", i)
		}
	}
	r.warns("leaves out aws_iam_user.each, aws_kms_key.after.")
	if _, wrapped, _ := ownership.SplitPrivate(r.object("aws_vpc.main").Private); wrapped.Recovery == nil {
		t.Error("the wrapper would create the instances that the plan did not reach")
	}
}

func TestPlanThatReachesNothingEndsTheRecovery(t *testing.T) {
	t.Parallel()
	p := withMissingRemoteState(t, `resource "aws_kms_key" "k" { description = data.terraform_remote_state.other.outputs.name }`)
	p.rebuildState().fails("Unable to find remote state")
}
