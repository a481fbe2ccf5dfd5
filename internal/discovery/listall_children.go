package discovery

import (
	"cmp"
	"context"
	"regexp"
	"strconv"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigateway"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
)

// This file lists the children of a parent, and the attachments of EC2, for the types that have no search.

// joined returns an import ID that consists of several values.
func joined(separator string, parts ...*string) *string {
	return new(strings.Join(aws.ToStringSlice(parts), separator))
}

func allMetricFilters(ctx context.Context, l *listing) error {
	in := &cloudwatchlogs.DescribeMetricFiltersInput{LogGroupName: new(l.scope["log_group_name"])}
	p := cloudwatchlogs.NewDescribeMetricFiltersPaginator(awsclient.Logs(l.session), in)
	return eachPage(ctx, p, func(page *cloudwatchlogs.DescribeMetricFiltersOutput) {
		for _, f := range page.MetricFilters {
			values := attributes{"log_group_name": in.LogGroupName, "name": f.FilterName, "pattern": f.FilterPattern}
			l.add(joined(":", in.LogGroupName, f.FilterName), values)
		}
	})
}

func allSubscriptionFilters(ctx context.Context, l *listing) error {
	in := &cloudwatchlogs.DescribeSubscriptionFiltersInput{LogGroupName: new(l.scope["log_group_name"])}
	p := cloudwatchlogs.NewDescribeSubscriptionFiltersPaginator(awsclient.Logs(l.session), in)
	return eachPage(ctx, p, func(page *cloudwatchlogs.DescribeSubscriptionFiltersOutput) {
		for _, f := range page.SubscriptionFilters {
			l.add(joined("|", in.LogGroupName, f.FilterName), attributes{
				"log_group_name": in.LogGroupName, "name": f.FilterName, "filter_pattern": f.FilterPattern,
				"destination_arn": f.DestinationArn, "role_arn": f.RoleArn,
			})
		}
	})
}

func allFunctionAliases(ctx context.Context, l *listing) error {
	in := &lambda.ListAliasesInput{FunctionName: new(l.scope["function_name"])}
	return eachPage(ctx, lambda.NewListAliasesPaginator(lambdaAPI(l.session), in), func(page *lambda.ListAliasesOutput) {
		for _, a := range page.Aliases {
			l.add(joined("/", in.FunctionName, a.Name), attributes{
				"arn": a.AliasArn, "function_name": in.FunctionName, "name": a.Name, "description": a.Description,
				"function_version": a.FunctionVersion,
			})
		}
	})
}

func allHTTPStages(ctx context.Context, l *listing) error {
	api := new(l.scope["api_id"])
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := gatewayV2API(l.session).GetStages(ctx, &apigatewayv2.GetStagesInput{ApiId: api, NextToken: token})
		if err != nil {
			return nil, err
		}
		for _, s := range page.Items {
			if !aws.ToBool(s.ApiGatewayManaged) { // hashicorp/aws refuses to import the stage of a quick create
				l.add(joined("/", api, s.StageName), attributes{"api_id": api, "name": s.StageName, "description": s.Description}).Tags = s.Tags
			}
		}
		return page.NextToken, nil
	})
}

func allRestStages(ctx context.Context, l *listing) error {
	api := new(l.scope["rest_api_id"])
	out, err := gatewayAPI(l.session).GetStages(ctx, &apigateway.GetStagesInput{RestApiId: api})
	if err != nil {
		return err
	}
	for _, s := range out.Item {
		values := attributes{"rest_api_id": api, "stage_name": s.StageName, "description": s.Description, "deployment_id": s.DeploymentId}
		l.add(joined("/", api, s.StageName), values).Tags = s.Tags
	}
	return nil
}

// octalEscape is how Route 53 lists a character such as the asterisk.
var octalEscape = regexp.MustCompile(`\\[0-3][0-7]{2}`)

func allRecords(ctx context.Context, l *listing) error {
	in := &route53.ListResourceRecordSetsInput{HostedZoneId: new(l.scope["zone_id"])}
	apex := ""
	p := route53.NewListResourceRecordSetsPaginator(awsclient.Route53(l.session), in)
	return eachPage(ctx, p, func(page *route53.ListResourceRecordSetsOutput) {
		for _, r := range page.ResourceRecordSets {
			name := octalEscape.ReplaceAllStringFunc(strings.TrimSuffix(aws.ToString(r.Name), "."), func(escape string) string {
				code, _ := strconv.ParseUint(escape[1:], 8, 8) // the pattern admits only such numbers
				return string([]byte{byte(code)})
			})
			apex = cmp.Or(apex, name) // the records of the zone's own name come first
			id := joined("_", in.HostedZoneId, &name, text(&r.Type))
			if r.SetIdentifier != nil {
				id = joined("_", id, r.SetIdentifier)
			}
			item := l.add(id, attributes{
				"zone_id": in.HostedZoneId, "name": &name, "fqdn": &name, "type": text(&r.Type), "ttl": text(r.TTL), "set_identifier": r.SetIdentifier,
			})
			item.IsDefault = name == apex && (r.Type == r53types.RRTypeNs || r.Type == r53types.RRTypeSoa)
			for _, value := range r.ResourceRecords {
				item.addTo("records", strings.TrimSuffix(strings.TrimPrefix(aws.ToString(value.Value), `"`), `"`))
			}
		}
	})
}

