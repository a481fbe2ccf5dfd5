package acceptance

import (
	"context"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// Object is one AWS object as a raw call shows it.
type Object = sandbox.Resource

// Objects returns every object in the account that is of a type of this provider and can carry tags, sorted by type and id. Those that
// AWS makes by itself, such as the default VPC, are among them.
func (a *AWS) Objects(ctx context.Context) ([]Object, error) {
	var all []Object
	for i, region := range a.Regions {
		clients := a.In(region)
		for _, kind := range provider.Types() {
			if !kind.Tagged() || i > 0 && !kind.Regional() {
				continue
			}
			some, err := clients.List(ctx, "estate_"+kind.Name())
			if err != nil {
				return nil, err
			}
			all = append(all, some...)
		}
	}
	slices.SortFunc(all, func(x, y Object) int { return strings.Compare(x.Type+" "+x.ID, y.Type+" "+y.ID) })
	return all, nil
}

func ec2Tags(tags map[string]string) []ec2types.Tag {
	var out []ec2types.Tag
	for key, value := range tags {
		out = append(out, ec2types.Tag{Key: &key, Value: &value})
	}
	return out
}

// specified are the tags of a call that makes an object of EC2.
func specified(kind ec2types.ResourceType, tags map[string]string) []ec2types.TagSpecification {
	if len(tags) == 0 {
		return nil
	}
	return []ec2types.TagSpecification{{ResourceType: kind, Tags: ec2Tags(tags)}}
}

// MakeVPC makes a VPC with these tags by a raw call, and returns its id.
func (a *AWS) MakeVPC(ctx context.Context, tags map[string]string) (string, error) {
	out, err := a.EC2.CreateVpc(ctx, &ec2.CreateVpcInput{CidrBlock: aws.String("10.0.0.0/16"), TagSpecifications: specified(ec2types.ResourceTypeVpc, tags)})
	if err != nil {
		return "", err
	}
	return *out.Vpc.VpcId, nil
}

// trustPolicy lets EC2 instances assume a role.
const trustPolicy = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow",` +
	`"Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}]}`

// MakeRole makes a role with these tags by a raw call.
func (a *AWS) MakeRole(ctx context.Context, name string, tags map[string]string) error {
	in := &iam.CreateRoleInput{RoleName: &name, AssumeRolePolicyDocument: aws.String(trustPolicy)}
	for key, value := range tags {
		in.Tags = append(in.Tags, iamtypes.Tag{Key: &key, Value: &value})
	}
	_, err := a.IAM.CreateRole(ctx, in)
	return err
}
