package ownership

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// This file answers, for both providers and all commands, whether a resource belongs to this state. check.go compares
// a resource with what a state has recorded about it.

// IsHere reports whether a binding names the location of this state.
func IsHere(l location.Location, binding string) bool { return l.Is(markers.BindingLocation(binding)) }

// MayAdopt reports whether a create may adopt a resource with this binding without being asked to: no state manages it,
// or the one at this location did before it was lost. A test never adopts a resource that predates it.
func MayAdopt(l location.Location, binding string) bool {
	if binding == "" {
		return !l.MayBeTest()
	}
	return !l.UnknownCommand && IsHere(l, binding)
}

// IsFromThisTest reports whether this run of the test command wrote a binding. A test has a state for each module that
// it applies. They share one location, and their resources are unrelated.
func IsFromThisTest(l location.Location, binding string) bool {
	return l.Test && markers.BindingLocation(binding) == l.ID
}

// Owner is the state that a command acts for.
type Owner struct {
	Estate   string
	Location location.Location
	// Anywhere includes the resources that are bound to another location, as after the state has moved.
	Anywhere bool
}

// IsHere reports whether a binding names the location of this state.
func (o Owner) IsHere(binding string) bool { return IsHere(o.Location, binding) }

// IsElsewhere reports whether a binding excludes its resource, because it names another location. A binding in format 1
// names none.
func (o Owner) IsElsewhere(binding string) bool {
	return markers.BindingLocation(binding) != "" && !o.IsHere(binding) && !o.Anywhere
}

// OtherOwner is the owner that a resource's tags name instead of this one. Exactly one field is set.
type OtherOwner struct{ Estate, Location string }

// Check returns nil unless the tags name another owner. aliases are further names of the estate, such as previous ones.
func (o Owner) Check(tags map[string]string, aliases ...string) *OtherOwner {
	switch live := markers.Observe(tags, false); {
	case live.Estate == "":
	case live.Estate != o.Estate && !slices.Contains(aliases, live.Estate):
		return &OtherOwner{Estate: live.Estate}
	case o.IsElsewhere(live.Binding):
		return &OtherOwner{Location: markers.BindingLocation(live.Binding)}
	}
	return nil
}
