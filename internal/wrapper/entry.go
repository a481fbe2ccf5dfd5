package wrapper

import (
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// StateEntry returns the value and private state with which a state manages a taggable resource under its live binding.
// config includes the wrapper's arguments. address is the one in the resource's tags, or zero.
func StateEntry(
	typeName string, live *discovery.Resource, config upstream.Object, address markers.Address,
) (value upstream.Object, private []byte) {
	value, added := maps.Clone(live.State), extractAdded(maps.Clone(config))
	for _, name := range added.UnknownAttributes() {
		added[name] = upstream.Null
	}
	state := ownership.WrappedState{Seen: value.StripTags(config)}
	if live.Binding() != "" && !tagrules.Of(typeName).Shared {
		state.Estate, state.Address, state.Binding = live.Tags[markers.EstateKey], address.String(), live.Binding()
	}
	added[ownership.BindingAttribute] = upstream.EncodeString(state.Binding)
	if upstream.IsNull(added[ownership.AddressAttribute]) {
		added[ownership.AddressAttribute] = upstream.EncodeString(state.Address)
	}
	value.Merge(added)
	return value, state.Join(live.Private)
}
