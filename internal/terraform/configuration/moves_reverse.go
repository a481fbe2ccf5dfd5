package configuration

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// maxEarlierAddresses bounds the search through moves that form a cycle, which the CLI rejects.
const maxEarlierAddresses = 64

// MovedFrom returns the reverse of Moved, for a state that is lost: a function that gives the addresses from which moved
// blocks and implied moves lead to a managed resource instance, the latest first. It is safe for concurrent use.
func (t *Tree) MovedFrom() func(markers.Address) []markers.Address {
	explicit := t.Root.statements()
	byDestination := map[string][]*statement{}
	for _, s := range slices.Concat(explicit, t.implied(explicit)) {
		key := withoutKeys(s.to)
		byDestination[key] = append(byDestination[key], s)
	}
	origins := func(address []addrs.Step) (out [][]addrs.Step) {
		for depth := range address {
			for _, s := range byDestination[withoutKeys(address[:depth+1])] {
				from, ok := (&statement{module: s.module, from: s.to, to: s.from}).apply(address)
				// If another moved block applies to the origin too, a state might have followed that one.
				if ok && !slices.ContainsFunc(explicit, func(other *statement) bool { return divertsFrom(other, s, from) }) {
					out = append(out, from)
				}
			}
		}
		return out
	}
	return func(a markers.Address) (earlier []markers.Address) {
		queue := [][]addrs.Step{addrs.Steps(addrs.Managed, a)}
		seen := map[string]bool{addrs.Format(queue[0]): true}
		for n := 0; n < len(queue) && n < maxEarlierAddresses; n++ {
			for _, from := range origins(queue[n]) {
				if name := addrs.Format(from); !seen[name] {
					_, address := addrs.FromSteps(from)
					seen[name], queue, earlier = true, append(queue, from), append(earlier, address)
				}
			}
		}
		return earlier
	}
}

// divertsFrom reports whether another statement moves the same part of an address as s does. Moves at different depths,
// such as that of a module and one inside it, both apply.
func divertsFrom(other, s *statement, address []addrs.Step) bool {
	return other != s && len(other.from) >= len(s.from) && len(other.module.Path) <= len(s.module.Path) &&
		addrs.HasPrefix(address, other.from)
}

func withoutKeys(steps []addrs.Step) string {
	var b strings.Builder
	for _, s := range steps {
		b.WriteString(s.Name + " ")
	}
	return b.String()
}
