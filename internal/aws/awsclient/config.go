package awsclient

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/feature/ec2/imds"
	"github.com/aws/smithy-go"
	smithylog "github.com/aws/smithy-go/logging"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/hashicorp/aws-sdk-go-base/v2/diag"
	"github.com/hashicorp/aws-sdk-go-base/v2/useragent"
	"github.com/hashicorp/terraform-plugin-log/tflog"
)

const (
	// openTimeout limits Open. A credential_process or a role chain can be slow.
	openTimeout = 2 * time.Minute
	// defaultMaxRetries is hashicorp/aws's: throttling of a large estate outlasts the SDK's own three attempts.
	defaultMaxRetries = 25
	// openAttempts is how often Open tries an endpoint that refuses or is unknown: with 25 attempts a wrong
	// URL would look like a provider that hangs.
	openAttempts = 3
	// callAttempts is the same for later calls. With 25 attempts an unresponsive service would take most of an hour.
	callAttempts = 5
	// responseTimeout limits the wait for the first byte of a response. The SDK would wait forever.
	responseTimeout = 2 * time.Minute
)

// Config has the provider block's settings for AWS access. Every field is optional: what is left out comes from
// the environment and the shared configuration files, as with the AWS command line.
type Config struct {
	// Config are the settings that aws-sdk-go-base has too. Open adds those that no block has.
	awsbase.Config

	// Version is the provider's own version and CLIVersion that of OpenTofu or Terraform, for the user agent.
	Version, CLIVersion string
	// UserAgent are further products for the user agent, each as "product/version (comment)".
	UserAgent []string
	// AllowedAccountIDs and ForbiddenAccountIDs guard against the wrong account; at most one is given.
	AllowedAccountIDs, ForbiddenAccountIDs []string
	// Endpoints maps a service, by any of hashicorp/aws's names, to a URL.
	Endpoints map[string]string
	// S3USEast1Endpoint is "legacy" for S3's global address in us-east-1, "regional" or "" for that of the region.
	S3USEast1Endpoint string
	S3UsePathStyle    bool
	// SkipMetadataAPICheck disables the EC2 metadata service if true and enables it if false. If nil, the environment
	// decides.
	SkipMetadataAPICheck *bool
	SkipRegionValidation bool
	// IgnoresRole is set if the provider block has an assume_role block that names no role.
	IgnoresRole bool
}

