package recovery

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeother"
)

// withServer installs the other provider with a host, which is HCL. Each resource is written as "TYPE NAME NOTE", without the type's prefix.
func (p *project) withServer(host string, resources ...string) *fakeother.Server {
	s := &fakeother.Server{Notes: map[string]string{}}
	for _, text := range resources {
		parts := strings.SplitN(text+" ", " ", 3)
		s.Notes["postgresql_"+parts[0]+" "+parts[1]] = strings.TrimSpace(parts[2])
	}
	p.config += `provider "postgresql" {;host = ` + host + ";};"
	p.others = map[string]*upstream.Other{fakeother.Address: s.Provider()}
	return s
}

func stateWithRole(name, id string) []byte {
	return []byte(`{"version":4,"serial":1,"lineage":"l","resources":[{"mode":"managed","type":"postgresql_role","name":"` + name +
		`","provider":"provider[\"hashicorp/postgresql\"]","instances":[{"attributes":{"id":"` + id + `","name":"` + id + `"}}]}]}`)
}

func TestNamedResourcesComeBack(t *testing.T) {
	p := untaggedProject(t).declare("postgresql_role.app", `name = "app"`, `secret = "unread"`, `note = "new"`).
		declare("postgresql_widget.w", `name = "${postgresql_role.app.id}-w"`).declare("postgresql_role.new", `name = "new"`).
		declare("postgresql_grant.g", `name = "app"`).declare("postgresql_role.generated")
	p.withServer(`"db"`, "role app old", "widget app-w", "grant app")
	r := p.rebuildState().has("postgresql_role.app", "app", "postgresql_widget.w", "app-w")
	r.stands("postgresql_role.new", report.Absent).stands("postgresql_role.generated", report.NotChecked)
	if secret, note := r.attribute("postgresql_role.app", "secret"), r.attribute("postgresql_role.app", "note"); secret != "unread" || note != "old" {
		t.Errorf("got the secret %q and the note %q, want the configured secret and the live note", secret, note)
	}
	if i := r.instance("postgresql_role.app"); !slices.Equal(i.Changes, []string{"note"}) || i.Match.ImportID != "app" {
		t.Errorf("got %+v and %+v", i, i.Match)
	}
	if m := r.instance("postgresql_widget.w").Match; m.Identity["name"] != "app-w" {
		t.Errorf("got %+v, want an identity", m)
	}
	if i := r.instance("postgresql_grant.g"); i.Cause != problem.OtherProvider || i.Match != nil || !strings.Contains(i.Choices[0], "has no import") {
		t.Errorf("got %+v for a type without a name", i)
	}
}

func TestNamedResourceIsRestoredWithoutAPlan(t *testing.T) {
	p := untaggedProject(t).declare("postgresql_role.app", `name = "app"`, `secret = "unread"`)
	p.withServer(`"db"`, "role app").PlanErrors = map[string]string{"app": "the repository cannot be reached"}
	r := p.rebuildState().has("postgresql_role.app", "app").explains("postgresql_role.app", "the repository cannot be reached")
	if secret := r.attribute("postgresql_role.app", "secret"); secret != "unread" {
		t.Errorf("got the secret %q, want the configured one", secret)
	}
}

func TestNamedResourceKeepsItsLiveStatus(t *testing.T) {
	p := untaggedProject(t).declare("postgresql_role.app", `name = "app"`)
	p.withServer(`"db"`, "role app").Statuses = map[string]string{"app": "failed"}
	r := p.rebuildState().has("postgresql_role.app", "app")
	status, changes := r.attribute("postgresql_role.app", "status"), r.instance("postgresql_role.app").Changes
	if status != "failed" || !slices.Equal(changes, []string{"status"}) {
		t.Errorf("got the status %q and the changes %q, want the live status as a change", status, changes)
	}
}

func TestOnlyAnImportShowsThatAReleaseIsAbsent(t *testing.T) {
	p := untaggedProject(t).declare("helm_release.unread", `name = "unread"`).declare("helm_release.new", `name = "new"`)
	s := &fakeother.Server{Errors: map[string]string{"default/new": "release: not found"}}
	p.config += `provider "helm" {;host = "cluster";};`
	p.others = map[string]*upstream.Other{"hashicorp/helm": s.Provider()}
	p.rebuildState().has().stands("helm_release.unread", report.NotChecked).stands("helm_release.new", report.Absent)
}

