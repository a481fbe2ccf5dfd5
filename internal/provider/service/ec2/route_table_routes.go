package ec2

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// This file has the route blocks of estate_route_table.

type inlineRoute struct {
	routeTarget
	IPv4       attrs.CIDR   `tfsdk:"cidr_block"`
	IPv6       attrs.CIDR   `tfsdk:"ipv6_cidr_block"`
	PrefixList types.String `tfsdk:"destination_prefix_list_id"`
}

func (r inlineRoute) destination() destination {
	return newDestination(r.IPv4.ValueString(), r.IPv6.ValueString(), r.PrefixList.ValueString())
}

// inlineRoutesAttribute is an attribute, as in hashicorp/aws, because a block cannot be computed. The CLIs also accept
// blocks for a set of objects.
func inlineRoutesAttribute() schema.Attribute {
	parts := map[string]attr.Type{
		"cidr_block": attrs.BlankCIDRType{}, "ipv6_cidr_block": attrs.BlankCIDRType{}, "destination_prefix_list_id": attrs.BlankType{},
	}
	for name := range targetDocs {
		parts[name] = attrs.BlankType{}
	}
	return schema.SetAttribute{
		Optional: true, Computed: true, ElementType: types.ObjectType{AttrTypes: parts},
		MarkdownDescription: "Routes of the table, without the VPC's local routes and those that AWS adds. Write one `route` block for " +
			"each, with one destination (`cidr_block`, `ipv6_cidr_block` or `destination_prefix_list_id`) and one of the targets of " +
			"`estate_route`. Without a block, existing routes are shown and left alone. `route = []` removes them all.",
	}
}

func inlineRoutes(table ec2types.RouteTable) []inlineRoute {
	out := []inlineRoute{}
	for _, r := range table.Routes {
		if d := destinationOf(r); isDeclarable(table, r) {
			out = append(out, inlineRoute{
				routeTarget: targetOf(r), IPv4: attrs.CIDR{}.FromAWS(d.ipv4), IPv6: attrs.CIDR{}.FromAWS(d.ipv6), PrefixList: attrs.String(&d.prefixList),
			})
		}
	}
	return out
}

// checkInlineRoutes does what validators do for estate_route. The attributes of an object cannot have any.
func checkInlineRoutes(routes []inlineRoute) error {
	seen := map[destination]bool{}
	for _, r := range routes {
		d := r.destination()
		ranges := nonEmpty(r.IPv4.StringValue, r.IPv6.StringValue)
		switch {
		case len(ranges)+len(nonEmpty(r.PrefixList)) != 1:
			return errors.New("each route needs exactly one of cidr_block, ipv6_cidr_block and destination_prefix_list_id")
		case len(r.ids()) != 1:
			return fmt.Errorf("the route to %s needs exactly one of %s", d, strings.Join(slices.Sorted(maps.Keys(targetDocs)), ", "))
		case seen[d]:
			return fmt.Errorf("two routes have the destination %s", d)
		case r.GatewayID.ValueString() == localTarget:
			return fmt.Errorf("the route to %s is local, and a table keeps its local routes without a block; remove the block", d)
		}
		seen[d] = true
		problem := checkGateway(r.GatewayID.ValueString())
		for _, text := range ranges {
			problem = errors.Join(problem, attrs.CheckCIDR(text))
		}
		if problem != nil {
			return problem
		}
	}
	return nil
}

// setInlineRoutes adds and redirects routes before it removes any, so that traffic always has one. Each step may be
// repeated, because the engine retries the whole update.
func setInlineRoutes(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *routeTable) error {
	existing := map[destination]routeTarget{}
	for _, r := range prior.Routes {
		existing[r.destination()] = r.routeTarget
	}
	for _, r := range plan.Routes {
		d := r.destination()
		was, exists := existing[d]
		delete(existing, d)
		var err error
		if !exists {
			err = addRoute(ctx, s, k[0], d, r.routeTarget)
		}
		if routeExists(err) || exists && !slices.Equal(was.ids(), r.ids()) {
			err = redirectRoute(ctx, s, k[0], d, r.routeTarget)
		}
		if err != nil {
			return fmt.Errorf("setting the route to %s: %w", d, err)
		}
	}
	for d, was := range existing {
		if err := removeRoute(ctx, s, k[0], d, was); err != nil && !errors.Is(err, engine.ErrNotFound) && !errors.Is(err, engine.ErrRemains) {
			return fmt.Errorf("removing the route to %s: %w", d, err)
		}
	}
	return nil
}
