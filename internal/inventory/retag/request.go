// Package retag changes ownership tags to match a state, for the commands mark, mv, adopt, release and setup.
package retag

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Request updates the ownership tags of resources to match their addresses in a state.
type Request struct {
	ownership.Owner
	// From is another estate, whose resources are adopted.
	From string
	// Before maps the current addresses of moved resources to their previous ones. If it is set, a resource without
	// ownership tags gets none.
	Before map[string]markers.Address
	// Remove removes the ownership tags.
	Remove bool
	// DistrustOtherLocation is for a state that may be a copy, or may have moved since its last apply. A binding that names another
	// location then proves nothing, although the state records it. So Remove leaves a resource with such a binding alone,
	// and a resource without tags is bound to this location instead of the recorded one.
	DistrustOtherLocation bool
	// InState is set if the request covers the whole state. An address tag that is not in it is out of date.
	InState inventory.Addresses
	// Declared reports whether the configuration has an address. It may be nil.
	Declared func(markers.Address) bool
	// Readdress replaces an address or a location even if nothing shows that the state is newer than the tags.
	Readdress bool

	slots slotPlan
}

// Change is the decision about one resource's tags.
type Change struct {
	Set    markers.Tags
	Remove []string
	// Left is the reason why the resource is left alone.
	Left string
	Conflict
	// Skipped is the reason why the resource cannot take the tags.
	Skipped string
}

// Conflict classifies the reason why a resource is left alone, where that decides what to do next.
type Conflict struct {
	// Outdated is set if the tags were written after the state.
	Outdated bool `json:"-"`
	// MovedFrom is the estate in the tags, if the resource may have been moved here from that estate's state.
	MovedFrom string `json:"-"`
}

// change decides how a resource's tags change. A resource of another estate, address or state is left alone.
func (req Request) change(res inventory.StateResource, accepter *inventory.StateResource, tags map[string]string) Change {
	if req.Before == nil && !req.Readdress {
		res.Address = res.TagAddress()
	}
	kept, conflict := req.checkOwner(res, tags)
	if conflict.Left != "" && accepter != nil {
		// Earlier releases let an accepter overwrite the tags of the resource that it accepts.
		if _, other := req.checkOwner(*accepter, tags); other.Left == "" {
			conflict = Change{}
		}
	}
	if conflict.Left != "" {
		return conflict
	}
	if req.Remove {
		out := Change{Remove: slices.DeleteFunc(slices.Sorted(maps.Keys(tags)), func(key string) bool {
			return key == markers.ReleasedKey || !markers.IsKey(key, res.FoldsCase())
		})}
		if res.Address.Type == "estate_route53_zone" && tags[markers.ReleasedKey] == "" { // or a create would take it for an interrupted one
			out.Set = markers.Tags{markers.ReleasedKey: req.Estate}
		}
		return out
	}
	m := markers.Marker{Estate: req.Estate, Address: res.Address, Binding: req.binding(res, kept.Binding), Pending: kept.Pending}
	if res.Address.Slotted() {
		m.Slot = kept.Slot
	}
	why := whyCannotTag(res, m, tags)
	switch {
	case why == "":
		set, remove := m.Diff(tags, res.FoldsCase())
		// A missing slot alone is no reason to write, so that tags from earlier releases stay up to date.
		if len(set)+len(remove) > 0 {
			if m.Slot = req.slots.of(res.Address); m.Slot != nil && whyCannotTag(res, m, tags) == "" {
				set, remove = m.Diff(tags, res.FoldsCase())
			}
		}
		return Change{Set: set, Remove: remove}
	case kept.Binding != "" && (kept.Estate != m.Estate || kept.Binding != m.Binding):
		// The address does not fit, but the tags that exist must still follow a rename or a move.
		return Change{Set: markers.Tags{markers.EstateKey: m.Estate, markers.BindingKey: m.Binding}}
	}
	if _, err := m.Tags(); err != nil { // the user can correct this by renaming the resource
		return Change{Left: why}
	}
	return Change{Skipped: why}
}

// checkOwner decides whether the request may change a resource's tags. It returns the values to keep, or else the conflict.
func (req Request) checkOwner(res inventory.StateResource, tags map[string]string) (kept markers.Observed, conflict Change) {
	c := res.Classify(req.Estate, res.Address, tags)
	if before, moved := req.Before[res.Address.String()]; moved && c.Kind != markers.Ours {
		c = res.Classify(req.Estate, before, tags)
	}
	live := c.Observed
	outdated := func(why string) Change { return Change{Left: why, Conflict: Conflict{Outdated: true}} }
	switch {
	case res.Binding == ownership.LostBinding:
		return kept, outdated("another state has adopted it since this state was written")
	case c.Kind == markers.Untagged && req.Before != nil:
		return kept, Change{Left: "it has no ownership tags"}
	case c.Kind == markers.Untagged && (live.Binding == "" || req.owns(res, live.Binding)):
		return markers.Observed{Slot: live.Slot, Pending: live.Pending}, conflict
	case c.Kind == markers.OtherEstate && live.Estate == req.From:
		return kept, conflict
	case c.Kind == markers.OtherEstate:
		return kept, ofOtherEstate(res, c)
	case res.Attribute != nil && res.BindingReplacedBy(live.Binding):
		conflict.Left = "another state manages it (binding " + live.Binding + "), and this state is older than that"
		conflict.Outdated = req.IsHere(live.Binding)
		return kept, conflict
	case req.relocatedSince(res, live):
		return kept, outdated("its state was moved to " + markers.BindingLocation(live.Binding) + " after this one was " +
			"written; only if this state is the current one, run mark with -anywhere -readdress")
	case live.Binding != "" && !req.owns(res, live.Binding), req.Remove && req.DistrustOtherLocation && req.IsElsewhere(live.Binding):
		return kept, Change{Left: "another state manages it (binding " + live.Binding + "); if you moved that state here, add -anywhere"}
	case c.Kind == markers.Ours, req.mayReaddress(res, live):
		return live, conflict
	case c.Kind == markers.OtherAddress && !res.IsNative() && req.readdressedSince(res, live):
		return kept, outdated(c.Why + ", and that tag is newer than the state; only if the state is current, run mark with -readdress")
	case c.Kind == markers.OtherAddress && req.InState[audit.Key(live.Address)]:
		return kept, Change{Left: c.Why + ", which is also in the state; if the state is current, run mark with -readdress"}
	case c.Kind == markers.OtherAddress:
		return kept, Change{Left: fmt.Sprintf("%s; if that was renamed: mv '%s' '%s'", c.Why, live.Address, res.Address)}
	}
	return kept, Change{Left: c.Why}
}

