package tagging

import (
	"context"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/ecs"
	ecstypes "github.com/aws/aws-sdk-go-v2/service/ecs/types"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	eventstypes "github.com/aws/aws-sdk-go-v2/service/eventbridge/types"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	kmstypes "github.com/aws/aws-sdk-go-v2/service/kms/types"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	snstypes "github.com/aws/aws-sdk-go-v2/service/sns/types"
	"github.com/aws/aws-sdk-go-v2/service/sqs"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

type serviceWriter func(context.Context, *awsclient.Session, arn.ARN, change) error

// serviceWriters are the services' own tag calls, by the service's name in an ARN. Each has its own rate limit, while
// the tagging API allows five writes a second for all services together:
// https://docs.aws.amazon.com/tag-editor/latest/userguide/reference.html
var serviceWriters = map[string]serviceWriter{
	"ecs": writeECS, "events": writeEvents, "kms": writeKMS, "lambda": writeLambda, "logs": writeLogs, "sns": writeSNS,
	"sqs": writeSQS,
}

// writer is a separate type because a session keeps one client per type, and the native types configure theirs.
type writer[C any] struct{ api C }

func writeClient[C, O any](s *awsclient.Session, endpoint string, build func(aws.Config, ...func(*O)) C) C {
	return awsclient.Client(s, endpoint, func(c aws.Config) writer[C] { return writer[C]{build(c)} }).api
}

func errorOf[T any](_ T, err error) error { return err }

func writeECS(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, ecs.NewFromConfig)
	name := a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &ecs.UntagResourceInput{ResourceArn: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &ecs.TagResourceInput{ResourceArn: &name, Tags: awsclient.TagList[ecstypes.Tag](c.set)}))
}

func writeEvents(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, eventbridge.NewFromConfig)
	name := a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &eventbridge.UntagResourceInput{ResourceARN: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &eventbridge.TagResourceInput{ResourceARN: &name, Tags: awsclient.TagList[eventstypes.Tag](c.set)}))
}

func writeKMS(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, kms.NewFromConfig)
	name := a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &kms.UntagResourceInput{KeyId: &name, TagKeys: c.remove}))
	}
	var tags []kmstypes.Tag
	for key, value := range c.set {
		tags = append(tags, kmstypes.Tag{TagKey: &key, TagValue: &value})
	}
	return errorOf(api.TagResource(ctx, &kms.TagResourceInput{KeyId: &name, Tags: tags}))
}

func writeLambda(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, lambda.NewFromConfig)
	name := a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &lambda.UntagResourceInput{Resource: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &lambda.TagResourceInput{Resource: &name, Tags: c.set}))
}

func writeLogs(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, cloudwatchlogs.NewFromConfig)
	name := strings.TrimSuffix(a.String(), ":*")
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &cloudwatchlogs.UntagResourceInput{ResourceArn: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &cloudwatchlogs.TagResourceInput{ResourceArn: &name, Tags: c.set}))
}

func writeSNS(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, sns.NewFromConfig)
	name := a.String()
	if len(c.remove) > 0 {
		return errorOf(api.UntagResource(ctx, &sns.UntagResourceInput{ResourceArn: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagResource(ctx, &sns.TagResourceInput{ResourceArn: &name, Tags: awsclient.TagList[snstypes.Tag](c.set)}))
}

func writeSQS(ctx context.Context, s *awsclient.Session, a arn.ARN, c change) error {
	api := writeClient(s, a.Service, sqs.NewFromConfig)
	name := fmt.Sprintf("https://sqs.%s.%s/%s/%s", a.Region, s.DNSSuffix(), a.AccountID, a.Resource)
	if len(c.remove) > 0 {
		return errorOf(api.UntagQueue(ctx, &sqs.UntagQueueInput{QueueUrl: &name, TagKeys: c.remove}))
	}
	return errorOf(api.TagQueue(ctx, &sqs.TagQueueInput{QueueUrl: &name, Tags: c.set}))
}
