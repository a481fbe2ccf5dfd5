package awsclient

import (
	"context"
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/smithy-go"
	"github.com/aws/smithy-go/middleware"
)

// This file redacts secrets in diagnostics and logs: those of requests by pattern (redact), and those of the provider
// block by value (Config.hide).

const hidden = "(hidden)"

// secretPatterns match the secrets that errors quote. Both groups are kept, and the text between them is hidden.
var secretPatterns = []*regexp.Regexp{
	// Where a signature is wrong AWS quotes the canonical request, and others quote the headers as they came.
	regexp.MustCompile(`(?i)(x-amz-security-token["']?\s*[:=]\s*["']?)[^\s'"&<,;]+()`),
	regexp.MustCompile(`(?i)(signature["']?\s*[:=]\s*["']?)[0-9a-f]{64}\b()`),
	regexp.MustCompile(`(?i)(proxy-authorization["']?\s*[:=]\s*["']?(?:[a-z]+\s+)?)[^\s'"&<,;]+()`),
	// The parameters of STS that are secrets, as a form.
	regexp.MustCompile(`(?i)(\b(?:WebIdentityToken|ExternalId)=)[^\s'"&<]+()`),
	// A user and a password in a URL, as of a proxy.
	regexp.MustCompile(`(://)[^\s/@'"]+(@)`),
	// The SDK quotes what a credential_process printed where that cannot be read.
	regexp.MustCompile(`(?s)(parse failed of process output: ).*(, error: )`),
}

// redact hides what matches secretPatterns.
func redact(text string) string {
	for _, p := range secretPatterns {
		text = p.ReplaceAllString(text, "${1}"+hidden+"${2}")
	}
	return text
}

// minSecretLength keeps short placeholder values from being redacted inside ordinary words.
const minSecretLength = 8

// secrets returns the sensitive settings, plain and URL-encoded, longest first.
func (c Config) secrets() []string {
	values := []string{c.SecretKey, c.Token}
	if w := c.AssumeRoleWithWebIdentity; w != nil {
		values = append(values, w.Policy)
		if token, err := webToken(w); err == nil {
			values = append(values, token)
		}
	}
	for _, r := range c.AssumeRole {
		values = append(values, r.ExternalID, r.Policy)
	}
	for _, proxy := range []*string{c.HTTPProxy, c.HTTPSProxy} {
		if u, err := url.Parse(aws.ToString(proxy)); err == nil {
			password, _ := u.User.Password()
			values = append(values, password)
		}
	}
	var out []string
	for _, v := range values {
		if len(v) >= minSecretLength {
			out = append(out, v, url.QueryEscape(v))
		}
	}
	slices.SortFunc(out, func(a, b string) int { return len(b) - len(a) })
	return slices.Compact(out)
}

func (c Config) hide(text string) string {
	for _, s := range c.secrets() {
		text = strings.ReplaceAll(text, s, hidden)
	}
	return text
}

// hideInErrors redacts sensitive settings in the errors of all calls. Any call may assume a role again, and STS may
// quote its parameters.
func (c Config) hideInErrors(stack *middleware.Stack) error {
	return stack.Initialize.Add(middleware.InitializeMiddlewareFunc("EstateHideSecrets", func(
		ctx context.Context, in middleware.InitializeInput, next middleware.InitializeHandler,
	) (middleware.InitializeOutput, middleware.Metadata, error) {
		out, metadata, err := next.HandleInitialize(ctx, in)
		if err != nil {
			err = redactedError{err, c.hide}
		}
		return out, metadata, err
	}), middleware.Before)
}

// redactedError hides sensitive settings in its text and in the API error that it wraps.
type redactedError struct {
	error
	hide func(string) string
}

func (e redactedError) Error() string { return e.hide(e.error.Error()) }
func (e redactedError) Unwrap() error { return e.error }

// As gives errors.As a redacted copy of the API error.
func (e redactedError) As(target any) bool {
	api, ok := target.(*smithy.APIError)
	if !ok || !errors.As(e.error, api) {
		return false
	}
	*api = &smithy.GenericAPIError{Code: (*api).ErrorCode(), Message: e.hide((*api).ErrorMessage()), Fault: (*api).ErrorFault()}
	return true
}
