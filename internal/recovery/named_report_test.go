package recovery

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

func TestValueBehindAFailedReadIsNotCalledLost(t *testing.T) {
	p := untaggedProject(t).declare("random_password.p", "length = 12").
		declare("postgresql_role.app", `name = "app"`, "note = random_password.p.result")
	p.withServer(`"db"`).Errors = map[string]string{"app": "dial tcp 127.0.0.1:1: connection refused"}
	i := p.rebuildState().instance("random_password.p")
	if i.FollowsFrom != "postgresql_role.app" || slices.ContainsFunc(i.Choices, func(c string) bool { return strings.Contains(c, "new value") }) {
		t.Errorf("got %+v", i)
	}
}

func TestNamedResourceSaysNothingAboutTheAccount(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`).declare("postgresql_role.app", `name = "app"`).
		declare("postgresql_role.new", `name = "new"`)
	p.withServer(`"db"`, "role app")
	r := p.rebuildState()
	r.warns("No declared resource was found in the account")
	if i := r.instance("postgresql_role.new"); len(i.Choices) != 1 || !strings.Contains(i.Choices[0], "the server") {
		t.Errorf("got %+v", i)
	}
}

func TestLookupFollowsFromTheValueInItsName(t *testing.T) {
	for name, c := range map[string]struct{ host, name string }{
		"in the name":           {`"db"`, `"app-${random_pet.z.id}"`},
		"in the provider block": {`"db-${random_pet.z.id}"`, `"app"`},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("random_id.a", "byte_length = 4").declare("random_pet.z").
				declare("postgresql_role.app", "name = "+c.name, "note = random_id.a.hex")
			p.withServer(c.host, "role app 0a1b2c3d", "role app-big-cat 0a1b2c3d")
			r := p.rebuildState()
			for address, want := range map[string]string{"postgresql_role.app": "random_pet.z", "random_id.a": "random_pet.z", "random_pet.z": ""} {
				if got := r.instance(address).FollowsFrom; got != want {
					t.Errorf("%s follows from %q, want %q", address, got, want)
				}
			}
			p.Prior = []byte(`{"version":4,"serial":1,"lineage":"l","resources":[{"mode":"managed","type":"random_pet","name":"z",` +
				`"provider":"provider[\"hashicorp/random\"]","instances":[{"attributes":{"id":"big-cat","length":2,"separator":"-"}}]}]}`)
			if r := p.rebuildState(); r.instance("postgresql_role.app").Outcome != problem.Recovered || r.instance("random_id.a").Outcome != problem.Recovered {
				t.Errorf("with the value in the state, got %+v and %+v", r.instance("postgresql_role.app"), r.instance("random_id.a"))
			}
		})
	}
}

func TestValueThatChangesAFoundResourceKeepsItsAdvice(t *testing.T) {
	p := untaggedProject(t).declare("random_id.a", "byte_length = 4").declare("random_pet.z").
		declare("postgresql_role.app", "name = random_pet.z.id", "note = random_id.a.hex").
		declare("postgresql_role.found", `name = "found"`, "note = substr(random_id.a.hex, 0, 2)")
	p.withServer(`"db"`, "role found 0a")
	if i := p.rebuildState().instance("random_id.a"); i.FollowsFrom != "" || !strings.Contains(strings.Join(i.Choices, " "), "postgresql_role.found.note") {
		t.Errorf("got %+v", i)
	}
}
