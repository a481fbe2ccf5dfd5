package awsclient

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// answered is an error as a service client returns it.
func answered(service, operation, code, message string) error {
	return fmt.Errorf("creating: %w", &smithy.OperationError{
		ServiceID: service, OperationName: operation,
		Err: &awshttp.ResponseError{
			RequestID: "req-9",
			ResponseError: &smithyhttp.ResponseError{
				Response: &smithyhttp.Response{Response: &http.Response{StatusCode: http.StatusForbidden}},
				Err:      &smithy.GenericAPIError{Code: code, Message: message},
			},
		},
	})
}

func TestErrors(t *testing.T) {
	for name, test := range map[string]struct {
		err             error
		code            string
		denied, expired bool
		action          string
	}{
		"no answer": {err: errors.New("x")},
		"nil":       {},
		"named": {answered("IAM", "CreateRole", "AccessDenied", "User: arn:aws:iam::1:user/u is not authorized to perform: iam:PassRole on resource: r"),
			"AccessDenied", true, false, "iam:PassRole"},
		"by operation": {answered("EC2", "CreateVpc", "UnauthorizedOperation", "You are not authorized to perform this operation. Encoded authorization failure message: zz"),
			"UnauthorizedOperation", true, false, "ec2:CreateVpc"},
		"another prefix": {answered("S3 Control", "TagResource", "AccessDenied", ""),
			"AccessDenied", true, false, "s3:TagResource"},
		"HEAD": {answered("S3", "HeadBucket", "Forbidden", ""), "Forbidden", true, false, "s3:ListBucket"},
		"status 401": {answered("API Gateway", "GetRestApis", "UnauthorizedException", ""),
			"UnauthorizedException", true, false, "apigateway:GET"},
		"expired": {answered("EC2", "DescribeVpcs", "RequestExpired", ""), "RequestExpired", false, true, ""},
		"sso":     {fmt.Errorf("x: %w", &ssocreds.InvalidTokenError{}), "", false, true, ""},
		"missing": {answered("EC2", "DescribeVpcs", "InvalidVpcID.NotFound", "gone"), "InvalidVpcID.NotFound", false, false, ""},
	} {
		t.Run(name, func(t *testing.T) {
			if got := Code(test.err); got != test.code {
				t.Errorf("code %q", got)
			}
			if IsDenied(test.err) != test.denied || IsExpired(test.err) != test.expired {
				t.Errorf("denied %t, expired %t", IsDenied(test.err), IsExpired(test.err))
			}
			if got := DeniedAction(test.err); got != test.action {
				t.Errorf("action %q", got)
			}
			if got := Reason(test.err); strings.Contains(got, "(request req-9)") != (test.code != "") {
				t.Errorf("reason %q", got)
			}
		})
	}
}

// TestReason: where AWS does not name the action that was missing, it may be another than the operation's own.
func TestReason(t *testing.T) {
	const encoded = "You are not authorized to perform this operation. Encoded authorization failure message: zz"
	for name, test := range map[string]struct{ code, message, want string }{
		"encoded": {"UnauthorizedOperation", encoded, "\nMissing permission: ec2:CreateVpc, or ec2:CreateTags, which such calls may need too\nAWS has encoded which it is."},
		"named": {
			"UnauthorizedOperation", "User: x is not authorized to perform: ec2:CreateTags on resource: *. Encoded authorization failure message: zz",
			"\nMissing permission: ec2:CreateTags",
		},
		"no denial": {"VpcLimitExceeded", encoded, ""},
	} {
		got := Reason(answered("EC2", "CreateVpc", test.code, test.message))
		_, permission, found := strings.Cut(got, "(request req-9)")
		if !found || !strings.HasPrefix(permission, test.want) || name != "encoded" && permission != test.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
