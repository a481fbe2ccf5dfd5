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

// Request has the marker of each object say the address that the object has in the state.
type Request struct {
	ownership.Owner
	// From is another estate, whose objects are taken over.
	From string
	// Before are the addresses that objects had before a move, by those that they have now. What was never marked then stays so.
	Before map[string]markers.Address
	// Remove takes the markers off.
	Remove bool
	// OnlyHere distrusts a binding in the state that names another location: Remove leaves such tags, and a resource
	// without tags gets this location.
	OnlyHere bool
	// InState is set if the order covers the whole state. An address tag that is not in it is out of date.
	InState inventory.Addresses
	// Declared reports whether the configuration has an address. It may be nil.
	Declared func(markers.Address) bool
	// Readdress replaces an address or a location even if nothing shows that the state is newer than the tags.
	Readdress bool

	slots slotPlan
}

// Change is what becomes of an object's tags.
type Change struct {
	Set    markers.Tags
	Remove []string
	// Left says why the object is left alone.
	Left string
	Conflict
	// Skipped says why the resource cannot take the tags.
	Skipped string
}

// Conflict classifies the reason why a resource is left alone, where that decides what to do next.
type Conflict struct {
	// Outdated is set if the tags were written after the state.
	Outdated bool `json:"-"`
	// MovedFrom is the estate in the tags, if the resource may have been moved here from that estate's state.
	MovedFrom string `json:"-"`
}

