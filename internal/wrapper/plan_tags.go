package wrapper

import (
	"cmp"
	"maps"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// planTags plans a change of ownership tags, as a change of our two computed attributes. updates is set if the instance
// has an update anyway. Otherwise one is planned only where nothing else in the configuration reacts to it.
func (p *planRequest) planTags(
	about diagnostics.Subject, address markers.Address, planned tfvalue.Object, updates bool,
) (diags []*diagnostics.Diagnostic) {
	typeName, binding, seen := p.in.TypeName, p.binding(), p.private.Seen
	if tagsAreFixed(typeName) || p.private.Refused != "" && !updates || p.hasInheritedTags(typeName, seen, binding) {
		return nil
	}
	target := firstAddress(p.written, p.tagAddress(address))
	if target.IsZero() && !p.location.Test && p.resolver.HasAddress(seen, address) {
		target = address // inference is off, and the mark command has written it
	}
	var wanted map[string]string
	flags := ""
	switch {
	case p.Estate == "" && binding != "" && p.locator.HasBlockWithoutEstate(p.possibleAddresses(address)...):
		return nil // setup has tagged it, and protection has not been turned off
	case p.Estate == "":
		flags = " -remove"
	case p.isExcluded(typeName, address):
	case p.tagRefusal(typeName, planned, target) != "":
		if binding != "" {
			diags = append(diags, diagnostics.LeftUntagged(about, p.tagRefusal(typeName, planned, target)))
		}
	default:
		// A local state's location is its machine and directory, and changes with every checkout.
		if from := markers.BindingLocation(binding); strings.HasPrefix(from, "local/") &&
			strings.HasPrefix(p.location.ID, "local/") {
			diags = p.warnIfMoved(about, binding, diagnostics.StaysBoundElsewhere(p.Estate))
		} else if p.hasMoved(binding) {
			diags, binding = p.warnIfMoved(about, binding, diagnostics.RebindsHere), p.relocated(binding)
		}
		if live := seen[markers.BindingKey]; live != "" && live != binding && !ownership.MayAdopt(p.location, live) {
			flags = " -anywhere"
		}
		wanted = withSlot(p.ownershipTags(target, binding), seen[markers.SlotKey], typeName, planned)
		if !updates && binding != "" && maps.Equal(seen, p.ownershipTags(markers.Address{}, binding)) {
			return diags // created without an address, which the mark command or the next update writes
		}
	}
	if binding == "" && wanted == nil || binding != "" && wanted != nil && maps.Equal(seen, wanted) {
		return diags
	}
	if !updates && !p.location.Test {
		if effect := p.locator.UpdateEffect(p.possibleAddresses(address)...); effect != "" {
			p.logDecision("Left tag change to the mark command", about, "reason", effect)
			if wanted == nil && p.Estate != "" || !p.facts.once("tags not written") {
				return diags
			}
			pending := tfvalue.Distinct(append([]string{cmp.Or(about.Address, about.String()) + ": " + effect},
				p.pendingTags()...))
			return append(diags, diagnostics.TagsNotWritten(pending, cmp.Or(p.Estate, seen[markers.EstateKey]), flags))
		}
	}
	p.logDecision("Planned tag change", about, "remove", wanted == nil)
	p.private.Intent = ownership.Intent{Retag: true, Untag: wanted == nil, Target: target.String(), Holder: binding}
	p.planUnknownOwnership()
	if p.written.IsZero() && wanted != nil && !target.IsZero() &&
		p.priorAdded.GetString(ownership.AddressAttribute) == target.String() && !tfvalue.IsUnknown(p.config["tags"]) {
		p.added[ownership.AddressAttribute] = p.priorAdded[ownership.AddressAttribute]
	}
	if p.Estate == "" && p.facts.once("tags removed") {
		diags = append(diags, diagnostics.TagsRemoved(cmp.Or(p.private.Estate, seen[markers.EstateKey])))
	}
	return diags
}

// pendingTags lists the instances whose tags are out of date in the stored state, and are not written by a plan.
func (w *wrapper) pendingTags() []string {
	var out []string
	for _, i := range w.state().Managed {
		typeName := i.Address.Type
		current := i.Binding == ""
		if w.Estate != "" {
			current = i.Private.Estate == w.Estate && ownership.MayAdopt(w.location, i.Binding) &&
				(i.Private.Address == "" || i.Private.Address == i.Address.String())
		}
		if !w.upstream.Schemas.Taggable(typeName) || current || i.Deposed || tagsAreFixed(typeName) ||
			w.isExcluded(typeName, i.Address) {
			continue
		}
		if effect := w.locator.UpdateEffect(i.Address); effect != "" && w.tagRefusal(typeName, i.Value, i.Address) == "" {
			out = append(out, i.Address.String()+": "+effect)
		}
	}
	return out
}
