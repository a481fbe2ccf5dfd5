package configuration

import (
	"os"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// MayEncrypt reports whether OpenTofu has encryption settings, in the root module or in TF_ENCRYPTION.
func (t *Tree) MayEncrypt() bool {
	if t.tool != tfcli.OpenTofu {
		return false
	}
	for _, file := range t.Root.files {
		content, _, _ := file.PartialContent(blocksOf("terraform")) // Load has reported any errors
		for _, block := range content.Blocks {
			if inner, _, _ := block.Body.PartialContent(blocksOf("encryption")); len(inner.Blocks) > 0 {
				return true
			}
		}
	}
	return os.Getenv("TF_ENCRYPTION") != ""
}
