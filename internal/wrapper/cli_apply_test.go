package wrapper

import (
	"crypto/rand"
	"errors"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// applyAll destroys in reverse order, then creates and updates, and last destroys what create_before_destroy deposed.
// A crash leaves the state with the instances that had finished.
func (p *cliPhase) applyAll(changes []*cliChange) {
	defer func() {
		if cause := recover(); cause != nil {
			if err, _ := cause.(error); !errors.Is(err, fakeaws.ErrCrash) {
				panic(cause)
			}
			p.result.diagnostics = append(p.result.diagnostics, toProto(diagnostics.Error("Killed"))...)
		}
	}()
	var deposed []cliChange
	for _, c := range slices.Backward(changes) {
		if c.deposed != "" {
			deposed = append(deposed, *c)
		} else if c.action == "delete" || c.action == "replace" && !c.block.CreateBeforeDestroy {
			p.destroyInstance(*c)
		}
	}
	for _, planned := range changes {
		if planned.block == nil {
			continue
		}
		c, name := *planned, planned.block.Reference()
		ok := !p.failed[name] && !anyOf(p.failed, c.block.references)
		switch {
		case !ok, c.action == "no-op":
		case c.action == "read":
			ok = p.readData(&c, false)
		case c.action == "replace" && c.block.CreateBeforeDestroy:
			at := p.state.index(c.address, "")
			p.state[at].Deposed = rand.Text()
			if ok = p.applyInstance(&c); ok {
				deposed = append(deposed, cliChange{address: c.address, deposed: p.state[at].Deposed})
			} else {
				p.state[at].Deposed = ""
			}
		default:
			ok = p.applyInstance(&c)
		}
		p.failed[name], p.values[name] = !ok, append(p.values[name], c.after)
	}
	for _, c := range deposed {
		if p.load(&c); p.planDelete(&c) {
			p.destroyInstance(c)
		}
	}
}

// destroyInstance sends the private state of the plan. In a replacement that is the one of the create.
func (p *cliPhase) destroyInstance(c cliChange) {
	name, private := configuration.BlockOf(c.address), c.private
	p.load(&c)
	c.after, c.private = cty.NullVal(c.before.Type()), private
	if p.failed[name] = p.failed[name] || !p.applyValue(&c, c.after); !p.failed[name] {
		return
	}
	for _, b := range p.command.blocks {
		for _, dependency := range b.references {
			p.failed[dependency] = p.failed[dependency] || b.Reference() == name
		}
	}
}

// applyInstance plans a create or an update again, with the values that are known now, and applies that.
func (p *cliPhase) applyInstance(c *cliChange) bool {
	first := *c
	if p.load(c); !p.planInstance(c, false) {
		return false
	}
	if c.action == "replace" {
		p.dir.t.Fatalf("%s: inconsistent final plan: %s became replace", c.address, first.action)
	}
	p.checkCompatible(c.address.String()+": inconsistent final plan: ", first.after, c.after)
	return c.action == "no-op" || p.applyValue(c, p.evaluate(c.block.Resource, p.schema(c.address.Type), c.index))
}

func (p *cliPhase) applyValue(c *cliChange, config cty.Value) bool {
	p.dir.aws.Caller = fakeaws.Caller{Location: p.dir.location, Address: c.address.String()}
	out := &tfplugin5.ApplyResourceChange_Response{}
	ok := p.call("ApplyResourceChange", &tfplugin5.ApplyResourceChange_Request{
		TypeName: c.address.Type, PriorState: fakeaws.ToWire(c.before), PlannedState: fakeaws.ToWire(c.after), Config: fakeaws.ToWire(config), PlannedPrivate: c.private,
	}, out)
	value := fakeaws.FromWire(out.NewState, p.schema(c.address.Type))
	switch {
	case !ok && value.IsNull():
		return false
	case !ok && c.before.IsNull():
		p.dir.t.Fatalf("%s is tainted, so the next apply would destroy it\n%s", c.address, p.result)
	case ok && (!out.LegacyTypeSystem || value.IsNull() || c.after.IsNull()):
		p.checkCompatible(c.address.String()+": inconsistent result after apply: ", c.after, value)
	}
	c.after = value
	p.store(c, value, out.Private)
	return ok
}

// checkCompatible fails the test if a value differs from what was known of it.
func (p *cliPhase) checkCompatible(path string, planned, actual cty.Value) {
	switch {
	case !planned.IsKnown(), planned.RawEquals(actual):
	case planned.IsNull(), actual.IsNull(), !actual.IsKnown(), planned.Type().IsPrimitiveType(), planned.LengthInt() != actual.LengthInt():
		p.dir.t.Fatalf("%s was %#v, but now %#v\n%s", path, planned, actual, p.result)
	default:
		parts := actual.AsValueMap()
		for name, part := range planned.AsValueMap() {
			p.checkCompatible(path+"."+name, part, parts[name])
		}
	}
}
