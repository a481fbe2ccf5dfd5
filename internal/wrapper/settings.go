package wrapper

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// readSettings validates and combines the added provider arguments and the environment.
func readSettings(added tfvalue.Object, getenv func(string) string) (ownership.Settings, []*diagnostics.Diagnostic) {
	settings, errs := ownership.ReadSettings(ownership.Arguments{
		Estate:           new(added.GetString(ownership.EstateArgument)),
		EstateUnknown:    tfvalue.IsUnknown(added[ownership.EstateArgument]),
		PreviousEstates:  tfvalue.AsStrings(added[ownership.PreviousEstatesArgument]),
		OnExisting:       added.GetString(ownership.OnExistingArgument),
		ExcludeTypes:     tfvalue.AsStrings(added[ownership.ExcludeTypesArgument]),
		ExcludeAddresses: tfvalue.AsStrings(added[ownership.ExcludeAddressesArgument]),
	}, getenv)
	var diags []*diagnostics.Diagnostic
	for _, err := range errs {
		diags = append(diags, diagnostics.InvalidSetting(err))
	}
	return settings, diags
}
