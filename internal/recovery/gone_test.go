package recovery

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

func (p *project) delete(typeName, id string) { p.aws.Remove(p.aws.Find(typeName, id, "")) }

// storesPrior requires that the rebuilt state has exactly the entries of the prior one.
func (r *recovered) storesPrior(p *project) *recovered {
	r.t.Helper()
	if r.err != nil {
		r.t.Fatal(r.err)
	}
	if got, want := backend.AttributesOf(r.result.State), backend.AttributesOf(p.Prior); !reflect.DeepEqual(got, want) {
		r.t.Errorf("got the state %v, want %v", got, want)
	}
	return r
}

// goneDatabase has a state with a database that was deleted, and with a role that exists.
func goneDatabase(t *testing.T) (p *project, gone string) {
	p = untaggedProject(t).declare("aws_db_instance.orders", `identifier = "orders"`).declare("aws_iam_role.app", `name = "app"`)
	gone = p.add("aws_db_instance", nil, "identifier=orders")
	p.Prior = p.applied("aws_db_instance.orders", gone, "aws_iam_role.app", p.add("aws_iam_role", nil, "name=app"))
	p.delete("aws_db_instance", gone)
	return p, gone
}

func TestRestoredCopyIsOffered(t *testing.T) {
	p, gone := goneDatabase(t)
	restored := p.add("aws_db_instance", nil, "identifier=orders-restored")
	p.inSession(func(_ *Session, solve func(Answers) *recovered) {
		r := solve(nil).storesPrior(p).stands("aws_db_instance.orders", report.NeedsDecision).explains("aws_db_instance.orders", "is gone")
		if i := r.instance("aws_db_instance.orders"); i.GoneID != gone || len(i.Match.Candidates) != 1 || i.Match.Candidates[0].ID != restored {
			t.Fatalf("got %+v and %+v, want the copy as a candidate", i, i.Match)
		}
		target := r.instance("aws_db_instance.orders").Match.Candidates[0].Target
		r = solve(Answers{"aws_db_instance.orders": {Target: target}}).has("aws_db_instance.orders", restored)
		if len(r.state.Objects) != 2 {
			t.Errorf("got %d objects, want the copy in the place of the old entry", len(r.state.Objects))
		}
	})
}

func TestGoneResourceWithoutACopyIsAbsent(t *testing.T) {
	p, _ := goneDatabase(t)
	r := p.rebuildState().storesPrior(p).stands("aws_db_instance.orders", report.Absent)
	if r.warns("no longer exist"); r.instance("aws_db_instance.orders").Action != report.Create {
		t.Errorf("got %+v, want the create that a plan has after its refresh", r.instance("aws_db_instance.orders"))
	}
}

func TestRecreatedNetworkIsProposedWithItsChildren(t *testing.T) {
	p := untaggedProject(t).network()
	old := p.deployNetwork("prod")
	p.Prior = p.applied(pairs(old)...)
	p.aws.Resources = nil
	recreated := p.deployNetwork("prod")
	if i := p.rebuildState().storesPrior(p).instance("aws_vpc.main"); i.Cause != problem.Proposed || i.ID != recreated["aws_vpc.main"] {
		t.Errorf("got %+v, want the new VPC as a proposal", i)
	}
	p.Matching.AcceptProposals = true
	p.rebuildState().has(pairs(recreated)...)
}

// replacedVPC has a state with a VPC that does not exist, and an account with one that an import would take in its place.
func replacedVPC(t *testing.T) *project {
	p := untaggedProject(t).declare("aws_vpc.main", `cidr_block = "10.0.0.0/16"`, `tags = { Name = "prod" }`)
	gone := p.add("aws_vpc", nameTag("prod"), "cidr_block=10.0.0.0/16")
	p.Prior, p.Matching.AcceptProposals = p.applied("aws_vpc.main", gone), true
	p.delete("aws_vpc", gone)
	p.add("aws_vpc", nameTag("prod"), "cidr_block=10.0.0.0/16")
	return p
}

func TestOnlyAReadInTheRightPlaceShowsThatAResourceIsGone(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(*project)
		warning string
	}{
		"denied":  {func(p *project) { p.aws.ReadErrors = map[string]error{"aws_vpc": fakeaws.ErrDenied} }, "could not be read"},
		"failed":  {func(p *project) { p.aws.ReadErrors = map[string]error{"aws_vpc": errors.New("no")} }, "could not be read"},
		"account": {func(p *project) { p.aws.ID = "999999999999" }, "another account"},
		"region":  {func(p *project) { p.Prior = []byte(strings.ReplaceAll(string(p.Prior), fakeaws.Region, "ap-south-2")) }, "another account, region"},
	} {
		t.Run(name, func(t *testing.T) {
			p := replacedVPC(t)
			c.change(p)
			p.rebuildState().storesPrior(p).reports("aws_vpc.main", problem.Kept, "").warns(c.warning)
		})
	}
}

func TestNamedResourceIsGoneOnlyOnAServerThatHasAnother(t *testing.T) {
	for server, want := range map[string]problem.Outcome{"role reader": problem.Missing, "role other": problem.Kept} {
		t.Run(server, func(t *testing.T) {
			p := untaggedProject(t).declare("postgresql_role.app", `name = "app"`).declare("postgresql_role.reader", `name = "reader"`)
			p.withServer(`"db"`, server)
			_, reader, _ := strings.Cut(strings.TrimSuffix(string(stateWithRole("reader", "reader")), "]}"), `"resources":[`)
			p.Prior = []byte(strings.TrimSuffix(string(stateWithRole("app", "app")), "]}") + "," + reader + "]}")
			if got := p.rebuildState().storesPrior(p).instance("postgresql_role.app"); got.Outcome != want {
				t.Errorf("got %+v, want %s", got, want)
			}
		})
	}
}

func TestLiveValuesReachOnlyTheLastPlan(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.app", `name = "app"`, `description = "ours"`)
	p.Prior = p.applied("aws_iam_role.app", p.add("aws_iam_role", nil, "name=app", "description=ours"))
	p.aws.Find("aws_iam_role", "app", "").Attributes["description"] = "edited"
	r := p.rebuildState().storesPrior(p)
	if i := r.instance("aws_iam_role.app"); i.Action != report.Update || !slices.Contains(i.Changes, "description") || r.result.Plans != 1 {
		t.Errorf("got %+v after %d plans, want an update of the description after one", i, r.result.Plans)
	}
}

func TestInstanceInTheStateGetsNoImportBlock(t *testing.T) {
	p := replacedVPC(t)
	p.Matching.ForImportBlocks = true
	o := p.Options
	o.CLI, o.Environment = p.cli.In(p.write()), fakeaws.Environment{Account: p.aws, Bare: true}
	result, err := Run(t.Context(), o)
	p.check(err)
	if m := result.Instances[0].Match; !strings.Contains(m.NoBlock, "state rm ") || result.Matched() || result.Instances[0].Action != report.Create {
		t.Errorf("got %+v, want no block before the entry is removed", m)
	}
}

func TestImportBlockOfAGoneResourceIsNamed(t *testing.T) {
	p, _ := goneDatabase(t)
	plan := p.cli.Subcommands["plan"]
	p.cli.Subcommands["plan"] = func(ctx context.Context, c tfcli.Command) ([]byte, error) {
		defer func() {
			p.cli.Failures = map[string]string{"aws_db_instance.orders": "Cannot import non-existent remote object"}
		}()
		return plan(ctx, c) // the first plan has the entry, and so ignores the block
	}
	p.rebuildState().storesPrior(p).warns("aws_db_instance.orders. If an import block still names")
}
