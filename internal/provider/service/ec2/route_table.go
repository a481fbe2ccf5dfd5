package ec2

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type routeTable struct {
	ARN             types.String  `tfsdk:"arn"`
	OwnerID         types.String  `tfsdk:"owner_id"`
	PropagatingVGWs []string      `tfsdk:"propagating_vgws"`
	Routes          []inlineRoute `tfsdk:"route"`
	VpcID           types.String  `tfsdk:"vpc_id"`
}

// RouteTable is a set of routes for the subnets of a VPC.
var RouteTable = tableReader.resourceType(engine.ResourceType[routeTable]{
	Name:    "route_table",
	Service: "VPC",
	Doc: `A route table: the routes for subnets of a VPC.

Declare its routes either in ` + "`route`" + ` blocks or as ` + "`estate_route`" + ` resources, and not both ways: a table with ` + "`route`" + `
blocks removes every other route. A destroy ends the associations that the table still has, so that those subnets use the
VPC's main route table.`,
	Attrs: map[string]schema.Attribute{
		"arn":      attrs.ComputedString("ARN of the route table."),
		"owner_id": attrs.ComputedString("Account that owns the route table."),
		"propagating_vgws": attrs.OptionalComputedStrings(
			"IDs of the virtual private gateways that propagate their routes. When unset, existing ones are shown and left alone."),
		"route":  inlineRoutesAttribute(),
		"vpc_id": attrs.RequiredString("ID of the VPC.", attrs.NotEmpty()),
	},
	Timeouts: engine.Timeouts{Create: 5 * time.Minute, Update: 2 * time.Minute, Delete: 5 * time.Minute},
	Validate: func(config *routeTable, _ []string) error { return checkInlineRoutes(config.Routes) },
	Create:   createRouteTable,
	Updates: []engine.Update[routeTable]{
		{Attrs: []string{"propagating_vgws"}, Apply: setPropagation},
		{Attrs: []string{"route"}, Apply: setInlineRoutes},
	},
	Delete:           deleteRouteTable,
	IsRetryable:      func(err error) bool { return busyDependency(err) || busyRoute(err) },
	IsParentNotFound: notVisibleYet,
})

var tableReader = reader[ec2types.RouteTable, routeTable]{routeTables, liveRouteTable, nil}

// routeTables describes route tables. Tables, routes and associations share the listing of an estate.
func routeTables(ctx context.Context, s *awsclient.Session, ids []string, by ...ec2types.Filter) iter.Seq2[ec2types.RouteTable, error] {
	return sharedListing(ctx, s, awslist.RouteTables, ids, by)
}

// readRouteTable returns the table with an ID, or engine.ErrNotFound.
func readRouteTable(ctx context.Context, s *awsclient.Session, id string) (ec2types.RouteTable, error) {
	table, found, err := awsclient.First(routeTables(ctx, s, []string{id}))
	if err == nil && !found {
		err = fmt.Errorf("%w: EC2 answered nothing for %s", engine.ErrNotFound, id)
	}
	return table, absent(err)
}

// listFromTables lists the resources that are parts of the route tables of some estates.
func listFromTables[M any](
	ctx context.Context, s *awsclient.Session, f markers.Filter, parts func(ec2types.RouteTable) []engine.Live[M],
) iter.Seq2[engine.Live[M], error] {
	describe := func(by ...ec2types.Filter) iter.Seq2[ec2types.RouteTable, error] {
		return routeTables(ctx, s, nil, by...)
	}
	return func(yield func(engine.Live[M], error) bool) {
		for table, err := range awsclient.EC2Filtered(describe, ec2Filters(tagFilters(f))...) {
			if err != nil {
				yield(engine.Live[M]{}, err)
				return
			}
			for _, l := range parts(table) {
				if !yield(l, nil) {
					return
				}
			}
		}
	}
}

func isMain(t ec2types.RouteTable) bool {
	return slices.ContainsFunc(t.Associations, func(a ec2types.RouteTableAssociation) bool { return aws.ToBool(a.Main) })
}

func liveRouteTable(s *awsclient.Session, t ec2types.RouteTable) engine.Live[routeTable] {
	m := routeTable{
		ARN: arnOf(s, aws.ToString(t.OwnerId), "route-table", t.RouteTableId), OwnerID: attrs.String(t.OwnerId),
		PropagatingVGWs: []string{}, Routes: inlineRoutes(t), VpcID: attrs.String(t.VpcId),
	}
	for _, gateway := range t.PropagatingVgws {
		m.PropagatingVGWs = append(m.PropagatingVGWs, aws.ToString(gateway.GatewayId))
	}
	return engine.Live[routeTable]{
		Key: engine.Key{aws.ToString(t.RouteTableId)}, Owner: aws.ToString(t.OwnerId), Tags: awsclient.TagMap(t.Tags),
		CreatedByAWS: isMain(t), Model: m,
	}
}

// createRouteTable leaves it to the engine to add the routes next.
func createRouteTable(ctx context.Context, s *awsclient.Session, plan *routeTable, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	out, err := awsclient.EC2(s).CreateRouteTable(ctx, &ec2.CreateRouteTableInput{
		VpcId: attrs.Ptr(plan.VpcID), TagSpecifications: tagSpecification(ec2types.ResourceTypeRouteTable, tags),
	})
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(out.RouteTable.RouteTableId)}, nil
}

func setPropagation(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *routeTable) error {
	for _, gateway := range without(plan.PropagatingVGWs, prior.PropagatingVGWs) {
		_, err := awsclient.EC2(s).EnableVgwRoutePropagation(ctx, &ec2.EnableVgwRoutePropagationInput{RouteTableId: &k[0], GatewayId: &gateway})
		if awsclient.HasCode(err, "Gateway.NotAttached") { // EC2 shows a new attachment late
			return engine.RetryableError{Err: err}
		}
		if err != nil {
			return err
		}
	}
	for _, gateway := range without(prior.PropagatingVGWs, plan.PropagatingVGWs) {
		in := &ec2.DisableVgwRoutePropagationInput{RouteTableId: &k[0], GatewayId: &gateway}
		if _, err := awsclient.EC2(s).DisableVgwRoutePropagation(ctx, in); err != nil {
			return err
		}
	}
	return nil
}

// deleteRouteTable ends the table's associations only after EC2 reports a dependency, so that a table whose deletion is
// denied keeps routing. Waiting would not help: the CLI destroys a table before it points associations at its successor.
func deleteRouteTable(ctx context.Context, s *awsclient.Session, k engine.Key, _ *routeTable) error {
	in := &ec2.DeleteRouteTableInput{RouteTableId: &k[0]}
	if _, err := awsclient.EC2(s).DeleteRouteTable(ctx, in); !busyDependency(err) {
		return absent(err)
	}
	table, err := readRouteTable(ctx, s, k[0])
	if err != nil {
		return err
	}
	if isMain(table) {
		return errors.New("it is the main route table of its VPC; make another table the main one, or set tofu_on_destroy = \"release\"")
	}
	for _, a := range table.Associations {
		if err := disassociate(ctx, s, a.RouteTableAssociationId); err != nil && !errors.Is(err, engine.ErrNotFound) {
			return err
		}
	}
	_, err = awsclient.EC2(s).DeleteRouteTable(ctx, in)
	return absent(err)
}
