package addressing

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file serves a provider that must know the address of every resource that it creates.

// MatchNew returns the instances that a create without tofu_address may be for. mayBeNew rules out instances by their
// address, such as those in the state. Unlike MatchCreate, it also narrows the result to several instances.
func (l *Locator) MatchNew(typeName string, config tfvalue.Object, mayBeNew func(address string) bool) []*Instance {
	m := l.MatchCreate(typeName, config, markers.Address{}, func() bool { return false })
	found := narrow(m.Instances, func(c *Instance) bool { return c.IsPlaceholder() || mayBeNew(c.name) })
	if len(found) < 2 || !l.run.RecordValues || len(config.UnknownAttributes()) > 0 {
		return found
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	q, _ := newRequest(l.schemaOf(addrs.Managed, typeName), config, false) // MatchCreate has decoded it
	l.soFar.refresh()
	isReady := map[string]bool{}
	for c := range l.soFar.index(q.blockSchema).matching(q, m.mayInclude) {
		isReady[c.name] = true
	}
	return narrow(found, func(c *Instance) bool { return isReady[c.name] })
}

// Twins returns the addresses of the other instances whose arguments may still equal those of an instance when all the
// resources that they refer to exist. A request during the apply fits any of them.
func (l *Locator) Twins(of *Instance) (twins []markers.Address) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.schemaOf(addrs.Managed, of.Address.Type)
	l.soFar.refresh()
	instances := l.soFar.index(k)
	self := instances.byName[of.name]
	if self == nil {
		return nil
	}
	q := request{blockSchema: k, values: map[string]cty.Value{}}
	for name, t := range k.typ.AttributeTypes() {
		if q.values[name] = self.comparedValue(k, name); q.values[name] == cty.DynamicVal {
			q.values[name] = cty.UnknownVal(t)
		}
	}
	for c := range instances.matching(q, func(c *Instance) bool { return c != self && c.provider == self.provider }) {
		twins = append(twins, c.Address)
	}
	return twins
}

// Pool is a block with count whose instances are interchangeable: see configuration.References.Interchangeable.
type Pool struct {
	// Size is the count, or 0 if that is not known.
	Size uint64
}

// PoolOf returns the pool that an instance belongs to, or nil. A block that sets other addresses than its own is no pool.
func (l *Locator) PoolOf(a markers.Address) *Pool {
	if !a.Slotted() {
		return nil
	}
	return inspect(l, func(d *declarations) *Pool {
		c := d.at(a)
		switch {
		case c == nil || !d.references.Interchangeable(a):
			return nil
		case c.IsPlaceholder():
			return l.poolAsEvaluated(a)
		case c.name != a.String() || c.written != "" && c.written != a.Escaped():
			return nil
		}
		return &Pool{Size: uint64(len(c.Module.Expand(c.Resource).Instances))}
	})
}

// poolAsEvaluated counts the members with the values that the run has recorded, such as those of data sources.
func (l *Locator) poolAsEvaluated(a markers.Address) *Pool {
	k := l.schemaOf(addrs.Managed, a.Type)
	if k == nil {
		return &Pool{}
	}
	l.refresh()
	if c := l.current.index(k).byName[a.String()]; c != nil && !c.IsPlaceholder() {
		return &Pool{Size: uint64(len(c.Module.Expand(c.Resource).Instances))}
	}
	return &Pool{}
}

// MayTradePlaces reports whether a resource that is tagged as one member of a pool may become another.
func (l *Locator) MayTradePlaces(tagged, planned markers.Address, movedFrom []markers.Address) bool {
	isMember := func(a markers.Address) bool { return markers.SameAddress(a.Block(), tagged.Block()) }
	return tagged.Slotted() && (isMember(planned) || slices.ContainsFunc(movedFrom, isMember)) && l.PoolOf(planned) != nil
}
