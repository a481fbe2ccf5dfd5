package configuration

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// Mentions reports whether a resource block or a removed block is for the address of a managed resource. It evaluates
// nothing, and so disregards instance keys.
func (t *Tree) Mentions(a markers.Address) bool {
	steps := addrs.Steps(addrs.Managed, a)
	_, resource := t.Root.find(steps)
	_, isRemoved := t.forgets(steps)
	return resource != nil || isRemoved
}