func allRoutes(ctx context.Context, l *listing) error {
	return awsclient.Each(awslist.RouteTables(ctx, l.session, nil, l.filters(nil)...), func(t ec2types.RouteTable) {
		for _, r := range t.Routes {
			gateway := aws.ToString(r.GatewayId)
			if r.Origin == ec2types.RouteOriginEnableVgwRoutePropagation || gateway == "local" ||
				strings.HasPrefix(gateway, "vpce-") && r.DestinationPrefixListId != nil { // a gateway endpoint manages its routes
				continue
			}
			values := attributes{
				"route_table_id": t.RouteTableId, "destination_cidr_block": r.DestinationCidrBlock,
				"destination_ipv6_cidr_block": r.DestinationIpv6CidrBlock, "destination_prefix_list_id": r.DestinationPrefixListId,
				"gateway_id": r.GatewayId, "nat_gateway_id": r.NatGatewayId, "transit_gateway_id": r.TransitGatewayId,
				"egress_only_gateway_id": r.EgressOnlyInternetGatewayId, "network_interface_id": r.NetworkInterfaceId,
				"vpc_peering_connection_id": r.VpcPeeringConnectionId,
			}
			if strings.HasPrefix(gateway, "vpce-") {
				values["gateway_id"], values["vpc_endpoint_id"] = nil, r.GatewayId
			}
			l.add(joined("_", t.RouteTableId, cmp.Or(r.DestinationCidrBlock, r.DestinationIpv6CidrBlock, r.DestinationPrefixListId)), values)
		}
	})
}

func allTableAssociations(ctx context.Context, l *listing) error {
	filters := l.filters(map[string]string{"subnet_id": "association.subnet-id"})
	return awsclient.Each(awslist.RouteTables(ctx, l.session, nil, filters...), func(t ec2types.RouteTable) {
		for _, a := range t.Associations {
			member := cmp.Or(a.SubnetId, a.GatewayId)
			if member != nil && (a.AssociationState == nil || !strings.HasPrefix(string(a.AssociationState.State), "disassociat")) {
				l.add(joined("/", member, t.RouteTableId), attributes{
					"id": a.RouteTableAssociationId, "subnet_id": a.SubnetId, "gateway_id": a.GatewayId, "route_table_id": t.RouteTableId,
				})
			}
		}
	})
}

func allGatewayAttachments(ctx context.Context, l *listing) error {
	return awsclient.Each(awslist.InternetGateways(ctx, l.session, nil), func(g ec2types.InternetGateway) {
		for _, a := range g.Attachments {
			l.add(joined(":", g.InternetGatewayId, a.VpcId), attributes{"internet_gateway_id": g.InternetGatewayId, "vpc_id": a.VpcId})
		}
	})
}

func allVolumeAttachments(ctx context.Context, l *listing) error {
	in := &ec2.DescribeVolumesInput{MaxResults: l.pageSize(500)}
	return eachPage(ctx, ec2.NewDescribeVolumesPaginator(awsclient.EC2(l.session), in), func(page *ec2.DescribeVolumesOutput) {
		for _, v := range page.Volumes {
			for _, a := range v.Attachments {
				if a.State != ec2types.VolumeAttachmentStateDetached {
					l.add(joined(":", a.Device, v.VolumeId, a.InstanceId), attributes{
						"device_name": a.Device, "volume_id": v.VolumeId, "instance_id": a.InstanceId, "multi_attach_enabled": text(v.MultiAttachEnabled),
					})
				}
			}
		}
	})
}

// allRuleParts lists the rules of a group as EC2 keeps them, with one source each, for the type that combines several.
func allRuleParts(ctx context.Context, l *listing) error {
	filters := l.filters(map[string]string{"security_group_id": "group-id"})
	return awsclient.Each(awslist.SecurityGroupRules(ctx, l.session, nil, filters...), func(r ec2types.SecurityGroupRule) {
		direction, source := "ingress", cmp.Or(r.CidrIpv4, r.CidrIpv6, r.PrefixListId)
		if aws.ToBool(r.IsEgress) {
			direction = "egress"
		}
		if r.ReferencedGroupInfo != nil {
			source = cmp.Or(source, r.ReferencedGroupInfo.GroupId)
		}
		l.add(r.SecurityGroupRuleId, attributes{
			"security_group_id": r.GroupId, "type": &direction, "protocol": r.IpProtocol, "from_port": text(r.FromPort), "to_port": text(r.ToPort),
			"source": source,
		})
	})
}
