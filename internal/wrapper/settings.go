package wrapper

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// readSettings validates and combines the added provider arguments and the environment.
func readSettings(added upstream.Object, getenv func(string) string) (ownership.Settings, []*diagnostics.Diagnostic) {
	settings, errs := ownership.ReadSettings(ownership.Arguments{
		Estate:           new(added.GetString(ownership.EstateArgument)),
		EstateUnknown:    upstream.IsUnknown(added[ownership.EstateArgument]),
		PreviousEstates:  upstream.AsStrings(added[ownership.PreviousEstatesArgument]),
		OnExisting:       added.GetString(ownership.OnExistingArgument),
		ExcludeTypes:     upstream.AsStrings(added[ownership.ExcludeTypesArgument]),
		ExcludeAddresses: upstream.AsStrings(added[ownership.ExcludeAddressesArgument]),
	}, getenv)
	var diags []*diagnostics.Diagnostic
	for _, err := range errs {
		diags = append(diags, diagnostics.InvalidSetting(err))
	}
	return settings, diags
}