// withEnvironment adds the environment variables that neither the SDK nor aws-sdk-go-base reads. A web identity token
// in the block overrides both token variables.
func (c Config) withEnvironment() Config {
	c.S3USEast1Endpoint = cmp.Or(c.S3USEast1Endpoint, os.Getenv("AWS_S3_US_EAST_1_REGIONAL_ENDPOINT"))
	c.HTTPProxy, c.HTTPSProxy = withScheme(c.HTTPProxy), withScheme(c.HTTPSProxy)
	if c.AssumeRoleWithWebIdentity != nil {
		w := *c.AssumeRoleWithWebIdentity
		w.RoleARN = cmp.Or(w.RoleARN, os.Getenv("AWS_ROLE_ARN"))
		w.SessionName = cmp.Or(w.SessionName, os.Getenv("AWS_ROLE_SESSION_NAME"))
		if w.WebIdentityTokenFile == "" { // AWS has no variable for the token itself; hashicorp/aws reads this one
			w.WebIdentityToken = cmp.Or(w.WebIdentityToken, os.Getenv("TF_AWS_WEB_IDENTITY_TOKEN"))
		}
		if w.WebIdentityToken == "" {
			w.WebIdentityTokenFile = cmp.Or(w.WebIdentityTokenFile, os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE"))
		}
		c.AssumeRoleWithWebIdentity = &w
	}
	return c
}

// withScheme adds http:// where it is left out, as curl and Go do for the variables.
func withScheme(address *string) *string {
	if address == nil || *address == "" || strings.Contains(*address, "://") {
		return address
	}
	return aws.String("http://" + *address)
}

// Open validates the settings, finds credentials, assumes roles and checks the account. Every error is a *ConfigError.
// The Session's Account is "" with SkipRequestingAccountId.
func Open(ctx context.Context, c Config) (*Session, error) {
	c = c.withEnvironment()
	urls, err := c.check()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()

	base := c.base(urls)
	_, config, diags := awsbase.GetAwsConfig(ctx, &base)
	if diags.HasError() {
		return nil, c.failure(diags)
	}
	if config.Region == "" {
		return nil, noRegion()
	}
	if err := c.checkRegion("region", config.Region); err != nil {
		return nil, err
	}
	c.configureCalls(&config)
	if found, err := config.Credentials.Retrieve(ctx); err == nil {
		tflog.Info(ctx, "AWS credentials", map[string]any{"source": found.Source})
	}

	account, partition, diags := c.account(ctx, config, base)
	if diags.HasError() {
		return nil, c.failure(diags)
	}
	if err := c.checkAccount(account); err != nil {
		return nil, err
	}
	s := New(config, account, config.Region)
	s.Partition = cmp.Or(partition, s.Partition)
	s.shared.endpoints, s.shared.pathStyle = urls, c.S3UsePathStyle
	s.shared.anyRegion = c.SkipRegionValidation
	s.shared.globalS3 = strings.EqualFold(c.S3USEast1Endpoint, "legacy")
	return s, nil
}

// base returns the settings for aws-sdk-go-base. It skips credential validation, which would use all retries.
func (c Config) base(urls map[string]string) awsbase.Config {
	b := c.Config
	b.CallerName = "the estate provider"
	b.HTTPProxyMode = awsbase.HTTPProxyModeLegacy // as hashicorp/aws v6: http_proxy serves https too
	b.IamEndpoint, b.SsoEndpoint, b.StsEndpoint = urls["iam"], urls["sso"], urls["sts"]
	b.MaxRetries = min(c.MaxRetries, openAttempts) // of credential providers; service calls get theirs from configureCalls
	b.SkipCredsValidation = true
	b.SuppressDebugLog = true // it logs bodies, which contain secrets; logCalls writes our own
	b.UserAgent = awsbase.UserAgentProducts{
		{Name: "terraform-provider-estate", Version: c.Version, Comment: "+https://github.com/tofu-estate/terraform-provider-estate"},
	}
	if c.CLIVersion != "" { // the protocol does not tell which CLI it is
		b.UserAgent = append(b.UserAgent, awsbase.UserAgentProduct{Name: "cli", Version: c.CLIVersion, Comment: "OpenTofu or Terraform"})
	}
	b.UserAgent = append(b.UserAgent, useragent.FromSlice(c.UserAgent)...)
	if skip := c.SkipMetadataAPICheck; skip != nil {
		b.EC2MetadataServiceEnableState = map[bool]imds.ClientEnableState{true: imds.ClientDisabled, false: imds.ClientEnabled}[*skip]
	}
	return b
}

// configureCalls sets the retries, timeout and middleware of all service calls.
func (c Config) configureCalls(config *aws.Config) {
	attempts := cmp.Or(c.MaxRetries, config.RetryMaxAttempts, defaultMaxRetries)
	retryer := config.Retryer
	config.RetryMaxAttempts = attempts
	config.Retryer = func() aws.Retryer { return failFast(retry.AddWithMaxAttempts(retryer(), attempts), callAttempts) }
	if client, ok := config.HTTPClient.(*awshttp.BuildableClient); ok {
		config.HTTPClient = client.WithTransportOptions(func(t *http.Transport) { t.ResponseHeaderTimeout = responseTimeout })
	}
	config.APIOptions = append(config.APIOptions, logCalls, c.hideInErrors, rejectNonAWSResponses, countUnreachable, new(pacers).add)
	config.Logger = smithylog.Nop{} // the default writes SDK warnings to stderr
}

// ErrNotFromAWS means that something between this program and AWS has answered a call.
var ErrNotFromAWS = errors.New("the response is not from AWS, and may be from a proxy")

// rejectNonAWSResponses fails on an empty or HTML response without a request ID, as a proxy may send. The SDK would
// decode it as an empty listing, and resources would seem deleted. Emulators may omit the ID, so that alone is
// accepted.
func rejectNonAWSResponses(stack *middleware.Stack) error {
	return stack.Deserialize.Add(middleware.DeserializeMiddlewareFunc("EstateRejectNonAWSResponses", func(
		ctx context.Context, in middleware.DeserializeInput, next middleware.DeserializeHandler,
	) (middleware.DeserializeOutput, middleware.Metadata, error) {
		out, metadata, err := next.HandleDeserialize(ctx, in)
		response, ok := out.RawResponse.(*smithyhttp.Response)
		if err != nil || !ok || response.StatusCode >= http.StatusMultipleChoices || response.Request == nil ||
			!slices.Contains([]string{http.MethodGet, http.MethodPost}, response.Request.Method) ||
			response.Header.Get("X-Amzn-Requestid")+response.Header.Get("X-Amz-Request-Id") != "" {
			return out, metadata, err
		}
		body := bufio.NewReader(response.Body)
		begin, _ := body.Peek(64) // what cannot be read fails the deserializer too
		if len(begin) == 0 || strings.HasPrefix(http.DetectContentType(begin), "text/html") {
			err = &smithy.DeserializationError{Err: fmt.Errorf("%w; it begins with %q", ErrNotFromAWS, begin)}
		}
		response.Body = struct {
			io.Reader
			io.Closer
		}{body, response.Body}
		return out, metadata, err
	}), middleware.After)
}

// account requests the account ID and partition. The same call validates the credentials.
func (c Config) account(ctx context.Context, config aws.Config, base awsbase.Config) (string, string, diag.Diagnostics) {
	base.SkipCredsValidation = c.SkipCredsValidation
	retryer := config.Retryer
	config.Retryer = func() aws.Retryer { return failFast(retryer(), openAttempts) }
	account, partition, diags := awsbase.GetAwsAccountIDAndPartition(ctx, config, &base)
	if c.SkipRequestingAccountId {
		account = ""
	}
	return account, partition, diags
}
