package datasources

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// statuses are the values of the status attribute, and statusesDoc is their table for the documentation.
var statuses = []string{"marked", "malformed", "by_parent", "unmarked", "gone"}

const statusesDoc = "| Status | Meaning | Listed by default |\n" +
	"|---|---|---|\n" +
	"| `marked` | Has the estate's ownership tags | yes |\n" +
	"| `malformed` | Has the estate tag, and a missing or invalid address; see `problem` | yes |\n" +
	"| `by_parent` | Untaggable, under a `marked` parent | yes |\n" +
	"| `unmarked` | Has no estate tag, and was not created by AWS itself | no |\n" +
	"| `gone` | Being deleted, or deleted but still listed | no |"

// resourceModel is one resource in the result of a data source. An attribute is null if the resource lacks it, or it is
// not known.
type resourceModel struct {
	identity
	Address    types.String      `tfsdk:"address"`
	ModulePath types.String      `tfsdk:"module_path"`
	Type       types.String      `tfsdk:"type"`
	Name       types.String      `tfsdk:"name"`
	Key        types.String      `tfsdk:"key"`
	Slot       *int64            `tfsdk:"slot"`
	Estate     types.String      `tfsdk:"estate"`
	Created    types.String      `tfsdk:"created"`
	Status     string            `tfsdk:"status"`
	Problem    types.String      `tfsdk:"problem"`
	Tags       map[string]string `tfsdk:"tags"`
}

// identity identifies a resource in AWS.
type identity struct {
	ID       types.String `tfsdk:"id"`
	ARN      types.String `tfsdk:"arn"`
	ImportID types.String `tfsdk:"import_id"`
	Region   types.String `tfsdk:"region"`
	Account  types.String `tfsdk:"account"`
	Verified *bool        `tfsdk:"verified"`
}

// computedString returns the schema of a computed string.
func computedString(doc string) schema.Attribute {
	return schema.StringAttribute{Computed: true, MarkdownDescription: doc}
}

// resourceAttributes returns the schema of resourceModel, or of some of its attributes.
func resourceAttributes(some ...string) map[string]schema.Attribute {
	all := map[string]schema.Attribute{
		"address":     computedString("Tagged address; null if there is no valid one."),
		"module_path": computedString("Address of the module in it, empty for the root module; null without an address."),
		"type": computedString("Resource type that the address names; without an address that of the resource, with the " +
			"prefix `estate_` where this provider serves it. Null where neither is known."),
		"name": computedString("Name of the block; null without an address."),
		"key":  computedString("Instance key of `count` or `for_each`, as a string; null without one."),
		"slot": schema.Int64Attribute{Computed: true, MarkdownDescription: "Number that no other member of the same " +
			"`count` has; null without the tag."},
		"estate":    computedString("Estate that owns the resource; null without ownership tags."),
		"arn":       computedString("ARN; null for types that have none."),
		"id":        computedString("ID of the resource; null if only the tagging API listed it. Use `arn` or `import_id` then."),
		"import_id": computedString("Import ID, with `@REGION` outside the provider's region; null if it is not known."),
		"region":    computedString("Region; null for global types."),
		"account":   computedString("Account ID; null if it is not known."),
		"created":   computedString("Time of creation, in RFC 3339; null if it is not known."),
		"status":    computedString("One of `" + strings.Join(statuses, "`, `") + "`."),
		"verified": schema.BoolAttribute{Computed: true, MarkdownDescription: "Whether the service's own listing showed " +
			"the resource. False for those that the Resource Groups Tagging API alone showed, which lags by minutes."},
		"problem": computedString("What is wrong with the resource or its ownership tags, or why there is no `import_id`; else null."),
		"tags": schema.MapAttribute{Computed: true, ElementType: types.StringType, MarkdownDescription: "Tags, without ownership tags; null " +
			"for types without tags."},
	}
	maps.DeleteFunc(all, func(name string, _ schema.Attribute) bool { return len(some) > 0 && !slices.Contains(some, name) })
	return all
}

// status returns the value of the status attribute.
func (s *listedResource) status() string {
	switch {
	case s.gone != "":
		return "gone"
	case s.parent != nil:
		return "by_parent"
	}
	return s.Marker.Status.String()
}

