package wrapper

import (
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// StateEntry returns the value and private state with which a state manages a taggable resource under its live binding.
// config includes the wrapper's arguments. address is the one in the resource's tags, or zero.
func StateEntry(
	typeName string, live *discovery.Resource, config tfvalue.Object, address markers.Address,
) (value tfvalue.Object, private []byte) {
	value, added := maps.Clone(live.State), extractAdded(maps.Clone(config))
	for _, name := range added.UnknownAttributes() {
		added[name] = tfvalue.Null
	}
	state := ownership.WrappedState{Seen: value.StripTags(config)}
	if live.Binding() != "" && !tagrules.Of(typeName).Shared {
		state.Estate, state.Address, state.Binding = live.Tags[markers.EstateKey], address.String(), live.Binding()
	}
	added[ownership.BindingAttribute] = tfvalue.EncodeString(state.Binding)
	if tfvalue.IsNull(added[ownership.AddressAttribute]) {
		added[ownership.AddressAttribute] = tfvalue.EncodeString(state.Address)
	}
	value.Merge(added)
	return value, state.Join(live.Private)
}
