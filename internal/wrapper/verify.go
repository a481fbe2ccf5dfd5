package wrapper

import (
	"cmp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// verify compares the ownership tags that were last read with those that the state expects.
func (w *wrapper) verify(private ownership.WrappedState, added tfvalue.Object, q markers.Query) ownership.Check {
	q.Estates = w.Estates()
	if w.Estate == "" { // protection is being turned off, or its setting was forgotten
		q.Estates = []string{cmp.Or(private.Estate, private.Seen[markers.EstateKey])}
	}
	expected := private.Expected(w.Estate, configuredAddress(q.Type, added), added.GetString(ownership.BindingAttribute))
	check := ownership.VerifyMoved(expected, q, private.Seen, func() []markers.Address {
		earlier := w.declaration(q.Address).MovedFrom
		if tagged := markers.Observe(private.Seen, false).Address; w.locator.MayTradePlaces(tagged, q.Address, earlier) {
			return []markers.Address{tagged}
		}
		return earlier
	})
	live := check.Class.Observed
	ourEstate := live.Estate != "" && slices.Contains(q.Estates, live.Estate)
	switch {
	case check.Verdict == markers.TagsRemoved && (tagrules.Of(q.Type).Overwritten || tagsAreFixed(q.Type) || w.Estate == ""):
		check.Verdict = markers.NeverTagged
	case check.Verdict == markers.MovedBound && tagsAreFixed(q.Type),
		ourEstate && w.hasInheritedTags(q.Type, private.Seen, expected.Binding):
		check.Verdict = markers.OursBound
	case ourEstate && live.Value == "" && expected.Address == "":
		check.Verdict = ownership.VerdictByBinding(live.Binding, expected.Binding)
	}
	w.logDecision("Verified ownership", diagnostics.Subject{Type: q.Type, Address: expected.Address},
		"may_update", check.OnUpdate() != markers.Reject, "may_destroy", check.OnDelete() == markers.Proceed,
		"expected_binding", expected.Binding, "live_binding", live.Binding)
	return check
}

// hasInheritedTags reports whether a resource has the tags of another instance in this state, of another type. AWS copies
// tags to members and snapshots, and format 2 tagged the accepter of a peering connection.
func (w *wrapper) hasInheritedTags(typeName string, tags map[string]string, binding string) bool {
	live := markers.Observe(tags, false)
	return live.Decoded && awstypes.Name(live.Address.Type) != awstypes.Name(typeName) && live.Binding != binding &&
		w.ownsBinding(live.Binding)
}

// protected reports whether the fence applies. It outlasts the estate setting, which may just have been forgotten.
func (w *wrapper) protected(typeName, binding string) bool {
	return (w.Estate != "" || binding != "") && !tagrules.Of(typeName).Shared
}
