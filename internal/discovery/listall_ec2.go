package discovery

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
)

// This file lists VPCs and their parts.

// filters returns the EC2 filters for the scope. Each is named like its argument, unless renamed has another name.
func (l *listing) filters(renamed map[string]string) (all []ec2types.Filter) {
	for _, name := range slices.Sorted(maps.Keys(l.scope)) {
		all = append(all, awsclient.EC2Filter(cmp.Or(renamed[name], strings.ReplaceAll(name, "_", "-")), l.scope[name]))
	}
	return all
}

// pageSize returns MaxResults. A listing of a region may time out without pages, and a narrow one may have many empty ones.
func (l *listing) pageSize(largest int32) *int32 {
	if len(l.scope) > 0 {
		return nil
	}
	return &largest
}

// addEC2 is add for a resource whose id attribute is its import ID.
func (l *listing) addEC2(id *string, tags []ec2types.Tag, values attributes) *Item {
	item := l.add(id, values)
	item.Attributes["id"], item.Tags = item.ImportID, map[string]string{}
	maps.Copy(item.Tags, awsclient.TagMap(tags))
	return item
}

// owns reports false for the owner of a resource that another account shares with this one.
func (l *listing) owns(owner *string) bool {
	return aws.ToString(owner) == "" || l.session.Account == "" || *owner == l.session.Account
}

func (l *listing) defaultVPC(ctx context.Context) (string, error) {
	return once(ctx, l.account, l.session.Region, "default VPC", func() (string, error) {
		vpc, err := findVPC(ctx, l.session, "is-default", "true")
		return aws.ToString(vpc.VpcId), err
	})
}

// keeping returns a listing of only the default resources, or of only the others.
func keeping(defaults bool, run func(context.Context, *listing) error) func(context.Context, *listing) error {
	return func(ctx context.Context, l *listing) error {
		err := run(ctx, l)
		l.items = slices.DeleteFunc(l.items, func(item Item) bool { return item.IsDefault != defaults })
		return err
	}
}

func allVPCs(ctx context.Context, l *listing) error {
	return awsclient.Each(awslist.VPCs(ctx, l.session, nil), func(v ec2types.Vpc) {
		if l.owns(v.OwnerId) {
			l.addEC2(v.VpcId, v.Tags, attributes{"cidr_block": v.CidrBlock}).IsDefault = aws.ToBool(v.IsDefault)
		}
	})
}

func allSubnets(ctx context.Context, l *listing) error {
	return awsclient.Each(awslist.Subnets(ctx, l.session, nil, l.filters(nil)...), func(s ec2types.Subnet) {
		if !l.owns(s.OwnerId) {
			return
		}
		values := attributes{
			"vpc_id": s.VpcId, "cidr_block": s.CidrBlock, "availability_zone": s.AvailabilityZone,
			"availability_zone_id": s.AvailabilityZoneId, "ipv6_cidr_block": nil,
		}
		for _, a := range s.Ipv6CidrBlockAssociationSet {
			if a.Ipv6CidrBlockState != nil && a.Ipv6CidrBlockState.State == ec2types.SubnetCidrBlockStateCodeAssociated {
				values["ipv6_cidr_block"] = a.Ipv6CidrBlock
			}
		}
		l.addEC2(s.SubnetId, s.Tags, values).IsDefault = aws.ToBool(s.DefaultForAz)
	})
}

func allSecurityGroups(ctx context.Context, l *listing) error {
	if l.scope["vpc_id"] == DefaultVPC {
		id, err := l.defaultVPC(ctx)
		if id == "" {
			return err
		}
		l.scope = map[string]string{"vpc_id": id}
	}
	return awsclient.Each(awslist.SecurityGroups(ctx, l.session, nil, l.filters(nil)...), func(g ec2types.SecurityGroup) {
		if l.owns(g.OwnerId) {
			values := attributes{"vpc_id": g.VpcId, "name": g.GroupName, "description": g.Description}
			l.addEC2(g.GroupId, g.Tags, values).IsDefault = aws.ToString(g.GroupName) == "default"
		}
	})
}

