package iam

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type role struct {
	Arn                types.String `tfsdk:"arn"`
	TrustPolicy        attrs.Policy `tfsdk:"assume_role_policy"`
	Created            types.String `tfsdk:"create_date"`
	Description        types.String `tfsdk:"description"`
	ForceDetach        types.Bool   `tfsdk:"force_detach_policies"`
	MaxSessionDuration types.Int64  `tfsdk:"max_session_duration"`
	RoleName           types.String `tfsdk:"name"`
	NamePrefix         types.String `tfsdk:"name_prefix"`
	Path               types.String `tfsdk:"path"`
	Boundary           types.String `tfsdk:"permissions_boundary"`
	RoleID             types.String `tfsdk:"unique_id"`
}

// roleNameLength is the longest name of a role.
const roleNameLength = 64

// Role is an IAM role.
var Role = engine.Of(engine.ResourceType[role]{
	Name:    "iam_role",
	Service: "IAM",
	Doc: `An IAM role: permissions that services, users and other accounts can assume.

A refresh of more than a few roles lists those of the account, because IAM cannot filter them by tag. In a large account
it stops early, and reads the rest one by one. Inline policies and
attachments are resources of their own. A destroy removes the role from its instance profiles. It fails if the
role has unmanaged policies, unless ` + "`force_detach_policies`" + ` is on.`,
	Tier:     engine.ByName,
	Identity: []engine.Part{{Attr: "name", Prefix: "name_prefix"}},
	Tags:     RoleTags,
	Global:   true,
	ListsAll: true,
	Attrs: map[string]schema.Attribute{
		"arn":                attrs.ComputedString("ARN of the role."),
		"assume_role_policy": attrs.RequiredPolicy("Trust policy: who may assume the role, as JSON."),
		"create_date":        attrs.ComputedString("Time of creation, as RFC 3339."),
		"description":        attrs.DefaultString("", "Description of the role. Default empty.", attrs.Length(0, 1000)),
		"force_detach_policies": attrs.DefaultBool(false,
			"Whether a destroy detaches and deletes the role's policies first, including unmanaged ones. Default `false`."),
		"max_session_duration": attrs.DefaultInt64(3600,
			"Longest session in seconds, from 3600 to 43200. Default `3600`.", attrs.Between(3600, 43200)),
		"name": attrs.OptionalComputedString("Name of the role, up to 64 characters. Generated when unset.",
			attrs.Length(1, roleNameLength), attrs.Matches(namePattern, nameRule), attrs.Conflicts("name_prefix")),
		"name_prefix": attrs.OptionalComputedString("Start of the generated name, up to 38 characters. Default `terraform-`.",
			attrs.Length(1, roleNameLength-attrs.SuffixLength), attrs.Matches(namePattern, nameRule)),
		"path": attrs.DefaultString("/", "Path of the role, which begins and ends with a slash. Default `/`.",
			attrs.Length(1, 512)),
		"permissions_boundary": attrs.DefaultString("", "ARN of the policy that bounds the role's permissions. Default none.", attrs.IsARN()),
		"unique_id":            attrs.ComputedString("ID that no other role ever has, even of the same name."),
	},
	ConfigOnly: []string{"force_detach_policies"},
	Get:        getRole,
	List:       listRoles,
	Create:     createRole,
	Updates: []engine.Update[role]{
		{Attrs: []string{"assume_role_policy"}, Apply: setRoleTrust},
		{Attrs: []string{"description", "max_session_duration"}, Apply: updateRole},
		{Attrs: []string{"permissions_boundary"}, Apply: setRoleBoundary},
		{Attrs: []string{"force_detach_policies"}},
	},
	Delete:           deleteRole,
	Exclusive:        true,
	IsAlreadyExists:  nameTaken,
	IsRetryable:      busy,
	IsParentNotFound: notVisibleYet,
})

func getRole(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[role], error) {
	out, err := awsclient.IAM(s).GetRole(ctx, &iam.GetRoleInput{RoleName: &k[0]})
	if err != nil {
		return engine.Live[role]{}, absent(err)
	}
	return liveRole(*out.Role)
}

