package conformance

import (
	"encoding/json"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

var fenceRules = withAndWithoutRefresh([]rule{
	{"an outdated state neither updates nor destroys", every, func(d *directory) {
		checkFenced(d, d.deploy().withoutState())
	}},
	{"a state whose resources moved neither updates nor destroys", every, func(d *directory) {
		owner := d.deploy().otherWorkspace()
		owner.OnExisting = "adopt"
		checkFenced(d, owner)
	}},
	{"a resource retagged for another estate is left alone", tagged, func(d *directory) {
		d.deploy().setTag(markers.EstateKey, "bank")
		d.edited().apply().stops("Resource owned by another estate")
		d.destroy().stops("Resource owned by another estate")
	}},
	{"a resource of another instance is left alone", tagged, func(d *directory) {
		d.deploy().setTag(markers.AddressKeys[0], d.driver.TypeName(d.Blocks[0].Kind)+".other")
		d.setTag(markers.BindingKey, markers.NewBinding("s3/second/bbbbbbbb"))
		d.edited().apply().stops("Resource tagged with another address")
		d.destroy().stops("Resource tagged with another address")
	}},
	{"removed tags must be restored before a destroy", tagged, func(d *directory) {
		d.driver.SetTags(d.deploy().resource(), map[string]string{})
		d.destroy().stops("Ownership tags missing")
		d.NoRefresh = false
		d.apply().writesOnlyTags()
		d.owns()
	}},
	{"the fence holds without private state", tagged, func(d *directory) {
		d.deploy().withoutState().apply().succeeds()
		d.state = d.driver.EditPrivate(d.state, func([]byte) []byte { return nil })
		d.destroy().writesNothing().warns("NOT destroyed")
	}},
	{"newer private state is an error", every, func(d *directory) {
		checkPrivateRejected(d, fmt.Sprintf(`{"v":%d}`, ownership.PrivateVersion+1), "newer version")
	}},
	{"damaged private state is an error", every, func(d *directory) {
		checkPrivateRejected(d, `{"binding":7}`, "Unreadable state")
	}},
})

// withAndWithoutRefresh repeats rules with -refresh=false, where only the apply can see the live tags.
func withAndWithoutRefresh(rules []rule) (all []rule) {
	for _, r := range rules {
		all = append(all, r, rule{r.name + " (no refresh)", r.layouts, func(d *directory) {
			d.NoRefresh = true
			r.check(d)
		}})
	}
	return all
}

func checkFenced(old, owner *directory) {
	owner.apply().writesOnlyTags()
	old.edited().apply().stops(owner.binding())
	old.destroy().writesNothing().emptiesState().warns("NOT destroyed")
	owner.owns()
}

func checkPrivateRejected(d *directory, record, want string) {
	private, err := json.Marshal(map[string][]byte{
		ownership.NativeStateKey: []byte(record), ownership.WrappedStateKey: []byte(record),
	})
	if err != nil {
		d.t.Fatal(err)
	}
	d.state = d.driver.EditPrivate(d.deploy().state, func([]byte) []byte { return private })
	d.edited().apply().stops(want)
	d.destroy().stops(want)
}
