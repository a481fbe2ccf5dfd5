package wrapper

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// providerArguments are added to the provider block.
var providerArguments = []*tfplugin5.Schema_Attribute{
	optional(ownership.EstateArgument,
		"The estate that owns this provider's resources. Without it, the provider behaves like hashicorp/aws."),
	optionalSet(ownership.PreviousEstatesArgument,
		"Earlier names of the estate. Resources tagged with one belong to this estate, and are retagged."),
	optional(ownership.OnExistingArgument, `What a create does if a resource is tagged with its address: `+
		`"adopt" adopts it, even from another state; "error" fails; "create" creates another.`),
	optionalSet(ownership.ExcludeTypesArgument, "Resource types that get no ownership tags."),
	optionalSet(ownership.ExcludeAddressesArgument,
		"Addresses of resources and modules that get no ownership tags, written as for -target."),
}

// resourceArguments are added to each taggable resource type.
var resourceArguments = []*tfplugin5.Schema_Attribute{
	{
		Name: ownership.AddressAttribute, Type: []byte(`"string"`), Optional: true, Computed: true,
		Description: "The block's own address. It is inferred; set it if several instances have identical arguments.",
	},
	optional(ownership.KeyAttribute, "The instance key for tofu_address: each.key or count.index."),
	{
		Name: ownership.BindingAttribute, Type: []byte(`"string"`), Computed: true,
		Description: "Identifies the state and instance that manage the resource.",
	},
	optional(ownership.OnExistingArgument,
		"Overrides the provider's on_existing. By default a resource is adopted unless another state manages it."),
	optional(ownership.OnDestroyAttribute, `What a destroy does: "delete" the resource, `+
		`"release" it without its ownership tags, "keep" it with them, or "refuse".`),
}

// extractAdded removes the wrapper's attributes from a resource value and returns them. Missing ones are null.
func extractAdded(value tfvalue.Object) tfvalue.Object {
	added := upstream.EmptyConfig(&tfplugin5.Schema_Block{Attributes: resourceArguments})
	added.Merge(upstream.Extract(value, resourceArguments))
	return added
}

func optional(name, about string) *tfplugin5.Schema_Attribute {
	return &tfplugin5.Schema_Attribute{Name: name, Type: []byte(`"string"`), Optional: true, Description: about}
}

func optionalSet(name, about string) *tfplugin5.Schema_Attribute {
	return &tfplugin5.Schema_Attribute{Name: name, Type: []byte(`["set","string"]`), Optional: true, Description: about}
}
