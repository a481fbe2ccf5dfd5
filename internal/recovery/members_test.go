package recovery

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

const (
	membership = "aws_iam_group_membership.team"
	policies   = "aws_iam_role_policies_exclusive.app"
)

// withMembers declares an exclusive type without an import and one with an import. Both list "ours", and have these live members.
func (p *project) withMembers(live string) *project {
	p.add("aws_iam_role", nil, "name=app")
	p.add("aws_iam_group_membership", nil, "name=team", "group=team", "users="+live)
	p.add("aws_iam_role_policies_exclusive", nil, "role_name=app", "policy_names="+live)
	return p.declare(membership, `name = "team"`, `group = "team"`, `users = ["ours"]`).
		declare("aws_iam_role.app", `name = "app"`).declare(policies, `role_name = aws_iam_role.app.name`, `policy_names = ["ours"]`)
}

// outputs are those of import with import blocks, of import with a state, and of recover with a state.
var outputs = map[string]*Matching{"blocks": {ForImportBlocks: true}, "state": {}, "recover": nil}

// report runs a recovery with any of the outputs.
func (p *project) report(matching *Matching) *recovered {
	p.t.Helper()
	o, out := p.Options, p.newRecovered()
	o.CLI, o.Environment, o.Matching = p.cli.In(p.write()), fakeaws.Environment{Account: p.aws, Bare: true}, matching
	out.result, out.err = Run(p.t.Context(), o)
	p.check(out.err)
	return out
}

func TestDetachedMembersAreNamed(t *testing.T) {
	for name, matching := range outputs {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).withMembers("ours,auditor")
			if matching == nil {
				p.Estate = "shop"
				maps.Copy(p.aws.Find("aws_iam_role", "app", "").Tags, tagged("shop", "aws_iam_role.app", here))
			}
			r := p.report(matching)
			for address, want := range map[string]string{membership: "users: auditor", policies: "policy_names: auditor"} {
				if i := r.instance(address); !slices.Equal(i.Detaches, []string{want}) || i.Outcome == problem.Harmless || i.MembersNotCompared {
					t.Errorf("got %+v, want it to detach %s", i, want)
				}
			}
			if matching != nil && r.result.Matched() == matching.ForImportBlocks {
				t.Errorf("only a create hides the change from the plan, but got %+v", r.instance(membership).Match)
			}
		})
	}
}

func TestMembersOfAnUndeclaredParentAreNamed(t *testing.T) {
	p := untaggedProject(t).declare(policies, `role_name = "app"`, `policy_names = ["ours"]`).
		declare("aws_iam_role_policies_exclusive.absent", `role_name = "absent"`, `policy_names = []`)
	p.add("aws_iam_role", nil, "name=app")
	p.add("aws_iam_role_policies_exclusive", nil, "role_name=app", "policy_names=ours,auditor")
	r := p.report(outputs["blocks"])
	if i := r.instance(policies); !slices.Equal(i.Detaches, []string{"policy_names: auditor"}) {
		t.Errorf("got %+v", i)
	}
	if i := r.instance("aws_iam_role_policies_exclusive.absent"); len(i.Detaches) > 0 || i.MembersNotCompared {
		t.Errorf("got %+v", i)
	}
}

func TestListedMembersAreHarmless(t *testing.T) {
	r := untaggedProject(t).withMembers("ours").report(outputs["blocks"])
	if i := r.instance(membership); i.Outcome != problem.Harmless || len(i.Detaches) > 0 || i.MembersNotCompared || !r.result.Matched() {
		t.Errorf("got %+v", i)
	}
}

func TestUnreadMembersAreNotCompared(t *testing.T) {
	for name, matching := range outputs {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).withMembers("ours,auditor")
			p.aws.ReadErrors = map[string]error{"aws_iam_group_membership": errors.New("StatusCode: 403, AccessDenied")}
			if i := p.report(matching).instance(membership); !i.MembersNotCompared || i.Outcome == problem.Harmless {
				t.Errorf("got %+v", i)
			}
		})
	}
}

func TestMembersThatWaitForACreateAreNotCompared(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_user.new", `name = "new"`).declare("aws_iam_role.app", `name = "app"`).
		declare(policies, `role_name = aws_iam_role.app.name`, `policy_names = [aws_iam_user.new.id]`)
	p.add("aws_iam_role", nil, "name=app")
	p.add("aws_iam_role_policies_exclusive", nil, "role_name=app", "policy_names=auditor")
	if i := p.report(outputs["state"]).instance(policies); !i.MembersNotCompared {
		t.Errorf("got %+v", i)
	}
}

func TestTakeoverByACreateNamesItsChanges(t *testing.T) {
	p := untaggedProject(t).declare(membership, `name = "team"`, `group = "team"`, `users = ["ours", "new"]`)
	p.add("aws_iam_group_membership", nil, "name=team", "group=team", "users=ours")
	if i := p.report(outputs["blocks"]).instance(membership); !slices.Equal(i.Changes, []string{"users"}) || len(i.Detaches) > 0 {
		t.Errorf("got %+v", i)
	}
}

func TestOnlyACreateThatWritesNothingChangesNothing(t *testing.T) {
	for typeName, overwrites := range map[string]bool{"aws_acm_certificate_validation": false, "aws_iam_role_policy": true} {
		if p := problem.Repeatable(typeName); p.Overwrites != overwrites || strings.Contains(p.Reason, "not compared") != overwrites {
			t.Errorf("%s: got %+v", typeName, p)
		}
	}
}

func TestRoleOfAnInstanceProfileIsAMember(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_instance_profile.p", `name = "web"`, `role = "ours"`)
	p.add("aws_iam_instance_profile", nil, "name=web", "role=theirs")
	if i := p.report(outputs["blocks"]).instance("aws_iam_instance_profile.p"); !slices.Equal(i.Detaches, []string{"role: theirs"}) {
		t.Errorf("got %+v", i)
	}
}
