package wrapper

import (
	"fmt"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// cliState has the instances in the order of their creation.
type cliState []tfstate.Object

func (s cliState) index(a markers.Address, deposed string) int {
	return slices.IndexFunc(s, func(o tfstate.Object) bool {
		return o.Address.Type == a.Type && o.Deposed == deposed && o.Address.String() == a.String()
	})
}

// cliChange is the plan of one instance.
type cliChange struct {
	// block is nil for a delete.
	block   *cliBlock
	index   int
	address markers.Address
	deposed string
	// action is no-op, create, update, replace, delete or read.
	action        string
	before, after cty.Value
	private       []byte
}

// load upgrades the stored state of an instance into c.before and c.private.
func (p *cliPhase) load(c *cliChange) {
	out := &tfplugin5.UpgradeResourceState_Response{}
	c.private = nil
	if at := p.state.index(c.address, c.deposed); at >= 0 {
		p.call("UpgradeResourceState", &tfplugin5.UpgradeResourceState_Request{TypeName: c.address.Type, RawState: &tfplugin5.RawState{Json: p.state[at].Attributes}}, out)
		c.private = p.state[at].Private
	}
	c.before = fakeaws.FromWire(out.UpgradedState, p.schema(c.address.Type))
}

// store writes an instance to the state, or removes it if the value is null.
func (p *cliPhase) store(c *cliChange, value cty.Value, private []byte) {
	at := p.state.index(c.address, c.deposed)
	if at < 0 {
		at, p.state = len(p.state), append(p.state, tfstate.Object{Address: c.address})
	}
	switch {
	case value.IsNull():
		p.state = slices.Delete(p.state, at, at+1)
	case !value.IsWhollyKnown():
		p.dir.t.Fatalf("%s: the provider returned an unknown value: %#v", c.address, value)
	default:
		p.state[at].Attributes, p.state[at].Private = must(ctyjson.Marshal(value, value.Type())), private
	}
}

func (p *cliPhase) refresh(c *cliChange) bool {
	if p.load(c); c.before.IsNull() || p.dir.noRefresh {
		return true
	}
	out := &tfplugin5.ReadResource_Response{}
	if !p.call("ReadResource", &tfplugin5.ReadResource_Request{TypeName: c.address.Type, CurrentState: fakeaws.ToWire(c.before), Private: c.private}, out) {
		return false
	}
	c.before, c.private = fakeaws.FromWire(out.NewState, p.schema(c.address.Type)), out.Private
	p.store(c, c.before, c.private)
	return true
}

func (b *cliBlock) instances() (out []*cliChange) {
	name := b.Type + "." + b.Name
	if b.ForEach != nil {
		value, _ := b.ForEach.Value(nil) // a literal; each is not modelled
		for _, key := range slices.Sorted(maps.Keys(value.AsValueMap())) {
			out = append(out, &cliChange{block: b, address: must(markers.Parse(fmt.Sprintf("%s[%q]", name, key)))})
		}
		return out
	}
	if b.Count == nil {
		return []*cliChange{{block: b, address: must(markers.Parse(name))}}
	}
	value, _ := b.Count.Value(nil) // a literal
	count, _ := value.AsBigFloat().Int64()
	for i := range int(count) {
		out = append(out, &cliChange{block: b, index: i, address: must(markers.Parse(fmt.Sprintf("%s[%d]", name, i)))})
	}
	return out
}

func anyOf(set map[string]bool, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return set[name] })
}

// planAll plans the given blocks, and the deletion of all other instances.
func (p *cliPhase) planAll(blocks []*cliBlock) (changes []*cliChange) {
	declared, changing := map[string]bool{}, map[string]bool{}
	for _, b := range blocks {
		name := b.Reference()
		for _, c := range b.instances() {
			declared[c.address.String()] = true
			ok := !anyOf(p.failed, b.references) && (p.dir.targets == nil || slices.Contains(p.dir.targets, name))
			if b.Mode == addrs.Data {
				ok = ok && p.readData(c, anyOf(changing, b.references))
			} else {
				ok = ok && p.refresh(c) && p.planInstance(c, p.dir.replaceAll || anyOf(changing, b.triggers))
			}
			if !ok {
				p.failed[name] = true
				continue
			}
			changing[name] = changing[name] || c.action != "no-op"
			changes, p.values[name] = append(changes, c), append(p.values[name], c.after)
		}
	}
	for _, o := range slices.Clone(p.state) {
		c := &cliChange{address: o.Address, deposed: o.Deposed}
		targeted := p.dir.targets == nil || slices.Contains(p.dir.targets, o.String())
		if targeted && (!declared[o.String()] || o.Deposed != "") && p.refresh(c) && !c.before.IsNull() && p.planDelete(c) {
			changes = append(changes, c)
		}
	}
	return changes
}

