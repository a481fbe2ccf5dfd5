package configuration

import (
	"errors"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// The arguments by which a block says its address.
const (
	AddressArgument = "tofu_address"
	KeyArgument     = "tofu_key"
)

// DeclaredAddress is what an instance says of its own address.
type DeclaredAddress struct {
	Address markers.Address
	// At is the argument that says it; nil where none does.
	At *hcl.Attribute
	// Open is the value that is not known; cty.NilVal where all is.
	Open cty.Value
	// Problem is why it is no address.
	Problem error
}

// ErrNoAddress is the problem of a block without the argument.
var ErrNoAddress = errors.New("it is not there")

// IsKnown tells whether the whole address is known, or why it is none.
func (s DeclaredAddress) IsKnown() bool { return s.Open == cty.NilVal }

// DeclaredAddress is what an instance says of its own address by tofu_address and tofu_key.
func (r ResourceInstance) DeclaredAddress() DeclaredAddress {
	at, key := r.Resource.Args[AddressArgument], r.Resource.Args[KeyArgument]
	if at == nil {
		return DeclaredAddress{Problem: ErrNoAddress}
	}
	s := r.AddressIn(at, at.Expr)
	if key == nil || !s.IsKnown() || s.Problem != nil {
		return s
	}
	s.At = key
	if text, ok := s.read(r, key.Expr); ok { // null is no key
		s.Address, s.Problem = s.Address.WithKey(text)
	}
	return s
}

// AddressIn is what an expression in an argument says of the instance's address.
func (r ResourceInstance) AddressIn(at *hcl.Attribute, expr hcl.Expression) DeclaredAddress {
	s := DeclaredAddress{At: at}
	if text, ok := s.read(r, expr); ok {
		s.Address, s.Problem = markers.Parse(text)
	} else if s.IsKnown() && s.Problem == nil {
		s.Problem = errors.New("it is null")
	}
	return s
}

// AddressInTags returns the address in the final value of a tags argument, or false if that has no known ownership tags.
func (r ResourceInstance) AddressInTags(at *hcl.Attribute) (DeclaredAddress, bool) {
	value, _ := r.Module.Value(at.Expr, r.Repetition)
	value, _ = value.UnmarkDeep()
	value, err := convert.Convert(value, cty.Map(cty.String))
	if err != nil || !value.IsKnown() || value.IsNull() {
		return DeclaredAddress{}, false
	}
	tags := map[string]string{}
	for key, v := range value.AsValueMap() {
		if !v.IsKnown() && markers.IsKey(key, false) {
			return DeclaredAddress{}, false
		}
		if v.IsKnown() && !v.IsNull() {
			tags[key] = v.AsString()
		}
	}
	observed := markers.Observe(tags, false)
	s := DeclaredAddress{At: at, Address: observed.Address}
	if !observed.Decoded {
		s.Problem = errors.New("the ownership tags are malformed")
	}
	return s, observed.Status != markers.StatusUntagged
}

// read evaluates an expression as the provider reads it; false where it is no text, or not known.
func (s *DeclaredAddress) read(r ResourceInstance, expr hcl.Expression) (string, bool) {
	value, ok := r.Module.Value(expr, r.Repetition)
	plain, _ := value.Unmark()
	text, err := convert.Convert(plain, cty.String)
	switch {
	case !ok:
		s.Problem = errors.New("it has no value")
	case err != nil:
		s.Problem = errors.New("it is no text")
	case !text.IsKnown():
		s.Open = value
	case !text.IsNull():
		return text.AsString(), true
	}
	return "", false
}

// Misnamed are the addresses that instances say of themselves, and that are no instance's own, each in its escaped form with the address of one
// that says it: blocks that were renamed, and still say their old address.
func (e *Evaluation) Misnamed() map[string]markers.Address {
	out, all := map[string]markers.Address{}, e.List().Instances
	for _, r := range all {
		if s := r.DeclaredAddress(); r.Mode == addrs.Managed && s.IsKnown() && s.Problem == nil {
			out[s.Address.Escaped()] = r.Address
		}
	}
	for _, r := range all {
		if r.Mode == addrs.Managed {
			delete(out, r.Address.Escaped())
		}
	}
	return out
}
