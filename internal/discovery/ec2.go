package discovery

import (
	"context"
	"net/netip"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
)

// where returns one EC2 filter. Unlike an id parameter, a filter that matches nothing is not an error.
func where(name, value string) []ec2types.Filter {
	return []ec2types.Filter{awsclient.EC2Filter(name, value)}
}

// findVPC returns the VPC that a filter selects, or an empty one.
func findVPC(ctx context.Context, s *awsclient.Session, filter, value string) (ec2types.Vpc, error) {
	vpc, _, err := awsclient.First(awslist.VPCs(ctx, s, nil, where(filter, value)...))
	return vpc, err
}

func associated(state *ec2types.VpcCidrBlockState) bool {
	return state != nil &&
		(state.State == ec2types.VpcCidrBlockStateCodeAssociated || state.State == ec2types.VpcCidrBlockStateCodeAssociating)
}

func ipv4Associations(ctx context.Context, q *query) error {
	vpc, err := findVPC(ctx, q.session, "vpc-id", q.value("vpc_id"))
	for _, a := range vpc.CidrBlockAssociationSet {
		primary := aws.ToString(a.CidrBlock) == aws.ToString(vpc.CidrBlock)
		if !primary && associated(a.CidrBlockState) && q.allows("cidr_block", a.CidrBlock) {
			q.add(aws.ToString(a.AssociationId))
		}
	}
	return err
}

func ipv6Associations(ctx context.Context, q *query) error {
	vpc, err := findVPC(ctx, q.session, "vpc-id", q.value("vpc_id"))
	wanted, _ := netip.ParsePrefix(q.value("ipv6_cidr_block")) // invalid if unset; one block has several spellings
	for _, a := range vpc.Ipv6CidrBlockAssociationSet {
		live, _ := netip.ParsePrefix(aws.ToString(a.Ipv6CidrBlock))
		if associated(a.Ipv6CidrBlockState) && (!wanted.IsValid() || live == wanted) {
			q.add(aws.ToString(a.AssociationId))
		}
	}
	return err
}

func defaultVPC(ctx context.Context, q *query) error {
	vpc, err := findVPC(ctx, q.session, "is-default", "true")
	if vpc.VpcId != nil {
		q.add(*vpc.VpcId)
	}
	return err
}

func defaultSubnet(ctx context.Context, q *query) error {
	filters := append(where("default-for-az", "true"), awsclient.EC2Filter("availability-zone", q.value("availability_zone")))
	return awsclient.Each(awslist.Subnets(ctx, q.session, nil, filters...), func(subnet ec2types.Subnet) {
		q.add(aws.ToString(subnet.SubnetId))
	})
}

func defaultSecurityGroup(ctx context.Context, q *query) error {
	id := q.value("vpc_id")
	if id == "" {
		vpc, err := findVPC(ctx, q.session, "is-default", "true")
		if vpc.VpcId == nil {
			return err
		}
		id = *vpc.VpcId
	}
	filters := append(where("group-name", "default"), awsclient.EC2Filter("vpc-id", id))
	return awsclient.Each(awslist.SecurityGroups(ctx, q.session, nil, filters...), func(group ec2types.SecurityGroup) {
		q.add(aws.ToString(group.GroupId))
	})
}

// keyPairs finds the names that an import needs. A listing has only the ids.
func keyPairs(ctx context.Context, q *query) error {
	out, err := awsclient.EC2(q.session).DescribeKeyPairs(ctx, &ec2.DescribeKeyPairsInput{})
	if err != nil {
		return err
	}
	for _, pair := range out.KeyPairs {
		if name := aws.ToString(pair.KeyName); q.names("key_name", name) {
			q.add(name)
		}
	}
	return nil
}

func aclAssociations(ctx context.Context, q *query) error {
	in := &ec2.DescribeNetworkAclsInput{Filters: where("association.subnet-id", q.value("subnet_id"))}
	return eachPage(ctx, ec2.NewDescribeNetworkAclsPaginator(awsclient.EC2(q.session), in), func(page *ec2.DescribeNetworkAclsOutput) {
		for _, acl := range page.NetworkAcls {
			for _, a := range acl.Associations {
				if q.allows("subnet_id", a.SubnetId) && q.allows("network_acl_id", acl.NetworkAclId) {
					q.add(aws.ToString(a.NetworkAclAssociationId))
				}
			}
		}
	})
}