// readData reads a data source, or defers that to the apply.
func (p *cliPhase) readData(c *cliChange, deferred bool) bool {
	schema := wrappedSchemas().DataSourceSchemas[c.address.Type].Block
	if deferred {
		c.action, c.after = "read", cty.UnknownVal(fakeaws.BlockType(schema))
		return true
	}
	out := &tfplugin5.ReadDataSource_Response{}
	ok := p.call("ReadDataSource", &tfplugin5.ReadDataSource_Request{TypeName: c.address.Type, Config: fakeaws.ToWire(p.evaluate(c.block.Resource, schema, c.index))}, out)
	c.action, c.after = "no-op", fakeaws.FromWire(out.State, schema)
	return ok
}

func (p *cliPhase) planDelete(c *cliChange) bool {
	c.action, c.after = "delete", cty.NullVal(c.before.Type())
	out := &tfplugin5.PlanResourceChange_Response{}
	ok := p.call("PlanResourceChange", &tfplugin5.PlanResourceChange_Request{
		TypeName: c.address.Type, PriorState: fakeaws.ToWire(c.before), Config: fakeaws.ToWire(c.after), ProposedNewState: fakeaws.ToWire(c.after), PriorPrivate: c.private,
	}, out)
	c.private = out.PlannedPrivate
	return ok
}

// planInstance decides the action of a declared instance. A replacement is planned twice, the second time as a create.
func (p *cliPhase) planInstance(c *cliChange, triggered bool) bool {
	config := p.evaluate(c.block.Resource, p.schema(c.address.Type), c.index)
	if !p.call("ValidateResourceTypeConfig", &tfplugin5.ValidateResourceTypeConfig_Request{TypeName: c.address.Type, Config: fakeaws.ToWire(config)}, &tfplugin5.ValidateResourceTypeConfig_Response{}) {
		return false
	}
	out, ok := p.planValue(c, c.before, config)
	switch {
	case !ok:
	case c.before.IsNull():
		c.action = "create"
	case triggered || slices.ContainsFunc(out.RequiresReplace, func(path *tfplugin5.AttributePath) bool {
		return !c.before.GetAttr(path.Steps[0].GetAttributeName()).RawEquals(c.after.GetAttr(path.Steps[0].GetAttributeName()))
	}):
		c.action = "replace"
		_, ok = p.planValue(c, cty.NullVal(config.Type()), config)
	case c.before.RawEquals(c.after):
		c.action = "no-op"
	default:
		c.action = "update"
	}
	return ok
}

// planValue makes one PlanResourceChange, and checks the response against the configuration.
func (p *cliPhase) planValue(c *cliChange, prior, written cty.Value) (*tfplugin5.PlanResourceChange_Response, bool) {
	schema := p.schema(c.address.Type)
	config, proposed := c.block.IgnoreChanges(prior, written).AsValueMap(), map[string]cty.Value{}
	for _, a := range schema.Attributes {
		if a.Computed && !prior.IsNull() && slices.Contains(c.block.Ignored, "all") {
			config[a.Name] = cty.NullVal(config[a.Name].Type())
		}
		if proposed[a.Name] = config[a.Name]; a.Computed && config[a.Name].IsNull() && !prior.IsNull() {
			proposed[a.Name] = prior.GetAttr(a.Name)
		}
	}
	out := &tfplugin5.PlanResourceChange_Response{}
	if !p.call("PlanResourceChange", &tfplugin5.PlanResourceChange_Request{
		TypeName: c.address.Type, PriorState: fakeaws.ToWire(prior), Config: fakeaws.ToWire(cty.ObjectVal(config)),
		ProposedNewState: fakeaws.ToWire(cty.ObjectVal(proposed)), PriorPrivate: c.private,
	}, out) {
		return out, false
	}
	if c.after, c.private = fakeaws.FromWire(out.PlannedState, schema), out.PlannedPrivate; out.LegacyTypeSystem {
		c.after = c.block.IgnoreChanges(prior, c.after)
	}
	for _, a := range schema.Attributes {
		want, got := config[a.Name], c.after.GetAttr(a.Name)
		valid := out.LegacyTypeSystem || got.RawEquals(want) || a.Computed && want.IsNull() ||
			!prior.IsNull() && !want.IsNull() && !got.IsNull() && got.RawEquals(prior.GetAttr(a.Name))
		if a.WriteOnly {
			valid = got.IsNull()
		}
		if !valid {
			p.dir.t.Fatalf("%s: invalid plan: %s is %#v, and is configured as %#v", c.address, a.Name, got, want)
		}
	}
	return out, true
}
