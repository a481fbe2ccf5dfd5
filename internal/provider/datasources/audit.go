package datasources

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// auditSource is data.estate_audit: the declared addresses compared with what exists.
type auditSource struct{ base }

var _ datasource.DataSourceWithConfigure = (*auditSource)(nil)

// auditModel is the data source's configuration and state.
type auditModel struct {
	Estate    types.String     `tfsdk:"tofu_estate"`
	Addresses []string         `tfsdk:"addresses"`
	Regions   []string         `tfsdk:"regions"`
	Grace     types.String     `tfsdk:"grace"`
	Findings  []finding        `tfsdk:"findings"`
	Counts    map[string]int64 `tfsdk:"counts"`
	Coverage  []coverage       `tfsdk:"coverage"`
}

// finding is one resource, or one declared address without a resource, with its class.
type finding struct {
	identity
	Class   string       `tfsdk:"class"`
	Address types.String `tfsdk:"address"`
	Type    types.String `tfsdk:"type"`
	Created types.String `tfsdk:"created"`
	Reason  string       `tfsdk:"reason"`
}

// defaultGrace is the age at which an undeclared resource counts as an orphan. An apply tags a resource when it creates
// it, and the address may not be in any state until the apply ends.
const defaultGrace = 15 * time.Minute

// Schema implements datasource.DataSource.
func (d *auditSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	findings := resourceAttributes("type", "id", "arn", "import_id", "region", "account", "created", "verified")
	findings["class"] = computedString("Class of the finding, from the table above.")
	findings["address"] = computedString("Tagged or declared address; null if there is no valid one.")
	findings["reason"] = computedString("Why it is of this class.")
	resp.Schema = schema.Schema{
		MarkdownDescription: "Compares the addresses that an estate declares with the resources in AWS.\n\n" +
			"Each listed resource, and each declared address without a resource, is a finding of one class:\n\n" + classesDoc() +
			"\n\nResources without ownership tags are findings only if AWS created them or an estate released them. " +
			"`estate_inventory` with `status = \"unmarked\"` lists the others.",
		Attributes: map[string]schema.Attribute{
			"tofu_estate": estateAttribute(),
			// A list: the framework compares each element of a set with each other one, which takes minutes for a large estate.
			"addresses": schema.ListAttribute{
				Required: true, ElementType: types.StringType,
				MarkdownDescription: "Addresses of all instances that the estate declares, as `tofu state list` shows them. Data sources among them are left out; `aws_vpc.a` and `estate_vpc.a` are one address.",
				Validators: []validator.List{listvalidator.NoNullValues(), listvalidator.ValueStringsAre(
					attrs.Valid(func(text string) error {
						_, _, err := markers.ParseInstance(text)
						return err
					}, `addresses = ["aws_vpc.main"]`))},
			},
			"regions": regionsAttribute(),
			"grace": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Age at which an undeclared resource counts as an orphan, such as `1h`. Defaults to " +
					"15 minutes. It is measured from the creation or the binding, whichever is later. A resource with neither " +
					"time counts as old.",
				Validators: []validator.String{attrs.Valid(func(text string) error {
					if d, err := time.ParseDuration(text); err != nil || d < 0 {
						return fmt.Errorf("%q is no duration, or a negative one", text)
					}
					return nil
				}, `grace = "15m"`)},
			},
			"findings": schema.ListNestedAttribute{
				Computed: true, MarkdownDescription: "The findings, sorted by class, type, address, region and id.",
				NestedObject: schema.NestedAttributeObject{Attributes: findings},
			},
			"counts":   schema.MapAttribute{Computed: true, ElementType: types.Int64Type, MarkdownDescription: "Number of findings of each class, 0 included."},
			"coverage": coverageAttribute(),
		},
	}
}

// declared returns the addresses of managed resources. Data sources and ephemeral resources have no remote objects.
func declared(all []string) []markers.Address {
	var out []markers.Address
	for _, text := range all {
		if mode, a, err := markers.ParseInstance(text); err == nil && mode == markers.Managed {
			out = append(out, a)
		}
	}
	return out
}

// Read implements datasource.DataSource.
func (d *auditSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var m auditModel
	if !d.begin(ctx, req, resp, &m, &m.Regions) {
		return
	}
	grace := defaultGrace
	if isSet(m.Grace) {
		grace, _ = time.ParseDuration(m.Grace.ValueString())
	}
	q := query{estates: d.estates(m.Estate.ValueString()), regions: d.regions(m.Regions), allOwners: true}
	a := auditor{
		estates: q.estates, addresses: declared(m.Addresses), grace: grace, now: time.Now(),
		home: d.walk.Session.Region, native: d.nativeTypes,
		partition: d.walk.Session.Partition, regions: q.regions,
	}
	a.resources, m.Coverage = newSurvey(q, d.nativeTypes, d.walk).run(ctx)
	a.listings = m.Coverage
	m.Findings = a.run()
	m.Counts = map[string]int64{}
	for class := range classes {
		m.Counts[class] = 0
	}
	for _, f := range m.Findings {
		m.Counts[f.Class]++
	}
	resp.Diagnostics.Append(resp.State.Set(ctx, &m)...)
	resp.Diagnostics.Append(d.warnIfEmpty(m.Estate, q.regions, a.resources)...)
	if failed := incomplete(m.Coverage); len(failed) > 0 {
		resp.Diagnostics.AddWarning("Incomplete audit", "These listings failed, and what they would show is of the class unscanned:\n"+strings.Join(failed, "\n"))
	}
}

// classesDoc is the table of the classes for the documentation.
func classesDoc() string {
	lines := []string{"| class | what it is | what to do |", "|---|---|---|"}
	for _, class := range slices.Sorted(maps.Keys(classes)) {
		lines = append(lines, fmt.Sprintf("| `%s` | %s | %s |", class, classes[class].means, classes[class].next))
	}
	return strings.Join(lines, "\n")
}
