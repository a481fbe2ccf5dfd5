package wrapper

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// parseAddress returns the address that tofu_address and tofu_key set; zero if it is unset or unknown.
func parseAddress(typeName string, added tfvalue.Object) (markers.Address, error) {
	value := added.GetString(ownership.AddressAttribute)
	if value == "" {
		return markers.Address{}, nil
	}
	a, err := markers.Parse(value)
	if err != nil {
		return a, err
	}
	if a.Type != typeName {
		return a, fmt.Errorf("it names the type %s", a.Type)
	}
	if key := added.GetString(ownership.KeyAttribute); key != "" {
		return a.WithKey(key)
	}
	return a, nil
}

// configuredAddress is parseAddress as a string, and "" for an invalid address.
func configuredAddress(typeName string, added tfvalue.Object) string {
	if a, err := parseAddress(typeName, added); err == nil && !a.IsZero() {
		return a.String()
	}
	return ""
}

// tagAddress returns an address that was not written in its block if it may go into a tag, and else the zero address.
func (w *wrapper) tagAddress(a markers.Address) markers.Address {
	if _, err := markers.Parse(a.String()); err != nil || !w.FindAddresses || w.location.Test {
		return markers.Address{}
	}
	return a
}

// currentAddress returns the instance's address after moves, as the state has it. It is inferred only for an import
// block, or if the state cannot be read.
func (p *planRequest) currentAddress() markers.Address {
	typeName := p.in.TypeName
	if exact := p.state().AddressOf(typeName, p.prior); !exact.IsZero() {
		return exact
	}
	previous, _ := markers.Parse(p.subject().Address) // zero if there is none
	if previous = firstAddress(p.written, previous, markers.Observe(p.private.Seen, false).Address); previous.IsZero() {
		return addressing.Only(p.locator.Match(addrs.Managed, typeName, p.config, true))
	}
	return p.locator.AfterMoves(typeName, p.config, previous)
}

// warnOfMissingAddress warns, once in a command, of a new resource that needs the mark command for its address tag.
func (a *applyRequest) warnOfMissingAddress(c *createRequest) *diagnostics.Diagnostic {
	if a.private.Binding == "" || !a.address.IsZero() || !a.FindAddresses || a.location.Test || tagsAreFixed(c.typeName) {
		return nil
	}
	unfitForTag := c.isLocated() && a.tagAddress(c.addresses()[0]).IsZero()
	if unfitForTag || !a.facts.once("address tags") {
		return nil
	}
	return diagnostics.AddressTagsMissing(a.about, a.Estate)
}

// possibleAddresses returns the instance's address, or else those of all instances that it may be.
func (p *planRequest) possibleAddresses(address markers.Address) []markers.Address {
	if !address.IsZero() {
		return []markers.Address{address}
	}
	var out []markers.Address
	for _, instance := range p.locator.Match(addrs.Managed, p.in.TypeName, p.config, true) {
		out = append(out, instance.Address)
	}
	return out
}

func firstAddress(all ...markers.Address) markers.Address {
	for _, a := range all {
		if !a.IsZero() {
			return a
		}
	}
	return markers.Address{}
}
