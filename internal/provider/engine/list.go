package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework-validators/boolvalidator"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	fwlist "github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/list/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// attrUntagged is the argument of a list block that selects the resources without ownership tags.
const attrUntagged = "untagged"

// listResource is the list resource of a type, for terraform query. It only reads.
type listResource struct {
	managedResource
	// parent is the type whose tags decide which estate an untaggable resource belongs to.
	parent *kind
}

var _ fwlist.ListResourceWithConfigure = (*listResource)(nil)

// ListResources returns a list resource for each type that has tags, or whose parent is among the types.
func ListResources(types []Type) (all []func() fwlist.ListResource) {
	byName := map[string]*kind{}
	for _, t := range types {
		if k, ok := t.(*kind); ok {
			byName[k.Name()] = k
		}
	}
	for _, k := range byName {
		if parent := byName[k.ParentType()]; k.Tagged() || parent != nil {
			all = append(all, func() fwlist.ListResource {
				return &listResource{managedResource: managedResource{kind: k}, parent: parent}
			})
		}
	}
	return all
}

// ListResourceConfigSchema implements list.ListResource.
func (r *listResource) ListResourceConfigSchema(
	_ context.Context, _ fwlist.ListResourceSchemaRequest, resp *fwlist.ListResourceSchemaResponse,
) {
	resp.Schema.MarkdownDescription = fmt.Sprintf("Lists the `%s` resources that are tagged with an estate.", r.fullName())
	if !r.Tagged() {
		resp.Schema.MarkdownDescription = fmt.Sprintf("Lists the `%s` resources of every `%s` in an estate. They have no "+
			"tags, so the results include any that were created outside the estate's configuration.",
			r.fullName(), r.parent.fullName())
	}
	resp.Schema.Attributes = map[string]schema.Attribute{
		attrEstate: schema.StringAttribute{
			Optional:            true,
			MarkdownDescription: "Estate to list. Defaults to the provider's estate and its `previous_estates`.",
			Validators:          []validator.String{attrs.Valid(markers.CheckEstate, `tofu_estate = "networking-prod"`)},
		},
	}
	resp.Schema.Attributes[attrUntagged] = schema.BoolAttribute{
		Optional: true, Validators: []validator.Bool{boolvalidator.ConflictsWith(path.MatchRoot(attrEstate))},
		MarkdownDescription: fmt.Sprintf("Whether to search the `%s` resources that belong to no estate instead, in order to "+
			"import them. A default VPC, subnet or security group, a main route table and a service-linked role are left out.",
			cmp.Or(r.parent, r.kind).fullName()),
	}
	if !r.Global {
		resp.Schema.Attributes[attrRegion] = schema.StringAttribute{
			Optional: true, MarkdownDescription: "Region to list. Defaults to the provider's region.",
			Validators: []validator.String{attrs.NotEmpty()},
		}
	}
}

// List implements list.ListResource.
func (r *listResource) List(ctx context.Context, req fwlist.ListRequest, stream *fwlist.ListResultsStream) {
	about := diagnostics.Subject{Type: "list." + r.fullName()}
	s, found, problem := r.search(ctx, about, attrsOf(req.Config.Raw))
	if problem != nil {
		stream.Results = fwlist.ListResultsStreamDiagnostics(diag.Diagnostics{problem})
		return
	}
	stream.Results = func(push func(fwlist.ListResult) bool) {
		var sent int64
		for i, l := range found {
			result, err := r.result(ctx, req, s, l)
			if isNotFound(err) {
				continue
			}
			if err != nil {
				push(fwlist.ListResult{Diagnostics: diag.Diagnostics{callFailed(about, "reading "+r.idOf(l.Key), err)}})
				return
			}
			sent++
			if sent == req.Limit && i+1 < len(found) {
				result.Diagnostics.Append(Report(diagnostics.ListTruncated(about, sent, len(found))))
			}
			if !push(result) || sent == req.Limit {
				return
			}
		}
	}
}

// search returns the resources that a list block selects, sorted, and the session of their region.
func (r *listResource) search(
	ctx context.Context, about diagnostics.Subject, config attrMap,
) (*awsclient.Session, []*live, diag.Diagnostic) {
	if d := r.needSession(about); d != nil {
		return nil, nil, d
	}
	for _, name := range sortedKeys(config) {
		if !config[name].IsKnown() {
			return nil, nil, Report(diagnostics.ListArgumentUnknown(about, name))
		}
	}
	s := r.session(text(config[attrRegion]))
	if bad, ok := errors.AsType[*awsclient.ConfigError](s.CheckRegion(attrRegion, s.Region)); ok {
		return nil, nil, Report(diagnostics.Error(bad.Summary, bad.Cause, bad.Next))
	}
	estates := r.walk.estates()
	if estate := text(config[attrEstate]); estate != "" && estate != estates[0] {
		estates = []string{estate}
	}
	if flag(config[attrUntagged]) {
		estates = nil
	}
	found, err := r.selected(ctx, cmp.Or(r.parent, r.kind), s, estates)
	if err == nil && r.parent != nil {
		var parents []string
		for _, l := range found {
			parents = append(parents, r.parent.idOf(l.Key))
		}
		found, err = r.childrenOf(ctx, s, parents)
	}
	if err != nil {
		return nil, nil, callFailed(about, "listing", err)
	}
	slices.SortFunc(found, byKey)
	return s, found, nil
}

// selected returns this account's resources of a type that belong to the estates and are not being deleted. Without
// estates, it returns those that people have created and that have no ownership tags.
func (r *listResource) selected(ctx context.Context, k *kind, s *awsclient.Session, estates []string) ([]*live, error) {
	found, err := r.walk.indexFor(k, s, estates).all(ctx)
	return slices.DeleteFunc(found, func(l *live) bool {
		tags := markers.Observe(l.Tags, k.foldsCase())
		isUntagged := estates == nil && tags.Status == markers.StatusUntagged && !l.CreatedByAWS
		return l.State == Gone || foreign(l, s) || !isUntagged && !slices.Contains(estates, tags.Estate)
	}), err
}

// result describes a resource with the identity and the attributes that its import would have.
func (r *listResource) result(
	ctx context.Context, req fwlist.ListRequest, s *awsclient.Session, l *live,
) (fwlist.ListResult, error) {
	result := req.NewListResult(ctx)
	r.setIdentity(result.Identity, s.Region, l.Key)
	result.DisplayName = r.idOf(l.Key)
	if tags := markers.Observe(l.Tags, r.foldsCase()); tags.Decoded {
		result.DisplayName = diagnostics.Subject{Address: tags.Address.String(), ID: result.DisplayName}.String()
	}
	if !req.IncludeResource {
		return result, nil
	}
	l, err := r.completed(ctx, s, l)
	if err != nil {
		return result, err
	}
	attributes := r.refreshed(ctx, r.decodeAttributes(nil), s, l, true)
	r.omitConflicting(attributes)
	result.Resource.Raw = attributes.value(result.Resource.Raw.Type())
	return result, nil
}

// omitConflicting sets the attributes to null that would make a generated configuration invalid, as name_prefix does beside name.
func (k *kind) omitConflicting(attributes attrMap) {
	part := k.generatedPart()
	for name, value := range attributes {
		if part != nil && name == part.Prefix || slices.Contains(k.ListOmits, name) || slices.Contains(k.ListOmitsFalse, name) && !flag(value) {
			attributes[name] = nullOf(value)
		}
	}
}
