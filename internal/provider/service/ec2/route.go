package ec2

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type route struct {
	routeTarget
	IPv4            attrs.CIDR   `tfsdk:"destination_cidr_block"`
	IPv6            attrs.CIDR   `tfsdk:"destination_ipv6_cidr_block"`
	PrefixList      types.String `tfsdk:"destination_prefix_list_id"`
	InstanceID      types.String `tfsdk:"instance_id"`
	InstanceOwnerID types.String `tfsdk:"instance_owner_id"`
	Origin          types.String `tfsdk:"origin"`
	RouteTableID    types.String `tfsdk:"route_table_id"`
	State           types.String `tfsdk:"state"`
}

// Route is one route of a route table.
var Route = engine.Of(engine.ResourceType[route]{
	Name:    "route",
	Service: "VPC",
	Doc: `A route of a route table: one destination, and one target for its traffic.

The table's ownership tags protect it. A create adopts an equal route, and fails if the destination has another target,
unless ` + "`on_existing = \"adopt\"`" + ` is set. Do not add it to a table that has ` + "`route`" + ` blocks. A local route of the VPC can be
redirected, and gets its own target back when the resource is destroyed.`,
	Tier: engine.Untaggable,
	Identity: []engine.Part{
		{Attr: "route_table_id"}, {Attr: "destination_cidr_block", Optional: true},
		{Attr: "destination_ipv6_cidr_block", Optional: true}, {Attr: "destination_prefix_list_id", Optional: true},
	},
	Separator: "_",
	ImportID:  regexp.MustCompile(`^([^_]+)_(?:([0-9.]+/\d+)|([0-9A-Fa-f:.]+/\d+)|(pl-.+))$`),
	IDFormat:  "ROUTE_TABLE_ID_DESTINATION",
	Attrs:     routeAttributes(),
	Timeouts:  engine.Timeouts{Create: 5 * time.Minute, Update: 2 * time.Minute, Delete: 5 * time.Minute},
	Canonical: func(_ *awsclient.Session, k engine.Key) engine.Key { return routeKey(k[0], destinationIn(k)) },
	Get:       getRoute,
	List:      listRoutes,
	Create:    createRoute,
	Updates: []engine.Update[route]{{
		Attrs: slices.Sorted(maps.Keys(targetDocs)), Recomputes: []string{"instance_id", "instance_owner_id", "origin", "state"},
		Apply: func(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *route) error {
			return redirectRoute(ctx, s, k[0], destinationIn(k), plan.routeTarget)
		},
	}},
	Delete: func(ctx context.Context, s *awsclient.Session, k engine.Key, prior *route) error {
		return removeRoute(ctx, s, k[0], destinationIn(k), prior.routeTarget)
	},
	ParentType: "route_table",
	Parents: func(ctx context.Context, s *awsclient.Session, k engine.Key) ([]engine.Parent, error) {
		return tableReader.parent(ctx, s, "route_table", k[0])
	},
	IsAlreadyExists:  routeExists,
	IsRetryable:      busyRoute,
	IsParentNotFound: notVisibleYet,
})

func routeAttributes() map[string]schema.Attribute {
	out := map[string]schema.Attribute{
		"destination_cidr_block": attrs.OptionalCIDR("IPv4 range of the destination.", attrs.IPRange("IPv4", 0, 32),
			attrs.ExactlyOneOf("destination_ipv6_cidr_block", "destination_prefix_list_id")),
		"destination_ipv6_cidr_block": attrs.OptionalCIDR("IPv6 range of the destination.", attrs.IPRange("IPv6", 0, 128)),
		"destination_prefix_list_id":  attrs.OptionalString("ID of the prefix list of the destination.", attrs.NotEmpty()),
		"instance_id":                 attrs.ComputedString("ID of the instance that has the target network interface."),
		"instance_owner_id":           attrs.ComputedString("Account that owns that instance."),
		"origin":                      attrs.ComputedString("How the route was created: `CreateRoute`, or `CreateRouteTable` for a local route."),
		"route_table_id":              attrs.RequiredString("ID of the route table.", attrs.NotEmpty()),
		"state":                       attrs.ComputedString("`active`, or `blackhole` if the target no longer exists."),
	}
	for name, doc := range targetDocs {
		out[name] = attrs.OptionalString(doc, attrs.NotEmpty())
	}
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(targetDocs)), func(name string) bool { return name == "gateway_id" })
	out["gateway_id"] = attrs.OptionalString(targetDocs["gateway_id"], attrs.NotEmpty(), attrs.Valid(checkGateway, ""), attrs.ExactlyOneOf(others...))
	return out
}

func routeKey(table string, d destination) engine.Key {
	return engine.Key{table, d.ipv4, d.ipv6, d.prefixList}
}

func destinationIn(k engine.Key) destination { return newDestination(k[1], k[2], k[3]) }

// getRoute searches the table: no call reads one route.
func getRoute(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[route], error) {
	table, err := readRouteTable(ctx, s, k[0])
	if err != nil {
		return engine.Live[route]{}, err
	}
	for _, r := range table.Routes {
		if isStatic(r) && destinationOf(r) == destinationIn(k) {
			return liveRoute(k, table, r), nil
		}
	}
	return engine.Live[route]{}, fmt.Errorf("%w: %s has no route to %s", engine.ErrNotFound, k[0], destinationIn(k))
}

func listRoutes(ctx context.Context, s *awsclient.Session, f markers.Filter) iter.Seq2[engine.Live[route], error] {
	return listFromTables(ctx, s, f, func(table ec2types.RouteTable) (out []engine.Live[route]) {
		for _, r := range table.Routes {
			if isDeclarable(table, r) {
				out = append(out, liveRoute(routeKey(aws.ToString(table.RouteTableId), destinationOf(r)), table, r))
			}
		}
		return out
	})
}

func liveRoute(k engine.Key, table ec2types.RouteTable, r ec2types.Route) engine.Live[route] {
	return engine.Live[route]{Key: k, Owner: aws.ToString(table.OwnerId), Model: route{
		routeTarget: targetOf(r), RouteTableID: types.StringValue(k[0]),
		IPv4: attrs.CIDR{}.FromAWS(k[1]), IPv6: attrs.CIDR{}.FromAWS(k[2]), PrefixList: attrs.String(&k[3]),
		InstanceID: attrs.String(r.InstanceId), InstanceOwnerID: attrs.String(r.InstanceOwnerId),
		Origin: attrs.String(&r.Origin), State: attrs.String(&r.State),
	}}
}

func createRoute(ctx context.Context, s *awsclient.Session, plan *route, _ markers.Tags, _ engine.Token) (engine.Key, error) {
	k := engine.Key{plan.RouteTableID.ValueString(), plan.IPv4.ValueString(), plan.IPv6.ValueString(), plan.PrefixList.ValueString()}
	return k, addRoute(ctx, s, k[0], destinationIn(k), plan.routeTarget)
}
