package inventory

import (
	"cmp"
	"encoding/json"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// record is what a state has stored about a resource's ownership tags. Tags have no time of their own, but tags that
// differ from this record were written after it.
type record struct {
	// expected is what the state wrote or accepted last. It is zero until the first apply after mark.
	expected markers.Expectation
	wrapped  ownership.WrappedState
	// storedBinding is the binding among the resource's tags in the state, where hashicorp/aws alone keeps it.
	storedBinding string
}

// readRecord reads the private state of an instance. If it has none, or that is not readable, the attributes are used.
func (res StateResource) readRecord(private []byte, tags map[string]any) (r record) {
	r.storedBinding, _ = tags[markers.BindingKey].(string)
	address, _ := markers.Parse(res.Attribute(ownership.AddressAttribute)) // zero if there is none
	if key := res.Attribute(ownership.KeyAttribute); key != "" && !address.IsZero() {
		address, _ = address.WithKey(key)
	}
	var keys map[string][]byte
	if !res.IsNative() {
		_, r.wrapped, _ = ownership.SplitPrivate(private)
	} else if json.Unmarshal(private, &keys) == nil {
		if s, _ := ownership.DecodeNativeState(keys[ownership.NativeStateKey]); s != nil {
			r.expected = s.Expectation
			return r
		}
	}
	r.expected = r.wrapped.Expected("", address.String(), res.Attribute(ownership.BindingAttribute))
	return r
}

// Expected returns the ownership tags that the state wrote or accepted last.
func (res StateResource) Expected() markers.Expectation { return res.record.expected }

// SeenTags returns the ownership tags that the wrapper read last, or nil if the state does not record any.
func (res StateResource) SeenTags() map[string]string { return res.record.wrapped.Seen }

// RecordedEstate returns the estate that the state wrote last, or "" if it does not record one.
func (res StateResource) RecordedEstate() string { return res.record.expected.Estate }

// RecordsAddress reports whether the state wrote or accepted an address tag with this value.
func (res StateResource) RecordsAddress(value string) bool {
	return res.record.expected.Address != "" && markers.Matches(value, res.record.expected.Address) != markers.NoMatch
}

// TagAddress returns the address that the resource's tag should have. That is the instance's own, except among the
// interchangeable members of a native block without tofu_address, which are tagged with their block's indexes in any order.
func (res StateResource) TagAddress() markers.Address {
	wrote, err := markers.Parse(res.record.expected.Address)
	if err == nil && res.IsNative() && wrote.Slotted() && res.Address.Slotted() && markers.SameAddress(wrote.Block(), res.Address.Block()) &&
		res.Attribute(ownership.KeyAttribute) == "" {
		return wrote
	}
	return res.Address
}

// BindingReplacedBy reports whether the live binding has replaced the one that the state knew.
func (res StateResource) BindingReplacedBy(live string) bool {
	if res.Binding == "" {
		return res.record.wrapped.MissedTakeover(live, res.record.storedBinding)
	}
	return live != "" && !markers.SameBinding(live, res.Binding)
}

// stateBinding returns the binding that the providers expect. The attribute can lag behind private state.
func (res StateResource) stateBinding() string {
	binding := cmp.Or(res.record.expected.Binding, res.Attribute(ownership.BindingAttribute))
	return strings.TrimPrefix(binding, "unwritten:")
}
