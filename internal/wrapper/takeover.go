package wrapper

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file fences a state that has no bindings, as is the case from the setup or mark command until the next apply.

// isTakenOver reports whether another state has adopted the resource of an instance that has no binding. An import
// has seen the live binding: in private state or, without the wrapper, among the tags of the stored value.
func (w *wrapper) isTakenOver(private ownership.WrappedState, stored tfvalue.Object, live string) bool {
	return w.Estate != "" && private.MissedTakeover(live, stored.OwnershipTags()[markers.BindingKey]) && !w.ownsBinding(live)
}

// recordSeen stores the live ownership tags in private state. After a takeover it also stores LostBinding, so that the
// instance stays fenced once a refresh has been saved.
func (w *wrapper) recordSeen(
	typeName string, stored, added tfvalue.Object, private *ownership.WrappedState, tags map[string]string,
) {
	if private.Binding == "" && added.GetString(ownership.BindingAttribute) == "" && !tagrules.Of(typeName).Shared {
		live := markers.Observe(tags, false)
		if slices.Contains(w.Estates(), live.Estate) && w.isTakenOver(*private, stored, live.Binding) {
			address := firstAddress(w.state().AddressOf(typeName, stored), live.Address)
			private.Estate, private.Address, private.Binding = live.Estate, address.String(), ownership.LostBinding
		}
	}
	private.Seen = tags
}
