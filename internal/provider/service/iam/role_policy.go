package iam

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type rolePolicy struct {
	PolicyName     types.String `tfsdk:"name"`
	NamePrefix     types.String `tfsdk:"name_prefix"`
	PolicyDocument attrs.Policy `tfsdk:"policy"`
	RoleName       types.String `tfsdk:"role"`
}

// policyNameLength is the longest name of an inline policy.
const policyNameLength = 128

// RolePolicy is an inline policy of an IAM role.
var RolePolicy = engine.Of(engine.ResourceType[rolePolicy]{
	Name:    "iam_role_policy",
	Service: "IAM",
	Doc: `An inline policy of an IAM role.

The role's ownership tags protect it.`,
	Tier: engine.Untaggable,
	Identity: []engine.Part{
		{Attr: "role"},
		{Attr: "name", Prefix: "name_prefix"},
	},
	Global:   true,
	ListsAll: true,
	Attrs: map[string]schema.Attribute{
		"name": attrs.OptionalComputedString("Name of the policy, up to 128 characters. Generated when unset.",
			attrs.Length(1, policyNameLength), attrs.Matches(namePattern, nameRule), attrs.Conflicts("name_prefix")),
		"name_prefix": attrs.OptionalComputedString("Start of the generated name, up to 102 characters. Default `terraform-`.",
			attrs.Length(1, policyNameLength-attrs.SuffixLength), attrs.Matches(namePattern, nameRule)),
		"policy": attrs.RequiredPolicy("Policy document, as JSON."),
		"role": attrs.RequiredString("Name of the role; not its ARN.",
			attrs.Length(1, roleNameLength), attrs.Matches(namePattern, nameRule)),
	},
	Get:              getRolePolicy,
	List:             listRolePolicies,
	Create:           createRolePolicy,
	Updates:          []engine.Update[rolePolicy]{{Attrs: []string{"policy"}, Apply: setRolePolicy}},
	Delete:           deleteRolePolicy,
	ParentType:       "iam_role",
	Parents:          rolePolicyParents,
	IsRetryable:      busy,
	IsParentNotFound: notVisibleYet,
})

func getRolePolicy(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[rolePolicy], error) {
	out, err := awsclient.IAM(s).GetRolePolicy(ctx, &iam.GetRolePolicyInput{RoleName: &k[0], PolicyName: &k[1]})
	if err != nil {
		return engine.Live[rolePolicy]{}, absent(err)
	}
	return liveRolePolicy(aws.ToString(out.RoleName), aws.ToString(out.PolicyName), out.PolicyDocument)
}