// change tells what becomes of the tags that an object has. What is another estate's, another address's or another state's is left alone.
func (o Request) change(res inventory.StateResource, accepter *inventory.StateResource, tags map[string]string) Change {
	kept, conflict := o.checkOwner(res, tags)
	if conflict.Left != "" && accepter != nil {
		// Earlier releases let an accepter overwrite the tags of the resource that it accepts.
		if _, other := o.checkOwner(*accepter, tags); other.Left == "" {
			conflict = Change{}
		}
	}
	if conflict.Left != "" {
		return conflict
	}
	if o.Remove {
		out := Change{Remove: slices.DeleteFunc(slices.Sorted(maps.Keys(tags)), func(key string) bool {
			return key == markers.ReleasedKey || !markers.IsKey(key, res.FoldsCase())
		})}
		if res.Address.Type == "estate_route53_zone" && tags[markers.ReleasedKey] == "" { // else a create of ours takes it for one that was cut off
			out.Set = markers.Tags{markers.ReleasedKey: o.Estate}
		}
		return out
	}
	m := markers.Marker{Estate: o.Estate, Address: res.Address, Binding: o.binding(res, kept.Binding), Pending: kept.Pending}
	if res.Address.Slotted() {
		m.Slot = kept.Slot
	}
	why := whyCannotTag(res, m, tags)
	switch {
	case why == "":
		set, remove := m.Diff(tags, res.FoldsCase())
		// A missing slot alone is no reason to write, so that tags from earlier releases stay up to date.
		if len(set)+len(remove) > 0 {
			if m.Slot = o.slots.of(res.Address); m.Slot != nil && whyCannotTag(res, m, tags) == "" {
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

// checkOwner decides whether the order may change a resource's tags. It returns the values to keep, or else the conflict.
func (o Request) checkOwner(res inventory.StateResource, tags map[string]string) (kept markers.Observed, conflict Change) {
	c := res.Classify(o.Estate, res.Address, tags)
	if before, moved := o.Before[res.Address.String()]; moved && c.Kind != markers.Ours {
		c = res.Classify(o.Estate, before, tags)
	}
	live := c.Observed
	outdated := func(why string) Change { return Change{Left: why, Conflict: Conflict{Outdated: true}} }
	switch {
	case res.Binding == ownership.LostBinding:
		return kept, outdated("another state has adopted it since this state was written")
	case c.Kind == markers.Untagged && o.Before != nil:
		return kept, Change{Left: "it has no ownership tags"}
	case c.Kind == markers.Untagged && (live.Binding == "" || o.owns(res, live.Binding)):
		return markers.Observed{Slot: live.Slot, Pending: live.Pending}, conflict
	case c.Kind == markers.OtherEstate && live.Estate == o.From:
		return kept, conflict
	case c.Kind == markers.OtherEstate:
		return kept, ofOtherEstate(res, c)
	case res.Attribute != nil && res.BindingReplacedBy(live.Binding):
		conflict.Left = "another state manages it (binding " + live.Binding + "), and this state is older than that"
		conflict.Outdated = o.IsHere(live.Binding)
		return kept, conflict
	case o.relocatedSince(res, live):
		return kept, outdated("its state was moved to " + markers.BindingLocation(live.Binding) + " after this one was " +
			"written; only if this state is the current one, run mark with -anywhere -readdress")
	case live.Binding != "" && !o.owns(res, live.Binding), o.Remove && o.OnlyHere && o.IsElsewhere(live.Binding):
		return kept, Change{Left: "another state manages it (binding " + live.Binding + "); if you moved that state here, add -anywhere"}
	case c.Kind == markers.Ours, o.mayReaddress(res, live):
		return live, conflict
	case c.Kind == markers.OtherAddress && !res.IsNative() && o.readdressedSince(res, live):
		return kept, outdated(c.Why + ", and that tag is newer than the state; only if the state is current, run mark with -readdress")
	case c.Kind == markers.OtherAddress && o.InState[audit.Key(live.Address)]:
		return kept, Change{Left: c.Why + ", which is also in the state; if the state is current, run mark with -readdress"}
	case c.Kind == markers.OtherAddress:
		return kept, Change{Left: fmt.Sprintf("%s; if that was renamed: mv '%s' '%s'", c.Why, live.Address, res.Address)}
	}
	return kept, Change{Left: c.Why}
}

// owns reports whether a live binding is this state's. The state may not yet record that the binding was moved here.
func (o Request) owns(res inventory.StateResource, live string) bool {
	return live == res.Binding || (o.Anywhere || o.IsHere(live)) && (res.Attribute == nil || !res.BindingReplacedBy(live))
}

// mayReaddress reports whether to replace a missing or different address, given that no other state's binding is there.
func (o Request) mayReaddress(res inventory.StateResource, live markers.Observed) bool {
	switch {
	case o.Readdress && live.Estate != "" && (!res.IsNative() || o.InState[audit.Key(live.Address)]):
		return true
	case live.Binding == "" || live.Estate == "":
		return false
	case live.Value == "": // one of several identical instances, or an interrupted change of address
		return true
	case res.IsNative(): // its tofu_address argument decides
		return false
	case live.Estate != o.Estate && !o.IsHere(live.Binding): // the address is one of the state that it was moved from
		return !res.RecordsAddress(res.Address.Escaped())
	case o.readdressedSince(res, live):
		return false
	}
	return res.RecordsAddress(live.Value) || o.InState != nil && !o.InState[audit.Key(live.Address)]
}

// binding returns the binding that a resource should have. live is its current one, if that is this state's.
func (o Request) binding(res inventory.StateResource, live string) string {
	binding := cmp.Or(live, res.Binding)
	switch {
	case binding == "":
		return markers.NewBinding(o.Location.ID)
	case res.IsNative() && res.Binding != "": // these types would treat a moved binding as another state's
		return res.Binding
	case (o.Anywhere || o.From != "" || o.OnlyHere && live == "" && o.IsElsewhere(binding)) && o.Location.ID != "":
		return inventory.BindingID(binding) + "@" + o.Location.ID
	}
	return binding
}

// skip returns why a resource is not tagged, whatever tags it has. read reports that its tags are needed all the same:
// to remove earlier ones, or to confirm those that it got when it was created.
func (o Request) skip(res inventory.StateResource) (why string, read bool) {
	rules := tagrules.Of(res.Address.Type)
	if rules.CreateOnly {
		return "changing its tags would redeploy it", !o.Remove && res.Binding != ""
	}
	return res.NeverTagged(), o.Remove && (rules.Shared || rules.Replaces || res.Refusal(0, nil) == "")
}

// relocatedSince reports whether the binding was moved to another location after the state recorded it, as it is for
// the copy that stays behind in the old backend. A change of estate is requested in previous_estates, and is exempt.
func (o Request) relocatedSince(res inventory.StateResource, live markers.Observed) bool {
	return res.Binding != "" && live.Binding != "" && live.Binding != res.Binding && !o.IsHere(live.Binding) &&
		live.Estate == o.Estate && !o.Readdress
}

// readdressedSince reports whether an address tag that differs from the state's address is the newer of the two.
func (o Request) readdressedSince(res inventory.StateResource, live markers.Observed) bool {
	switch {
	case res.RecordsAddress(live.Value): // the state was changed after it wrote the tag
		return false
	case res.RecordsAddress(res.Address.Escaped()): // the tag was changed after the state wrote it
		return true
	}
	// A state that lacks an address that both the tags and the configuration have is from before that rename.
	return o.Declared != nil && !o.InState[audit.Key(live.Address)] && o.Declared(live.Address)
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
