package awsclient

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"

	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/hashicorp/aws-sdk-go-base/v2/diag"
)

// ConfigError is an error of DecodeConfig or Open, in the parts that a diagnostic needs.
type ConfigError struct {
	// Argument is the provider argument at fault, "" when the fault is not in one.
	Argument string
	// Block and Index identify the nested block that contains Argument, if any.
	Block string
	Index int
	// Summary is a short noun phrase.
	Summary string
	// Cause says what happened and why, in sentences.
	Cause string
	// Next is what to do about it.
	Next string
	// Err is the cause as an error, nil when the settings alone are at fault.
	Err error
}

// Error returns summary and cause in one line.
func (e *ConfigError) Error() string { return e.Summary + ": " + e.Cause }

// Unwrap returns the cause as an error.
func (e *ConfigError) Unwrap() error { return e.Err }

// Detail returns cause and next step as the text of a diagnostic.
func (e *ConfigError) Detail() string { return e.Cause + "\n\n" + e.Next }

// invalidArgument returns the error for an argument. exact is a line to run or to paste.
func invalidArgument(argument, summary, cause, next, exact string) error {
	return &ConfigError{Argument: argument, Summary: summary, Cause: cause, Next: advice(next, exact)}
}

// advice appends an indented line of code to a sentence.
func advice(sentence, exact string) string { return sentence + "\n\n  " + exact }

const identityCommand = "aws sts get-caller-identity"

// failure converts the first error of aws-sdk-go-base. The others follow from it.
func (c Config) failure(diags diag.Diagnostics) error {
	first := diags.Errors()[0]
	err := errors.New(strings.TrimSpace(first.Summary() + " " + first.Detail()))
	if d, ok := first.(diag.DiagnosticWithErr); ok {
		err = d.Err()
	}
	service, operation := callOf(err)
	explain := func(argument, summary, cause, next string) error {
		return &ConfigError{Argument: argument, Summary: summary, Cause: cause + ": " + c.hide(describe(err)) + ".", Next: next, Err: err}
	}
	ask := advice("To test it, run:", c.command(identityCommand))
	switch {
	// A call needed a region before one was known, for which the SDK has no error of its own, or EC2's metadata service was asked last.
	case Code(err) == "" && strings.Contains(err.Error(), "Missing Region"), service == "ec2imds" && operation == "GetRegion":
		return noRegion()
	case operation == "AssumeRoleWithWebIdentity" && !IsUnreachable(err):
		argument, role, check := c.identity()
		return explain(argument, "Role cannot be assumed", fmt.Sprintf("Assuming %s with a web identity failed", role), advice(
			"The token must not have expired, and the role's trust policy must name the token's provider, audience and subject. To test it, run:", check))
	case IsExpired(err):
		return explain("", "Expired AWS credentials", "The credentials have expired", c.renewal(err))
	case IsUnreachable(err) && service != "ec2imds":
		return explain("", "AWS endpoint unreachable", fmt.Sprintf("The endpoint of %s did not respond", service), probe(err))
	case awsbase.IsNoValidCredentialSourcesError(first):
		return explain("", "No AWS credentials", "Neither the provider block, the environment, the shared files nor an instance role gave credentials",
			advice("Name a profile in the provider block, or set AWS_PROFILE, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY:", `profile = "example"`))
	case awsbase.IsCannotAssumeRoleError(first):
		var roles []string
		for _, r := range c.AssumeRole {
			roles = append(roles, r.RoleARN)
		}
		return explain("assume_role", "Role cannot be assumed", fmt.Sprintf("Assuming %s failed", strings.Join(roles, ", then ")),
			advice("The role's trust policy and the caller's own policy must both allow it. To test it, run:",
				c.command("aws sts assume-role --role-session-name check --role-arn "+roles[0])))
	case hasAnyCode(err, invalidCodes):
		return explain("", "Invalid AWS credentials", "AWS does not accept the credentials", ask)
	}
	return explain("", "No access to AWS", "The provider could not identify its credentials", ask)
}

func (c Config) command(text string) string {
	if c.Profile != "" {
		text += " --profile " + c.Profile
	}
	return text
}

func (c Config) renewal(err error) string {
	if _, sso := errors.AsType[*ssocreds.InvalidTokenError](err); sso || c.Profile != "" {
		return advice("Log in again and repeat the run:", c.command("aws sso login"))
	}
	return advice("Set new credentials (AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, or a profile) and repeat the run; this shows whether they are good:",
		identityCommand)
}

// probe suggests a command that tests the endpoint which failed.
func probe(err error) string {
	exact := "curl -sSI https://sts.amazonaws.com"
	if called, ok := errors.AsType[*url.Error](err); ok {
		if u, err := url.Parse(called.URL); err == nil && u.Host != "" {
			exact = "curl -sSI " + u.Scheme + "://" + u.Host
		}
	}
	return advice("Check endpoints, AWS_ENDPOINT_URL, the region and the proxy settings; this must print an HTTP status:", exact)
}

// identity returns the role of a web identity, the block that sets it, if any, and a command that tests it.
func (c Config) identity() (argument, role, check string) {
	role, file := os.Getenv("AWS_ROLE_ARN"), os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE")
	if w := c.AssumeRoleWithWebIdentity; w != nil {
		argument, role, file = webIdentityBlock, w.RoleARN, w.WebIdentityTokenFile
	}
	token := "TOKEN"
	if file != "" {
		token = fmt.Sprintf("\"$(cat %s)\"", file)
	}
	return argument, cmp.Or(role, "the profile's role"),
		"aws sts assume-role-with-web-identity --role-session-name check --role-arn " + cmp.Or(role, "ROLE") + " --web-identity-token " + token
}
