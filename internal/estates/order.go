package estates

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/place"
	"github.com/tofu-estate/terraform-provider-estate/internal/tagrules"
)

// Owner is whose objects are meant: an estate's, whose state lives at a place.
type Owner struct {
	Estate string
	Place  place.Place
	// Anywhere takes those too whose tags say that a state at another place holds them: the state has moved since.
	Anywhere bool
}

// Order has the marker of each object say the address that the object has in the state.
type Order struct {
	Owner
	// From is another estate, whose objects are taken over.
	From string
	// Before are the addresses that objects had before a move, by those that they have now. What was never marked then stays so.
	Before map[string]markers.Address
	// Remove takes the markers off.
	Remove bool
	// InState is set if the order covers the whole state. An address tag that is not in it is out of date.
	InState Addresses
	// Readdress replaces an address tag even if no binding in the state shows that the state is the one that is right.
	Readdress bool

	slots slotPlan
}

// Addresses is a set of resource addresses.
type Addresses map[string]bool

// AddressesOf returns the addresses of resources.
func AddressesOf(all []Held) Addresses {
	out := Addresses{}
	for _, h := range all {
		out[audit.Key(h.Address)] = true
	}
	return out
}

// Change is what becomes of an object's tags.
type Change struct {
	Set    markers.Tags
	Remove []string
	// Left says why the object is left alone.
	Left string
	// Skipped says why the resource cannot take the tags.
	Skipped string
}

