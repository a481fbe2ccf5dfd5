package conformance

var lifecycleRules = []rule{
	{"the owner updates and destroys", every, func(d *directory) {
		before := d.deploy().binding()
		o := d.edited().apply().succeeds()
		o.require(o.OtherWrites == 1 && d.binding() == before, "one update, and the same binding")
		d.destroy().emptiesState().leaves(0)
	}},
	{"on_destroy refuse", tagged, func(d *directory) {
		d.with("tofu_on_destroy", "refuse").deploy().destroy().stops("Destroy refused")
		d.with("tofu_on_destroy", "delete").apply().writesOnlyTags()
		d.destroy().emptiesState().leaves(0)
	}},
	{"on_destroy keep", tagged, func(d *directory) {
		d.with("tofu_on_destroy", "keep").deploy().destroy().emptiesState().writesNothing()
		d.apply().writesOnlyTags()
		d.owns()
	}},
	{"on_destroy release", tagged, func(d *directory) {
		d.with("tofu_on_destroy", "release").deploy().destroy().emptiesState().writesOnlyTags()
		other := d.otherWorkspace()
		other.Estate = "bank"
		other.importAndApply().writesOnlyTags()
		other.owns()
	}},
	{"an outdated state releases nothing", tagged, func(d *directory) {
		checkFenced(d, d.with("tofu_on_destroy", "release").deploy().withoutState())
	}},
	{"a moved block rewrites the address", tagged, func(d *directory) {
		d.deploy()
		d.Blocks[0].Name, d.Blocks[0].MovedFrom = "renamed", "main"
		d.apply().writesOnlyTags()
		d.owns()
		d.withoutState().apply().writesOnlyTags()
	}},
	{"an import accepts the address that a moved block replaces", tagged, func(d *directory) {
		lost := d.deploy().withoutState().moved()
		lost.with("tofu_address", d.driver.TypeName(d.Blocks[0].Kind)+".renamed").importAndApply().writesOnlyTags()
		lost.owns()
	}},
	{"renaming the estate needs previous_estates", every, func(d *directory) {
		d.deploy().Estate = "store"
		d.apply().stops("Estate renamed")
		d.PreviousEstates = []string{"shop"}
		d.apply().writesOnlyTags()
		d.PreviousEstates = nil
		d.owns()
	}},
}