// model converts a resource for the result of a data source. home is the provider's region.
func (s *listedResource) model(home string) resourceModel {
	o := resourceModel{
		identity: identity{
			ID: stringOrNull(s.ID), ARN: stringOrNull(s.ARN), Region: stringOrNull(s.Region),
			Account: stringOrNull(s.Account), Verified: &s.verified,
		},
		Estate: stringOrNull(s.Marker.Estate), Type: stringOrNull(s.Type), Status: s.status(),
		Problem: stringOrNull(cmp.Or(s.gone, s.Marker.Problem, s.Marker.SlotProblem)),
	}
	if s.Tags != nil {
		o.Tags = markers.Strip(s.Tags, s.foldsCase())
	}
	if !s.Created.IsZero() {
		o.Created = stringOrNull(s.Created.UTC().Format(time.RFC3339))
	}
	if a := s.Marker.Address; s.Marker.Decoded && s.Marker.Estate != "" {
		o.Address, o.Type, o.Name = stringOrNull(a.String()), stringOrNull(a.Type), stringOrNull(a.Name)
		o.ModulePath, o.Key = types.StringValue(a.ModulePath()), stringOrNull(a.Index.Text())
		if s.Marker.Slot != nil {
			slot := int64(*s.Marker.Slot)
			o.Slot = &slot
		}
	}
	id, err := s.importID()
	switch {
	case err != nil && o.Problem.IsNull():
		o.Problem = stringOrNull(err.Error())
	case err == nil:
		if s.Region != "" && s.Region != home {
			id += "@" + s.Region
		}
		o.ImportID = stringOrNull(id)
	}
	return o
}

// importID returns the import ID for the type in the resource's address, or else for its own type. A resource without an
// ARN is of a native type, and is imported by its ID.
func (s *listedResource) importID() (string, error) {
	typ := cmp.Or(s.Marker.Address.Type, s.Type)
	switch {
	case s.inherited:
		return "", fmt.Errorf("the tags of %s were copied from another resource", s.ARN)
	case s.ARN == "" && s.ID != "":
		return s.ID, nil
	case typ == "":
		return "", fmt.Errorf("the resource type of %s is not known", s.ARN)
	}
	return imports.Of(typ, s.ARN)
}

// foldsCase reports whether the resource's service compares tag keys without regard to case. Only IAM does.
func (s *listedResource) foldsCase() bool { return strings.HasPrefix(baseType(s.Type), "iam_") }

// stringOrNull returns null for an empty string.
func stringOrNull(text string) types.String { return attrs.String(&text) }

// coverage is one listing that a survey made, or could not make. That of the tagging API has no type.
type coverage struct {
	Type     types.String `tfsdk:"type"`
	Region   types.String `tfsdk:"region"`
	API      string       `tfsdk:"api"`
	Objects  int64        `tfsdk:"objects"`
	Complete bool         `tfsdk:"complete"`
	Problem  types.String `tfsdk:"problem"`
}

// coverageAttribute is the schema of the listings.
func coverageAttribute() schema.Attribute {
	return schema.ListNestedAttribute{
		Computed:            true,
		MarkdownDescription: "Each listing that was attempted. A type or region that is absent here was not searched.",
		NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
			"type":   computedString("Resource type; null for the tagging API, which serves many."),
			"region": computedString("Region; null for global types."),
			"api":    computedString("`service`, the service's own listing, or `tagging`, the Resource Groups Tagging API."),
			"objects": schema.Int64Attribute{Computed: true, MarkdownDescription: "How many resources it showed that no " +
				"other listing had."},
			"complete": schema.BoolAttribute{Computed: true, MarkdownDescription: "Whether the listing is complete."},
			"problem":  computedString("Why the listing is incomplete, with the missing permission; otherwise null."),
		}},
	}
}

// newCoverage returns the coverage of a listing that was attempted.
func newCoverage(kind, region string, objects int, err error) coverage {
	c := coverage{Type: stringOrNull(kind), Region: stringOrNull(region), API: "service", Objects: int64(objects), Complete: err == nil}
	if kind == "" {
		c.API = "tagging"
	}
	if err != nil {
		c.Problem = stringOrNull(strings.ReplaceAll(awsclient.Reason(err), "\n", " "))
	}
	return c
}
