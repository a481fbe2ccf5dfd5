package recovery

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// applied returns the state that an apply has left, from pairs of an address and an ID.
func (p *project) applied(pairs ...string) []byte {
	p.t.Helper()
	file := &tfstate.File{Header: tfstate.Header{Version: 4, Serial: 7, Lineage: "old"}}
	for pair := range slices.Chunk(pairs, 2) {
		a, err := markers.Parse(pair[0])
		p.check(err)
		r, values := p.aws.Find(a.Type, pair[1], ""), attributes{}
		for name, value := range r.Attributes {
			values[name] = value
		}
		if !fakeaws.Types[a.Type].Untaggable {
			values["tags"], values["tags_all"] = r.Tags, r.Tags
		}
		o := tfstate.RawObject{Object: tfstate.Object{Address: a}, Provider: `provider["hashicorp/aws"]`, Fields: tfstate.Fields{}}
		o.Fields.Set("attributes", values)
		file.Objects = append(file.Objects, o)
	}
	text, err := file.Encode()
	p.check(err)
	return text
}

func (p *project) stagingHas(state []byte) {
	p.t.Helper()
	parsed, err := tfstate.Parse(state)
	p.check(err)
	p.Matching.Workspaces = []source.OtherState{{Name: "staging", State: parsed}}
}

const environment = `variable "env" {;default = "staging";};`

func TestResourceOfAnotherWorkspaceNeedsADecision(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.a", `name = "a-staging"`).declare("aws_iam_role.b", `name = "b-staging"`)
	p.declare("aws_vpc.main", `cidr_block = "10.0.0.0/16"`, `tags = { Name = "staging" }`)
	a, b := p.add("aws_iam_role", nil, "name=a-staging"), p.add("aws_iam_role", nil, "name=b-staging")
	vpc := p.add("aws_vpc", nameTag("staging"), "cidr_block=10.0.0.0/16")
	p.stagingHas(p.applied("aws_iam_role.a", a, "aws_iam_role.b", b, "aws_vpc.main", vpc))
	p.Matching.AcceptProposals = true
	p.inSession(func(_ *Session, solve func(Answers) *recovered) {
		r := solve(nil).has()
		for _, address := range []string{"aws_iam_role.a", "aws_vpc.main"} {
			r.stands(address, report.NeedsDecision).explains(address, `The workspace "staging" has it as `+address+". Check that the variables")
			if c := r.instance(address).Match.Candidates; len(c) != 1 || !c[0].Releasable {
				t.Errorf("%s: got %+v, want a candidate that the user can choose", address, c)
			}
		}
		r = solve(choose("aws_iam_role.a", a)).has("aws_iam_role.a", a).stands("aws_iam_role.b", report.NeedsDecision)
		r.warns("Both states now have those resources")
		if !slices.Equal(r.result.Holders, []string{`the workspace "staging"`}) {
			t.Errorf("got the holders %q", r.result.Holders)
		}
	})
}

func TestImportBlockTakesAResourceOfAnotherWorkspace(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.a", `name = "a"`)
	state := p.applied("aws_iam_role.a", p.add("aws_iam_role", nil, "name=a"))
	p.stagingHas(state)
	p.cli.Imports = map[string]string{"aws_iam_role.a": string(p.Matching.Workspaces[0].State.Objects[0].Attributes)}
	p.rebuildState().has("aws_iam_role.a", "a").warns("Both states now have those resources")
}

func TestWorkspacesShareOnlyWhatNoVariableSelects(t *testing.T) {
	for role, isShared := range map[string]bool{`"staging"`: true, "var.env": false, "local.role": false} {
		t.Run(role, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_iam_role_policy.p", "role = "+role, `name = "read"`, `policy = "{}"`)
			p.config += environment + "locals {;role = lower(var.env);};"
			p.add("aws_iam_role", nil, "name=staging")
			id := p.add("aws_iam_role_policy", nil, "role=staging", "name=read", "policy={}")
			p.stagingHas(p.applied("aws_iam_role_policy.p", id))
			if r := p.rebuildState(); isShared {
				r.has("aws_iam_role_policy.p", id).warnsOfNothing()
			} else {
				r.has().stands("aws_iam_role_policy.p", report.NeedsDecision)
			}
		})
	}
}

func TestWorkspaceInAnotherAccountExcludesNothing(t *testing.T) {
	p := untaggedProject(t).declare("aws_kms_alias.k", `name = "alias/app"`, `target_key_id = "k"`).declare("aws_iam_role.a", `name = "a"`)
	alias, role := p.add("aws_kms_alias", nil, "name=alias/app", "target_key_id=k"), p.add("aws_iam_role", nil, "name=a")
	state := string(p.applied("aws_kms_alias.k", alias, "aws_iam_role.a", role))
	p.stagingHas([]byte(strings.ReplaceAll(state, fakeaws.AccountID, "999999999999")))
	p.rebuildState().has("aws_kms_alias.k", alias, "aws_iam_role.a", role)
	p.stagingHas([]byte(state))
	p.rebuildState().has()
}

func TestWorkspacesMayHaveOneNameOnTwoServers(t *testing.T) {
	for name, isExcluded := range map[string]bool{`"staging"`: false, "var.env": true} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("postgresql_role.app", "name = "+name)
			p.config += environment
			p.withServer(`"db"`, "role staging")
			p.stagingHas(stateWithRole("app", "staging"))
			if r := p.rebuildState(); isExcluded {
				r.has().stands("postgresql_role.app", report.NeedsDecision)
			} else {
				r.has("postgresql_role.app", "staging")
			}
		})
	}
}
