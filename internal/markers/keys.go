package markers

import (
	"slices"
	"strings"
)

// The keys of the ownership tags, in addition to AddressKeys. They are case-sensitive, except in a service that ignores
// the case of keys (IAM). For such a service the caller passes foldCase.
const (
	// EstateKey names the estate that owns the resource: [a-z][a-z0-9-]{0,127}. If it is missing or empty, there is no
	// owner.
	EstateKey = "tofu-estate"
	// SlotKey identifies an instance of a block with count. Its value is a decimal without leading zeros, and is unique
	// among the block's existing resources.
	SlotKey = "tofu-slot"
	// BindingKey identifies the instance in a state that manages the resource. Its value is a lower-case ULID, which is
	// new at each create and adoption, and the state's location. BindingKey and PendingKey are extensions of this
	// provider, which other implementations ignore.
	BindingKey = "tofu-binding"
	// PendingKey is set while a create has steps left that no attribute shows.
	PendingKey = "tofu-pending"
	// ReleasedKey records that a resource was released. It is not part of a Marker: it stays when the ownership tags are
	// removed, so that the resource is not mistaken for one whose create was interrupted before tagging.
	ReleasedKey = "tofu-released"
)

// The limits of the specification. Lengths are in Unicode code points.
const (
	MaxValue   = 256                 // one tag value
	MaxParts   = 4                   // the number of tags that an address may use
	MaxAddress = MaxValue * MaxParts // an escaped address
	MaxSlot    = 1<<32 - 1           // the highest slot number
)

// AddressKeys are the keys of the parts of an escaped address, in order. An address uses as few as it needs.
var AddressKeys = [MaxParts]string{"tofu-address", "tofu-address-2", "tofu-address-3", "tofu-address-4"}

var keys = append([]string{EstateKey, SlotKey, BindingKey, PendingKey}, AddressKeys[:]...)

// Keys returns the keys of all ownership tags.
func Keys() []string { return slices.Clone(keys) }

// Tags are the tags to write to a resource.
type Tags map[string]string

// Filter selects the resources of a listing.
type Filter struct {
	// Estates are the accepted values of tofu-estate. If there are none, all resources match, including untagged ones.
	Estates []string
	// Address is the required value of tofu-address, which for a long address is its first part. Empty matches any.
	Address string
}

// Matches reports whether a resource with these tags passes the filter.
func (f Filter) Matches(tags map[string]string, foldCase bool) bool {
	estate, address := len(f.Estates) == 0, f.Address == ""
	for key, value := range tags {
		switch k, _ := markerKey(key, foldCase); k {
		case EstateKey:
			estate = estate || slices.Contains(f.Estates, value)
		case AddressKeys[0]:
			address = address || value == f.Address
		}
	}
	return estate && address
}

// IsKey reports whether key is reserved: it is the key of an ownership tag, or ReleasedKey.
func IsKey(key string, foldCase bool) bool {
	_, ok := markerKey(key, foldCase)
	return ok
}

// Strip returns a copy of tags without the reserved keys. The result is never nil.
func Strip(tags map[string]string, foldCase bool) map[string]string {
	user := make(map[string]string, len(tags))
	for key, value := range tags {
		if !IsKey(key, foldCase) {
			user[key] = value
		}
	}
	return user
}

// markerKey returns the canonical spelling of a key, and whether the key is reserved.
func markerKey(key string, foldCase bool) (string, bool) {
	if foldCase {
		key = strings.ToLower(key)
	}
	return key, key == ReleasedKey || slices.Contains(keys, key)
}
