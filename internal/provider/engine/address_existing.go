package engine

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file works out the address that a resource in the state must be tagged with. Usually its block sets tofu_address, or
// the address is that of its instance. Under ignore_changes the CLI sends the state's tofu_address in place of the block's,
// so the engine evaluates the block itself.

// setAddress sets the address for the tags, and plans tofu_address.
func (u *updatePlan) setAddress() (d diag.Diagnostic) {
	isSet := !u.config[attrAddress].IsNull()
	if isSet && !u.walk.ignoresAddresses(u.fullName()) {
		u.address, d = u.knownAddress(u.plan, u.about)
		return d
	}
	if u.walk.Locator == nil || u.walk.ReadOnly || u.walk.Location.Test {
		u.address = u.previousAddress()
	} else if d = u.inferAddress(); d != nil {
		return d
	}
	if u.address.IsZero() { // nothing will be applied, or a test has imported an untagged resource
		u.address = markers.Address{Type: u.fullName(), Name: "imported"}
	}
	if _, err := markers.Parse(u.address.String()); err != nil {
		return Report(diagnostics.AddressUnfitForTag(u.about, u.address, err))
	}
	if u.about.Address = u.address.String(); isSet {
		return nil
	}
	if u.plan[attrAddress] = u.prior[attrAddress]; u.stateAddress(u.plan) == u.address.String() {
		return nil
	}
	if u.ignoresAddress() { // tofu_key is the state's, and must stay
		u.plan[attrAddress] = str(u.address.String())
		return nil
	}
	return u.planAddress(u.plan, u.address, u.about)
}

// knownInstance returns the address of the instance, or the zero address if that is not known.
func (u *updatePlan) knownInstance() markers.Address {
	if u.instance.IsZero() {
		return u.instanceOf(u.prior)
	}
	return u.instance
}

func (u *updatePlan) ignoresAddress() bool {
	return !u.instance.IsZero() && addressing.IgnoresAddress(u.walk.Locator.Block(u.instance))
}

// previousAddress returns the address that the state wrote, or else the one that the refresh has read, or the zero address.
func (h *stateInstance) previousAddress() markers.Address {
	if h.private != nil && h.private.Address != "" {
		a, _ := markers.Parse(h.private.Address)
		return a
	}
	return h.addressIn(h.prior)
}

func (u *updatePlan) inferAddress() (d diag.Diagnostic) {
	candidates := u.findInstance()
	if !u.config[attrAddress].IsNull() && !u.ignoresAddress() {
		u.address, d = u.knownAddress(u.plan, u.about)
		return d
	}
	if err := u.walk.Locator.Err(); err != nil && u.previousAddress().IsZero() {
		return Report(diagnostics.AddressNotInferred(u.about, err))
	} else if err != nil {
		u.address = u.previousAddress()
		return nil
	}
	if u.instance.IsZero() {
		return Report(diagnostics.MissingAddress(u.about, candidates))
	}
	switch written, isKnown := u.walk.Locator.Written(u.instance); {
	case !written.IsZero():
		u.address = written
	case !isKnown && u.ignoresAddress() && !u.previousAddress().IsZero():
		u.address = u.previousAddress()
	case u.walk.stored() == nil, !u.config[attrKey].IsNull(): // findInstance has preferred the previous address, or the key decides
		u.address = u.instance
	default:
		u.address = u.walk.memberAddress(u.instance)
	}
	return nil
}

// findInstance sets the address of the instance. If neither the state nor an import block shows it, the request is compared
// with the configuration. If several instances fit, findInstance returns them.
func (u *updatePlan) findInstance() []markers.Address {
	if u.instance = u.instanceOf(u.prior); !u.instance.IsZero() {
		return nil
	}
	var candidates []markers.Address
	previous := u.previousAddress()
	earlier := append([]markers.Address{previous}, u.walk.declaration(previous).MovedTo)
	for _, c := range u.walk.Locator.Match(addrs.Managed, u.fullName(), u.object(u.config), true) {
		if at := slices.IndexFunc(earlier, c.Covers); at >= 0 && u.walk.stored().at(earlier[at].String()) == nil {
			u.instance = c.AddressOr(earlier[at])
			return nil
		}
		if u.walk.stored().at(c.Name()) == nil {
			candidates = append(candidates, c.AddressOr(markers.Address{}))
		}
	}
	if len(candidates) == 1 {
		u.instance = candidates[0]
	}
	return slices.DeleteFunc(candidates, markers.Address.IsZero)
}

// plannedAddressKey is the key of plannedAddress in private state. The CLI passes it from the plan of an update to its apply, and
// to the second plan of a replacement. No state stores it.
const plannedAddressKey = "planned_address"

// plannedAddress is what the plan of an update has worked out. Instance may be "".
type plannedAddress struct{ Instance, Tag string }

func writePlannedAddress(ctx context.Context, private privateWriter, p *plannedAddress) diag.Diagnostics {
	var data []byte // which removes the key
	if p != nil {
		data, _ = json.Marshal(p) // strings always encode
	}
	return private.SetKey(ctx, plannedAddressKey, data)
}

// readPlannedAddress returns the zero value if the plan has left the address in tofu_address.
func readPlannedAddress(ctx context.Context, private privateReader) (p plannedAddress) {
	data, _ := private.GetKey(ctx, plannedAddressKey) // the key is valid
	_ = json.Unmarshal(data, &p)
	return p
}
