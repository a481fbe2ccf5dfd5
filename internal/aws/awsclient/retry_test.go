package awsclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

func failedCall(status int, code string) error {
	return &smithy.OperationError{ServiceID: "EC2", OperationName: "CreateVpc", Err: &awshttp.ResponseError{
		ResponseError: &smithyhttp.ResponseError{
			Response: &smithyhttp.Response{Response: &http.Response{StatusCode: status}},
			Err:      &smithy.GenericAPIError{Code: code, Message: "m"},
		},
	}}
}

func TestIsResponseLost(t *testing.T) {
	tests := map[string]struct {
		err  error
		want bool
	}{
		"the connection broke":     {&smithyhttp.RequestSendError{Err: io.ErrUnexpectedEOF}, true},
		"nobody answered in time":  {fmt.Errorf("creating: %w", context.DeadlineExceeded), true},
		"interrupted":              {fmt.Errorf("creating: %w", context.Canceled), true},
		"failed inside":            {failedCall(http.StatusInternalServerError, "InternalError"), true},
		"cannot be read":           {&smithy.OperationError{Err: &smithy.DeserializationError{Err: io.EOF}}, true},
		"refused the connection":   {&smithyhttp.RequestSendError{Err: &net.OpError{Op: "dial", Err: errors.New("refused")}}, false},
		"the proxy is not there":   {&smithyhttp.RequestSendError{Err: &net.OpError{Op: "proxyconnect", Err: &net.OpError{Op: "dial", Err: errors.New("refused")}}}, false},
		"throttled":                {failedCall(http.StatusServiceUnavailable, "RequestLimitExceeded"), false},
		"denied":                   {failedCall(http.StatusForbidden, "UnauthorizedOperation"), false},
		"no answer of the network": {errors.New("the plan is wrong"), false},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if got := IsResponseLost(tt.err); got != tt.want {
				t.Errorf("got %v, want %v", got, tt.want)
			}
		})
	}
}

// A quota that is used up would be asked for again for minutes, as throttling is, which has the same code.
func TestQuotaIsNoThrottling(t *testing.T) {
	ours := failFastRetryer{retry.NewStandard(), callAttempts}
	for message, again := range map[string]bool{"Resource limit exceeded.": false, "Rate exceeded": true} {
		if got := ours.IsErrorRetryable(&smithy.GenericAPIError{Code: "LimitExceededException", Message: message}); got != again {
			t.Errorf("%s: is sent again: %t", message, got)
		}
	}
}

// A create call without a token is sent once where its answer is lost, and again where AWS says that nothing was done.
func TestUnrepeated(t *testing.T) {
	lost := map[string]error{
		"broken": &smithyhttp.RequestSendError{Err: io.ErrUnexpectedEOF}, "failed inside": failedCall(http.StatusInternalServerError, "InternalError"),
	}
	done := map[string]error{
		"throttled": failedCall(http.StatusServiceUnavailable, "RequestLimitExceeded"), "not sent": &smithyhttp.RequestSendError{Err: &net.OpError{Op: "dial", Err: errors.New("refused")}},
	}
	for mode, r := range map[string]aws.RetryerV2{"standard": retry.NewStandard(), "adaptive": retry.NewAdaptiveMode()} {
		ours := failFastRetryer{r, callAttempts}
		for name, err := range lost {
			if _, got := ours.GetRetryToken(Unrepeated(t.Context()), err); !errors.Is(got, err) {
				t.Errorf("%s, %s: it is sent again: %v", mode, name, got)
			}
			if _, got := ours.GetRetryToken(t.Context(), err); got != nil {
				t.Errorf("%s, %s: a call that may be repeated is not: %v", mode, name, got)
			}
		}
		for name, err := range done {
			if _, got := ours.GetRetryToken(Unrepeated(t.Context()), err); got != nil {
				t.Errorf("%s, %s: it is not sent again: %v", mode, name, got)
			}
		}
	}
}
