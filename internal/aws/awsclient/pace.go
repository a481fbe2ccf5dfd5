package awsclient

import (
	"context"
	"regexp"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/pace"
)

// pacedRetries is how often a throttled call is repeated with no delay but its pacer's. Later attempts also back off, so
// that a call outlasts a long spell of throttling.
const pacedRetries = 2

// route53Rate is how many calls a second Route 53 gets. AWS allows five for all operations and callers of an account together, so
// that probing for the limit would throttle its other users: https://repost.aws/knowledge-center/route-53-avoid-throttling-errors
const route53Rate = 4

// isThrottled reports whether AWS rejected a call for its rate.
func isThrottled(err error) bool {
	return retry.IsErrorThrottles(retry.DefaultThrottles).IsErrorThrottle(err) == aws.TrueTernary && !isOverQuota(err)
}

// pacers has a pacer for each operation in each region, which is what most of AWS's rate limits apply to. Operations that
// share a limit each find their part of it. Route 53 has one pacer for all of its operations.
type pacers struct{ byAPI memo.Cache }

// add paces each attempt of a call. The wait comes after the choice of the host, and before the signature, which would age.
func (p *pacers) add(stack *middleware.Stack) error {
	if _, signs := stack.Finalize.Get("Signing"); !signs { // a presigned request is not sent
		return nil
	}
	return stack.Finalize.Insert(middleware.FinalizeMiddlewareFunc("EstatePace", p.attempt), "Signing", middleware.Before)
}

// route53Host matches AWS's own endpoints of Route 53. An emulator does not have their limit.
var route53Host = regexp.MustCompile(`^route53(-fips)?\.(.+\.)?(amazonaws\.com(\.cn)?|api\.aws)$`)

// of returns the pacer of a request.
func (p *pacers) of(ctx context.Context, request any) *pace.Pacer {
	if r, ok := request.(*smithyhttp.Request); ok && route53Host.MatchString(r.URL.Hostname()) {
		return memo.Value(&p.byAPI, "Route 53", func() *pace.Pacer { return pace.NewBelow(route53Rate) })
	}
	api := awsmiddleware.GetServiceID(ctx) + " " + awsmiddleware.GetOperationName(ctx) + " " + awsmiddleware.GetRegion(ctx)
	return memo.Value(&p.byAPI, api, pace.New)
}

func (p *pacers) attempt(ctx context.Context, in middleware.FinalizeInput, next middleware.FinalizeHandler) (
	out middleware.FinalizeOutput, metadata middleware.Metadata, err error,
) {
	if ended := p.of(ctx, in.Request).Do(ctx, func() bool {
		out, metadata, err = next.HandleFinalize(ctx, in)
		return isThrottled(err)
	}); ended != nil {
		err = &aws.RequestCanceledError{Err: ended}
	}
	return out, metadata, err
}
