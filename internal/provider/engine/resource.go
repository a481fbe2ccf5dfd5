package engine

import (
	"context"
	"math/big"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/defaults"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// managedResource is the framework resource of a type.
type managedResource struct {
	*kind
	walk *Walk
}

var (
	_ resource.ResourceWithConfigure       = (*managedResource)(nil)
	_ resource.ResourceWithValidateConfig  = (*managedResource)(nil)
	_ resource.ResourceWithModifyPlan      = (*managedResource)(nil)
	_ resource.ResourceWithImportState     = (*managedResource)(nil)
	_ resource.ResourceWithMoveState       = (*managedResource)(nil)
	_ resource.ResourceWithIdentity        = (*managedResource)(nil)
	_ resource.ResourceWithUpgradeIdentity = (*managedResource)(nil)
)

func (k *kind) Resource() resource.Resource { return &managedResource{kind: k} }

func (r *managedResource) Metadata(_ context.Context, req resource.MetadataRequest, resp *resource.MetadataResponse) {
	resp.TypeName = req.ProviderTypeName + "_" + r.Name()
}

func (r *managedResource) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	resp.Schema = r.schema
}

func (r *managedResource) IdentitySchema(_ context.Context, _ resource.IdentitySchemaRequest, resp *resource.IdentitySchemaResponse) {
	resp.IdentitySchema = r.identitySchema()
}

// UpgradeIdentity implements resource.ResourceWithUpgradeIdentity. A lower version is the identity of another type,
// which OpenTofu passes on after a move. It is discarded, and the next Read sets the identity.
func (r *managedResource) UpgradeIdentity(context.Context) map[int64]resource.IdentityUpgrader {
	empty := func(_ context.Context, _ resource.UpgradeIdentityRequest, resp *resource.UpgradeIdentityResponse) {
		resp.Identity.Raw = r.identityValue("", "", nil)
	}
	upgraders := map[int64]resource.IdentityUpgrader{}
	for version := range r.identitySchema().Version {
		upgraders[version] = resource.IdentityUpgrader{IdentityUpgrader: empty}
	}
	return upgraders
}

// Configure implements resource.ResourceWithConfigure. In the validate walk there is no provider data.
func (r *managedResource) Configure(_ context.Context, req resource.ConfigureRequest, _ *resource.ConfigureResponse) {
	r.walk, _ = req.ProviderData.(*Walk)
}

// subject names an instance and its resource in diagnostics.
func (r *managedResource) subject(whole attrMap, id string) diagnostics.Subject {
	s := diagnostics.Subject{Type: r.fullName(), Address: r.stateAddress(whole), ID: id}
	if s.ID == "" {
		s.ID = text(whole[attrID])
	}
	return s
}

// session returns AWS access in a region.
func (r *managedResource) session(region string) *awsclient.Session { return r.walk.Session.In(region) }

// account returns the session's account ID, or "" if it was not requested.
func (r *managedResource) account() string {
	if r.walk.Session == nil {
		return ""
	}
	return r.walk.Session.Account
}

// stateInstance is a resource instance in the state.
type stateInstance struct {
	*managedResource
	prior attrMap
	about diagnostics.Subject
	// private is nil if the instance has no private state.
	private *ownership.NativeState
	key     Key
	// s and id are empty while the provider's configuration is unknown.
	s  *awsclient.Session
	id resourceID
}

// loadInstance decodes a prior state, and rejects credentials of another account than the one it records.
func (r *managedResource) loadInstance(
	ctx context.Context, prior attrMap, private privateReader, about diagnostics.Subject,
) (h stateInstance, d diag.Diagnostic) {
	h = stateInstance{managedResource: r, prior: prior, about: about}
	var err error
	if h.private, err = readPrivate(ctx, private); err != nil {
		return h, Report(diagnostics.UnreadableState(about, err))
	}
	if h.private != nil && h.private.Account != "" && r.account() != "" && h.private.Account != r.account() {
		return h, Report(diagnostics.WrongAccount(about, h.private.Account, r.account()))
	}
	var ok bool
	if h.key, ok = r.keyIn(prior); !ok {
		return h, Report(diagnostics.IncompleteState(about))
	}
	if r.walk.Session != nil {
		h.s = r.session(r.regionIn(prior))
		h.id = r.resourceID(h.s, h.key)
	}
	return h, nil
}

