// Package offline gives commands that evaluate a configuration without a CLI the native provider's functions and types.
package offline

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
)

// Types returns the taggable resource types.
func Types() declarations.Types {
	native := map[string]bool{}
	for _, t := range provider.Types() {
		native[t.Name()] = t.Tagged()
	}
	return declarations.Types{Native: native}
}
