package configuration

import (
	"errors"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// The arguments with which a resource block declares its address.
const (
	AddressArgument = "tofu_address"
	KeyArgument     = "tofu_key"
)

// DeclaredAddress is the address that a resource instance declares for its ownership tags.
type DeclaredAddress struct {
	Address markers.Address
	// At is the argument that declares it, or nil.
	At *hcl.Attribute
	// Unknown is the unknown value that the address depends on, or cty.NilVal.
	Unknown cty.Value
	// Problem is why the declaration is invalid.
	Problem error
}

// ErrNoAddress is the Problem of a block without tofu_address.
var ErrNoAddress = errors.New("tofu_address is not set")

// IsKnown reports whether the declaration is known: it has either an Address or a Problem.
func (s DeclaredAddress) IsKnown() bool { return s.Unknown == cty.NilVal }

// DeclaredAddress evaluates the tofu_address and tofu_key of an instance.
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
	if text, ok := s.read(r, key.Expr); ok { // a null key is the same as none
		s.Address, s.Problem = s.Address.WithKey(text)
	}
	return s
}

// AddressIn evaluates an expression in the argument at as the instance's address.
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

// read evaluates an expression as the provider would receive it. It returns false unless the result is a known string.
func (s *DeclaredAddress) read(r ResourceInstance, expr hcl.Expression) (string, bool) {
	value, ok := r.Module.Value(expr, r.Repetition)
	plain, _ := value.Unmark()
	text, err := convert.Convert(plain, cty.String)
	switch {
	case !ok:
		s.Problem = errors.New("it cannot be evaluated")
	case err != nil:
		s.Problem = errors.New("it is not a string")
	case !text.IsKnown():
		s.Unknown = value
	case !text.IsNull():
		return text.AsString(), true
	}
	return "", false
}

// Misnamed finds blocks that were renamed and still declare their old address. It maps each escaped declared address that
// no instance actually has to an instance that declares it.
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
