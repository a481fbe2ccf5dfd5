package recovery

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

func TestNextPlanOfAWholeStateIsEmpty(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	id := p.own("aws_vpc.main", vpcArgs)
	if next := p.rebuildState().has("aws_vpc.main", id).result.NextPlan; len(next.Actions)+len(next.Errors) > 0 || next.MayStop {
		t.Errorf("got %+v", next)
	}
}

func TestEffectOfALostValueComesFromThePlan(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "random_pet" "updates" {};resource "random_pet" "replaces" {};resource "random_pet" "unused" {};
		resource "aws_db_instance" "a" {; identifier = "a"; password = random_pet.updates.id; };
		resource "aws_db_instance" "b" {; identifier = "b"; snapshot_identifier = random_pet.replaces.id; }`)
	p.own("aws_db_instance.a", "identifier=a")
	p.own("aws_db_instance.b", "identifier=b")
	r := p.rebuildState().has("aws_db_instance.a", "a", "aws_db_instance.b", "b")
	for address, want := range map[string]struct {
		effect report.Action
		text   string
	}{
		"random_pet.updates":  {report.Update, "updates aws_db_instance.a.password in place. No resource is replaced"},
		"random_pet.replaces": {report.Replace, "aws_db_instance.b.snapshot_identifier, which replaces"},
		"random_pet.unused":   {"", "generates a new value."},
	} {
		i := r.instance(address)
		advisesIgnoring := slices.ContainsFunc(i.Choices, func(c string) bool { return strings.Contains(c, "to ignore_changes: aws_db") })
		if i.Effect != want.effect || !strings.Contains(i.Consequence, want.text) || advisesIgnoring != (want.effect != "") {
			t.Errorf("got %+v", i)
		}
	}
	if a, b := r.instance("aws_db_instance.a"), r.instance("aws_db_instance.b"); a.Replace || !b.Replace || a.Changes[0] != "password" {
		t.Errorf("got %+v and %+v", a, b)
	}
	if got := r.result.NextPlan.Actions; !maps.Equal(got, map[report.Action]int{report.Create: 3, report.Update: 1, report.Replace: 1}) {
		t.Errorf("the next plan has %v", got)
	}
}

func TestInstancesFollowFromTheirRootCause(t *testing.T) {
	t.Parallel()
	p := newProject(t, role+`resource "aws_route_table" "t" {; count = 2; vpc_id = "vpc-1"; };
		resource "aws_route" "r" {; count = 2; route_table_id = aws_route_table.t[count.index].id; destination_cidr_block = "0.0.0.0/0"; }`)
	id := p.own("aws_iam_role.app", "name=app")
	r := p.rebuildState().has("aws_iam_role.app", id).explains("aws_route_table.t[1]", "the account 111111111111 in us-east-1")
	if root, child := r.instance("aws_route_table.t[1]"), r.instance("aws_route.r[1]"); root.FollowsFrom != "" || child.FollowsFrom != root.Address {
		t.Errorf("got %+v and %+v", root, child)
	}
	if !r.result.NextPlan.MayStop {
		t.Error("the report does not say that the wrapper may stop the plan")
	}
}
