package conformance

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

const otherStateError = "Resource managed by another state"

var createRules = []rule{
	{"the create call carries the tags", every, func(d *directory) {
		o := d.apply().succeeds()
		o.require(o.TagWrites == 0, "no separate tag write")
		d.owns()
	}},
	{"a lost state is recovered with a new binding", every, func(d *directory) {
		before, lost := d.deploy().binding(), d.withoutState()
		lost.apply().writesOnlyTags().warns("adopted").require(d.binding() != before, "a new binding")
		lost.owns()
	}},
	{"an adoption applies a changed argument", tagged, func(d *directory) {
		id := d.deploy().resource().ID
		o := d.withoutState().edited().apply().succeeds()
		o.require(d.resource().ID == id && d.resource().Value == "second", "the same resource, updated")
	}},
	{"a child with a generated name is recovered", withChild, func(d *directory) {
		d.Blocks[1].GeneratedName = true
		d.deploy().withoutState().apply().writesOnlyTags()
	}},
	{"a changed child with a generated name is not duplicated", withChild, func(d *directory) {
		d.Blocks[1].GeneratedName = true
		d.deploy().withoutState().edited().apply().stops("Recovery stopped")
	}},
	{"another estate gets its own resource", assigned, func(d *directory) {
		other := d.deploy().otherWorkspace()
		other.Estate = "bank"
		other.apply().succeeds().leaves(2)
		other.destroy().emptiesState()
		d.owns()
	}},
	{"another estate cannot adopt by name", named, func(d *directory) {
		other := d.deploy().otherWorkspace()
		other.Estate, other.OnExisting = "bank", "adopt"
		other.apply().stops(`"shop"`)
	}},
	{"another estate cannot overwrite a child", withChild, func(d *directory) {
		other := d.deploy().otherWorkspace().edited()
		other.Estate, other.Blocks = "bank", other.Blocks[1:]
		other.apply().stops(`"shop"`)
	}},
	{"another estate cannot import", tagged, func(d *directory) {
		other := d.deploy().otherWorkspace()
		other.Estate = "bank"
		other.importAndApply().stops(`"shop"`)
	}},
	{"a block renamed while the state is lost", named, func(d *directory) {
		lost := d.deploy().withoutState()
		lost.Blocks[0].Name = "other"
		lost.otherWorkspace().apply().stops(ResourceName)
		if !d.driver.Traits().InfersAddresses {
			lost.apply().stops(".main")
			return
		}
		lost.apply().writesOnlyTags()
		lost.owns()
	}},
	{"another state location adopts only when asked", every, func(d *directory) {
		other := d.deploy().otherWorkspace()
		other.apply().stops(otherStateError)
		other.OnExisting = "adopt"
		other.apply().writesOnlyTags()
		other.owns()
	}},
	{"a previous estate that another state still uses", assigned, func(d *directory) {
		other := d.deploy().otherWorkspace()
		other.Estate, other.PreviousEstates = "staging", []string{"shop"}
		other.apply().stops("previous_estates")
		other.PreviousEstates = nil
		other.apply().leaves(2)
		d.destroy().leaves(1)
	}},
	{"a test adopts only when asked, and destroys nothing", tagged, func(d *directory) {
		test := d.deploy().withoutState()
		test.Location = location.Location{ID: "test/default/cccccccc", Test: true}
		kind := d.Blocks[0].Kind
		if d.driver.Traits().InfersAddresses && kind == Assigned {
			test.apply().succeeds().leaves(2)
			test.destroy().emptiesState().leaves(1)
		}
		test.with("tofu_address", d.driver.TypeName(kind)+".main").apply().stops("existed before this test")
		test.OnExisting = "adopt"
		test.apply().writesOnlyTags()
		test.destroy().writesOnlyTags().emptiesState()
		d.owns()
	}},
	{"an unknown subcommand adopts nothing, even when asked", every, func(d *directory) {
		lost := d.deploy().withoutState()
		lost.Location.Unknown, lost.Location.UnknownCommand = "the command line cannot be read", true
		for _, lost.OnExisting = range []string{"", "adopt"} {
			lost.apply().stops(lost.Location.Unknown)
		}
		lost.importAndApply().stops(lost.Location.Unknown)
		d.owns()
	}},
	{"an unknown backend adopts only when asked", every, func(d *directory) {
		lost := d.deploy().withoutState()
		lost.Location.Unknown = "the backend is new"
		lost.apply().stops("Unknown subcommand or state location")
		lost.OnExisting = "adopt"
		lost.apply().writesOnlyTags()
		lost.owns()
	}},
	{"on_existing error", every, func(d *directory) {
		d.OnExisting = "error"
		d.deploy().withoutState().apply().stops("Resource already exists")
	}},
	{"on_existing create, after which the address is ambiguous", assigned, func(d *directory) {
		d.deploy().withoutState().with("on_existing", "create").apply().succeeds().warns("will be created").leaves(2)
		d.withoutState().apply().stops("Multiple resources with one address")
	}},
	{"on_existing create with a fixed name", named, func(d *directory) {
		d.deploy().withoutState().with("on_existing", "create").apply().stops("Name in use")
	}},
	{"an untagged resource needs an import", named, func(d *directory) {
		d.driver.SetTags(d.deploy().resource(), map[string]string{})
		lost := d.withoutState()
		if !d.driver.Traits().Overwrites {
			lost.apply().stops(ResourceName)
		}
		lost.importAndApply().writesOnlyTags()
		lost.owns()
	}},
	{"adopt_unmarked adopts only an untagged resource", named, func(d *directory) {
		if !d.driver.Traits().AdoptUnmarked {
			d.t.Skip("the provider has no adopt_unmarked")
		}
		lost := d.deploy().withoutState().with("adopt_unmarked", true)
		d.setTag(markers.EstateKey, "bank")
		lost.apply().stops(`"bank"`)
		d.driver.SetTags(d.resource(), map[string]string{})
		lost.apply().writesOnlyTags()
		lost.owns()
	}},
}