// change tells what becomes of the tags that an object has. What is another estate's, another address's or another state's is left alone.
func (o Order) change(h Held, tags map[string]string) Change {
	kept, conflict := o.claim(h, tags)
	if conflict != "" && h.accepter != nil {
		// Earlier releases let an accepter overwrite the tags of the resource that it accepts.
		if _, other := o.claim(*h.accepter, tags); other == "" {
			conflict = ""
		}
	}
	if conflict != "" {
		return Change{Left: conflict}
	}
	if o.Remove {
		out := Change{Remove: slices.DeleteFunc(slices.Sorted(maps.Keys(tags)), func(key string) bool {
			return key == markers.ReleasedKey || !markers.IsKey(key, h.foldsCase())
		})}
		if h.Address.Type == "estate_route53_zone" && tags[markers.ReleasedKey] == "" { // else a create of ours takes it for one that was cut off
			out.Set = markers.Tags{markers.ReleasedKey: o.Estate}
		}
		return out
	}
	m := markers.Marker{Estate: o.Estate, Address: h.Address, Binding: o.binding(h, kept.Binding), Pending: kept.Pending}
	if h.Address.Slotted() {
		m.Slot = kept.Slot
	}
	why := h.cannotTake(m, tags)
	switch {
	case why == "":
		set, remove := m.Diff(tags, h.foldsCase())
		// A missing slot alone is no reason to write, so that tags from earlier releases stay up to date.
		if len(set)+len(remove) > 0 {
			if m.Slot = o.slots.of(h.Address); m.Slot != nil && h.cannotTake(m, tags) == "" {
				set, remove = m.Diff(tags, h.foldsCase())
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

// claim decides whether the order may change a resource's tags. It returns the values to keep, or else the conflict.
func (o Order) claim(h Held, tags map[string]string) (kept markers.Observed, conflict string) {
	c := h.classify(o.Estate, h.Address, tags)
	if before, moved := o.Before[h.Address.String()]; moved && c.Kind != markers.Ours {
		c = h.classify(o.Estate, before, tags)
	}
	live := c.Observed
	switch {
	case c.Kind == markers.Unmarked && o.Before != nil:
		return kept, "it has no ownership tags"
	case c.Kind == markers.Unmarked && (live.Binding == "" || o.owns(h, live.Binding)):
		return markers.Observed{Slot: live.Slot, Pending: live.Pending}, ""
	case c.Kind == markers.OtherEstate && live.Estate == o.From:
		return kept, ""
	case c.Kind == markers.OtherEstate:
		return kept, fmt.Sprintf("%s; to take it from there: adopt -from %s", c.Why, live.Estate)
	case live.Binding != "" && !o.owns(h, live.Binding):
		conflict = "another state manages it (binding " + live.Binding + ")"
		if h.Binding == "" || bindingID(h.Binding) == bindingID(live.Binding) {
			conflict += "; if you moved that state here, add -anywhere"
		}
		return kept, conflict
	case c.Kind == markers.Ours, o.mayReaddress(h, live):
		return live, ""
	case c.Kind == markers.OtherAddress && o.InState[audit.Key(live.Address)]:
		return kept, c.Why + ", which is also in the state; if the state is current, add -readdress"
	case c.Kind == markers.OtherAddress:
		return kept, fmt.Sprintf("%s; if that was renamed: mv '%s' '%s'", c.Why, live.Address, h.Address)
	}
	return kept, c.Why
}

// owns reports whether a live binding is this state's. The state may not yet record that the binding was moved here.
func (o Order) owns(h Held, live string) bool {
	here := o.Anywhere || o.Place.Is(markers.BindingPlace(live))
	return live == h.Binding || here && (h.Binding == "" || bindingID(live) == bindingID(h.Binding))
}

// mayReaddress reports whether to replace a missing or different address, given that no other state's binding is there.
func (o Order) mayReaddress(h Held, live markers.Observed) bool {
	switch {
	case o.Readdress && live.Estate != "" && (!h.native() || o.InState[audit.Key(live.Address)]):
		return true
	case live.Binding == "" || live.Estate == "":
		return false
	case live.Value == "": // one of several identical instances, or an interrupted change of address
		return true
	case h.native(): // its tofu_address argument decides
		return false
	}
	return h.Binding != "" || o.InState != nil && !o.InState[audit.Key(live.Address)]
}

// binding returns the binding that a resource should have. live is its current one, if that is this state's.
func (o Order) binding(h Held, live string) string {
	binding := cmp.Or(live, h.Binding)
	switch {
	case binding == "":
		return markers.NewBinding(o.Place.Word)
	case h.native() && h.Binding != "": // these types would treat a moved binding as another state's
		return h.Binding
	case o.Anywhere && o.Place.Word != "":
		return bindingID(binding) + "@" + o.Place.Word
	}
	return binding
}

// bindingID returns the ULID of a binding, without the state location.
func bindingID(binding string) string {
	id, _, _ := strings.Cut(binding, "@")
	return id
}

// skip returns why a resource is not tagged, whatever tags it has. read reports that its tags are needed all the same:
// to remove earlier ones, or to confirm those that it got when it was created.
func (o Order) skip(h Held) (why string, read bool) {
	rules := tagrules.Of(h.Address.Type)
	if rules.CreateOnly {
		return "changing its tags would redeploy it", !o.Remove && h.Binding != ""
	}
	return h.neverTagged(), o.Remove && (rules.Shared || rules.Replaces || h.refusal(0, nil) == "")
}

// neverTagged returns why a resource gets no ownership tags even when it is created, or "".
func (h Held) neverTagged() string {
	if h.Provider.Excluded {
		return "the provider block excludes it"
	}
	return h.refusal(0, nil)
}

// cannotTake returns why a resource with these tags cannot take the ownership tags, or "".
func (h Held) cannotTake(m markers.Marker, tags map[string]string) string {
	ownership, err := m.Tags()
	if err != nil {
		return err.Error()
	}
	others := markers.Strip(tags, h.foldsCase())
	if len(tags)-len(others) >= len(ownership) { // the number of tags does not grow
		return h.refusal(0, ownership)
	}
	// AWS's own tags do not count against its limits.
	maps.DeleteFunc(others, func(key, _ string) bool { return strings.HasPrefix(key, "aws:") })
	return h.refusal(len(others), ownership)
}

func (h Held) refusal(userTags int, ownership map[string]string) string {
	attribute := h.attribute
	if attribute == nil {
		attribute = func(string) string { return "" }
	}
	return tagrules.Refusal(h.Address.Type, userTags, ownership, attribute)
}

// native reports whether the resource is of one of this provider's own types.
func (h Held) native() bool { return strings.HasPrefix(h.Address.Type, "estate_") }

// classify tells what an object's tags are to who asks for an address of an estate.
func (h Held) classify(estate string, a markers.Address, tags map[string]string) markers.Classification {
	estates := append([]string{estate}, h.Provider.PreviousEstates...)
	return markers.Classify(tags, markers.Question{Estates: estates, Address: a, Type: a.Type, FoldCase: h.foldsCase()})
}

// foldsCase tells whether the object's service compares tag keys without case.
func (h Held) foldsCase() bool { return h.ARN.Service == "iam" }
