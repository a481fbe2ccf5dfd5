package conformance

var replaceRules = withAndWithoutRefresh([]rule{
	{"a replacement that creates first never destroys what the state keeps", assigned, func(d *directory) {
		old := d.deploy().resource().ID
		o := d.replace(CreateFirst).succeeds()
		o.leaves(1)
		o.require(d.resource().ID != old, "a new resource")
		d.owns()
		d.destroy().emptiesState().leaves(0)
	}},
	{"a replacement that creates first keeps a resource with a fixed name", named, func(d *directory) {
		d.deploy().replace(CreateFirst).leaves(1)
		d.owns()
	}},
	{"a replacement that creates first does not take its moved predecessor for a lost resource", assigned, func(d *directory) {
		old := d.deploy().resource().ID
		o := d.moved().replace(CreateFirst).succeeds()
		o.leaves(1)
		o.require(d.resource().ID != old, "a new resource")
		d.owns()
	}},
	{"a replacement that destroys first creates everything again", every, func(d *directory) {
		before := d.deploy().binding()
		o := d.replace(DestroyFirst).succeeds()
		o.require(o.OtherWrites == 2*len(d.Blocks) && d.binding() != before, "a delete and a create for each block")
		o.leaves(len(d.Blocks))
		d.owns()
	}},
})

// replace applies with -replace for every block.
func (d *directory) replace(order Replacement) outcome {
	c := d.Config
	c.Replace = order
	return d.record(d.driver.Apply(c, d.state))
}
