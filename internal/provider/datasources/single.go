package datasources

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// objectSource is data.estate_object: the one resource, of any type, that is tagged with an address.
type objectSource struct{ base }

var _ datasource.DataSourceWithConfigure = (*objectSource)(nil)

// objectModel is the data source's configuration and state.
type objectModel struct {
	identity
	Estate  types.String      `tfsdk:"tofu_estate"`
	Address types.String      `tfsdk:"tofu_address"`
	Regions []string          `tfsdk:"regions"`
	Slot    *int64            `tfsdk:"slot"`
	Tags    map[string]string `tfsdk:"tags"`
}

// Schema implements datasource.DataSource.
func (d *objectSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	attributes := map[string]schema.Attribute{
		"tofu_estate": estateAttribute(),
		"tofu_address": schema.StringAttribute{
			Required: true, MarkdownDescription: "Address of the instance, with its index, such as `module.net[\"a\"].aws_subnet.this[0]`.",
			Validators: []validator.String{attrs.Valid(d.findable, `tofu_address = "aws_vpc.main"`)},
		},
		"regions": regionsAttribute(),
	}
	maps.Copy(attributes, resourceAttributes("id", "arn", "import_id", "region", "account", "slot", "verified", "tags"))
	resp.Schema = schema.Schema{
		MarkdownDescription: "Finds the resource of any type that is tagged with an address. Exactly one resource must match.",
		Attributes:          attributes,
	}
}

// findable rejects the address of an untaggable type.
func (d *objectSource) findable(text string) error {
	address, err := markers.Parse(text)
	if err != nil {
		return err
	}
	if t := d.nativeType(address.Type); t != nil && !t.Tagged() {
		return fmt.Errorf("%s is untaggable, and so has no address tag; read one by the arguments of its own data source, "+
			"data \"estate_%s\" %q {}",
			address.Type, t.Name(), address.Name)
	}
	return nil
}

// Read implements datasource.DataSource.
func (d *objectSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var m objectModel
	if !d.begin(ctx, req, resp, &m, &m.Regions) {
		return
	}
	address, _ := markers.Parse(m.Address.ValueString())
	q := query{
		estates: d.estates(m.Estate.ValueString()), regions: d.regions(m.Regions), types: []string{address.Type},
		nativeOnly: d.nativeType(address.Type) != nil,
	}
	seen, listings := newSurvey(q, d.nativeTypes, d.walk).run(ctx)
	failed := incomplete(listings)
	result, found := resolve(address, q.estates, seen, len(failed) > 0)
	wanted := fmt.Sprintf("the address %s of the estate %q", address, q.estates[0])
	var problem *diagnostics.Diagnostic
	switch {
	case result.Status == discovery.Found:
		o := found[0].model(d.walk.Session.Region)
		m.identity, m.Slot, m.Tags = o.identity, o.Slot, o.Tags
		resp.Diagnostics.Append(resp.State.Set(ctx, &m)...)
		if len(failed) > 0 {
			problem = diagnostics.DataMayBeAmbiguous(d.subject(), found[0].String(), wanted, failed)
		}
	case result.Status == discovery.Absent:
		problem = diagnostics.DataNotFound(d.subject(), strings.Join(q.regions, ", "), wanted, nil)
	case len(found) > 1:
		var names []string
		for _, s := range found {
			names = append(names, s.String())
		}
		problem = diagnostics.DataAmbiguous(d.subject(), wanted, names)
	default:
		problem = diagnostics.DataInconclusive(d.subject(), wanted, result.Reason, failed)
	}
	resp.Diagnostics.Append(engine.Report(problem))
}

// resolve passes a survey's resources to the shared resolver, and returns its result with those that have the address.
func resolve(
	a markers.Address, estates []string, seen []*listedResource, incomplete bool,
) (_ discovery.Result, found []*listedResource) {
	resolver := discovery.Resolver{Estates: estates}
	lookup := discovery.Lookup{Listed: map[string]map[string]string{}}
	if incomplete {
		lookup.Doubt = errors.New("not every listing succeeded")
	}
	for _, s := range seen {
		if s.gone != "" || s.Foreign || s.inherited {
			continue
		}
		lookup.Listed[s.String()] = s.Tags
		if resolver.HasAddress(s.Tags, a) && !s.copied() {
			found = append(found, s)
			lookup.Matches = append(lookup.Matches, &discovery.Resource{ARN: s.ARN, ImportID: s.ID})
		}
	}
	return resolver.Conclude(discovery.Query{Type: a.Type, Address: a}, lookup), found
}

// String names the resource in messages.
func (s *listedResource) String() string {
	name := cmp.Or(s.ARN, s.ID)
	if s.Region != "" {
		name += " in " + s.Region
	}
	if !s.Created.IsZero() {
		name += ", created " + s.Created.UTC().Format("2006-01-02 15:04:05") + " UTC"
	}
	return name
}
