package compat

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// estate is what a release's apply left in AWS and in the state.
type estate struct {
	Configuration []string        `json:"configuration"`
	Requests      []request       `json:"requests"`
	State         json.RawMessage `json:"state"`
}

// TestEstates restores the resources and the state that a release wrote, and continues with the current binary.
func TestEstates(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachProvider(t, func(t *testing.T, kind string) {
		record := func() (recorded estate) {
			if !t.Run("record", func(t *testing.T) { recorded = recordEstate(t, kind) }) {
				t.FailNow()
			}
			return recorded
		}
		eachRelease(t, kind+"-estate", record, func(t *testing.T, recorded estate) {
			t.Run("state", func(t *testing.T) { checkState(t, kind, recorded) })
			t.Run("tags", func(t *testing.T) { checkTags(t, kind, recorded) })
		})
	})
}

// restore creates the recorded resources, and returns the state that manages them.
func (d deployment) restore(recorded estate) string {
	translate := d.replay(recorded.Requests)
	resources := d.ownedResources()
	return editState(d.t, string(recorded.State), func(text string) string { return redate(translate(text), resources) })
}

// checkState requires an empty plan, and that the state still has the right to destroy its resources.
func checkState(t *testing.T, kind string, recorded estate) {
	d := newDeployment(t, kind, recorded.Configuration)
	d.putState(d.restore(recorded))
	d.terraform("plan -detailed-exitcode")
	d.terraform("destroy -auto-approve -refresh=false")
	if left := d.ownedResources(); len(left) > 0 {
		t.Errorf("not destroyed: %v", left)
	}
}

// checkTags requires that an apply without the state adopts every resource, and writes nothing but tags.
// The old state is then outdated, and must no longer destroy them.
func checkTags(t *testing.T, kind string, recorded estate) {
	d := newDeployment(t, kind, recorded.Configuration)
	lost := d.restore(recorded)
	if kind == native && d.run(cli.Path, "TOFU_ON_EXISTING=error plan").exit != 1 {
		t.Error("TOFU_ON_EXISTING=error does not stop the adoption")
	}
	if !strings.Contains(lost, "@s3/") {
		// A binding of 81bb2aa names no backend, so a lost state looks like a second deployment. Since 985db33 the user decides.
		d.env = append(d.env, "TOFU_ON_EXISTING=adopt")
	}
	d.terraform("apply -auto-approve")
	if diff := cmp.Diff(instanceIDs(t, lost), instanceIDs(t, d.getState())); diff != "" {
		t.Errorf("IDs (-lost +recovered):\n%s", diff)
	}
	for _, call := range d.writes() {
		// Only the current binary is held to this: 985db33 wrote inline policies again.
		if *recordAs == "" && !strings.Contains(strings.ToLower(call.Action), "tag") {
			t.Errorf("the recovery called %s", call.Name())
		}
	}

	adopted := len(d.ownedResources())
	d.putState(lost)
	out := d.run(cli.Path, "destroy -auto-approve -refresh=false -no-color")
	if left := len(d.ownedResources()); left != adopted || out.exit != 0 {
		t.Errorf("a destroy from the old state left %d of %d resources, with exit code %d\n%s", left, adopted, out.exit, out.stderr)
	}
}

// registryHost is removed from recorded states, so that each CLI assumes its own registry.
var registryHost = regexp.MustCompile(`(provider\[\\")[^/]+/`)

func recordEstate(t *testing.T, kind string) estate {
	recorded := estate{Configuration: strings.Split(readFile(t, "testdata/"+kind+".tf"), "\n")}
	d := newDeployment(t, kind, recorded.Configuration)
	d.terraform("apply -auto-approve -parallelism=1")
	for _, call := range d.writes() {
		if call.Status < http.StatusMultipleChoices {
			recorded.Requests = append(recorded.Requests, d.recordRequest(call))
		}
	}
	recorded.State = json.RawMessage(registryHost.ReplaceAllString(editState(t, d.getState(), d.anonymize), "$1"))
	return recorded
}

func instanceIDs(t *testing.T, text string) map[string]string {
	type state struct {
		Resources []struct {
			Mode, Type, Name string
			Instances        []struct {
				Key        any `json:"index_key"`
				Attributes struct{ ID string }
			}
		}
	}
	ids := map[string]string{}
	for _, r := range decode[state](t, text).Resources {
		for _, i := range r.Instances {
			ids[fmt.Sprintf("%s %s.%s[%v]", r.Mode, r.Type, r.Name, i.Key)] = i.Attributes.ID
		}
	}
	return ids
}
