package addressing

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Identical returns the taggable instances whose arguments equal those of another, even after the apply.
func (l *Locator) Identical() []markers.Address {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.once.Do(l.load); l.tree == nil {
		return nil
	}
	if restarted := l.final.refresh(); restarted || l.identical == nil {
		l.final.evaluation.Watch(func() {
			found := l.findIdentical(l.final.evaluation)
			l.identical = &found
		}, func() { l.identical = nil })
	}
	return slices.Clone(*l.identical)
}

func (l *Locator) findIdentical(e *configuration.Evaluation) []markers.Address {
	byConfig := map[string][]markers.Address{}
	for _, name := range l.declarations().types {
		if !l.run.Schemas.Taggable(name) {
			continue
		}
		for _, r := range e.Candidates(addrs.Managed, name) {
			if r.IsPlaceholder() || r.Resource.Args[ownership.AddressAttribute] != nil {
				continue
			}
			by, _ := r.ProviderInstance()
			value := by + " " + l.schemaOf(addrs.Managed, name).canonicalConfig(newInstance(r))
			byConfig[value] = append(byConfig[value], r.Address)
		}
	}
	var out []markers.Address
	for _, value := range slices.Sorted(maps.Keys(byConfig)) {
		if len(byConfig[value]) > 1 {
			out = append(out, byConfig[value]...)
		}
	}
	return out
}

// withPlaceholders is recordedValue with a unique placeholder for each computed string that is still unknown.
func (l *Locator) withPlaceholders(r *configuration.Resource, address string) map[string]cty.Value {
	if r.Mode != addrs.Managed {
		return l.recordedValue(r, address)
	}
	return l.fillPlaceholders(r, address)
}

func (l *Locator) fillPlaceholders(r *configuration.Resource, address string) map[string]cty.Value {
	out, k := l.recordedValue(r, address), l.schemaOf(r.Mode, r.Type)
	if k == nil {
		return out
	}
	if out == nil {
		out = map[string]cty.Value{}
	}
	for name, typ := range k.attributes {
		if v, ok := out[name]; (!ok || !v.IsKnown()) && typ == cty.String && r.Args[name] == nil && l.tree.ReferencesAttribute(name) {
			out[name] = cty.StringVal(address + "." + name)
		}
	}
	return out
}

// canonicalConfig returns a text that is equal for instances with equal arguments.
func (k *blockSchema) canonicalConfig(c *Instance) string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(c.Resource.Args)) {
		if typ, ok := k.attributes[name]; ok {
			fmt.Fprintf(&b, "%s=%#v\n", name, c.argument(name, typ))
		}
	}
	if blocks, ok := c.nestedBlocks(k); ok {
		fmt.Fprintf(&b, "%#v\n", blocks)
	}
	return c.Address.Type + "\n" + b.String()
}
