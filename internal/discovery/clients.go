package discovery

import (
	"context"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigateway"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
	"github.com/aws/aws-sdk-go-v2/service/autoscaling"
	"github.com/aws/aws-sdk-go-v2/service/backup"
	"github.com/aws/aws-sdk-go-v2/service/cloudfront"
	"github.com/aws/aws-sdk-go-v2/service/ecs"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/globalaccelerator"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/route53resolver"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	"github.com/aws/aws-sdk-go-v2/service/transfer"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// privateClient wraps this package's clients. A session keeps one client of each Go type, and the native resource types
// configure some of theirs differently.
type privateClient[C any] struct{ client C }

// client returns the accessor of a service's client. endpoint is the service's name in the endpoints block.
func client[C, O any](endpoint string, build func(aws.Config, ...func(*O)) C) func(*awsclient.Session) C {
	return func(s *awsclient.Session) C {
		return awsclient.Client(s, endpoint, func(c aws.Config) privateClient[C] { return privateClient[C]{build(c)} }).client
	}
}

var (
	acceleratorAPI     = client("globalaccelerator", globalaccelerator.NewFromConfig)
	autoscalingAPI     = client("autoscaling", autoscaling.NewFromConfig)
	backupAPI          = client("backup", backup.NewFromConfig)
	cloudfrontAPI      = client("cloudfront", cloudfront.NewFromConfig)
	ecsAPI             = client("ecs", ecs.NewFromConfig)
	eventsAPI          = client("events", eventbridge.NewFromConfig)
	gatewayAPI         = client("apigateway", apigateway.NewFromConfig)
	gatewayV2API       = client("apigatewayv2", apigatewayv2.NewFromConfig)
	kmsAPI             = client("kms", kms.NewFromConfig)
	lambdaAPI          = client("lambda", lambda.NewFromConfig)
	route53ResolverAPI = client("route53resolver", route53resolver.NewFromConfig)
	s3API              = client("s3", s3.NewFromConfig)
	snsAPI             = client("sns", sns.NewFromConfig)
	transferAPI        = client("transfer", transfer.NewFromConfig)
)

// eachPage calls visit for every page of a paginator.
func eachPage[O, P any](ctx context.Context, p awsclient.Pager[O, P], visit func(O)) error {
	return awsclient.Each(awsclient.Pages(ctx, p, func(page O) []O { return []O{page} }), visit)
}

// eachToken pages an operation that has no paginator. call returns the token of the next page.
func eachToken(ctx context.Context, call func(token *string) (*string, error)) (err error) {
	var token *string
	for count := bounded.Counter(ctx); ; {
		if err = count(); err != nil {
			return err
		}
		if token, err = call(token); err != nil || aws.ToString(token) == "" {
			return err
		}
	}
}

// notFound reports whether AWS responded that the resource named in the request does not exist. The same code from the
// service that issues credentials says nothing about the resource.
func notFound(err error) bool {
	return err != nil && !CredentialsFailed(err.Error()) && awsclient.HasCode(err, "ClusterNotFoundException", "NoSuchEntity", "NoSuchHostedZone", "NotFound",
		"NotFoundException", "ResourceNotFoundException", "AcceleratorNotFoundException", "ListenerNotFoundException", "LoadBalancerNotFound")
}

// ifSet returns nil for "", which leaves a parameter out of a request.
func ifSet(value string) *string {
	if value == "" {
		return nil
	}
	return &value
}

// lastPart returns the name or id that ends an ARN.
func lastPart(name string) string { return name[strings.LastIndexByte(name, '/')+1:] }
