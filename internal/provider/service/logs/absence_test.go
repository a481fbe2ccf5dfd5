package logs

import (
	"context"
	"errors"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/smithy-go"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// SSO reports an unknown role with the code that CloudWatch Logs uses for a missing log group.
func TestFailedCredentialsAreNotAbsence(t *testing.T) {
	missing := &smithy.GenericAPIError{Code: "ResourceNotFoundException"}
	for _, failure := range []error{missing, &smithy.OperationError{ServiceID: "SSO", OperationName: "GetRoleCredentials", Err: missing}} {
		s := awsclient.New(aws.Config{
			BaseEndpoint: aws.String("http://127.0.0.1"), Retryer: func() aws.Retryer { return aws.NopRetryer{} },
			Credentials: aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) { return aws.Credentials{}, failure }),
		}, "111122223333", "eu-west-1")
		_, readErr := getLogGroup(t.Context(), s, engine.Key{"app"})
		for _, err := range []error{readErr, deleteLogGroup(t.Context(), s, engine.Key{"app"}, &logGroup{})} {
			if !errors.Is(err, missing) || errors.Is(err, engine.ErrNotFound) {
				t.Errorf("got %v, want the failure of the credentials", err)
			}
		}
	}
}
