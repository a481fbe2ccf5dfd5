package acceptance

import (
	"maps"
	"regexp"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	snstypes "github.com/aws/aws-sdk-go-v2/service/sns/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// This file reads and edits the resources of the conformance suite without a provider.

func (d *cliDriver) Resources() (all []conformance.Resource) {
	switch d.types[conformance.Named] {
	case topicType:
		return d.topics()
	case policyType, bucketType:
		return d.policiesAndBuckets()
	}
	ctx := d.t.Context()
	vpcs, err := d.AWS.EC2.DescribeVpcs(ctx, &ec2.DescribeVpcsInput{})
	must(d.t, err)
	for _, vpc := range vpcs.Vpcs {
		if aws.ToBool(vpc.IsDefault) {
			continue
		}
		hostnames, err := d.AWS.EC2.DescribeVpcAttribute(ctx,
			&ec2.DescribeVpcAttributeInput{VpcId: vpc.VpcId, Attribute: ec2types.VpcAttributeNameEnableDnsHostnames})
		must(d.t, err)
		all = append(all, conformance.Resource{
			Kind: conformance.Assigned, ID: *vpc.VpcId,
			Value: map[bool]string{false: "first", true: "second"}[aws.ToBool(hostnames.EnableDnsHostnames.Value)],
			Tags:  sandbox.TagMap(vpc.Tags, func(t ec2types.Tag) (key, value *string) { return t.Key, t.Value }),
		})
	}
	roles, err := d.AWS.List(ctx, "estate_iam_role")
	must(d.t, err)
	for _, role := range roles {
		live, err := d.AWS.IAM.GetRole(ctx, &iam.GetRoleInput{RoleName: &role.ID})
		must(d.t, err)
		all = append(all, conformance.Resource{
			Kind: conformance.Named, ID: role.ID, Value: aws.ToString(live.Role.Description), Tags: role.Tags,
		})
	}
	policies, err := d.AWS.List(ctx, "estate_iam_role_policy")
	must(d.t, err)
	for _, policy := range policies {
		all = append(all, conformance.Resource{Kind: conformance.Child, ID: policy.ID})
	}
	return all
}

// denial returns a policy whose Sid is the value of a block.
func denial(value, scope string) string {
	return `{"Version":"2012-10-17","Statement":[{"Sid":"` + value + `","Effect":"Deny","Action":"s3:GetObject",` + scope + `}]}`
}

func (d *cliDriver) policiesAndBuckets() (all []conformance.Resource) {
	ctx := d.t.Context()
	for _, kind := range slices.Sorted(maps.Keys(d.types)) {
		found, err := d.AWS.List(ctx, d.TypeName(kind))
		must(d.t, err)
		for _, o := range found {
			r := conformance.Resource{Kind: kind, ID: o.ID, Value: "first", Tags: o.Tags}
			if kind == conformance.Child {
				r.Tags = nil
			} else if d.types[kind] == policyType {
				policy, err := d.AWS.IAM.GetPolicy(ctx, &iam.GetPolicyInput{PolicyArn: &o.ID})
				must(d.t, err)
				version, err := d.AWS.IAM.GetPolicyVersion(ctx, &iam.GetPolicyVersionInput{PolicyArn: &o.ID, VersionId: policy.Policy.DefaultVersionId})
				must(d.t, err)
				r.Value = regexp.MustCompile("first|second").FindString(*version.PolicyVersion.Document)
			}
			all = slices.Insert(all, 0, r) // parents first
		}
	}
	return all
}

func (d *cliDriver) topics() (all []conformance.Resource) {
	ctx := d.t.Context()
	list, err := d.AWS.SNS.ListTopics(ctx, &sns.ListTopicsInput{})
	must(d.t, err)
	for _, topic := range list.Topics {
		live, err := d.AWS.SNS.GetTopicAttributes(ctx, &sns.GetTopicAttributesInput{TopicArn: topic.TopicArn})
		must(d.t, err)
		tags, err := d.AWS.SNS.ListTagsForResource(ctx, &sns.ListTagsForResourceInput{ResourceArn: topic.TopicArn})
		must(d.t, err)
		all = append(all, conformance.Resource{
			Kind: conformance.Named, ID: *topic.TopicArn, Value: live.Attributes["DisplayName"],
			Tags: sandbox.TagMap(tags.Tags, func(t snstypes.Tag) (key, value *string) { return t.Key, t.Value }),
		})
	}
	return all
}

func (d *cliDriver) SetTags(r conformance.Resource, tags map[string]string) {
	if d.types[conformance.Named] == bucketType {
		tagging := &s3types.Tagging{TagSet: []s3types.Tag{}}
		for key, value := range tags {
			tagging.TagSet = append(tagging.TagSet, s3types.Tag{Key: &key, Value: &value})
		}
		_, err := d.AWS.S3.PutBucketTagging(d.t.Context(), &s3.PutBucketTaggingInput{Bucket: &r.ID, Tagging: tagging})
		must(d.t, err)
		return
	}
	all := d.Resources()
	for key := range all[slices.IndexFunc(all, func(o conformance.Resource) bool { return o.ID == r.ID })].Tags {
		must(d.t, d.untag(r, key))
	}
	for key, value := range tags {
		must(d.t, d.tag(r, key, value))
	}
}

func (d *cliDriver) untag(r conformance.Resource, key string) (err error) {
	switch ctx := d.t.Context(); {
	case r.Kind == conformance.Assigned:
		_, err = d.AWS.EC2.DeleteTags(ctx, &ec2.DeleteTagsInput{Resources: []string{r.ID}, Tags: []ec2types.Tag{{Key: &key}}})
	case d.usesTopics():
		_, err = d.AWS.SNS.UntagResource(ctx, &sns.UntagResourceInput{ResourceArn: &r.ID, TagKeys: []string{key}})
	case d.types[conformance.Named] == policyType:
		_, err = d.AWS.IAM.UntagPolicy(ctx, &iam.UntagPolicyInput{PolicyArn: &r.ID, TagKeys: []string{key}})
	default:
		_, err = d.AWS.IAM.UntagRole(ctx, &iam.UntagRoleInput{RoleName: &r.ID, TagKeys: []string{key}})
	}
	return err
}

func (d *cliDriver) tag(r conformance.Resource, key, value string) (err error) {
	switch ctx := d.t.Context(); {
	case r.Kind == conformance.Assigned:
		_, err = d.AWS.EC2.CreateTags(ctx, &ec2.CreateTagsInput{Resources: []string{r.ID}, Tags: []ec2types.Tag{{Key: &key, Value: &value}}})
	case d.usesTopics():
		_, err = d.AWS.SNS.TagResource(ctx, &sns.TagResourceInput{ResourceArn: &r.ID, Tags: []snstypes.Tag{{Key: &key, Value: &value}}})
	case d.types[conformance.Named] == policyType:
		_, err = d.AWS.IAM.TagPolicy(ctx, &iam.TagPolicyInput{PolicyArn: &r.ID, Tags: []iamtypes.Tag{{Key: &key, Value: &value}}})
	default:
		_, err = d.AWS.IAM.TagRole(ctx, &iam.TagRoleInput{RoleName: &r.ID, Tags: []iamtypes.Tag{{Key: &key, Value: &value}}})
	}
	return err
}