func TestNamedReadMustProveTheName(t *testing.T) {
	p := untaggedProject(t).declare("postgresql_role.a", `name = "a"`).declare("postgresql_role.denied", `name = "denied"`).
		declare("postgresql_role.b", `name = "b"`).declare("aws_iam_role.r", `name = "r"`)
	s := p.withServer(`"db"`, "role other", "role b")
	s.Renamed, s.Errors = map[string]string{"a": "other"}, map[string]string{"denied": "ExpiredToken: the role was not found"}
	role := p.add("aws_iam_role", nil, "name=r")
	p.rebuildState().has("postgresql_role.b", "b", "aws_iam_role.r", role).stands("postgresql_role.a", report.NotChecked).
		stands("postgresql_role.denied", report.NotChecked)
}

func TestUnreachableServerIsTriedOnce(t *testing.T) {
	p := untaggedProject(t).declare("postgresql_role.r", "count = 30", `name = "r${count.index}"`)
	s := p.withServer(`"db"`)
	s.Errors = map[string]string{}
	for n := range 30 {
		s.Errors["r"+strconv.Itoa(n)] = "dial tcp 127.0.0.1:1: i/o timeout"
	}
	p.rebuildState().has().stands("postgresql_role.r[29]", report.NotChecked).explains("postgresql_role.r[0]", "could not reach")
	if got := len(s.Imports()); got > parallelism {
		t.Errorf("got %d reads, want only the first %d", got, parallelism)
	}
}

