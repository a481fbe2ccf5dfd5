package engine

import (
	"crypto/rand"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file works out the address of a new resource whose block does not set tofu_address. It compares the request with the
// instances of the configuration that the command may create:
//
//   - If one fits, that has the address.
//   - If the members of one pool fit, each create takes one of them: see pool.go.
//   - If several fit only because values are unknown, the apply decides. It knows those values.
//   - Otherwise the plan fails, so that no resource is ever created without its address.

// setAddress sets the desired address, from the configuration or by inference. In a plan it may stay zero.
func (a *lookup) setAddress() (d diag.Diagnostic) {
	switch {
	case !a.want.config[attrAddress].IsNull():
		a.want.address, d = a.knownAddress(a.plan, a.about)
		return d
	case a.want.applying && a.plan[attrAddress].IsKnown(): // the plan of this walk has inferred it
		a.want.instance = a.addressIn(a.plan)
		a.want.address = a.want.instance
	case a.walk.ReadOnly, a.walk.Location.Test && !a.want.applying:
		return nil
	case a.walk.Location.Test: // the CLI does not tell which module and variables it is testing
		a.plan[attrAddress] = str(a.fullName() + ".test_" + strings.ToLower(rand.Text()))
		a.want.address, d = a.knownAddress(a.plan, a.about)
		return d
	default:
		if d = a.infer(); d != nil || a.want.address.IsZero() {
			return d
		}
	}
	if _, err := markers.Parse(a.want.address.String()); err != nil {
		return Report(diagnostics.AddressUnfitForTag(a.about, a.want.address, err))
	}
	a.about.Address = a.want.address.String()
	a.want.replacing = a.walk.whyRecreated(a.want.instance.String()) == isReplaced
	if a.want.pool == nil || a.want.applying {
		return a.planAddress(a.plan, a.want.address, a.about)
	}
	return nil
}

// infer sets the desired instance and address, unless only the apply can tell them.
func (a *lookup) infer() diag.Diagnostic {
	if a.walk.Locator == nil {
		return Report(diagnostics.MissingAddress(a.about, nil))
	}
	if err := a.walk.Locator.Err(); err != nil {
		return Report(diagnostics.AddressNotInferred(a.about, err))
	}
	a.walk.syncNotes() // another provider configuration may have recorded values
	config := a.object(a.want.config)
	found := a.walk.Locator.MatchNew(a.fullName(), config, a.walk.mayBeNew)
	if len(found) == 0 || slices.ContainsFunc(found, (*addressing.Instance).IsPlaceholder) {
		return Report(diagnostics.MissingAddress(a.about, nil))
	}
	first := found[0].Address
	inOneBlock := !slices.ContainsFunc(found, func(c *addressing.Instance) bool {
		return c.Resource != found[0].Resource || c.Module != found[0].Module
	})
	switch pool := a.walk.poolOf(first); {
	case inOneBlock && pool != nil && pool.Size > 1 && a.want.config[attrKey].IsNull():
		return a.takeMember(pool, found)
	case len(found) == 1:
		a.want.instance, a.want.address = first, first
		return nil
	case a.want.applying || len(config.UnknownAttributes()) == 0:
		return Report(diagnostics.MissingAddress(a.about, addressesOf(found)))
	}
	for _, c := range found {
		if twins := a.walk.twinsOf(c); len(twins) > 0 {
			return Report(diagnostics.MissingAddress(a.about, append([]markers.Address{c.Address}, twins...)))
		}
	}
	return nil
}

func addressesOf(all []*addressing.Instance) (out []markers.Address) {
	for _, c := range all {
		out = append(out, c.Address)
	}
	return out
}

// twinsOf returns the instances that this command may create and that even the apply cannot tell from c. The members of its
// pool need not be told from it.
func (w *Walk) twinsOf(c *addressing.Instance) []markers.Address {
	all := w.twins.orPut(c.Name(), func() []markers.Address {
		pool := w.poolOf(c.Address)
		return slices.DeleteFunc(w.Locator.Twins(c), func(twin markers.Address) bool {
			return pool != nil && markers.SameAddress(twin.Block(), c.Address.Block())
		})
	})
	return slices.DeleteFunc(slices.Clone(all), func(twin markers.Address) bool { return !w.mayBeNew(twin.String()) })
}

// object encodes a value as the CLI has sent it. The framework has replaced empty blocks with null.
func (k *kind) object(whole attrMap) tfvalue.Object {
	whole = maps.Clone(whole)
	types := map[string]tftypes.Type{}
	for name, v := range whole {
		if _, isBlock := k.schema.Blocks[name]; isBlock && v.IsNull() {
			whole[name] = emptyBlock(v.Type())
		}
		types[name] = v.Type()
	}
	t := tftypes.Object{AttributeTypes: types}
	encoded, err := tfprotov6.NewDynamicValue(t, whole.value(t))
	if err != nil {
		return nil // cannot happen with a value of the schema, and matches no instance
	}
	return tfvalue.AsObject(encoded.MsgPack)
}

// record keeps the planned or applied value of an instance, with which the arguments of its dependents are evaluated. It
// calls instance only if a block leaves its address to the provider.
func (r *managedResource) record(value tftypes.Value, instance func() markers.Address) {
	if r.walk.infers() && !value.IsNull() {
		r.walk.Locator.Record(addrs.Managed, r.fullName(), instance().String(), r.object(attrsOf(value)))
	}
}

// newInstance returns the address of the instance that a create is for, or the zero address if that is not known.
func (a *lookup) newInstance() markers.Address {
	switch {
	case !a.Tagged():
		return addressing.Only(a.walk.Locator.MatchNew(a.fullName(), a.object(a.want.config), a.walk.mayBeNew))
	case a.want.pool != nil:
		return markers.Address{}
	case a.want.config[attrAddress].IsNull():
		return a.want.instance
	}
	return a.walk.Locator.Writer(a.want.address)
}

// readInfers reports whether this walk may have to infer an address, and so needs the values of all instances.
func (w *Walk) readInfers() bool {
	return w.Locator != nil && !w.ReadOnly && !w.Location.Test && w.Locator.OmitsAddresses(ourPrefix)
}

// RecordDataSource keeps the result of a data source, with which the arguments of its dependents are evaluated. Both values are
// in MessagePack.
func (w *Walk) RecordDataSource(typeName string, config, result []byte) {
	if w.infers() {
		w.Locator.RecordDataSource(typeName, tfvalue.AsObject(config), tfvalue.AsObject(result))
	}
}
