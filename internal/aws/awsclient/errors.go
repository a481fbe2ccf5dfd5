package awsclient

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/permissions"
)

// deniedCodes are the error codes for a missing permission. S3 responds "Forbidden" to a HEAD request.
var deniedCodes = []string{
	"AccessDenied", "AccessDeniedException", "AccessDeniedFault", "AuthorizationError",
	"AuthorizationErrorException", "Forbidden", "NotAuthorized", "NotAuthorizedException",
	"UnauthorizedAccess", "UnauthorizedOperation",
}

var expiredCodes = []string{"ExpiredToken", "ExpiredTokenException", "RequestExpired", "TokenRefreshRequired"}

var invalidCodes = []string{
	"AuthFailure", "IncompleteSignature", "InvalidAccessKeyId", "InvalidClientTokenId", "InvalidToken",
	"SignatureDoesNotMatch", "UnrecognizedClientException",
}

var deniedPattern = regexp.MustCompile(`not authorized to perform:? ([A-Za-z0-9-]+:[A-Za-z0-9*]+)`)

// Code returns the AWS error code, such as "InvalidVpcID.NotFound", or "" if err is not an API error.
func Code(err error) string {
	if api, ok := errors.AsType[smithy.APIError](err); ok {
		return api.ErrorCode()
	}
	return ""
}

// HasCode reports whether the called service responded with one of the error codes. A failure to get credentials has
// none: SSO, STS and credential endpoints use codes that mean something else in other services, such as absence.
func HasCode(err error, codes ...string) bool {
	return hasAnyCode(err, codes) && !isCredentialFailure(err)
}

// hasAnyCode is HasCode for the codes of credential sources too.
func hasAnyCode(err error, codes []string) bool {
	code := Code(err)
	return code != "" && slices.Contains(codes, code)
}

// isCredentialFailure reports whether a call was not sent because it had no credentials. The SDK has no type for that.
func isCredentialFailure(err error) bool {
	call, ok := errors.AsType[*smithy.OperationError](err)
	if !ok {
		return false
	}
	_, nested := errors.AsType[*smithy.OperationError](call.Err)
	return nested || strings.Contains(call.Error(), "get identity: ")
}

// Message returns the message of an API error, or the text of any other error, with secrets redacted.
func Message(err error) string {
	if err == nil {
		return ""
	}
	text := err.Error()
	if api, ok := errors.AsType[smithy.APIError](err); ok {
		text = cmp.Or(api.ErrorMessage(), text)
	}
	return redact(text)
}

// describe returns the code, message and request ID of an error.
func describe(err error) string {
	text := strings.TrimRight(Message(err), ".\n ")
	if code := Code(err); code != "" {
		text = code + ": " + text
	}
	if response, ok := errors.AsType[*awshttp.ResponseError](err); ok && response.ServiceRequestID() != "" {
		text += " (request " + response.ServiceRequestID() + ")"
	}
	return text
}

// IsDenied reports whether the call failed for lack of a permission. UnauthorizedException is API Gateway's denial, but
// from IAM Identity Center it means that the session has expired.
func IsDenied(err error) bool {
	return hasAnyCode(err, deniedCodes) || HasCode(err, "UnauthorizedException")
}

// IsExpired reports whether the credentials or the SSO session have expired.
func IsExpired(err error) bool {
	_, sso := errors.AsType[*ssocreds.InvalidTokenError](err)
	return sso || hasAnyCode(err, expiredCodes)
}

// IsUnreachable reports whether there was no response. The call may still have taken effect.
func IsUnreachable(err error) bool {
	_, unsent := errors.AsType[*smithyhttp.RequestSendError](err)
	return unsent || errors.Is(err, context.DeadlineExceeded)
}

// DeniedAction returns the IAM action that a denied call lacked, such as "ec2:CreateVpc", or "" if it is not known.
func DeniedAction(err error) string {
	if actions := deniedActions(err); len(actions) > 0 {
		return actions[0]
	}
	return ""
}

// Reason explains a failed call for a diagnostic: code, message, request ID and any missing permission. If AWS does
// not name the permission, it lists the operation's own action first and then its dependent actions.
func Reason(err error) string {
	text := Message(err)
	if Code(err) == "" {
		return fmt.Sprintf("Reason: %s.", text)
	}
	line := "AWS error: " + describe(err)
	actions := deniedActions(err)
	if len(actions) == 0 {
		return line
	}
	line += "\nMissing permission: " + actions[0]
	if len(actions) > 1 {
		line += ", or " + strings.Join(actions[1:], ", ") + ", which such calls may need too"
	}
	if !deniedPattern.MatchString(text) && strings.Contains(text, "Encoded authorization failure message") {
		line += "\nAWS has encoded which it is. Where sts:DecodeAuthorizationMessage is allowed, this tells:\n" +
			"  aws sts decode-authorization-message --encoded-message MESSAGE"
	}
	return line
}

func deniedActions(err error) []string {
	if !IsDenied(err) {
		return nil
	}
	if named := deniedPattern.FindStringSubmatch(Message(err)); named != nil {
		return named[1:]
	}
	service, operation := callOf(err)
	if operation == "" {
		return nil
	}
	return permissions.Possible(service, operation)
}

// callOf returns the service and operation that failed, if err names them.
func callOf(err error) (service, operation string) {
	if call, ok := errors.AsType[*smithy.OperationError](err); ok {
		return call.Service(), call.Operation()
	}
	return "AWS", ""
}
