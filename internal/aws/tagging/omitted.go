package tagging

import (
	"context"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/autoscaling"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file covers what a region's tagging API omits.

// IAMPage is the largest page of IAM's listings.
const IAMPage = 1000

// Principals returns the tags of all IAM roles and users by ARN. With an error it returns what was listed before.
func Principals(ctx context.Context, s *awsclient.Session) (map[string]map[string]string, error) {
	out := map[string]map[string]string{}
	p := iam.NewGetAccountAuthorizationDetailsPaginator(awsclient.IAM(s), &iam.GetAccountAuthorizationDetailsInput{
		Filter: []iamtypes.EntityType{iamtypes.EntityTypeRole, iamtypes.EntityTypeUser}, MaxItems: aws.Int32(IAMPage),
	})
	for p.HasMorePages() {
		page, err := p.NextPage(ctx)
		if err != nil {
			return out, fmt.Errorf("listing IAM's roles and users: %w", err)
		}
		countListed(ctx, len(page.RoleDetailList)+len(page.UserDetailList))
		for _, r := range page.RoleDetailList {
			out[aws.ToString(r.Arn)] = awsclient.TagMap(r.Tags)
		}
		for _, u := range page.UserDetailList {
			out[aws.ToString(u.Arn)] = awsclient.TagMap(u.Tags)
		}
	}
	return out, nil
}

// ScalingGroups returns the tags of the region's Auto Scaling groups by ARN, except those that are being deleted.
func ScalingGroups(ctx context.Context, s *awsclient.Session) (map[string]map[string]string, error) {
	out := map[string]map[string]string{}
	p := autoscaling.NewDescribeAutoScalingGroupsPaginator(scalingClient(s), &autoscaling.DescribeAutoScalingGroupsInput{})
	for p.HasMorePages() {
		page, err := p.NextPage(ctx)
		if err != nil {
			return out, fmt.Errorf("listing Auto Scaling groups in %s: %w", s.Region, err)
		}
		for _, g := range page.AutoScalingGroups {
			if aws.ToString(g.Status) == "" {
				out[aws.ToString(g.AutoScalingGroupARN)] = awsclient.TagMap(g.Tags)
			}
		}
	}
	return out, nil
}

// HomeRegionOfType returns the region whose tagging API lists a global resource type, or "" for a regional type.
func HomeRegionOfType(partition, typeName string) string {
	if service := awstypes.ServiceOf(typeName).Global; service != "" {
		return HomeRegion(partition, service)
	}
	_, name, _ := strings.Cut(typeName, "_")
	if strings.HasPrefix(name, "route53_resolver_") {
		return ""
	}
	word, _, _ := strings.Cut(name, "_")
	word = strings.TrimSuffix(word, "config") // route53recoverycontrolconfig
	for region, services := range globalServices[partition] {
		for _, arnService := range services {
			if strings.ReplaceAll(arnService, "-", "") == word {
				return region
			}
		}
	}
	return ""
}
