package recovery

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty"
	"google.golang.org/grpc"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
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

func TestReportHidesSensitiveArguments(t *testing.T) {
	i := newInstance(t, "aws_x.x")
	i.request = &request{config: object(t, values{"name": "public", "auth": []any{values{"token": "hunter22"}}})}
	i.Sensitive = []cty.Path{cty.GetAttrPath("auth").IndexInt(0).GetAttr("token")}
	i.leaveOut(ambiguous(i, "public hunter22", "public/hunter22"))
	r := &run{instances: map[string]*instance{i.name: i}}
	text, _ := json.Marshal(r.describe(i))
	if strings.Contains(string(text), "hunter22") || !strings.Contains(string(text), "public/") {
		t.Errorf("the report is %s", text)
	}
}

func TestOneResourceIsNotGivenToTwoInstances(t *testing.T) {
	all := []*instance{newInstance(t, "aws_eip.a"), newInstance(t, "aws_eip.b"), newInstance(t, "aws_eip.c")}
	for n, id := range []string{"one", "one", "two"} {
		all[n].found = &found{Resource: &discovery.Resource{State: object(t, values{"id": id})}}
	}
	dropContested(all)
	if all[0].found != nil || all[1].found != nil || all[2].found == nil {
		t.Errorf("the instances have %v, %v and %v", all[0].found, all[1].found, all[2].found)
	}
}
