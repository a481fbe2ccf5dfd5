// Package datasources has the data sources that cover a whole estate: estate_inventory lists resources and their owners,
// estate_object finds one resource by its address, and estate_audit compares what exists with what is declared.
//
// Resources of native types come from their services' listings, which are current. All others come from the Resource
// Groups Tagging API, which lags, and are reported as not verified. EC2 instances are the exception: EC2 confirms them.
// The result names every listing, including those that failed.
//
// The package only reads, and no managed resource depends on it.
package datasources

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// DataSources returns the constructors of the package's data sources, for the provider's native types.
func DataSources(types []engine.Type) []func() datasource.DataSource {
	return []func() datasource.DataSource{
		func() datasource.DataSource {
			return &inventorySource{base: base{nativeTypes: types, name: "inventory"}}
		},
		func() datasource.DataSource { return &objectSource{base: base{nativeTypes: types, name: "object"}} },
		func() datasource.DataSource { return &auditSource{base: base{nativeTypes: types, name: "audit"}} },
	}
}

// nativeTypes are the provider's own resource types.
type nativeTypes []engine.Type

// nativeType returns the native type of that name, with either prefix, or nil if there is none.
func (all nativeTypes) nativeType(kind string) engine.Type {
	for _, t := range all {
		if t.Name() == baseType(kind) {
			return t
		}
	}
	return nil
}

// baseType returns a type's name without the provider's prefix. aws_T and estate_T have the same base type, and so do two
// names that hashicorp/aws has for one type.
func baseType(kind string) string { return strings.TrimPrefix(awstypes.Name(kind), "aws_") }

// base is what the data sources share.
type base struct {
	nativeTypes
	name string
	walk *engine.Walk
}

// Metadata implements datasource.DataSource.
func (b *base) Metadata(_ context.Context, req datasource.MetadataRequest, resp *datasource.MetadataResponse) {
	resp.TypeName = req.ProviderTypeName + "_" + b.name
}

// Configure implements datasource.DataSourceWithConfigure. The validate walk has no provider data.
func (b *base) Configure(_ context.Context, req datasource.ConfigureRequest, _ *datasource.ConfigureResponse) {
	b.walk, _ = req.ProviderData.(*engine.Walk)
}

func (b *base) subject() diagnostics.Subject {
	return diagnostics.Subject{Type: "data.estate_" + b.name}
}

// begin reads the configuration into m, and reports whether the regions can be listed.
func (b *base) begin(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse, m any, regions *[]string) bool {
	if resp.Diagnostics.Append(req.Config.Get(ctx, m)...); resp.Diagnostics.HasError() {
		return false
	}
	if b.walk.Session == nil || b.walk.Estate.IsUnknown() {
		b.walk.DeferRead(b.subject(), req, resp)
		return false
	}
	for _, region := range *regions { // a custom endpoint would accept any region, and list it as empty
		if bad, ok := errors.AsType[*awsclient.ConfigError](b.walk.Session.CheckRegion("regions", region)); ok {
			resp.Diagnostics.AddAttributeError(path.Root("regions"), bad.Summary, bad.Detail())
		}
	}
	return !resp.Diagnostics.HasError()
}

// estates returns the names of the requested estate. For the provider's own estate, they include previous_estates.
func (b *base) estates(asked string) []string {
	if own := b.walk.Estate.ValueString(); asked == "" || asked == own {
		return append([]string{own}, b.walk.PreviousEstates...)
	}
	return []string{asked}
}

// regions returns the requested regions, or else the provider's.
func (b *base) regions(asked []string) []string {
	if len(asked) == 0 {
		return []string{b.walk.Session.Region}
	}
	return slices.Sorted(slices.Values(asked)) // a set has no order
}

// warnIfEmpty warns if another estate was requested by name and has no resources, because the name may be misspelled.
func (b *base) warnIfEmpty(asked types.String, regions []string, seen []*listedResource) diag.Diagnostics {
	name := asked.ValueString()
	if name == "" || name == b.walk.Estate.ValueString() || slices.ContainsFunc(seen, func(s *listedResource) bool { return s.Marker.Estate == name }) {
		return nil
	}
	return diag.Diagnostics{diag.NewAttributeWarningDiagnostic(path.Root("tofu_estate"), "No resources in the estate", fmt.Sprintf(
		"No matching resource in %s is tagged with the estate %q. If you expected some, compare the name with the owner's "+
			"provider block:\n"+
			"  estate = %[2]q",
		strings.Join(regions, ", "), name))}
}