func TestNamedProviderWaitsForItsHost(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`).declare("postgresql_role.app", `name = "app"`)
	s := p.withServer("aws_iam_role.r.arn", "role app")
	if p.rebuildState().has().stands("postgresql_role.app", report.NotChecked); len(s.Imports()) > 0 {
		t.Fatalf("got the reads %q without a host", s.Imports())
	}
	role := p.add("aws_iam_role", nil, "name=r")
	r := p.rebuildState().has("aws_iam_role.r", role, "postgresql_role.app", "app")
	if want := []string{r.attribute("aws_iam_role.r", "arn") + " app"}; !slices.Equal(s.Imports(), want) {
		t.Errorf("got the reads %q, want %q", s.Imports(), want)
	}
}

func TestRandomValueFromANamedResource(t *testing.T) {
	p := untaggedProject(t).declare("random_id.x", "byte_length = 4").declare("postgresql_role.a", `name = "a"`, `note = "n-${random_id.x.hex}"`).
		declare("postgresql_role.b", `name = "b-${random_id.x.hex}"`).declare("postgresql_role.c", `name = "c-${substr(random_id.x.hex, 0, 2)}"`)
	p.declare("aws_iam_role.r", `name = "r-${random_id.x.hex}"`).declare("postgresql_role.d", `name = "d${aws_iam_role.r.name}"`)
	s := p.withServer(`"db"`, "role a n-0a1b2c3d", "role b-0a1b2c3d", "role c-0a")
	p.rebuildState().has("random_id.x", "ChssPQ", "postgresql_role.a", "a", "postgresql_role.b", "b-0a1b2c3d", "postgresql_role.c", "c-0a")
	if want := []string{"db a", "db b-0a1b2c3d", "db c-0a", "db dr-0a1b2c3d"}; !slices.Equal(s.Imports(), want) {
		t.Errorf("got the reads %q, want %q and no placeholder", s.Imports(), want)
	}
}

func TestNoPartOfAPlaceholderIsSentAsAName(t *testing.T) {
	p := untaggedProject(t).declare("random_id.x", "byte_length = 4").declare("aws_iam_role.r", `name = "r-${random_id.x.hex}"`).
		declare("postgresql_role.a", `name = "a-${substr(aws_iam_role.r.name, 0, 5)}"`)
	s := p.withServer(`"db"`)
	if p.rebuildState().has().stands("postgresql_role.a", report.NotChecked); len(s.Imports()) > 0 {
		t.Errorf("got the reads %q", s.Imports())
	}
}

func TestNameDoesNotWaitForAValueBehindAFoundResource(t *testing.T) {
	p := untaggedProject(t).declare("random_id.lost", "byte_length = 4").declare("random_id.x", "byte_length = 4").
		declare("postgresql_role.a", `name = "a"`, "secret = random_id.lost.hex").
		declare("postgresql_role.b", `name = "${postgresql_role.a.id}-b"`, "note = random_id.x.hex")
	p.withServer(`"db"`, "role a", "role a-b 0a1b2c3d")
	p.rebuildState().has("random_id.x", "ChssPQ", "postgresql_role.a", "a", "postgresql_role.b", "a-b")
}

func TestNameDoesNotWaitForAValueThatItLacks(t *testing.T) {
	p := untaggedProject(t).declare("random_id.x", "byte_length = 4").declare("postgresql_role.a", `name = "a"`, "secret = random_id.x.hex").
		declare("postgresql_role.b", `name = "${postgresql_role.a.name}-b"`, "note = random_id.x.hex")
	p.withServer(`"db"`, "role a-b 0a1b2c3d")
	p.rebuildState().has("random_id.x", "ChssPQ", "postgresql_role.b", "a-b")
}

func TestRandomValueFromTheResourceOfAnImportBlock(t *testing.T) {
	p := untaggedProject(t).declare("random_id.x", "byte_length = 4").declare("postgresql_role.a", `note = "n-${random_id.x.hex}"`)
	p.withServer(`"db"`, "role generated n-0a1b2c3d")
	p.cli.Imports = map[string]string{"postgresql_role.a": `{"id":"generated","name":"generated","note":"n-0a1b2c3d"}`}
	p.rebuildState().has("random_id.x", "ChssPQ", "postgresql_role.a", "generated")
}

func TestNoPlaceholderReachesAProviderBlock(t *testing.T) {
	p := untaggedProject(t).declare("random_id.x", "byte_length = 4").declare("postgresql_role.a", `name = "a"`)
	s := p.withServer(`"db-${random_id.x.hex}"`, "role a")
	if p.rebuildState().has().stands("postgresql_role.a", report.NotChecked); len(s.Imports()) > 0 {
		t.Errorf("got the reads %q", s.Imports())
	}
}

func TestNamedResourceHasOneOwner(t *testing.T) {
	role := func(t *testing.T) *project {
		p := untaggedProject(t).declare("postgresql_role.app", `name = "app"`)
		p.withServer(`"db"`, "role app")
		return p
	}
	t.Run("another state", func(t *testing.T) {
		p := role(t)
		other, err := tfstate.Parse(stateWithRole("theirs", "app"))
		p.check(err)
		p.Matching.OtherStates = []source.OtherState{{Name: "other.tfstate", State: other}}
		p.rebuildState().has().stands("postgresql_role.app", report.NeedsDecision).explains("postgresql_role.app", "postgresql_role.theirs")
	})
	t.Run("a renamed block, whose old instance the next plan destroys", func(t *testing.T) {
		p := role(t)
		p.Prior = stateWithRole("old", "app")
		r := p.rebuildState().has().stands("postgresql_role.app", report.NeedsDecision)
		if got := strings.Join(r.instance("postgresql_role.app").Choices, " "); !strings.Contains(got, "moved block from postgresql_role.old") {
			t.Errorf("got the advice %q", got)
		}
		p.config += "moved {;from = postgresql_role.old;to = postgresql_role.app;};"
		if i := p.rebuildState().instance("postgresql_role.app"); i.Outcome != problem.Kept {
			t.Errorf("got %+v after following the advice", i)
		}
	})
	t.Run("a block that the state has", func(t *testing.T) {
		p := role(t).declare("postgresql_role.old", `name = "app"`)
		p.Prior = stateWithRole("old", "app")
		p.rebuildState().has().explains("postgresql_role.app", "as postgresql_role.old.")
	})
	t.Run("two blocks", func(t *testing.T) {
		role(t).declare("postgresql_role.twin", `name = "app"`).rebuildState().has().is("postgresql_role.twin", match.StatusAmbiguous)
	})
}
