package discovery

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

// This file classifies the errors of hashicorp/aws, of which the protocol carries only the text. That text quotes names
// that users chose, so each pattern matches a position or a phrase, and never a single word.

var (
	// apiError captures the status, code and message of a response, as version 2 of the AWS SDK prints it. Newer types
	// remove the status. A call that failed while it got its credentials does not match: its text has another call's response.
	apiError = regexp.MustCompile(`(?s)^operation error [^:,]+: \w+, (?:https response error StatusCode: (\d+))?, ` +
		`RequestID: [^,]*, (?:HostID: [^,]*, )?(?:api error )?([\w.]+): ?(.*)`)
	// oldAPIError captures the code and message of version 1 of the SDK, which early releases of hashicorp/aws 5 use.
	oldAPIError = regexp.MustCompile(`(?s)(?:^|: )((?:[A-Z][a-z0-9]*){2,}(?:\.\w+)*): (.*)`)

	absentCode = regexp.MustCompile(`^NoSuch[A-Z]|(NotFound|NonExistent[A-Z]\w*|Nonexistent[A-Z]\w*|DoesNotExist)(Exception|Fault|Error)?$`)
	// Some services, such as CloudFormation, Athena and SageMaker, report absence as an invalid request.
	invalidCode = regexp.MustCompile(`^(Validation|InvalidRequest|InvalidInput|InvalidParameter(Value)?|BadRequest|Client)(Exception|Error)?$`)
	absentReply = regexp.MustCompile(`^(Could not find|Cannot find) |^RecordNotFound| (does not exist|not found)\.?(\n|$)`)

	// absentText has the provider's own reports: those of its shared helpers first, then those of single types.
	absentText = regexp.MustCompile(`(?im)` + strings.Join([]string{
		`(^|\s)(couldn't find resource|empty result)\b`,
		`(^|\s)no matching .+ found\b`,
		`^no matching CloudFront `,
		`\b(query|certificate) returned no results\b`,
		`(^|\): )no [\w ]+ (found|matched)( matching criteria| with name .*)?(;|$)`,
		`^no association found between route table `,
		`^(WAFv2|WAF) [\w ]+ not found\b`,
		`(\)|\) (association|attachment|route propagation|belonging to [\w ]+)|SSO Permission Set:|\):) not found$`,
		`: statement \S+ not found in policy$`,
	}, "|"))

	// The status does not tell failed credentials from a denial: many services respond to a missing permission with 401, and
	// most respond to an expired token with 400 or 403.
	credentialsText = regexp.MustCompile(`(^|: |, |api error )(ExpiredToken(Exception)?|RequestExpired|TokenRefreshRequired|InvalidClientTokenId|InvalidAccessKeyId|` +
		`InvalidToken|InvalidSignatureException|SignatureDoesNotMatch|UnrecognizedClientException|NoCredentialProviders|` +
		`SSOProviderInvalidToken): |` +
		`AuthFailure: (AWS was not able to validate|Credential must have|Authorization header)|` +
		`security token included in the request is (expired|invalid)|` +
		`get identity: |failed to (refresh cached|retrieve) credentials|No valid credential sources|` +
		`cached SSO token|SSO session has expired|Session token not found or invalid`)
	deniedText = regexp.MustCompile(`(?i)AccessDenied|UnauthorizedOperation|not authorized|AuthorizationError|Status ?Code: 40[13]|` +
		`(UnauthorizedException|InvalidAccessException|ForbiddenException): `)
	failedText = regexp.MustCompile(`(?i)StatusCode: (5\d\d|429|0),|Throttl|deserialization failed`)
)

// CredentialsFailed reports whether an error message says that credentials are missing, expired or invalid. Every other
// call fails then too.
func CredentialsFailed(message string) bool { return credentialsText.MatchString(message) }

// IsDenied reports whether an error message says that valid credentials lack a permission.
func IsDenied(message string) bool {
	return deniedText.MatchString(message) && !CredentialsFailed(message)
}

// IsOutage reports whether an error message says that a call failed on the server or on the way.
func IsOutage(message string) bool { return failedText.MatchString(message) }

// HidesResource reports whether a read would have failed in this way whatever its ID, and whether or not the resource
// exists. After a crash of the provider, that is not known, and so it counts.
func HidesResource(err error) bool {
	return err != nil && (strings.Contains(err.Error(), upstream.Crashed) ||
		CredentialsFailed(err.Error()) || IsDenied(err.Error()) || IsOutage(err.Error()) || errors.Is(err, ErrTimeout))
}

// unlessNotFound returns nil for the provider's report that nothing exists, and any other error unchanged. asked are the
// values in the request, which the error may quote.
func unlessNotFound(err error, asked ...string) error {
	if d, ok := errors.AsType[upstream.DiagnosticError](err); ok && reportsAbsence(d.Error(), asked) {
		return nil
	}
	return err
}

// reportsAbsence reports whether a message is one of the known ways of saying that a resource does not exist.
func reportsAbsence(message string, asked []string) bool {
	for _, value := range asked {
		if strings.Contains(value, " ") || absentCode.MatchString(value) { // only these can imitate a report
			message = strings.ReplaceAll(message, value, "name")
		}
	}
	if CredentialsFailed(message) || strings.Contains(message, "status code: 401,") {
		return false
	}
	if at := strings.Index(message, "operation error "); at >= 0 {
		m := apiError.FindStringSubmatch(message[at:])
		return m != nil && slices.Contains([]string{"", "400", "404"}, m[1]) && isAbsentResponse(m[2], m[3])
	}
	if absentText.MatchString(message) {
		return true
	}
	m := oldAPIError.FindStringSubmatch(message)
	return m != nil && isAbsentResponse(m[1], m[2])
}

func isAbsentResponse(code, message string) bool {
	return absentCode.MatchString(code) || invalidCode.MatchString(code) && absentReply.MatchString(message)
}
