package configuration

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
)

// HasCreateProvisioner reports whether creating an instance of the resource runs a provisioner.
func (r *Resource) HasCreateProvisioner() bool {
	isDestroy := func(e hcl.Expression) bool { return hcl.ExprAsKeyword(unquoted(e)) == "destroy" }
	for _, body := range slices.Backward(r.bodies) { // an override's provisioners replace all others
		if content, _, _ := body.PartialContent(blocksOf("provisioner")); len(content.Blocks) > 0 {
			return slices.ContainsFunc(content.Blocks, func(b *hcl.Block) bool {
				return !slices.ContainsFunc(bodies{b.Body}.attributes("when"), isDestroy)
			})
		}
	}
	return false
}