// lacksRegion reports whether the instance was moved from a state without a region, and has not been read since.
func (h *stateInstance) lacksRegion() bool { return !h.Global && h.prior[attrRegion].IsNull() }

// notFoundAfterMove reports that such a resource is not in the provider's region. Treating it as deleted would
// duplicate or orphan it.
func (h *stateInstance) notFoundAfterMove() diag.Diagnostic {
	h.about.ID = h.idOf(h.key)
	return Report(diagnostics.NotFoundAfterMove(h.about, h.s.Region))
}

// needSession returns an error if the provider configuration is unknown, for operations that must call AWS.
func (r *managedResource) needSession(about diagnostics.Subject) diag.Diagnostic {
	if r.walk.Session == nil || r.walk.Estate.IsUnknown() {
		return Report(diagnostics.ProviderUnknown(about, r.walk.Unknown))
	}
	return nil
}

// onExisting returns what a create does with an existing resource, and whether the block itself sets that.
func (r *managedResource) onExisting(whole attrMap) (mode ownership.OnExisting, explicit bool) {
	if v := text(whole[attrOnExisting]); v != "" {
		return ownership.OnExisting(v), true
	}
	if r.OverwriteFlag != "" && flag(whole[r.OverwriteFlag]) {
		return ownership.ExistingAdopt, true
	}
	if r.walk.OnExisting != "" {
		return r.walk.OnExisting, false
	}
	return ownership.ExistingAdopt, false
}

// flag returns the value of a bool attribute, or false if it is null or unknown.
func flag(v tftypes.Value) bool {
	var b bool
	if v.Type() != nil && v.IsKnown() && !v.IsNull() {
		_ = v.As(&b) // a value of another type reads as false
	}
	return b
}

// slotIn returns the value of tofu_slot, or nil.
func slotIn(v tftypes.Value) *uint32 {
	var n big.Float
	if v.Type() == nil || !v.IsKnown() || v.IsNull() || v.As(&n) != nil {
		return nil
	}
	u, _ := n.Uint64()
	if u > markers.MaxSlot {
		return nil
	}
	slot := uint32(u)
	return &slot
}

// rawSlot returns a value for tofu_slot.
func rawSlot(slot *uint32) tftypes.Value {
	if slot == nil {
		return tftypes.NewValue(tftypes.Number, nil)
	}
	return tftypes.NewValue(tftypes.Number, int64(*slot))
}

// setIdentity sets the identity, if the CLI supports identities.
func (r *managedResource) setIdentity(identity *tfsdk.ResourceIdentity, region string, key Key) {
	if identity != nil {
		identity.Raw = r.identityValue(r.account(), region, key)
	}
}

// defaultOf returns the schema default of an attribute, and whether it has one.
func defaultOf(ctx context.Context, a schema.Attribute) (v attr.Value, ok bool) {
	switch a := a.(type) {
	case schema.BoolAttribute:
		if a.Default != nil {
			var resp defaults.BoolResponse
			a.Default.DefaultBool(ctx, defaults.BoolRequest{}, &resp)
			return resp.PlanValue, true
		}
	case schema.StringAttribute:
		if a.Default != nil {
			var resp defaults.StringResponse
			a.Default.DefaultString(ctx, defaults.StringRequest{}, &resp)
			return resp.PlanValue, true
		}
	case schema.Int64Attribute:
		if a.Default != nil {
			var resp defaults.Int64Response
			a.Default.DefaultInt64(ctx, defaults.Int64Request{}, &resp)
			return resp.PlanValue, true
		}
	}
	return nil, false
}

// rawDefault returns the schema default as a raw value, or null. An import or a move uses it for attributes that AWS
// never returns.
func (k *kind) rawDefault(ctx context.Context, name string, like tftypes.Value) tftypes.Value {
	if v, ok := defaultOf(ctx, k.Attrs[name]); ok {
		if raw, err := v.ToTerraformValue(ctx); err == nil {
			return raw
		}
	}
	return nullOf(like)
}