func allRules(egress bool) func(context.Context, *listing) error {
	return func(ctx context.Context, l *listing) error {
		in := &ec2.DescribeSecurityGroupRulesInput{
			Filters: l.filters(map[string]string{"security_group_id": "group-id"}), MaxResults: l.pageSize(1000),
		}
		p := ec2.NewDescribeSecurityGroupRulesPaginator(awsclient.EC2(l.session), in)
		return eachPage(ctx, p, func(page *ec2.DescribeSecurityGroupRulesOutput) {
			for _, r := range page.SecurityGroupRules {
				if aws.ToBool(r.IsEgress) != egress || !l.owns(r.GroupOwnerId) {
					continue
				}
				values := attributes{
					"security_group_id": r.GroupId, "ip_protocol": r.IpProtocol, "description": r.Description,
					"cidr_ipv4": r.CidrIpv4, "cidr_ipv6": r.CidrIpv6, "prefix_list_id": r.PrefixListId,
				}
				if aws.ToString(r.IpProtocol) != "-1" { // for all protocols, a configuration may omit the ports or set them
					values["from_port"], values["to_port"] = text(r.FromPort), text(r.ToPort)
				}
				if other := r.ReferencedGroupInfo; other == nil {
					values["referenced_security_group_id"] = nil
				} else if l.owns(other.UserId) {
					values["referenced_security_group_id"] = other.GroupId
				}
				l.addEC2(r.SecurityGroupRuleId, r.Tags, values)
			}
		})
	}
}

func allRouteTables(ctx context.Context, l *listing) error {
	in := &ec2.DescribeRouteTablesInput{Filters: l.filters(nil), MaxResults: l.pageSize(100)}
	p := ec2.NewDescribeRouteTablesPaginator(awsclient.EC2(l.session), in)
	isMain := func(a ec2types.RouteTableAssociation) bool { return aws.ToBool(a.Main) }
	return eachPage(ctx, p, func(page *ec2.DescribeRouteTablesOutput) {
		for _, t := range page.RouteTables {
			if l.owns(t.OwnerId) {
				values := attributes{"vpc_id": t.VpcId, "default_route_table_id": t.RouteTableId}
				l.addEC2(t.RouteTableId, t.Tags, values).IsDefault = slices.ContainsFunc(t.Associations, isMain)
			}
		}
	})
}

func allNetworkACLs(ctx context.Context, l *listing) error {
	in := &ec2.DescribeNetworkAclsInput{Filters: l.filters(nil), MaxResults: l.pageSize(1000)}
	p := ec2.NewDescribeNetworkAclsPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeNetworkAclsOutput) {
		for _, acl := range page.NetworkAcls {
			if l.owns(acl.OwnerId) {
				values := attributes{"vpc_id": acl.VpcId, "default_network_acl_id": acl.NetworkAclId}
				l.addEC2(acl.NetworkAclId, acl.Tags, values).IsDefault = aws.ToBool(acl.IsDefault)
			}
		}
	})
}

func allInternetGateways(ctx context.Context, l *listing) error {
	defaultID, err := l.defaultVPC(ctx)
	if err != nil {
		return err
	}
	return awsclient.Each(awslist.InternetGateways(ctx, l.session, nil), func(g ec2types.InternetGateway) {
		if vpc := attachedVPC(g.Attachments); l.owns(g.OwnerId) {
			l.addEC2(g.InternetGatewayId, g.Tags, attributes{"vpc_id": &vpc}).IsDefault = vpc != "" && vpc == defaultID
		}
	})
}

func attachedVPC(attachments []ec2types.InternetGatewayAttachment) string {
	if len(attachments) == 0 {
		return ""
	}
	return aws.ToString(attachments[0].VpcId)
}

