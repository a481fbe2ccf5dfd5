package engine

import (
	"errors"
	"fmt"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file reads and writes the attributes tofu_address and tofu_key.

// resolve joins tofu_address and tofu_key. An error is an attributeError.
func (r *managedResource) resolve(whole attrMap) (a markers.Address, err error) {
	for _, name := range []string{attrAddress, attrKey} {
		if !whole[name].IsKnown() {
			return a, &attributeError{name, errNotKnown}
		}
	}
	if whole[attrAddress].IsNull() {
		return a, nil
	}
	if a, err = markers.Parse(text(whole[attrAddress])); err != nil {
		return a, &attributeError{attrAddress, err}
	}
	if a.Type != r.fullName() {
		return a, &attributeError{attrAddress,
			fmt.Errorf("it names the type %s, and this block is of the type %s", a.Type, r.fullName())}
	}
	if whole[attrKey].IsNull() {
		return a, nil
	}
	if a, err = a.WithKey(text(whole[attrKey])); err != nil {
		return a, &attributeError{attrKey, err}
	}
	return a, nil
}

// knownAddress is resolve with a diagnostic for an invalid or unknown address.
func (r *managedResource) knownAddress(whole attrMap, about diagnostics.Subject) (markers.Address, diag.Diagnostic) {
	a, err := r.resolve(whole)
	if err != nil {
		return a, badAttribute(about, err)
	}
	return a, nil
}

// attributeError is an error of one attribute.
type attributeError struct {
	name string
	err  error
}

// errNotKnown means that an attribute's value is not known until apply.
var errNotKnown = errors.New("it is known only after apply")

func (e *attributeError) Error() string { return e.name + ": " + e.err.Error() }
func (e *attributeError) Unwrap() error { return e.err }

// stateAddress returns the address in a state, or "".
func (r *managedResource) stateAddress(whole attrMap) string {
	base := text(whole[attrAddress])
	a, err := markers.Parse(base)
	if err != nil {
		return base
	}
	if key := text(whole[attrKey]); key != "" {
		if keyed, err := a.WithKey(key); err == nil {
			a = keyed
		}
	}
	return a.String()
}

// addressIn returns the address in a state or a plan, or the zero address.
func (r *managedResource) addressIn(whole attrMap) markers.Address {
	a, _ := markers.Parse(r.stateAddress(whole))
	return a
}

// planAddress puts an inferred address into a plan. If the block sets tofu_key, that must be its instance key.
func (r *managedResource) planAddress(plan attrMap, a markers.Address, about diagnostics.Subject) diag.Diagnostic {
	switch key := plan[attrKey]; {
	case key.IsNull():
		plan[attrAddress] = str(a.String())
	case !key.IsKnown():
		return badAttribute(about, &attributeError{attrKey, errNotKnown})
	case text(key) == a.Index.Text():
		plan[attrAddress] = str(a.Block().String())
	default:
		return badAttribute(about, &attributeError{attrKey, errors.New("without tofu_address, it must be the key of the instance")})
	}
	return nil
}
