package discovery

import (
	"context"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/acm"
	acmtypes "github.com/aws/aws-sdk-go-v2/service/acm/types"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/eks"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/shield"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// This file lists certificates, identities and what grants access or protects a resource.

var (
	acmAPI    = client("acm", acm.NewFromConfig)
	eksAPI    = client("eks", eks.NewFromConfig)
	shieldAPI = client("shield", shield.NewFromConfig)
)

func allCertificates(ctx context.Context, l *listing) error {
	// Without this filter, ACM lists only certificates with some of the RSA keys.
	in := &acm.ListCertificatesInput{Includes: &acmtypes.Filters{KeyTypes: acmtypes.KeyAlgorithm("").Values()}}
	return eachPage(ctx, acm.NewListCertificatesPaginator(acmAPI(l.session), in), func(page *acm.ListCertificatesOutput) {
		for _, c := range page.CertificateSummaryList {
			if c.Status == acmtypes.CertificateStatusValidationTimedOut || c.ManagedBy != "" { // hashicorp/aws reads the former as deleted
				continue
			}
			item := l.add(c.CertificateArn, attributes{"arn": c.CertificateArn, "domain_name": c.DomainName})
			if len(c.SubjectAlternativeNameSummaries) > 0 && !aws.ToBool(c.HasAdditionalSubjectAlternativeNames) {
				item.addTo("subject_alternative_names", c.SubjectAlternativeNameSummaries...)
			}
		}
	})
}

func allUsers(ctx context.Context, l *listing) error {
	p := iam.NewListUsersPaginator(awsclient.IAM(l.session), &iam.ListUsersInput{MaxItems: aws.Int32(awslist.IAMPage)})
	return eachPage(ctx, p, func(page *iam.ListUsersOutput) {
		for _, u := range page.Users {
			l.add(u.UserName, attributes{"arn": u.Arn, "name": u.UserName, "path": u.Path})
		}
	})
}

func allUserGroups(ctx context.Context, l *listing) error {
	p := iam.NewListGroupsPaginator(awsclient.IAM(l.session), &iam.ListGroupsInput{MaxItems: aws.Int32(awslist.IAMPage)})
	return eachPage(ctx, p, func(page *iam.ListGroupsOutput) {
		for _, g := range page.Groups {
			l.add(g.GroupName, attributes{"arn": g.Arn, "name": g.GroupName, "path": g.Path})
		}
	})
}

func allOpenIDProviders(ctx context.Context, l *listing) error {
	out, err := awsclient.IAM(l.session).ListOpenIDConnectProviders(ctx, &iam.ListOpenIDConnectProvidersInput{})
	if err != nil {
		return err
	}
	for _, p := range out.OpenIDConnectProviderList {
		_, url, _ := strings.Cut(aws.ToString(p.Arn), ":oidc-provider/")
		l.add(p.Arn, attributes{"arn": p.Arn, "url": &url})
	}
	return nil
}

func allSAMLProviders(ctx context.Context, l *listing) error {
	out, err := awsclient.IAM(l.session).ListSAMLProviders(ctx, &iam.ListSAMLProvidersInput{})
	if err != nil {
		return err
	}
	for _, p := range out.SAMLProviderList {
		l.add(p.Arn, attributes{"arn": p.Arn})
	}
	return nil
}

func allAccessEntries(ctx context.Context, l *listing) error {
	in := &eks.ListAccessEntriesInput{ClusterName: new(l.scope["cluster_name"])}
	return eachPage(ctx, eks.NewListAccessEntriesPaginator(eksAPI(l.session), in), func(page *eks.ListAccessEntriesOutput) {
		for _, principal := range page.AccessEntries {
			item := l.add(joined(":", in.ClusterName, &principal), attributes{"cluster_name": in.ClusterName, "principal_arn": &principal})
			item.IsDefault = strings.Contains(principal, ":role/aws-service-role/")
		}
	})
}

// allLogPolicies lists the policies of the account. One that belongs to a log group has no name, and is found by that group.
func allLogPolicies(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := awsclient.Logs(l.session).DescribeResourcePolicies(ctx, &cloudwatchlogs.DescribeResourcePoliciesInput{NextToken: token})
		if err != nil {
			return nil, err
		}
		for _, p := range page.ResourcePolicies {
			l.add(p.PolicyName, attributes{"policy_name": p.PolicyName, "policy_document": p.PolicyDocument})
		}
		return page.NextToken, nil
	})
}

func allProtections(ctx context.Context, l *listing) error {
	api := shieldAPI(l.session.In(tagging.HomeRegion(l.session.Partition, "shield")))
	err := eachPage(ctx, shield.NewListProtectionsPaginator(api, &shield.ListProtectionsInput{}), func(page *shield.ListProtectionsOutput) {
		for _, p := range page.Protections {
			l.add(p.Id, attributes{"id": p.Id, "arn": p.ProtectionArn, "name": p.Name, "resource_arn": p.ResourceArn})
		}
	})
	if notFound(err) { // the account has no subscription
		return nil
	}
	return err
}