// listRoles joins two listings: ListRoles lacks the tags and the boundary, and GetAccountAuthorizationDetails the
// description and the session duration.
func listRoles(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[engine.Live[role], error] {
	more := map[string]iamtypes.Role{}
	err := awsclient.Each(awslist.Roles(ctx, s), func(r iamtypes.Role) {
		more[aws.ToString(r.RoleName)] = r
	})
	if err != nil {
		return func(yield func(engine.Live[role], error) bool) { yield(engine.Live[role]{}, err) }
	}
	return listFromRoles(ctx, s, func(d iamtypes.RoleDetail) ([]engine.Live[role], error) {
		r := more[aws.ToString(d.RoleName)]
		l, err := liveRole(iamtypes.Role{
			Arn: d.Arn, AssumeRolePolicyDocument: d.AssumeRolePolicyDocument, CreateDate: d.CreateDate, Description: r.Description,
			MaxSessionDuration: r.MaxSessionDuration, Path: d.Path, PermissionsBoundary: d.PermissionsBoundary, RoleId: d.RoleId,
			RoleName: d.RoleName, Tags: d.Tags,
		})
		return []engine.Live[role]{l}, err
	})
}

func liveRole(r iamtypes.Role) (engine.Live[role], error) {
	trust, err := decodePolicy(r.AssumeRolePolicyDocument)
	if err != nil {
		return engine.Live[role]{}, err
	}
	l := engine.Live[role]{
		Key: engine.Key{aws.ToString(r.RoleName)}, Tags: awsclient.TagMap(r.Tags), Created: aws.ToTime(r.CreateDate),
		// Service-linked roles: https://docs.aws.amazon.com/IAM/latest/UserGuide/id_roles_create-service-linked-role.html
		CreatedByAWS: strings.HasPrefix(aws.ToString(r.Path), "/aws-service-role/"),
	}
	attrs.FromAWS(&l.Model, r)
	l.Model.TrustPolicy = trust
	l.Model.Created = types.StringValue(l.Created.UTC().Format(time.RFC3339))
	l.Model.Description = types.StringValue(aws.ToString(r.Description))
	l.Model.NamePrefix = attrs.PrefixOf(aws.ToString(r.RoleName))
	l.Model.Boundary = types.StringValue(aws.ToString(cmp.Or(r.PermissionsBoundary, &iamtypes.AttachedPermissionsBoundary{}).PermissionsBoundaryArn))
	if !arn.IsARN(aws.ToString(r.Arn)) {
		l.State, l.Reason = engine.Pending, fmt.Sprintf("IAM still shows %q as the ARN of the new role", aws.ToString(r.Arn))
	}
	return l, nil
}

func createRole(ctx context.Context, s *awsclient.Session, plan *role, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &iam.CreateRoleInput{
		AssumeRolePolicyDocument: attrs.PolicyText(plan.TrustPolicy), PermissionsBoundary: attrs.Ptr(plan.Boundary),
		Tags: awsclient.TagList[iamtypes.Tag](tags),
	}
	attrs.ToAWS(in, plan)
	_, err := awsclient.IAM(s).CreateRole(ctx, in)
	return engine.Key{plan.RoleName.ValueString()}, retryWhilePropagating(err)
}

func setRoleTrust(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *role) error {
	_, err := awsclient.IAM(s).UpdateAssumeRolePolicy(ctx, &iam.UpdateAssumeRolePolicyInput{
		RoleName: &k[0], PolicyDocument: attrs.PolicyText(plan.TrustPolicy),
	})
	return retryWhilePropagating(absent(err))
}

// updateRole sends both attributes, because UpdateRole resets an omitted session duration.
func updateRole(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *role) error {
	in := &iam.UpdateRoleInput{RoleName: &k[0], Description: aws.String("")}
	attrs.ToAWS(in, plan, "description", "max_session_duration")
	_, err := awsclient.IAM(s).UpdateRole(ctx, in)
	return absent(err)
}

func setRoleBoundary(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *role) error {
	if boundary := attrs.Ptr(plan.Boundary); boundary != nil {
		_, err := awsclient.IAM(s).PutRolePermissionsBoundary(ctx, &iam.PutRolePermissionsBoundaryInput{
			RoleName: &k[0], PermissionsBoundary: boundary,
		})
		return err // not absent: it may be the policy that does not exist
	}
	_, err := awsclient.IAM(s).DeleteRolePermissionsBoundary(ctx, &iam.DeleteRolePermissionsBoundaryInput{RoleName: &k[0]})
	return absent(err)
}

// retryWhilePropagating marks the errors as temporary that IAM returns until a new principal, or the removal of a role's
// policies, has propagated. A principal that does not exist and a role that has policies cause the same errors, so the
// wait is limited.
func retryWhilePropagating(err error) error {
	switch {
	case service.HasMessage(err, "MalformedPolicyDocument", "Invalid principal in policy"):
		return engine.RetryableError{Err: err, Within: 2 * time.Minute}
	case awsclient.HasCode(err, "DeleteConflict"):
		return engine.RetryableError{Err: err, Within: 30 * time.Second}
	}
	return err
}

// deleteRole removes the role from its instance profiles and, with force_detach_policies, removes its policies. It does so
// only after IAM reports a conflict, so that a role keeps working if its deletion is denied or blocked by other policies.
func deleteRole(ctx context.Context, s *awsclient.Session, k engine.Key, prior *role) error {
	in := &iam.DeleteRoleInput{RoleName: &k[0]}
	_, err := awsclient.IAM(s).DeleteRole(ctx, in)
	if !awsclient.HasCode(err, "DeleteConflict") {
		return absent(err)
	}
	force := prior.ForceDetach.ValueBool()
	removals, failure := policyRemovals(ctx, s, in.RoleName)
	switch {
	case failure != nil && (force || !awsclient.IsDenied(failure)): // a caller that may not list policies gets IAM's own error
		return absent(failure)
	case len(removals) > 0 && !force:
		return retryWhilePropagating(err)
	}
	p := iam.NewListInstanceProfilesForRolePaginator(awsclient.IAM(s), &iam.ListInstanceProfilesForRoleInput{RoleName: in.RoleName})
	profiles := awsclient.Pages(ctx, p, func(o *iam.ListInstanceProfilesForRoleOutput) []iamtypes.InstanceProfile {
		return o.InstanceProfiles
	})
	err = awsclient.Each(profiles, func(p iamtypes.InstanceProfile) {
		removals = append(removals, func() error {
			_, err := awsclient.IAM(s).RemoveRoleFromInstanceProfile(ctx, &iam.RemoveRoleFromInstanceProfileInput{
				InstanceProfileName: p.InstanceProfileName, RoleName: in.RoleName,
			})
			return err
		})
	})
	if err != nil {
		return absent(err)
	}
	for _, remove := range removals {
		if err := remove(); err != nil && !awsclient.HasCode(err, noEntity) { // it may be gone already
			return err
		}
	}
	_, err = awsclient.IAM(s).DeleteRole(ctx, in)
	return retryWhilePropagating(absent(err))
}

// policyRemovals are the calls that detach the managed policies of a role and delete its inline ones.
func policyRemovals(ctx context.Context, s *awsclient.Session, role *string) (calls []func() error, _ error) {
	err := awsclient.Each(attachedPolicies(ctx, s, &iam.ListAttachedRolePoliciesInput{RoleName: role}), func(p iamtypes.AttachedPolicy) {
		calls = append(calls, func() error {
			_, err := awsclient.IAM(s).DetachRolePolicy(ctx, &iam.DetachRolePolicyInput{RoleName: role, PolicyArn: p.PolicyArn})
			return err
		})
	})
	if err != nil {
		return calls, err
	}
	err = awsclient.Each(awslist.RolePolicies(ctx, s, *role), func(name string) {
		calls = append(calls, func() error {
			_, err := awsclient.IAM(s).DeleteRolePolicy(ctx, &iam.DeleteRolePolicyInput{RoleName: role, PolicyName: &name})
			return err
		})
	})
	return calls, err
}
