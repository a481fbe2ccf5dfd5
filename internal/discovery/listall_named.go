package discovery

import (
	"cmp"
	"context"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/codebuild"
	"github.com/aws/aws-sdk-go-v2/service/elasticloadbalancingv2"
	"github.com/aws/aws-sdk-go-v2/service/organizations"
	organizationstypes "github.com/aws/aws-sdk-go-v2/service/organizations/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/ssm"
	"github.com/aws/aws-sdk-go-v2/service/ssoadmin"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file lists the types that hashicorp/aws lists only by reading each resource, or without their names.

var (
	balancingAPI     = client("elbv2", elasticloadbalancingv2.NewFromConfig)
	codebuildAPI     = client("codebuild", codebuild.NewFromConfig)
	organizationsAPI = client("organizations", organizations.NewFromConfig)
	ssmAPI           = client("ssm", ssm.NewFromConfig)
	ssoAPI           = client("ssoadmin", ssoadmin.NewFromConfig)
)

func allParameters(ctx context.Context, l *listing) error {
	p := ssm.NewDescribeParametersPaginator(ssmAPI(l.session), &ssm.DescribeParametersInput{MaxResults: aws.Int32(50)})
	return eachPage(ctx, p, func(page *ssm.DescribeParametersOutput) {
		for _, parameter := range page.Parameters {
			l.add(parameter.Name, attributes{"name": parameter.Name, "description": parameter.Description})
		}
	})
}

// objectPages limits a listing of objects. A page has 1,000 keys, and each request is billed.
const objectPages = 20

func allObjects(ctx context.Context, l *listing) error {
	// hashicorp/aws removes leading and repeated slashes from a key, so an object may be listed under another than the configured one.
	l.items = append(l.items, Item{Omitted: true, OnlyByName: true})
	bucket := l.scope["bucket"]
	api := s3.New(s3API(l.session).Options(), func(o *s3.Options) { o.UsePathStyle = l.session.PathStyle() })
	p := s3.NewListObjectsV2Paginator(api, &s3.ListObjectsV2Input{Bucket: &bucket, Prefix: ifSet(l.scope["key_prefix"])})
	return eachPage(ctx, p, func(page *s3.ListObjectsV2Output) {
		for _, object := range page.Contents {
			l.add(new(bucket+"/"+aws.ToString(object.Key)), attributes{"bucket": &bucket, "key": object.Key})
		}
	})
}

func allBuildProjects(ctx context.Context, l *listing) error {
	p := codebuild.NewListProjectsPaginator(codebuildAPI(l.session), &codebuild.ListProjectsInput{})
	return eachPage(ctx, p, func(page *codebuild.ListProjectsOutput) {
		for _, name := range page.Projects {
			project := "arn:" + l.session.Partition + ":codebuild:" + l.session.Region + ":" + l.session.Account + ":project/" + name
			l.add(&project, attributes{"name": &name})
		}
	})
}

func allListenerRules(ctx context.Context, l *listing) error {
	listener := l.scope["listener_arn"]
	p := elasticloadbalancingv2.NewDescribeRulesPaginator(balancingAPI(l.session), &elasticloadbalancingv2.DescribeRulesInput{ListenerArn: &listener})
	return eachPage(ctx, p, func(page *elasticloadbalancingv2.DescribeRulesOutput) {
		for _, rule := range page.Rules {
			if !aws.ToBool(rule.IsDefault) { // the default rule is a part of the listener
				l.add(rule.RuleArn, attributes{"arn": rule.RuleArn, "listener_arn": &listener, "priority": rule.Priority})
			}
		}
	})
}

func allOrganizationPolicies(ctx context.Context, l *listing) error {
	kind := cmp.Or(organizationstypes.PolicyType(l.scope["type"]), organizationstypes.PolicyTypeServiceControlPolicy)
	p := organizations.NewListPoliciesPaginator(organizationsAPI(l.session), &organizations.ListPoliciesInput{Filter: kind})
	return eachPage(ctx, p, func(page *organizations.ListPoliciesOutput) {
		for _, policy := range page.Policies {
			if !policy.AwsManaged {
				l.add(policy.Id, attributes{"arn": policy.Arn, "name": policy.Name, "description": policy.Description})
			}
		}
	})
}

// allPermissionSets describes each permission set, because no listing has their names. A set that cannot be described makes
// the listing incomplete. The data source aws_ssoadmin_permission_set would report such a set as absent.
func allPermissionSets(ctx context.Context, l *listing) error {
	api, instance := ssoAPI(l.session), l.scope["instance_arn"]
	p := ssoadmin.NewListPermissionSetsPaginator(api, &ssoadmin.ListPermissionSetsInput{InstanceArn: &instance})
	arns, err := awsclient.All(awsclient.Pages(ctx, p, func(page *ssoadmin.ListPermissionSetsOutput) []string { return page.PermissionSets }))
	if err != nil {
		return err
	}
	type described struct {
		*ssoadmin.DescribePermissionSetOutput
		err error
	}
	sets, err := inParallel(ctx, arns, func(ctx context.Context, name string) (described, error) {
		out, err := api.DescribePermissionSet(ctx, &ssoadmin.DescribePermissionSetInput{InstanceArn: &instance, PermissionSetArn: &name})
		if err != nil && CredentialsFailed(err.Error()) {
			return described{}, err
		}
		return described{out, err}, nil
	})
	if err != nil {
		return err
	} else if len(sets) > 0 && !slices.ContainsFunc(sets, func(set described) bool { return set.err == nil || notFound(set.err) }) {
		return sets[0].err // the permission is missing altogether
	}
	for n, set := range sets {
		if set.err == nil && set.PermissionSet != nil {
			values := attributes{"arn": &arns[n], "name": set.PermissionSet.Name, "description": set.PermissionSet.Description}
			l.add(new(arns[n]+","+instance), values)
		} else if !notFound(set.err) {
			l.items = append(l.items, Item{Omitted: true})
		}
	}
	return nil
}
