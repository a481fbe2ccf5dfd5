package addressing

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Matches are the instances that a request may be for. Equal requests share them, so callers must not modify the slices.
type Matches struct {
	Instances []*Instance
	Addresses []markers.Address
	// Blocks has the first of the instances of each resource block.
	Blocks []*Instance
	// Memo is for what callers derive from the instances.
	Memo memo.Cache

	names        map[string]bool
	standsForAll bool
}

func newMatches(instances []*Instance) *Matches {
	m, blocks := &Matches{Instances: slices.Clip(instances), names: map[string]bool{}}, map[string]bool{}
	for _, c := range instances {
		m.Addresses, m.names[c.name] = append(m.Addresses, c.Address), true
		m.standsForAll = m.standsForAll || c.IsPlaceholder()
		if block := configuration.BlockOf(c.Address); !blocks[block] {
			blocks[block], m.Blocks = true, append(m.Blocks, c)
		}
	}
	m.Addresses = slices.Clip(m.Addresses)
	return m
}

// First reports whether this is the first call with the key.
func (m *Matches) First(key string) bool {
	first := false
	memo.Value(&m.Memo, "first "+key, func() bool {
		first = true
		return true
	})
	return first
}

// mayInclude reports whether an instance of another evaluation may be one of the matches.
func (m *Matches) mayInclude(c *Instance) bool { return m.standsForAll || m.names[c.name] }
