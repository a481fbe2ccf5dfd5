package awslist

import (
	"context"
	"iter"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// IAMPage is the largest page of IAM's listings.
const IAMPage = 1000

// Principal is a role or a user. Exactly one field is set.
type Principal struct {
	Role *types.RoleDetail
	User *types.UserDetail
}

// Principals lists the account's roles, users or both. It is the only listing of IAM that includes tags and policies.
func Principals(ctx context.Context, s *awsclient.Session, kinds ...types.EntityType) iter.Seq2[Principal, error] {
	in := &iam.GetAccountAuthorizationDetailsInput{Filter: kinds, MaxItems: aws.Int32(IAMPage)}
	p := iam.NewGetAccountAuthorizationDetailsPaginator(awsclient.IAM(s), in)
	return awsclient.Pages(ctx, p, func(o *iam.GetAccountAuthorizationDetailsOutput) (all []Principal) {
		for _, role := range o.RoleDetailList {
			all = append(all, Principal{Role: &role})
		}
		for _, user := range o.UserDetailList {
			all = append(all, Principal{User: &user})
		}
		return all
	})
}

// Roles lists the account's roles, without their tags and permissions boundaries.
func Roles(ctx context.Context, s *awsclient.Session) iter.Seq2[types.Role, error] {
	p := iam.NewListRolesPaginator(awsclient.IAM(s), &iam.ListRolesInput{MaxItems: aws.Int32(IAMPage)})
	return awsclient.Pages(ctx, p, func(o *iam.ListRolesOutput) []types.Role { return o.Roles })
}

// Policies lists the account's own managed policies, without their tags and descriptions.
func Policies(ctx context.Context, s *awsclient.Session) iter.Seq2[types.Policy, error] {
	p := iam.NewListPoliciesPaginator(awsclient.IAM(s), &iam.ListPoliciesInput{Scope: types.PolicyScopeTypeLocal, MaxItems: aws.Int32(IAMPage)})
	return awsclient.Pages(ctx, p, func(o *iam.ListPoliciesOutput) []types.Policy { return o.Policies })
}

// RolePolicies lists the names of a role's inline policies.
func RolePolicies(ctx context.Context, s *awsclient.Session, role string) iter.Seq2[string, error] {
	p := iam.NewListRolePoliciesPaginator(awsclient.IAM(s), &iam.ListRolePoliciesInput{RoleName: &role})
	return awsclient.Pages(ctx, p, func(o *iam.ListRolePoliciesOutput) []string { return o.PolicyNames })
}
