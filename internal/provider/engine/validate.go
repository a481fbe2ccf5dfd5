package engine

import (
	"context"
	"errors"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ValidateConfig implements resource.ResourceWithValidateConfig. The CLI calls it for each block, with unknown values,
// before it configures the provider. It calls it again for each instance afterwards, which reveals duplicate addresses.
func (r *managedResource) ValidateConfig(_ context.Context, req resource.ValidateConfigRequest, resp *resource.ValidateConfigResponse) {
	config := attrsOf(req.Config.Raw)
	about := r.subject(config, "")
	resp.Diagnostics.Append(r.validateModel(config, about))
	resp.Diagnostics.Append(r.rejectSeparate(config, about)...)
	if r.Tagged() {
		resp.Diagnostics.Append(r.validateTags(config, about)...)
		resp.Diagnostics.Append(r.validateAddress(config, about))
	}
}

// validateModel runs the type's Validate.
func (r *managedResource) validateModel(config attrMap, about diagnostics.Subject) diag.Diagnostic {
	if r.Validate == nil {
		return nil
	}
	known := attrMap{}
	var unknown []string
	for _, name := range r.modelNames() {
		if known[name] = config[name]; !config[name].IsFullyKnown() {
			known[name], unknown = nullOf(config[name]), append(unknown, name)
		}
	}
	model := r.modelPart(known)
	if err := r.Validate(&model, unknown); err != nil {
		return Report(diagnostics.InvalidArguments(about, err))
	}
	return nil
}

func (r *managedResource) validateTags(config attrMap, about diagnostics.Subject) (diags diag.Diagnostics) {
	for _, key := range sortedKeys(attrsOf(config[attrTags])) {
		switch {
		case markers.IsKey(key, r.foldsCase()):
			diags.Append(Report(diagnostics.ReservedTag(about, key)))
		case strings.HasPrefix(key, "aws:"):
			diags.Append(Report(diagnostics.InvalidTagKey(about, key, "begins with aws:, which only AWS may write")))
		case r.walk != nil && r.walk.ignores(key):
			diags.Append(Report(diagnostics.InvalidTagKey(about, key, "is one that the provider's ignore_tags ignores")))
		}
	}
	return diags
}

// validateAddress checks the address that a block sets, if it sets one.
func (r *managedResource) validateAddress(config attrMap, about diagnostics.Subject) diag.Diagnostic {
	a, err := r.resolve(config)
	switch {
	case config[attrAddress].IsNull(), r.walk == nil && errors.Is(err, errNotKnown):
	case err != nil:
		return badAttribute(about, err)
	case r.walk == nil:
	case !r.walk.declared.first(a.Escaped(), true): // x[2] and x["2"] share one tag value
		return Report(diagnostics.DuplicateAddress(about))
	case !r.walk.declaration(a).Actual.IsZero():
		declared := r.walk.declaration(a)
		return Report(diagnostics.AddressMismatch(about, declared.Actual, declared.AfterMoves))
	}
	return nil
}
