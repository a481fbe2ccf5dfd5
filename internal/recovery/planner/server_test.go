package planner

import (
	"context"
	"strings"
	"testing"

	"google.golang.org/grpc"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

// call is an RPC of which only the name may be read.
type call struct {
	grpc.ServerStream
	method string
}

type callTransport struct {
	grpc.ServerTransportStream
	method string
}

func (c callTransport) Method() string { return c.method }

func (c call) Context() context.Context {
	return grpc.NewContextWithServerTransportStream(context.Background(), callTransport{method: c.method})
}

func TestServersRejectWrites(t *testing.T) {
	for _, method := range []string{"ApplyResourceChange", "InvokeAction", "AddedLater"} {
		err := new(awsServer).handle(nil, call{method: upstream.MethodPrefix + method})
		if err == nil || !strings.Contains(err.Error(), "not available") {
			t.Errorf("%s: %v", method, err)
		}
	}
	if _, err := new(nativeServer).ApplyResourceChange(t.Context(), nil); err == nil {
		t.Error("the native provider applies")
	}
}
