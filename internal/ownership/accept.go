package ownership

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// AcceptsBinding reports whether the wrapper's refresh may record a live binding as the instance's own, because the mark
// command could have written it for this state. The commands use it to predict that refresh.
//
// An instance with a recorded binding accepts only that one, also after it was moved to this location. An instance
// without one accepts any binding of this location, unless inUse is set: the tags are those of another instance in the state.
func AcceptsBinding(l location.Location, recorded, live string, inUse bool) bool {
	if recorded == "" {
		return IsHere(l, live) && !inUse
	}
	return live == recorded || markers.SameBinding(live, recorded) && IsHere(l, live)
}
