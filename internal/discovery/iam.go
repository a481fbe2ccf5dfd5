package discovery

import (
	"context"
	"fmt"
	"maps"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// iamListings has the listings that IAM itself provides.
var iamListings = map[string]func(context.Context, *Account, *awsclient.Session) (tagsByName, error){
	awstypes.ListInstanceProfiles: instanceProfileTags,
	awstypes.ListPolicies:         policyTags,
	awstypes.ListPrincipals:       principalTags,
}

// principalTags lists the estates' roles and users.
func principalTags(ctx context.Context, a *Account, s *awsclient.Session) (tagsByName, error) {
	return once(ctx, a, "", "IAM principals", func() (tagsByName, error) {
		all, err := tagging.Principals(ctx, s)
		maps.DeleteFunc(all, func(_ string, tags map[string]string) bool { return !a.owns(tags) })
		return all, err
	})
}

func policyTags(ctx context.Context, a *Account, s *awsclient.Session) (tagsByName, error) {
	return policies.tags(ctx, a, s, func(ctx context.Context, name string) ([]iamtypes.Tag, error) {
		out, err := awsclient.IAM(s).GetPolicy(ctx, &iam.GetPolicyInput{PolicyArn: &name})
		if err != nil || out.Policy == nil {
			return nil, err
		}
		return out.Policy.Tags, nil
	})
}

func instanceProfileTags(ctx context.Context, a *Account, s *awsclient.Session) (tagsByName, error) {
	return instanceProfiles.tags(ctx, a, s, func(ctx context.Context, name string) ([]iamtypes.Tag, error) {
		in := &iam.GetInstanceProfileInput{InstanceProfileName: aws.String(lastPart(name))}
		out, err := awsclient.IAM(s).GetInstanceProfile(ctx, in)
		if err != nil || out.InstanceProfile == nil {
			return nil, err
		}
		return out.InstanceProfile.Tags, nil
	})
}

// iamKind is a type whose ARNs IAM lists for the whole account.
type iamKind struct {
	typeName string
	list     func(ctx context.Context, s *awsclient.Session, add func(arn *string)) error
}

var roles = iamKind{"aws_iam_role", func(ctx context.Context, s *awsclient.Session, add func(*string)) error {
	return awsclient.Each(awslist.Roles(ctx, s), func(role iamtypes.Role) { add(role.Arn) })
}}

var policies = iamKind{"aws_iam_policy", func(ctx context.Context, s *awsclient.Session, add func(*string)) error {
	in := &iam.ListPoliciesInput{Scope: iamtypes.PolicyScopeTypeLocal, MaxItems: aws.Int32(awslist.IAMPage)}
	return eachPage(ctx, iam.NewListPoliciesPaginator(awsclient.IAM(s), in), func(page *iam.ListPoliciesOutput) {
		for _, policy := range page.Policies {
			add(policy.Arn)
		}
	})
}}

var instanceProfiles = iamKind{"aws_iam_instance_profile", func(ctx context.Context, s *awsclient.Session, add func(*string)) error {
	in := &iam.ListInstanceProfilesInput{MaxItems: aws.Int32(awslist.IAMPage)}
	p := iam.NewListInstanceProfilesPaginator(awsclient.IAM(s), in)
	return eachPage(ctx, p, func(page *iam.ListInstanceProfilesOutput) {
		for _, profile := range page.InstanceProfiles {
			add(profile.Arn)
		}
	})
}}

func (k iamKind) arns(ctx context.Context, a *Account, s *awsclient.Session) ([]string, error) {
	return once(ctx, a, "", k.typeName, func() (all []string, err error) {
		err = k.list(ctx, s, func(name *string) { all = append(all, aws.ToString(name)) })
		return all, err
	})
}

// tags reads the tags of every resource of the kind, with one call each.
func (k iamKind) tags(
	ctx context.Context, a *Account, s *awsclient.Session, read func(context.Context, string) ([]iamtypes.Tag, error),
) (tagsByName, error) {
	arns, err := k.arns(ctx, a, s)
	if err != nil {
		return nil, err
	}
	all, err := inParallel(ctx, arns, func(ctx context.Context, name string) (map[string]string, error) {
		tags, err := read(ctx, name)
		if err != nil && !notFound(err) {
			return nil, fmt.Errorf("reading the tags of %s: %w", name, err)
		}
		return awsclient.TagMap(tags), nil
	})
	out := tagsByName{}
	for i, name := range arns {
		out[name] = all[i]
	}
	return out, err
}

func (k iamKind) search(ctx context.Context, q *query) error {
	arns, err := k.arns(ctx, q.account, q.session)
	if err != nil {
		return err
	}
	for _, name := range arns {
		if q.names("name", lastPart(name)) {
			id, err := imports.Of(k.typeName, name)
			if err != nil {
				return err
			}
			q.add(id)
		}
	}
	return nil
}

func serviceLinkedRoles(ctx context.Context, q *query) error {
	arns, err := roles.arns(ctx, q.account, q.session)
	path := ":role/aws-service-role/" + q.value("aws_service_name") + "/"
	for _, name := range arns {
		if strings.Contains(name, path) && strings.HasSuffix(name, q.value("custom_suffix")) {
			q.add(name)
		}
	}
	return err
}

func rolePolicies(ctx context.Context, q *query) error {
	role := q.value("role")
	names, err := awsclient.All(awslist.RolePolicies(ctx, q.session, role))
	q.addInline(role, names)
	return err
}

func userPolicies(ctx context.Context, q *query) error {
	user := q.value("user")
	p := iam.NewListUserPoliciesPaginator(awsclient.IAM(q.session), &iam.ListUserPoliciesInput{UserName: &user})
	return eachPage(ctx, p, func(page *iam.ListUserPoliciesOutput) { q.addInline(user, page.PolicyNames) })
}

func groupPolicies(ctx context.Context, q *query) error {
	group := q.value("group")
	p := iam.NewListGroupPoliciesPaginator(awsclient.IAM(q.session), &iam.ListGroupPoliciesInput{GroupName: &group})
	return eachPage(ctx, p, func(page *iam.ListGroupPoliciesOutput) { q.addInline(group, page.PolicyNames) })
}

func (q *query) addInline(parent string, policyNames []string) {
	for _, name := range policyNames {
		if q.names("name", name) {
			q.add(parent + ":" + name)
		}
	}
}

func accessKeys(ctx context.Context, q *query) error {
	user := q.value("user")
	p := iam.NewListAccessKeysPaginator(awsclient.IAM(q.session), &iam.ListAccessKeysInput{UserName: &user})
	return eachPage(ctx, p, func(page *iam.ListAccessKeysOutput) {
		for _, key := range page.AccessKeyMetadata {
			q.add(aws.ToString(key.AccessKeyId))
		}
	})
}

func sshKeys(ctx context.Context, q *query) error {
	user := q.value("username")
	p := iam.NewListSSHPublicKeysPaginator(awsclient.IAM(q.session), &iam.ListSSHPublicKeysInput{UserName: &user})
	return eachPage(ctx, p, func(page *iam.ListSSHPublicKeysOutput) {
		for _, key := range page.SSHPublicKeys {
			q.add(user + ":" + aws.ToString(key.SSHPublicKeyId) + ":" + q.value("encoding"))
		}
	})
}
