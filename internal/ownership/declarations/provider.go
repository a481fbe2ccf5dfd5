package declarations

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// ProviderSource is the source address of this provider, without the host that it is installed from.
const ProviderSource = "tofu-estate/estate"

// LocalName returns a module's local name for this provider. If the module does not require it, the name is an unused one.
func LocalName(m *configuration.Module) (name string, declared bool) {
	for name, source := range m.Providers {
		if strings.HasSuffix("/"+source, "/"+ProviderSource) {
			return name, true
		}
	}
	if m.Providers["estate"] != "" { // another provider has that name
		return "tofu-estate", false
	}
	return "estate", false
}
