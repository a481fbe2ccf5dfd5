package provider

import (
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// check validates the known arguments that do not concern AWS access, and puts the ownership settings in c. It does
// not require an estate, because validate may run without TOFU_ESTATE.
func (b block) check(c *engine.Configuration) diag.Diagnostics {
	estate := get[types.String](b, ownership.EstateArgument)
	diags := c.SetOwnership(ownership.Arguments{
		Native: true, Estate: estate.ValueStringPointer(), EstateUnknown: estate.IsUnknown(),
		PreviousEstates: b.texts(ownership.PreviousEstatesArgument), OnExisting: b.text(ownership.OnExistingArgument),
	}, os.Getenv)
	return append(diags, b.checkTags()...)
}

// checkTags ignores the case of tag keys, because default_tags and ignore_tags also apply to IAM, which does.
func (b block) checkTags() (diags diag.Diagnostics) {
	keys, prefixes := b.ignored()
	for _, key := range slices.Sorted(maps.Keys(b.defaultTags().Elements())) {
		if markers.IsKey(key, true) {
			diags.Append(engine.Report(diagnostics.ReservedDefaultTag(b.tagSource(key), key)))
		}
	}
	for i, ignored := range slices.Concat(keys, prefixes) {
		matches := func(key string) bool {
			return strings.EqualFold(key, ignored) || i >= len(keys) && strings.HasPrefix(key, strings.ToLower(ignored))
		}
		if at := slices.IndexFunc(markers.Keys(), matches); at >= 0 {
			diags.Append(engine.Report(diagnostics.ReservedIgnoredTag(ignored, markers.Keys()[at])))
		}
	}
	return diags
}
