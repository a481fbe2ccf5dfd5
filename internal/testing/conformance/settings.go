package conformance

var settingsRules = []rule{
	{"invalid provider settings", assigned, func(d *directory) {
		for value, c := range map[string]Config{
			`"Shop"`:    {Estate: "Shop"},
			`"old one"`: {Estate: "shop", PreviousEstates: []string{"old one"}},
			`"eror"`:    {Estate: "shop", OnExisting: "eror"},
			`"Bank"`:    {Env: map[string]string{"TOFU_ESTATE": "Bank"}},
			`"yes"`:     {Estate: "shop", Env: map[string]string{"TOFU_ON_EXISTING": "yes"}},
		} {
			c.Blocks, c.Location = d.Blocks, d.Location
			d.Config = c
			d.apply().stops(value)
		}
	}},
	{"invalid resource arguments", assigned, func(d *directory) {
		for _, argument := range []string{"on_existing", "tofu_on_destroy", "tofu_address"} {
			d.with(argument, "nonsense").apply().stops(argument)
		}
	}},
	{"the estate argument overrides TOFU_ESTATE", assigned, func(d *directory) {
		d.Estate, d.Env = "", map[string]string{"TOFU_ESTATE": "bank"}
		d.deploy()
		d.Estate, d.Env["TOFU_ESTATE"] = "bank", "shop"
		d.owns()
	}},
	{"on_existing of the resource, then of the environment, then of the provider", assigned, func(d *directory) {
		lost := d.deploy().withoutState()
		lost.OnExisting, lost.Env = "adopt", map[string]string{"TOFU_ON_EXISTING": "error"}
		lost.apply().stops("Resource already exists")
		lost.with("on_existing", "adopt").apply().writesOnlyTags()
	}},
}
