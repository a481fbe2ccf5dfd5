package sandbox

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/iam/types"
)

func (c *Clients) roles(ctx context.Context) (all []Resource, _ error) {
	roles, err := collect(ctx, iam.NewListRolesPaginator(c.IAM, nil),
		func(page *iam.ListRolesOutput) []types.Role { return page.Roles })
	for _, role := range roles {
		out, err := c.IAM.ListRoleTags(ctx, &iam.ListRoleTagsInput{RoleName: role.RoleName})
		if isNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, Resource{
			ID:      *role.RoleName,
			Created: *role.CreateDate,
			Tags:    TagMap(out.Tags, func(t types.Tag) (_, _ *string) { return t.Key, t.Value }),
			remove:  func(ctx context.Context) error { return c.deleteRole(ctx, *role.RoleName) },
		})
	}
	return all, err
}

func (c *Clients) deleteRole(ctx context.Context, role string) error {
	for _, list := range []childLister{(*Clients).inlinePolicies, (*Clients).attachments} {
		if err := c.deleteChildren(ctx, role, list); err != nil {
			return err
		}
	}
	_, err := c.IAM.DeleteRole(ctx, &iam.DeleteRoleInput{RoleName: &role})
	return err
}

func (c *Clients) inlinePolicies(ctx context.Context, role string) (all []Resource, _ error) {
	names, err := collect(ctx, iam.NewListRolePoliciesPaginator(c.IAM, &iam.ListRolePoliciesInput{RoleName: &role}),
		func(page *iam.ListRolePoliciesOutput) []string { return page.PolicyNames })
	for _, name := range names {
		remove := deletion(c.IAM.DeleteRolePolicy, &iam.DeleteRolePolicyInput{RoleName: &role, PolicyName: &name})
		all = append(all, Resource{ID: role + ":" + name, remove: remove})
	}
	return all, err
}

func (c *Clients) attachments(ctx context.Context, role string) (all []Resource, _ error) {
	policies, err := collect(ctx,
		iam.NewListAttachedRolePoliciesPaginator(c.IAM, &iam.ListAttachedRolePoliciesInput{RoleName: &role}),
		func(page *iam.ListAttachedRolePoliciesOutput) []types.AttachedPolicy { return page.AttachedPolicies })
	for _, policy := range policies {
		remove := deletion(c.IAM.DetachRolePolicy, &iam.DetachRolePolicyInput{RoleName: &role, PolicyArn: policy.PolicyArn})
		all = append(all, Resource{ID: role + "/" + *policy.PolicyArn, remove: remove})
	}
	return all, err
}

func (c *Clients) policies(ctx context.Context) (all []Resource, _ error) {
	policies, err := collect(ctx, iam.NewListPoliciesPaginator(c.IAM, &iam.ListPoliciesInput{Scope: types.PolicyScopeTypeLocal}),
		func(page *iam.ListPoliciesOutput) []types.Policy { return page.Policies })
	for _, policy := range policies {
		out, err := c.IAM.ListPolicyTags(ctx, &iam.ListPolicyTagsInput{PolicyArn: policy.Arn})
		if isNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, Resource{
			ID:     *policy.Arn,
			Tags:   TagMap(out.Tags, func(t types.Tag) (_, _ *string) { return t.Key, t.Value }),
			remove: func(ctx context.Context) error { return c.deletePolicy(ctx, policy.Arn) },
		})
	}
	return all, err
}

func (c *Clients) deletePolicy(ctx context.Context, arn *string) error {
	out, err := c.IAM.ListPolicyVersions(ctx, &iam.ListPolicyVersionsInput{PolicyArn: arn})
	if err != nil {
		return err
	}
	for _, version := range out.Versions {
		if version.IsDefaultVersion {
			continue
		}
		if _, err := c.IAM.DeletePolicyVersion(ctx, &iam.DeletePolicyVersionInput{PolicyArn: arn, VersionId: version.VersionId}); err != nil {
			return err
		}
	}
	_, err = c.IAM.DeletePolicy(ctx, &iam.DeletePolicyInput{PolicyArn: arn})
	return err
}
