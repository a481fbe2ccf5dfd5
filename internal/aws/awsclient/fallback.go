package awsclient

import (
	"context"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/smithy-go/middleware"
)

// fallbackCredentials is the context key of the credentials for a repeated call.
type fallbackCredentials struct{}

// WithFallback returns a session that repeats a denied call with the credentials of another, if that is of the same account.
// open is called at each denial. If the second call is denied too, the first error is returned.
func (s *Session) WithFallback(open func() (*Session, error)) *Session {
	config := s.shared.config.Copy()
	own := config.Credentials
	config.Credentials = aws.CredentialsProviderFunc(func(ctx context.Context) (aws.Credentials, error) {
		if other, ok := ctx.Value(fallbackCredentials{}).(aws.CredentialsProvider); ok {
			return other.Retrieve(ctx)
		}
		return own.Retrieve(ctx)
	})
	repeat := middleware.InitializeMiddlewareFunc("EstateFallback", func(
		ctx context.Context, in middleware.InitializeInput, next middleware.InitializeHandler,
	) (middleware.InitializeOutput, middleware.Metadata, error) {
		out, metadata, err := next.HandleInitialize(ctx, in)
		if !IsDenied(err) || s.Account == "" {
			return out, metadata, err
		}
		other, openErr := open()
		if openErr != nil || other.Account != s.Account {
			return out, metadata, err
		}
		ctx = context.WithValue(ctx, fallbackCredentials{}, other.shared.config.Credentials)
		if second, secondMetadata, secondErr := next.HandleInitialize(ctx, in); !IsDenied(secondErr) {
			return second, secondMetadata, secondErr
		}
		return out, metadata, err
	})
	config.APIOptions = append(slices.Clone(config.APIOptions), func(stack *middleware.Stack) error {
		return stack.Initialize.Add(repeat, middleware.After)
	})
	out := *s
	out.shared = &shared{
		config: config, endpoints: s.shared.endpoints, pathStyle: s.shared.pathStyle, globalS3: s.shared.globalS3,
		anyRegion: s.shared.anyRegion, clients: map[clientKey]any{},
	}
	return &out
}
