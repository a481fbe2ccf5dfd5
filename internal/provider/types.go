package provider

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service/ec2"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service/iam"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service/logs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service/route53"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service/s3"
)

// Types returns all resource types of the provider.
func Types() []engine.Type { return slices.Clone(resourceTypes) }

// resourceTypes is sorted by type name.
var resourceTypes = []engine.Type{
	logs.LogGroup,
	ec2.EIP,
	iam.Policy,
	iam.Role,
	iam.RolePolicy,
	iam.RolePolicyAttachment,
	ec2.InternetGateway,
	ec2.NATGateway,
	ec2.Route,
	route53.Record,
	route53.Zone,
	ec2.RouteTable,
	ec2.RouteTableAssociation,
	s3.Bucket,
	s3.BucketPolicy,
	s3.PublicAccessBlock,
	s3.BucketVersioning,
	ec2.SecurityGroup,
	ec2.Subnet,
	ec2.VPC,
	ec2.EgressRule,
	ec2.IngressRule,
}
