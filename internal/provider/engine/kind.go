package engine

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	data "github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Type is a resource type as the provider serves it. Of builds one from a ResourceType.
type Type interface {
	// Name is the type's name without the provider's prefix.
	Name() string
	// Service is the group of the type in the documentation, such as "VPC".
	Service() string
	// Tagged reports whether resources of the type have tags, and so ownership tags.
	Tagged() bool
	// ParentType is the type, without prefix, of an untaggable resource's parent. It is "" if no listing needs it.
	ParentType() string
	// Regional reports whether resources of the type have a region.
	Regional() bool
	// Entries lists the resources of the type in the session's region, whatever their status.
	Entries(ctx context.Context, s *awsclient.Session, q Entries) ([]Entry, error)
	// Restore returns a resource instance as a lost state had it. Unlike an import it keeps the resource's current
	// binding, so the caller must check that OwnerTags are its own. It writes nothing to AWS.
	Restore(ctx context.Context, w *Walk, req RestoreRequest) (*Restored, error)
	// Candidates lists this account's resources of a taggable type whatever their tags, narrowed by the VPC, the name or
	// the name prefix. It lists once for each walk. Callers share the result and must not modify it.
	Candidates(ctx context.Context, w *Walk, req CandidatesRequest) ([]Candidate, error)
	// OwnershipTags returns those of each listed resource of the type in a region, which is "" for the provider's.
	OwnershipTags(ctx context.Context, w *Walk, region string) ([]map[string]string, error)
	// Resource returns a new framework resource.
	Resource() resource.Resource
	// DataSource returns a new framework data source.
	DataSource() datasource.DataSource
	// Check finds mistakes in a ResourceType that the compiler misses and that could replace resources: names that are
	// not attributes, and flags such as force_destroy that are in only one of ConfigOnly and Updates.
	Check() error
}

// kind implements Type. It is a ResourceType whose model is a tftypes.Value, so that the rest of the engine needs no
// type parameters and is compiled once.
type kind struct {
	ResourceType[tftypes.Value]
	// modelSchema has only the model, schema adds the engine's attributes, and data is that of the data source.
	modelSchema, schema schema.Schema
	data                data.Schema
	// modelAttrType and modelRawType cache the type of modelSchema, which is costly to derive.
	modelAttrType attr.Type
	modelRawType  tftypes.Type
}

// live is a remote resource with a raw model. It is immutable once it is shared, so it needs no lock.
type live = Live[tftypes.Value]

// Of builds a Type. It does not validate d: a test calls Check for all types.
func Of[M any](d ResourceType[M]) Type {
	k := &kind{modelSchema: schema.Schema{Attributes: d.Attrs, Blocks: d.Blocks}}
	k.modelAttrType = k.modelSchema.Type()
	k.modelRawType = k.modelAttrType.TerraformType(context.Background())
	k.ResourceType = erase(k, d)
	if k.Separator == "" {
		k.Separator = ":"
	}
	if len(k.Identity) == 0 {
		k.Identity = []Part{{Attr: attrID}}
	}
	k.schema, k.data = k.wholeSchema(), k.dataSchema()
	return k
}

func (k *kind) Name() string       { return k.ResourceType.Name }
func (k *kind) Service() string    { return k.ResourceType.Service }
func (k *kind) ParentType() string { return k.ResourceType.ParentType }
func (k *kind) Tagged() bool       { return k.Tags != nil }
func (k *kind) Regional() bool     { return !k.Global }

// fullName returns the type's name with the provider's prefix.
func (k *kind) fullName() string { return ourPrefix + k.Name() }

// foldsCase reports whether the service ignores the case of tag keys.
func (k *kind) foldsCase() bool { return k.Tags != nil && k.Tags.FoldsCase() }

// get reads a resource, whose model may be partial.
func (k *kind) get(ctx context.Context, s *awsclient.Session, key Key) (*live, error) {
	l, err := k.Get(ctx, s, key)
	if err != nil {
		return nil, err
	}
	return &l, nil
}

// modelType returns the attr.Type of the model.
func (k *kind) modelType() attr.Type { return k.modelAttrType }

// modelPart extracts the model from all attributes of a resource.
func (k *kind) modelPart(whole attrMap) tftypes.Value {
	out := attrMap{}
	for _, name := range k.modelNames() {
		out[name] = whole[name]
	}
	return out.value(k.modelRawType)
}

// modelNames returns the names of the model's attributes and blocks.
func (k *kind) modelNames() []string { return append(sortedKeys(k.Attrs), sortedKeys(k.Blocks)...) }

