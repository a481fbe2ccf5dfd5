package addressing

import (
	"strings"

	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// recordedPrefix prefixes the addresses of the values that the processes of a command share.
const recordedPrefix = "seen "

// unattributedPrefix prefixes the data source types of which some process could not record a result.
const unattributedPrefix = "unattributed "

// RecordDataSource records the result of a data source for every instance with that configuration.
func (l *Locator) RecordDataSource(typeName string, config, result tfvalue.Object) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	m := newMatches(nil)
	if l.run.RecordValues {
		m = l.match(addrs.Data, typeName, config, false)
	}
	if len(m.Instances) == 0 || m.standsForAll {
		if !l.unattributed[typeName] {
			l.unattributed[typeName] = true
			l.run.Memory.Note(unattributedPrefix+typeName, "true")
			l.soFar.reset()
		}
		return
	}
	if value := l.referencedPart(addrs.Data, typeName, result); value != "" {
		for _, c := range m.Instances {
			l.store(c.name, value)
		}
	}
}

// isUnread reports whether an instance is a data source that the CLI has certainly not read yet.
func (l *Locator) isUnread(r *configuration.Resource, address string) bool {
	return r.Mode == addrs.Data && l.run.SavedChanges == nil && !l.unattributed[r.Type] &&
		l.run.Memory.Planned(unattributedPrefix+r.Type) == "" && l.recordedValue(r, address) == nil
}

// Record keeps the planned or applied value of an instance, for the expressions that refer to it.
func (l *Locator) Record(mode addrs.Mode, typeName, address string, o tfvalue.Object) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if value := l.referencedPart(mode, typeName, o); value != "" && address != "" {
		l.store(address, value)
	}
}

// RecordCreate records the planned value of a create. If the request is ambiguous, it may replace any of the instances, so
// their values are unknown from then on.
func (l *Locator) RecordCreate(typeName string, instances []*Instance, o tfvalue.Object) {
	if !Only(instances).IsZero() {
		l.Record(addrs.Managed, typeName, instances[0].name, o)
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	empty := string(tfvalue.Object{}.Encode())
	for _, c := range instances {
		if l.recorded[c.name] != "" {
			l.store(c.name, empty)
		}
	}
}

// referencedPart encodes a value without its sensitive and unreferenced attributes. It returns "" if the value is not to be
// recorded.
func (l *Locator) referencedPart(mode addrs.Mode, typeName string, o tfvalue.Object) string {
	if !l.run.RecordValues || o == nil {
		return ""
	}
	l.once.Do(l.load)
	kind := l.schemaOf(mode, typeName)
	if kind == nil || l.tree == nil {
		return ""
	}
	given := tfvalue.Object{}
	for _, name := range kind.nonSensitive {
		if v, ok := o[name]; ok && l.tree.ReferencesAttribute(name) {
			given[name] = v
		}
	}
	return string(given.Encode())
}

func (l *Locator) store(address, value string) {
	if l.recorded[address] != value {
		l.recorded[address] = value
		l.invalidate(address)
		l.run.Memory.Note(recordedPrefix+address, value)
	}
}

func (l *Locator) invalidate(address string) {
	for _, v := range []*view{l.current, l.final, l.soFar} {
		v.invalidate(address)
	}
}

// Sync fetches the notes of the command's other processes. It replaces Memory.Sync, whose result the locator must see.
func (l *Locator) Sync() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, key := range l.run.Memory.Sync() {
		if address, ok := strings.CutPrefix(key, recordedPrefix); ok {
			l.invalidate(address)
		} else if strings.HasPrefix(key, unattributedPrefix) {
			l.soFar.reset()
		}
	}
}

// fromSavedPlan returns an instance's value as the plan file has it, or nil.
func (l *Locator) fromSavedPlan(mode addrs.Mode, address string) tfvalue.Object {
	if mode == addrs.Data {
		return l.run.State().data[address]
	}
	if change, ok := l.run.SavedChanges()[address]; ok {
		return tfvalue.AsObject(change.After)
	}
	for _, i := range l.run.State().ByAddress[markers.Escape(address)] {
		if !i.Deposed && l.run.SavedChanges() != nil {
			return i.Value
		}
	}
	return nil
}

// recordedValue supplies the evaluation with values. It includes those of the plan, so that the apply infers the same
// addresses.
func (l *Locator) recordedValue(r *configuration.Resource, address string) map[string]cty.Value {
	o := tfvalue.AsObject([]byte(l.recorded[address]))
	if o == nil {
		o = tfvalue.AsObject([]byte(l.run.Memory.Planned(recordedPrefix + address)))
	}
	if o == nil && l.run.SavedChanges != nil {
		o = l.fromSavedPlan(r.Mode, address)
	}
	if o == nil {
		return nil
	}
	kind, out := l.schemaOf(r.Mode, r.Type), map[string]cty.Value{}
	if kind == nil {
		return nil
	}
	for name, typ := range kind.typ.AttributeTypes() {
		if !l.tree.ReferencesAttribute(name) {
			continue
		}
		if v, err := ctymsgpack.Unmarshal(o[name], typ); err == nil {
			out[name] = v
		} else if r.Mode == addrs.Data { // the attribute was not recorded
			out[name] = cty.UnknownVal(typ)
		}
	}
	return out
}
