package tagging

import (
	"context"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/applicationautoscaling"
	"github.com/aws/aws-sdk-go-v2/service/budgets"
	budgetstypes "github.com/aws/aws-sdk-go-v2/service/budgets/types"
	"github.com/aws/aws-sdk-go-v2/service/scheduler"
	schedulertypes "github.com/aws/aws-sdk-go-v2/service/scheduler/types"
	"github.com/aws/aws-sdk-go-v2/service/shield"
	shieldtypes "github.com/aws/aws-sdk-go-v2/service/shield/types"
	"github.com/aws/aws-sdk-go-v2/service/ssoadmin"
	ssotypes "github.com/aws/aws-sdk-go-v2/service/ssoadmin/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// requiredWriters are the tag calls of services whose resources the tagging API lists, but is not documented to tag: the
// managed policy ResourceGroupsTaggingAPITagUntagSupportedResources has none of their actions.
var requiredWriters = map[string]serviceWriter{
	"application-autoscaling": writeScalingTarget, "budgets": writeBudgets, "scheduler": writeScheduler, "shield": writeShield,
	"sso": writeIdentityCenter,
}

func writeIdentityCenter(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api, name := writeClient(s, "ssoadmin", ssoadmin.NewFromConfig), a.String()
	var instance *string // only a permission set needs it
	if rest, ok := strings.CutPrefix(a.Resource, "permissionSet/"); ok {
		id, _, _ := strings.Cut(rest, "/")
		instance = aws.String("arn:" + a.Partition + ":sso:::instance/" + id)
	}
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &ssoadmin.UntagResourceInput{InstanceArn: instance, ResourceArn: &name, TagKeys: c.remove}))
	}
	tags := awsclient.TagList[ssotypes.Tag](c.set)
	return errorOf(api.TagResource(ctx, &ssoadmin.TagResourceInput{InstanceArn: instance, ResourceArn: &name, Tags: tags}))
}

func writeScalingTarget(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api, name := writeClient(s, "appautoscaling", applicationautoscaling.NewFromConfig), a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &applicationautoscaling.UntagResourceInput{ResourceARN: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &applicationautoscaling.TagResourceInput{ResourceARN: &name, Tags: c.set}))
}

func writeBudgets(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api, name := writeClient(s, a.Service, budgets.NewFromConfig), a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &budgets.UntagResourceInput{ResourceARN: &name, ResourceTagKeys: c.remove}))
	}
	tags := awsclient.TagList[budgetstypes.ResourceTag](c.set)
	return errorOf(api.TagResource(ctx, &budgets.TagResourceInput{ResourceARN: &name, ResourceTags: tags}))
}

func writeScheduler(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api, name := writeClient(s, a.Service, scheduler.NewFromConfig), a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &scheduler.UntagResourceInput{ResourceArn: &name, TagKeys: c.remove}))
	}
	tags := awsclient.TagList[schedulertypes.Tag](c.set)
	return errorOf(api.TagResource(ctx, &scheduler.TagResourceInput{ResourceArn: &name, Tags: tags}))
}

func writeShield(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api, name := writeClient(s, a.Service, shield.NewFromConfig), a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &shield.UntagResourceInput{ResourceARN: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &shield.TagResourceInput{ResourceARN: &name, Tags: awsclient.TagList[shieldtypes.Tag](c.set)}))
}