// put copies the attributes of a model into o.
func (o attrMap) put(model tftypes.Value) {
	for name, v := range attrsOf(model) {
		o[name] = v
	}
}

func (k *kind) Check() error {
	if k.Exclusive && (k.IsAlreadyExists == nil || k.Parents != nil) {
		return fmt.Errorf("%s: an Exclusive type needs IsAlreadyExists, and cannot have Parents", k.fullName())
	}
	named := slices.Concat(k.ConfigOnly, k.FixedPresence, k.SimilarBy, k.ListOmits, k.ListOmitsFalse, []string{k.OverwriteFlag, k.KeepFlag})
	for _, u := range k.Updates {
		named = slices.Concat(named, u.Attrs, u.Recomputes)
	}
	for _, p := range k.Identity {
		named = append(named, p.Attr, p.Prefix)
	}
	for _, name := range named {
		if name != "" && name != attrID && !slices.Contains(k.modelNames(), name) {
			return fmt.Errorf("%s: its ResourceType names %s, which is not an attribute", k.fullName(), name)
		}
	}
	for _, name := range sortedKeys(k.Attrs) {
		u, updated := k.updateOf(name)
		_, isSwitch := k.Attrs[name].(schema.BoolAttribute)
		if stateOnly := updated && u.Apply == nil; stateOnly != (isSwitch && k.isConfigOnly(name)) {
			return fmt.Errorf("%s: %s must be in both ConfigOnly and an Update without Apply, or in neither", k.fullName(), name)
		}
	}
	return nil
}

// isConfigOnly reports whether the attribute is never read from AWS.
func (k *kind) isConfigOnly(name string) bool { return slices.Contains(k.ConfigOnly, name) }

// updateOf returns the first Update that changes an attribute in place.
func (k *kind) updateOf(name string) (Update[tftypes.Value], bool) {
	i := slices.IndexFunc(k.Updates, func(u Update[tftypes.Value]) bool { return slices.Contains(u.Attrs, name) })
	if i < 0 {
		return Update[tftypes.Value]{}, false
	}
	return k.Updates[i], true
}

// erase wraps the functions of a ResourceType so that they take and return raw models.
func erase[M any](k *kind, d ResourceType[M]) ResourceType[tftypes.Value] {
	out := ResourceType[tftypes.Value]{
		Name: d.Name, Service: d.Service, Doc: d.Doc, Tier: d.Tier, Identity: d.Identity, Separator: d.Separator,
		ImportID: d.ImportID, IDFormat: d.IDFormat, Global: d.Global, Separate: d.Separate,
		FixedPresence: d.FixedPresence, UpdateRecreates: d.UpdateRecreates,
		Attrs: d.Attrs, Blocks: d.Blocks, ConfigOnly: d.ConfigOnly, Timeouts: d.Timeouts, Tags: d.Tags, TakesToken: d.TakesToken,
		GeneratedName: d.GeneratedName, OverwriteFlag: d.OverwriteFlag, KeepFlag: d.KeepFlag, SimilarBy: d.SimilarBy, ListsAll: d.ListsAll, ParentType: d.ParentType,
		Canonical: d.Canonical, Parents: d.Parents, IsAlreadyExists: d.IsAlreadyExists, IsRetryable: d.IsRetryable, IsParentNotFound: d.IsParentNotFound,
		Exclusive: d.Exclusive, Propagating: d.Propagating, ListOmits: d.ListOmits, ListOmitsFalse: d.ListOmitsFalse,
	}
	out.Get = func(ctx context.Context, s *awsclient.Session, key Key) (live, error) {
		l, err := d.Get(ctx, s, key)
		if err != nil {
			return live{}, err
		}
		return encodeModel(k, l)
	}
	out.List, out.ListByParent, out.Search = encodeListing(k, d.List), encodeListing(k, d.ListByParent), encodeListing(k, d.Search)
	if d.Fill != nil {
		out.Fill = func(ctx context.Context, s *awsclient.Session, l *live) error {
			return withTypedModels(k, func(m []*M) error {
				typed := withModel(*l, *m[0])
				err := d.Fill(ctx, s, &typed)
				if err == nil {
					*l, err = encodeModel(k, typed)
				}
				return err
			}, &l.Model)
		}
	}
	eraseWrites(k, d, &out)
	return out
}

