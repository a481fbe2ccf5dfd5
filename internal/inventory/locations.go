package inventory

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Elsewhere is a resource of an estate whose binding names another state location.
type Elsewhere struct {
	ARN, Address, Location string
	// InState is set if this state has the resource too, as after a move or a copy.
	InState bool
	// Collides is set if this state has another resource at the address.
	Collides bool

	address markers.Address
}

// IsAt reports whether the resource is tagged with one of the addresses.
func (e Elsewhere) IsAt(addresses Addresses) bool { return addresses[audit.Key(e.address)] }

// BoundElsewhere returns the listed resources of the estate that are bound to other locations. all is the whole state.
func BoundElsewhere(o ownership.Owner, s *awsclient.Session, l Listing, all []StateResource) (out []Elsewhere) {
	inState, bindings := map[string]bool{}, map[string]bool{}
	for _, res := range all {
		_, name := res.Session(s)
		inState[Key(name)] = true
	}
	for name, tags := range l.Tags {
		if a, _ := arn.Parse(name); inState[Key(a)] {
			bindings[BindingID(markers.Observe(tags, a.Service == "iam").Binding)] = true
		}
	}
	addresses, copies := AddressesOf(all), tagrules.Copies(l.Tags)
	for _, name := range slices.Sorted(maps.Keys(l.Tags)) {
		a, _ := arn.Parse(name)
		live := markers.Observe(l.Tags[name], a.Service == "iam")
		location, own := markers.BindingLocation(live.Binding), inState[Key(a)]
		switch {
		case live.Estate != o.Estate, location == "", o.IsHere(live.Binding), copies[name]:
		case strings.HasPrefix(location, "test/"): // the state of a test ends with it
		case !own && bindings[BindingID(live.Binding)]: // a replica, or a second ARN, of a resource in the state
		default:
			collides := !own && live.Decoded && addresses[audit.Key(live.Address)]
			out = append(out, Elsewhere{name, live.Address.String(), location, own, collides, live.Address})
		}
	}
	return out
}

// InOtherAccounts reports whether the ARNs in a state name accounts, and no resource's session is of its account.
func InOtherAccounts(s *awsclient.Session, all []StateResource) bool {
	isReached := func(res StateResource) bool { return res.ARN.AccountID != "" && !res.InOtherAccount(s) }
	return len(Accounts(all)) > 0 && !slices.ContainsFunc(all, isReached)
}

// InOtherAccount reports whether the resource's ARN names another account than that of its session.
func (res StateResource) InOtherAccount(s *awsclient.Session) bool {
	s = cmp.Or(res.Access.Session, s)
	return s.Account != "" && res.ARN.AccountID != "" && res.ARN.AccountID != s.Account
}

// Accounts returns the sorted accounts that the ARNs in a state name.
func Accounts(all []StateResource) []string {
	accounts := map[string]bool{}
	for _, res := range all {
		accounts[res.ARN.AccountID] = true
	}
	delete(accounts, "")
	return slices.Sorted(maps.Keys(accounts))
}
