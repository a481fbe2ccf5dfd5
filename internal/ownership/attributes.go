package ownership

// The attributes that the wrapper adds to each taggable type.
const (
	AddressAttribute   = "tofu_address"
	KeyAttribute       = "tofu_key"
	BindingAttribute   = "tofu_binding"
	OnDestroyAttribute = "tofu_on_destroy"
)
