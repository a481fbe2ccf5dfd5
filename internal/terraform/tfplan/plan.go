// Package tfplan reads saved plans: a plan file directly, or the output of `show -json`.
package tfplan

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Plan is what a saved plan says about managed resources.
type Plan struct {
	Variables map[string]cty.Value
	// Changes has the current objects of all instances, including those that do not change.
	Changes []Change
	// PriorState returns the state with the moves applied. In a plan from ParseJSON it has no private state.
	PriorState func() (*tfstate.State, error)
	// Snapshot contains the configuration files. It is nil in a plan from ParseJSON.
	Snapshot fs.FS
}

// Change is what a plan does to a resource instance. ParseJSON sets only the address, the action and After.
type Change struct {
	Address markers.Address
	// PreviousAddress is the address in the stored state, before moves.
	PreviousAddress string
	// Provider is the provider configuration, as a state names it.
	Provider string
	// Create is set for a create and for a replacement, Replace only for the latter.
	Create, Replace bool
	// Removed is set if the plan destroys or forgets the instance.
	Unchanged, Removed, Imported bool
	// Forgotten is set if a removal leaves the resource alone.
	Forgotten bool
	// Before is the prior value of an update or a replacement, in the encoding of After.
	Before []byte
	// Replacing are the top-level attributes that force a replacement.
	Replacing []string
	// After is the planned value in the plugin protocol's MessagePack, with unknown values. It is nil if Removed is set.
	// In a plan from ParseJSON, attributes of dynamic type lack their type.
	After []byte
	// Private is the planned private state.
	Private   []byte
	Sensitive []cty.Path
}

// ErrNoPlan means that a plan file is missing or empty, as after a plan that failed early.
var ErrNoPlan = errors.New("there is no plan")

// UnusableError is a plan that is encrypted, damaged or from a newer CLI.
type UnusableError struct{ Err error }

func (e *UnusableError) Error() string { return e.Err.Error() }

func (e *UnusableError) Unwrap() error { return e.Err }

func unusable(err error) error {
	if err == nil {
		return nil
	}
	return &UnusableError{err}
}

// unknownAction is the error for an action of a newer CLI, which could do anything.
func unknownAction(action any, address string) error {
	return fmt.Errorf("the plan has the action %v for %s, which this version does not know", action, address)
}