// owns reports whether a live binding is this state's. The state may not yet record that the binding was moved here.
func (req Request) owns(res inventory.StateResource, live string) bool {
	return live == res.Binding || (req.Anywhere || req.IsHere(live)) && (res.Attribute == nil || !res.BindingReplacedBy(live))
}

// mayReaddress reports whether to replace a missing or different address, given that no other state's binding is there.
func (req Request) mayReaddress(res inventory.StateResource, live markers.Observed) bool {
	switch {
	case req.Readdress && live.Estate != "" && (!res.IsNative() || req.InState[audit.Key(live.Address)]):
		return true
	case live.Binding == "" || live.Estate == "":
		return false
	case live.Value == "": // one of several identical instances, or an interrupted change of address
		return true
	case res.IsNative(): // its tofu_address argument decides
		return false
	case live.Estate != req.Estate && !req.IsHere(live.Binding): // the address is one of the state that it was moved from
		return !res.RecordsAddress(res.Address.Escaped())
	case req.readdressedSince(res, live):
		return false
	}
	return res.RecordsAddress(live.Value) || req.InState != nil && !req.InState[audit.Key(live.Address)]
}

// binding returns the binding that a resource should have. live is its current one, if that is this state's.
func (req Request) binding(res inventory.StateResource, live string) string {
	binding := cmp.Or(live, res.Binding)
	switch {
	case binding == "":
		return markers.NewBinding(req.Location.ID)
	case res.IsNative() && res.Binding != "": // these types would treat a moved binding as another state's
		return res.Binding
	case (req.Anywhere || req.From != "" || req.DistrustOtherLocation && live == "" && req.IsElsewhere(binding)) && req.Location.ID != "":
		return inventory.BindingID(binding) + "@" + req.Location.ID
	}
	return binding
}

// skip returns why a resource is not tagged, whatever tags it has. read reports that its tags are needed all the same:
// to remove earlier ones, or to confirm those that it got when it was created.
func (req Request) skip(res inventory.StateResource) (why string, read bool) {
	rules := tagrules.Of(res.Address.Type)
	if rules.CreateOnly {
		return "changing its tags would redeploy it", !req.Remove && res.Binding != ""
	}
	return res.NeverTagged(), req.Remove && (rules.Shared || rules.Replaces || res.Refusal(0, nil) == "")
}

// relocatedSince reports whether the binding was moved to another location after the state recorded it, as it is for
// the copy that stays behind in the old backend. A change of estate is requested in previous_estates, and is exempt.
func (req Request) relocatedSince(res inventory.StateResource, live markers.Observed) bool {
	return res.Binding != "" && live.Binding != "" && live.Binding != res.Binding && !req.IsHere(live.Binding) &&
		live.Estate == req.Estate && !req.Readdress
}

// readdressedSince reports whether an address tag that differs from the state's address is the newer of the two.
func (req Request) readdressedSince(res inventory.StateResource, live markers.Observed) bool {
	switch {
	case res.RecordsAddress(live.Value): // the state was changed after it wrote the tag
		return false
	case res.RecordsAddress(res.Address.Escaped()): // the tag was changed after the state wrote it
		return true
	}
	// A state that lacks an address that both the tags and the configuration have is from before that rename.
	return req.Declared != nil && !req.InState[audit.Key(live.Address)] && req.Declared(live.Address)
}

// ofOtherEstate explains a resource that is tagged for another estate.
func ofOtherEstate(res inventory.StateResource, c markers.Classification) Change {
	switch live := c.Observed; {
	case res.Attribute == nil: // it is not in the state
		return Change{Left: fmt.Sprintf("%s; to take it from there, add -from %s", c.Why, live.Estate)}
	case res.BindingReplacedBy(live.Binding):
		return Change{Left: c.Why + ", whose state has adopted it"}
	default:
		why := c.Why + "; if it was moved here, list that in previous_estates"
		return Change{Left: why, Conflict: Conflict{MovedFrom: live.Estate}}
	}
}

// whyCannotTag returns why a resource with these tags cannot take the ownership tags, or "".
func whyCannotTag(res inventory.StateResource, m markers.Marker, tags map[string]string) string {
	ownership, err := m.Tags()
	if err != nil {
		return err.Error()
	}
	others := markers.Strip(tags, res.FoldsCase())
	if len(tags)-len(others) >= len(ownership) { // the number of tags does not grow
		return res.Refusal(0, ownership)
	}
	// AWS's own tags do not count against its limits.
	maps.DeleteFunc(others, func(key, _ string) bool { return strings.HasPrefix(key, "aws:") })
	return res.Refusal(len(others), ownership)
}
