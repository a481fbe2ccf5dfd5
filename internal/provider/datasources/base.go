// Package datasources has the data sources that show an estate as a whole: what lives in an account and whose it is
// (estate_inventory), one object by its address (estate_object), and how what lives agrees with what is declared
// (estate_audit).
//
// Objects of the provider's own types come from their services' listings, and are right as of now. Objects of every other type
// come from the Resource Groups Tagging API, whose index lags: they are marked as not verified, but for instances, of which EC2
// tells. Each listing, and each that failed, is named in the result.
//
// The package writes nothing and decides nothing about objects: resources never ask it.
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

// DataSources returns the constructors of the package's data sources, over the types that the provider serves.
func DataSources(types []engine.Type) []func() datasource.DataSource {
	return []func() datasource.DataSource{
		func() datasource.DataSource {
			return &inventorySource{base: base{nativeTypes: types, name: "inventory"}}
		},
		func() datasource.DataSource { return &objectSource{base: base{nativeTypes: types, name: "object"}} },
		func() datasource.DataSource { return &auditSource{base: base{nativeTypes: types, name: "audit"}} },
	}
}

// nativeTypes are the types that the provider serves.
type nativeTypes []engine.Type

// nativeType is the served type of that name, with whichever prefix; nil where it is not served.
func (all nativeTypes) nativeType(kind string) engine.Type {
	for _, t := range all {
		if t.Name() == baseType(kind) {
			return t
		}
	}
	return nil
}

// baseType is a type's name without the prefix of its provider: aws_T and estate_T are one type, and so are two names that
// hashicorp/aws has for one.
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

// begin reads the configuration into m, and says whether the listings can be asked in the regions.
func (b *base) begin(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse, m any, regions *[]string) bool {
	if resp.Diagnostics.Append(req.Config.Get(ctx, m)...); resp.Diagnostics.HasError() {
		return false
	}
	if b.walk.Session == nil || b.walk.Estate.IsUnknown() {
		b.walk.DeferRead(b.subject(), req, resp)
		return false
	}
	for _, region := range *regions { // an endpoint that answers for whatever region would show an empty one
		if bad, ok := errors.AsType[*awsclient.ConfigError](b.walk.Session.CheckRegion("regions", region)); ok {
			resp.Diagnostics.AddAttributeError(path.Root("regions"), bad.Summary, bad.Detail())
		}
	}
	return !resp.Diagnostics.HasError()
}

// estates are the names that count as the estate that was asked for: the provider's own one has earlier names.
func (b *base) estates(asked string) []string {
	if own := b.walk.Estate.ValueString(); asked == "" || asked == own {
		return append([]string{own}, b.walk.PreviousEstates...)
	}
	return []string{asked}
}

// regions are those asked for, else the provider's.
func (b *base) regions(asked []string) []string {
	if len(asked) == 0 {
		return []string{b.walk.Session.Region}
	}
	return slices.Sorted(slices.Values(asked)) // of a set
}

// warnIfEmpty warns where another estate was asked for by name and nothing of it was seen: a name with a slip of the pen looks so too.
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
