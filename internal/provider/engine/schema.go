package engine

import (
	"context"
	"maps"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework-timeouts/resource/timeouts"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file defines the attributes that the engine adds to every type. None of the tofu_ ones is sent to AWS as an
// attribute of the resource.

// Names of the engine's attributes.
const (
	attrID            = "id"
	attrRegion        = "region"
	attrTags          = "tags"
	attrTagsAll       = "tags_all"
	attrTimeouts      = "timeouts"
	attrAddress       = "tofu_address"
	attrKey           = "tofu_key"
	attrEstate        = "tofu_estate"
	attrSlot          = "tofu_slot"
	attrBinding       = "tofu_binding"
	attrOnDestroy     = "tofu_on_destroy"
	attrOnExisting    = "on_existing"
	attrAdoptUnmarked = "adopt_unmarked"
	attrAccountID     = "account_id"
)

// wholeSchema adds the engine's attributes to those of the model.
func (k *kind) wholeSchema() schema.Schema {
	s := schema.Schema{
		MarkdownDescription: k.Doc,
		Attributes:          map[string]schema.Attribute{},
		Blocks:              map[string]schema.Block{},
	}
	maps.Copy(s.Attributes, k.Attrs)
	maps.Copy(s.Blocks, k.Blocks)
	for name, separate := range k.Separate {
		s.Attributes[name] = separate.attribute()
	}
	s.Attributes[attrID] = schema.StringAttribute{Computed: true, MarkdownDescription: "Identifier of the resource."}
	if !k.Global {
		s.Attributes[attrRegion] = schema.StringAttribute{
			Optional: true, Computed: true,
			Validators:          []validator.String{stringvalidator.LengthAtLeast(1)},
			MarkdownDescription: "Region of the resource. Defaults to the provider's. Changing this forces a new resource.",
		}
	}
	s.Attributes[attrOnExisting] = schema.StringAttribute{
		Optional: true,
		Validators: []validator.String{
			stringvalidator.OneOf(ownership.OnExistingValues()...),
		},
		MarkdownDescription: "What a create does if the resource already exists: `adopt`, `error` or `create` (another " +
			"one). Overrides the provider's `on_existing`.",
	}
	destroy := []string{ownership.DestroyDelete, ownership.DestroyKeep, ownership.DestroyRefuse}
	if k.Tagged() {
		destroy = append(destroy, ownership.DestroyRelease)
		k.addTagAttributes(s.Attributes)
	}
	s.Attributes[attrOnDestroy] = schema.StringAttribute{
		Optional:   true,
		Validators: []validator.String{stringvalidator.OneOf(destroy...)},
		MarkdownDescription: "What a destroy does: `" + strings.Join(destroy, "`, `") + "`. Default `delete`. Apply it " +
			"before you remove the block.",
	}
	t := k.Timeouts
	opts := timeouts.Opts{Create: t.Create > 0, Read: t.Read > 0, Update: t.Update > 0, Delete: t.Delete > 0}
	if opts != (timeouts.Opts{}) {
		s.Blocks[attrTimeouts] = timeouts.Block(context.Background(), opts)
	}
	return s
}

// addTagAttributes adds the attributes of taggable types.
func (k *kind) addTagAttributes(to map[string]schema.Attribute) {
	to[attrAddress] = schema.StringAttribute{
		Optional: true, Computed: true,
		MarkdownDescription: "Address that the resource is tagged with, such as `" + k.fullName() + ".main`. When unset, the " +
			"provider works it out from the configuration. If the provider cannot tell two instances apart, " +
			"`terraform-provider-estate stamp -write` sets it.",
	}
	to[attrKey] = schema.StringAttribute{
		Optional:            true,
		MarkdownDescription: "Instance key for `tofu_address`: `each.key` under `for_each`, `count.index` under `count`.",
	}
	to[attrAdoptUnmarked] = schema.BoolAttribute{
		Optional:            true,
		MarkdownDescription: "Whether a create adopts a resource that has the same name or range and no ownership tags.",
	}
	to[attrEstate] = schema.StringAttribute{
		Computed: true, MarkdownDescription: "Estate that the resource is tagged with.",
	}
	to[attrBinding] = schema.StringAttribute{
		Computed: true, MarkdownDescription: "Binding that this state wrote. If the tag differs, another state manages the " +
			"resource.",
	}
	to[attrSlot] = schema.Int64Attribute{
		Computed: true, MarkdownDescription: "Stable number of a `count` member.",
	}
	to[attrTags] = schema.MapAttribute{
		Optional: true, ElementType: types.StringType,
		MarkdownDescription: "Tags of the resource. Keys that others add are left alone.",
	}
	to[attrTagsAll] = schema.MapAttribute{
		Computed: true, ElementType: types.StringType,
		MarkdownDescription: "Tags of the resource with the provider's `default_tags`, without ownership tags.",
	}
}

// defaultTimeout applies if neither the configuration nor the type sets one.
const defaultTimeout = 10 * time.Minute

// timeout returns the time limit of an operation, such as "create".
func (k *kind) timeout(whole attrMap, operation string) time.Duration {
	limit := map[string]time.Duration{
		"create": k.Timeouts.Create, "read": k.Timeouts.Read, "update": k.Timeouts.Update, "delete": k.Timeouts.Delete,
	}[operation]
	if limit == 0 {
		limit = defaultTimeout
	}
	if block, ok := whole[attrTimeouts]; ok {
		if d, err := time.ParseDuration(text(attrsOf(block)[operation])); err == nil && d > 0 {
			return d
		}
	}
	return limit
}

// identityVersion is higher than every identity version of hashicorp/aws, whose highest is 1. OpenTofu passes on the
// identity of a moved instance unchanged, and would decode it with our schema. It calls UpgradeIdentity only if our
// version is higher.
const identityVersion = 16

// identitySchema returns the schema of the resource identity: the key, the account and the region.
func (k *kind) identitySchema() identityschema.Schema {
	s := identityschema.Schema{Version: identityVersion, Attributes: map[string]identityschema.Attribute{
		attrAccountID: identityschema.StringAttribute{OptionalForImport: true, Description: "Account of the resource."},
	}}
	if !k.Global {
		s.Attributes[attrRegion] = identityschema.StringAttribute{OptionalForImport: true, Description: "Region of the resource."}
	}
	for _, p := range k.Identity {
		s.Attributes[p.Attr] = identityschema.StringAttribute{
			RequiredForImport: !p.Optional, OptionalForImport: p.Optional, Description: "Part of the resource's key.",
		}
	}
	return s
}

// identityValue returns the identity of a resource.
func (k *kind) identityValue(account, region string, key Key) tftypes.Value {
	o := attrMap{attrAccountID: str(account)}
	if !k.Global {
		o[attrRegion] = str(region)
	}
	for i, p := range k.Identity {
		v := ""
		if i < len(key) {
			v = key[i]
		}
		o[p.Attr] = str(v)
	}
	return o.value(k.identitySchema().Type().TerraformType(context.Background()))
}

// keyIn reads the key from a resource's attributes. ok is false if a part is unknown or missing.
func (k *kind) keyIn(whole attrMap) (key Key, ok bool) {
	for _, p := range k.Identity {
		v, present := whole[p.Attr]
		if !present || !v.IsKnown() {
			return nil, false
		}
		if v.IsNull() && !p.Optional {
			return nil, false
		}
		key = append(key, text(v))
	}
	return key, true
}

// idOf returns the id attribute for a key.
func (k *kind) idOf(key Key) string {
	parts := make([]string, 0, len(key))
	for _, p := range key {
		if p != "" {
			parts = append(parts, p)
		}
	}
	return strings.Join(parts, k.Separator)
}

// regionIn returns the region attribute, or "" for global types.
func (k *kind) regionIn(whole attrMap) string {
	if k.Global {
		return ""
	}
	return text(whole[attrRegion])
}
