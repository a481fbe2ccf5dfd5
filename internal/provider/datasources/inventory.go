package datasources

import (
	"cmp"
	"context"
	"regexp"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/setvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// inventorySource is data.estate_inventory: the list of an account's resources.
type inventorySource struct{ base }

var _ datasource.DataSourceWithConfigure = (*inventorySource)(nil)

// inventoryModel is the data source's configuration and state.
type inventoryModel struct {
	Estate   types.String    `tfsdk:"tofu_estate"`
	Regions  []string        `tfsdk:"regions"`
	Target   types.String    `tfsdk:"target"`
	Types    []string        `tfsdk:"types"`
	Status   types.String    `tfsdk:"status"`
	Objects  []resourceModel `tfsdk:"objects"`
	Coverage []coverage      `tfsdk:"coverage"`
}

// Schema implements datasource.DataSource.
func (d *inventorySource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Lists the resources of an estate, or the resources of native types that have no ownership " +
			"tags.\n\n" +
			"Untaggable resources of native types are listed under their parents. `coverage` names each listing, with " +
			"the reason if it failed.\n\n" + statusesDoc,
		Attributes: map[string]schema.Attribute{
			"tofu_estate": estateAttribute(),
			"regions":     regionsAttribute(),
			"target": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Restricts the result to a module, resource or instance, as `-target` does. " +
					"Untaggable resources follow their parent.",
				Validators: []validator.String{attrs.Valid(func(text string) error {
					_, err := markers.ParseTarget(text)
					return err
				}, `target = "module.net"`)},
			},
			"types": schema.SetAttribute{
				Optional: true, ElementType: types.StringType,
				MarkdownDescription: "Only these resource types. `aws_vpc` and `estate_vpc` are one type. Fewer types take " +
					"fewer calls and permissions; one that cannot be listed is incomplete in `coverage`.",
				Validators: []validator.Set{setvalidator.SizeAtLeast(1), setvalidator.NoNullValues(), setvalidator.ValueStringsAre(typeName)},
			},
			"status": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Restricts the result to one status. Defaults to `marked`, `malformed` and " +
					"`by_parent`. `unmarked` lists resources of native types that belong to no estate.",
				Validators: []validator.String{stringvalidator.OneOf(statuses...)},
			},
			"objects": schema.ListNestedAttribute{
				Computed: true, MarkdownDescription: "The resources, sorted by type, region and id.",
				NestedObject: schema.NestedAttributeObject{Attributes: resourceAttributes()},
			},
			"coverage": coverageAttribute(),
		},
	}
}

func estateAttribute() schema.Attribute {
	return schema.StringAttribute{
		Optional: true, MarkdownDescription: "Estate to search. Defaults to the provider's, with its `previous_estates`.",
		Validators: []validator.String{attrs.Valid(markers.CheckEstate, `tofu_estate = "networking-prod"`)},
	}
}

func regionsAttribute() schema.Attribute {
	return schema.SetAttribute{
		Optional: true, ElementType: types.StringType,
		MarkdownDescription: "Regions to search. Defaults to the provider's. Global types are always searched.",
		Validators:          []validator.Set{setvalidator.SizeAtLeast(1), setvalidator.NoNullValues()},
	}
}

// typeName validates the name of a resource type. A type of another provider, or a name without its prefix, would silently
// match nothing.
var typeName = stringvalidator.RegexMatches(regexp.MustCompile(`^(aws|estate)_[a-z0-9_]+$`), `must be a resource type of AWS with its prefix, such as "aws_vpc"`)

func isSet(s types.String) bool { return !s.IsNull() && !s.IsUnknown() }

// Read implements datasource.DataSource.
func (d *inventorySource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var m inventoryModel
	if !d.begin(ctx, req, resp, &m, &m.Regions) {
		return
	}
	target, _ := markers.ParseTarget(m.Target.ValueString())
	q := query{regions: d.regions(m.Regions), types: m.Types}
	status := m.Status.ValueString()
	switch {
	case status != "unmarked":
		q.estates = d.estates(m.Estate.ValueString())
	case isSet(m.Estate) || isSet(m.Target):
		resp.Diagnostics.AddError("Invalid combination of arguments", "tofu_estate and target select by ownership tags, "+
			"and status = \"unmarked\" selects resources without them. Remove one of them.")
		return
	}
	seen, listings := newSurvey(q, d.nativeTypes, d.walk).run(ctx)
	m.Objects, m.Coverage = []resourceModel{}, listings
	for _, s := range seen {
		if s.Foreign || !hasStatus(s, status) || isSet(m.Target) && !s.isTargeted(target) {
			continue
		}
		m.Objects = append(m.Objects, s.model(d.walk.Session.Region))
	}
	resp.Diagnostics.Append(resp.State.Set(ctx, &m)...)
	resp.Diagnostics.Append(d.warnIfEmpty(m.Estate, q.regions, seen)...)
	if failed := incomplete(m.Coverage); len(failed) > 0 {
		resp.Diagnostics.AddWarning("Incomplete inventory", "These listings failed, so resources may be missing:\n"+
			strings.Join(failed, "\n")+"\n\nAllow the missing actions, or list only the types that you need:\n"+
			"  types = [\"estate_vpc\"]")
	}
}

// hasStatus reports whether a resource has the requested status.
func hasStatus(s *listedResource, status string) bool {
	is := s.status()
	switch status {
	case "":
		return is == "marked" || is == "malformed" || is == "by_parent"
	case "unmarked":
		return is == "unmarked" && !s.CreatedByAWS
	}
	return is == status
}

// isTargeted reports whether a target selects a resource. An untaggable resource follows its parent.
func (s *listedResource) isTargeted(t markers.Target) bool {
	if s.parent != nil {
		return s.parent.isTargeted(t)
	}
	return s.Marker.Decoded && t.Covers(s.Marker.Address)
}

// incomplete returns a line for each listing that failed.
func incomplete(all []coverage) []string {
	var out []string
	for _, c := range all {
		if c.Complete {
			continue
		}
		what := cmp.Or(c.Type.ValueString(), "Resource Groups Tagging API")
		if !c.Region.IsNull() {
			what += " in " + c.Region.ValueString()
		}
		out = append(out, "  - "+what+": "+c.Problem.ValueString())
	}
	return out
}