func allEgressOnlyGateways(ctx context.Context, l *listing) error {
	p := ec2.NewDescribeEgressOnlyInternetGatewaysPaginator(awsclient.EC2(l.session), &ec2.DescribeEgressOnlyInternetGatewaysInput{})
	return eachPage(ctx, p, func(page *ec2.DescribeEgressOnlyInternetGatewaysOutput) {
		for _, g := range page.EgressOnlyInternetGateways {
			l.addEC2(g.EgressOnlyInternetGatewayId, g.Tags, attributes{"vpc_id": new(attachedVPC(g.Attachments))})
		}
	})
}

func allNATGateways(ctx context.Context, l *listing) error {
	in := &ec2.DescribeNatGatewaysInput{Filter: l.filters(nil), MaxResults: l.pageSize(1000)}
	p := ec2.NewDescribeNatGatewaysPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeNatGatewaysOutput) {
		for _, g := range page.NatGateways {
			values := attributes{"subnet_id": g.SubnetId}
			if len(g.NatGatewayAddresses) == 1 {
				values["allocation_id"] = g.NatGatewayAddresses[0].AllocationId
			}
			if !isOver(g.State) {
				l.addEC2(g.NatGatewayId, g.Tags, values)
			}
		}
	})
}

func allEndpoints(ctx context.Context, l *listing) error {
	in := &ec2.DescribeVpcEndpointsInput{Filters: l.filters(nil), MaxResults: l.pageSize(1000)}
	p := ec2.NewDescribeVpcEndpointsPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeVpcEndpointsOutput) {
		for _, e := range page.VpcEndpoints {
			if !isOver(e.State) && !aws.ToBool(e.RequesterManaged) && l.owns(e.OwnerId) {
				l.addEC2(e.VpcEndpointId, e.Tags, attributes{"vpc_id": e.VpcId, "service_name": e.ServiceName})
			}
		}
	})
}

func allDHCPOptions(ctx context.Context, l *listing) error {
	domain := l.session.Region + ".compute.internal"
	if l.session.Region == "us-east-1" {
		domain = "ec2.internal"
	}
	standard := map[string]string{"domain-name": domain, "domain-name-servers": "AmazonProvidedDNS"}
	p := ec2.NewDescribeDhcpOptionsPaginator(awsclient.EC2(l.session), &ec2.DescribeDhcpOptionsInput{})
	return eachPage(ctx, p, func(page *ec2.DescribeDhcpOptionsOutput) {
		for _, o := range page.DhcpOptions {
			set := map[string]string{}
			for _, c := range o.DhcpConfigurations {
				for _, v := range c.Values {
					set[aws.ToString(c.Key)] += aws.ToString(v.Value)
				}
			}
			if l.owns(o.OwnerId) {
				values := attributes{"domain_name": new(set["domain-name"])}
				l.addEC2(o.DhcpOptionsId, o.Tags, values).IsDefault = maps.Equal(set, standard)
			}
		}
	})
}

func allFlowLogs(ctx context.Context, l *listing) error {
	in := &ec2.DescribeFlowLogsInput{MaxResults: l.pageSize(1000)}
	return eachPage(ctx, ec2.NewDescribeFlowLogsPaginator(awsclient.EC2(l.session), in), func(page *ec2.DescribeFlowLogsOutput) {
		for _, f := range page.FlowLogs {
			values := attributes{"iam_role_arn": f.DeliverLogsPermissionArn, "traffic_type": text(&f.TrafficType)}
			for prefix, argument := range map[string]string{
				"vpc-": "vpc_id", "subnet-": "subnet_id", "eni-": "eni_id",
			} {
				if values[argument] = nil; strings.HasPrefix(aws.ToString(f.ResourceId), prefix) {
					values[argument] = f.ResourceId
				}
			}
			l.addEC2(f.FlowLogId, f.Tags, values)
		}
	})
}

// isServiceInterface reports whether a service made a network interface, as for a load balancer or a function.
func isServiceInterface(i ec2types.NetworkInterface) bool {
	ownTypes := []ec2types.NetworkInterfaceType{"", "interface", "efa", "efa-only", "trunk", "branch"}
	return aws.ToBool(i.RequesterManaged) || !slices.Contains(ownTypes, i.InterfaceType)
}
