package ownership

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

func TestAcceptsBinding(t *testing.T) {
	for name, c := range map[string]struct {
		recorded, live string
		inUse, want    bool
	}{
		"marked":                    {live: "u@here", want: true},
		"marked for another state":  {live: "u@there"},
		"of another instance":       {live: "u@here", inUse: true},
		"unchanged, not moved here": {recorded: "u@there", live: "u@there", inUse: true, want: true},
		"moved here":                {recorded: "u@there", live: "u@here", want: true},
		"moved away":                {recorded: "u@here", live: "u@there"},
		"replaced":                  {recorded: "u@here", live: "v@here"},
	} {
		if got := AcceptsBinding(location.Location{ID: "here"}, c.recorded, c.live, c.inUse); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