// eraseWrites wraps the functions that take a plan.
func eraseWrites[M any](k *kind, d ResourceType[M], out *ResourceType[tftypes.Value]) {
	out.Create = func(
		ctx context.Context, s *awsclient.Session, plan *tftypes.Value, t markers.Tags, token Token,
	) (key Key, err error) {
		err = withTypedModels(k, func(m []*M) (err error) { key, err = d.Create(ctx, s, m[0], t, token); return err }, plan)
		return key, err
	}
	out.Delete = func(ctx context.Context, s *awsclient.Session, key Key, prior *tftypes.Value) error {
		return withTypedModels(k, func(m []*M) error { return d.Delete(ctx, s, key, m[0]) }, prior)
	}
	if d.FindConflict != nil {
		out.FindConflict = func(ctx context.Context, s *awsclient.Session, plan *tftypes.Value) (key Key, err error) {
			err = withTypedModels(k, func(m []*M) (err error) { key, err = d.FindConflict(ctx, s, m[0]); return err }, plan)
			return key, err
		}
	}
	if d.Finish != nil {
		out.Finish = func(ctx context.Context, s *awsclient.Session, key Key, plan *tftypes.Value) error {
			return withTypedModels(k, func(m []*M) error { return d.Finish(ctx, s, key, m[0]) }, plan)
		}
	}
	if d.Validate != nil {
		out.Validate = func(config *tftypes.Value, unknown []string) error {
			return withTypedModels(k, func(m []*M) error { return d.Validate(m[0], unknown) }, config)
		}
	}
	if d.Replaces != nil {
		out.Replaces = func(prior, plan *tftypes.Value) (names []string) {
			// The next call reports the same error.
			_ = withTypedModels(k, func(m []*M) error { names = d.Replaces(m[0], m[1]); return nil }, prior, plan)
			return names
		}
	}
	for _, u := range d.Updates {
		erased := Update[tftypes.Value]{Attrs: u.Attrs, Recomputes: u.Recomputes, WaitReady: u.WaitReady}
		if u.Apply != nil {
			erased.Apply = func(ctx context.Context, s *awsclient.Session, key Key, prior, plan *tftypes.Value) error {
				return withTypedModels(k, func(m []*M) error { return u.Apply(ctx, s, key, m[0], m[1]) }, prior, plan)
			}
		}
		out.Updates = append(out.Updates, erased)
	}
}

// withTypedModels decodes raw models and passes them to do. Unknown values become null.
func withTypedModels[M any](k *kind, do func([]*M) error, model ...*tftypes.Value) error {
	models := make([]*M, len(model))
	for i, raw := range model {
		models[i] = new(M)
		p := tfsdk.Plan{Schema: k.modelSchema, Raw: withoutUnknown(*raw)}
		if err := firstError(p.Get(context.Background(), models[i])); err != nil {
			return fmt.Errorf("reading the model of %s: %w", k.fullName(), err)
		}
	}
	return do(models)
}

// withModel returns a copy of a resource with another model.
func withModel[A, B any](l Live[A], model B) Live[B] {
	return Live[B]{
		Key: l.Key, Owner: l.Owner, Tags: l.Tags, State: l.State, Reason: l.Reason, Token: l.Token, Created: l.Created,
		CreatedByAWS: l.CreatedByAWS, IsInitial: l.IsInitial, IsUnset: l.IsUnset, Partial: l.Partial, Model: model,
	}
}

// encodeModel converts the model of a resource to a raw value.
func encodeModel[M any](k *kind, l Live[M]) (live, error) {
	s := tfsdk.State{Schema: k.modelSchema, Raw: tftypes.NewValue(k.modelRawType, nil)}
	if err := firstError(s.Set(context.Background(), &l.Model)); err != nil {
		return live{}, fmt.Errorf("writing the model of %s: %w", k.fullName(), err)
	}
	return withModel(l, attrsOf(s.Raw).value(k.modelRawType)), nil // all share one copy of the type
}

// encodeListing applies encodeModel to the results of a listing, and stops at the first error. It returns nil for nil.
func encodeListing[M, By any](
	k *kind, list func(context.Context, *awsclient.Session, By) iter.Seq2[Live[M], error],
) func(context.Context, *awsclient.Session, By) iter.Seq2[live, error] {
	if list == nil {
		return nil
	}
	return func(ctx context.Context, s *awsclient.Session, by By) iter.Seq2[live, error] {
		return func(yield func(live, error) bool) {
			for l, err := range list(ctx, s, by) {
				encoded := live{}
				if err == nil {
					encoded, err = encodeModel(k, l)
				}
				if !yield(encoded, err) || err != nil {
					return
				}
			}
		}
	}
}

// firstError converts the first error diagnostic to an error.
func firstError(diags diag.Diagnostics) error {
	if !diags.HasError() {
		return nil
	}
	d := diags.Errors()[0]
	return fmt.Errorf("%s: %s", d.Summary(), d.Detail())
}
