package acceptance

import (
	"context"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// Keys of the markers that the assertions look at. They are written out here, and not taken from the provider, so
// that a change of the contract fails a test.
const (
	TagEstate  = "tofu-estate"
	TagAddress = "tofu-address"
	TagBinding = "tofu-binding"
)

// AWS are raw clients of one account.
type AWS struct {
	*sandbox.Clients
	// Regions are where objects are looked for. A region costs the emulator a second the first time it is asked
	// for, so that tests add those that they use.
	Regions []string
}

// Estate returns the objects that carry the estate's marker.
func (a *AWS) Estate(ctx context.Context, estate string) ([]Object, error) {
	all, err := a.Objects(ctx)
	return slices.DeleteFunc(all, func(o Object) bool { return o.Tags[TagEstate] != estate }), err
}

// MustEstate returns the estate's objects and fails t where AWS cannot be asked.
func (a *AWS) MustEstate(t testing.TB, estate string) []Object {
	t.Helper()
	objects, err := a.Estate(t.Context(), estate)
	if err != nil {
		t.Fatalf("listing the estate %s: %v", estate, err)
	}
	return objects
}

// MustHold fails t unless the estate has exactly n objects of the type.
func (a *AWS) MustHold(t testing.TB, estate, resourceType string, n int) []Object {
	t.Helper()
	objects := slices.DeleteFunc(a.MustEstate(t, estate), func(o Object) bool { return o.Type != resourceType })
	if len(objects) != n {
		t.Fatalf("the estate %s has %d objects of %s, want %d: %v", estate, len(objects), resourceType, n, objects)
	}
	return objects
}