func listRolePolicies(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[engine.Live[rolePolicy], error] {
	return listFromRoles(ctx, s, func(r iamtypes.RoleDetail) (all []engine.Live[rolePolicy], _ error) {
		for _, p := range r.RolePolicyList {
			l, err := liveRolePolicy(aws.ToString(r.RoleName), aws.ToString(p.PolicyName), p.PolicyDocument)
			if err != nil {
				return nil, err
			}
			all = append(all, l)
		}
		return all, nil
	})
}

func liveRolePolicy(role, name string, text *string) (engine.Live[rolePolicy], error) {
	policy, err := decodePolicy(text)
	return engine.Live[rolePolicy]{Key: engine.Key{role, name}, Model: rolePolicy{
		PolicyName: types.StringValue(name), NamePrefix: attrs.PrefixOf(name), PolicyDocument: policy, RoleName: types.StringValue(role),
	}}, err
}

func createRolePolicy(
	ctx context.Context, s *awsclient.Session, plan *rolePolicy, _ markers.Tags, _ engine.Token,
) (engine.Key, error) {
	in := &iam.PutRolePolicyInput{}
	attrs.ToAWS(in, plan)
	in.PolicyDocument = attrs.PolicyText(plan.PolicyDocument)
	_, err := awsclient.IAM(s).PutRolePolicy(ctx, in)
	return engine.Key{plan.RoleName.ValueString(), plan.PolicyName.ValueString()}, err
}

// setRolePolicy makes the same call, which replaces an existing policy.
func setRolePolicy(ctx context.Context, s *awsclient.Session, _ engine.Key, _, plan *rolePolicy) error {
	_, err := createRolePolicy(ctx, s, plan, nil, "")
	return absent(err)
}

func deleteRolePolicy(ctx context.Context, s *awsclient.Session, k engine.Key, _ *rolePolicy) error {
	_, err := awsclient.IAM(s).DeleteRolePolicy(ctx, &iam.DeleteRolePolicyInput{RoleName: &k[0], PolicyName: &k[1]})
	return absent(err)
}

func rolePolicyParents(ctx context.Context, s *awsclient.Session, k engine.Key) ([]engine.Parent, error) {
	l, err := getRole(ctx, s, k[:1])
	if errors.Is(err, engine.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return []engine.Parent{{Type: "iam_role", ID: k[0], Tags: l.Tags, FoldsCase: RoleTags.FoldsCase()}}, nil
}

type rolePolicyAttachment struct {
	PolicyArn types.String `tfsdk:"policy_arn"`
	RoleName  types.String `tfsdk:"role"`
}

// RolePolicyAttachment is a managed policy that is attached to an IAM role.
var RolePolicyAttachment = engine.Of(engine.ResourceType[rolePolicyAttachment]{
	Name:    "iam_role_policy_attachment",
	Service: "IAM",
	Doc: `The attachment of a managed policy to an IAM role. The policy can have any owner.

The role's ownership tags protect the attachment.`,
	Tier:      engine.Untaggable,
	Identity:  []engine.Part{{Attr: "role"}, {Attr: "policy_arn"}},
	Separator: "/", // as in hashicorp/aws: only the ARN can contain a slash
	Global:    true,
	ListsAll:  true,
	Attrs: map[string]schema.Attribute{
		"policy_arn": attrs.RequiredString("ARN of the policy.", attrs.Length(20, 2048), attrs.IsARN()),
		"role": attrs.RequiredString("Name of the role; not its ARN.",
			attrs.Length(1, roleNameLength), attrs.Matches(namePattern, nameRule)),
	},
	Get:              getRolePolicyAttachment,
	List:             listRolePolicyAttachments,
	Create:           createRolePolicyAttachment,
	Delete:           deleteRolePolicyAttachment,
	ParentType:       "iam_role",
	Parents:          rolePolicyParents,
	IsRetryable:      busy,
	IsParentNotFound: notVisibleYet,
})

// getRolePolicyAttachment searches the role's attachments: no call reads one.
func getRolePolicyAttachment(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[rolePolicyAttachment], error) {
	in := &iam.ListAttachedRolePoliciesInput{RoleName: &k[0], MaxItems: aws.Int32(awslist.IAMPage)}
	for policy, err := range attachedPolicies(ctx, s, in) {
		if err != nil {
			return engine.Live[rolePolicyAttachment]{}, absent(err)
		}
		if aws.ToString(policy.PolicyArn) == k[1] {
			return liveRolePolicyAttachment(k[0], k[1]), nil
		}
	}
	return engine.Live[rolePolicyAttachment]{}, fmt.Errorf("%w: the role %s has no policy %s attached", engine.ErrNotFound, k[0], k[1])
}

func attachedPolicies(
	ctx context.Context, s *awsclient.Session, in *iam.ListAttachedRolePoliciesInput,
) iter.Seq2[iamtypes.AttachedPolicy, error] {
	p := iam.NewListAttachedRolePoliciesPaginator(awsclient.IAM(s), in)
	return awsclient.Pages(ctx, p, func(o *iam.ListAttachedRolePoliciesOutput) []iamtypes.AttachedPolicy { return o.AttachedPolicies })
}

func listRolePolicyAttachments(
	ctx context.Context, s *awsclient.Session, _ markers.Filter,
) iter.Seq2[engine.Live[rolePolicyAttachment], error] {
	return listFromRoles(ctx, s, func(r iamtypes.RoleDetail) (all []engine.Live[rolePolicyAttachment], _ error) {
		for _, p := range r.AttachedManagedPolicies {
			all = append(all, liveRolePolicyAttachment(aws.ToString(r.RoleName), aws.ToString(p.PolicyArn)))
		}
		return all, nil
	})
}

func liveRolePolicyAttachment(role, policy string) engine.Live[rolePolicyAttachment] {
	return engine.Live[rolePolicyAttachment]{
		Key:   engine.Key{role, policy},
		Model: rolePolicyAttachment{PolicyArn: types.StringValue(policy), RoleName: types.StringValue(role)},
	}
}

func createRolePolicyAttachment(
	ctx context.Context, s *awsclient.Session, plan *rolePolicyAttachment, _ markers.Tags, _ engine.Token,
) (engine.Key, error) {
	in := &iam.AttachRolePolicyInput{}
	attrs.ToAWS(in, plan)
	_, err := awsclient.IAM(s).AttachRolePolicy(ctx, in)
	return engine.Key{plan.RoleName.ValueString(), plan.PolicyArn.ValueString()}, err
}

func deleteRolePolicyAttachment(ctx context.Context, s *awsclient.Session, k engine.Key, _ *rolePolicyAttachment) error {
	_, err := awsclient.IAM(s).DetachRolePolicy(ctx, &iam.DetachRolePolicyInput{RoleName: &k[0], PolicyArn: &k[1]})
	return absent(err)
}
