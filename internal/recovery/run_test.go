package recovery

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/zclconf/go-cty/cty"
	"google.golang.org/grpc"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

func TestStateKeepsWhatItDoesNotKnow(t *testing.T) {
	const text = `{"version": 4, "terraform_version": "1.11.5", "serial": 7, "lineage": "l", "outputs": {}, "resources": [
		{"module": "module.a[\"x.y\"]", "mode": "managed", "type": "aws_vpc", "name": "v", "provider": "p", "instances": [
			{"index_key": "0", "status": "tainted", "attributes": {"id": "a"}, "later": true},
			{"index_key": "0", "deposed": "00000001", "attributes": {"id": "b"}}]},
		{"module": "module.a[\"x.y\"]", "mode": "data", "type": "aws_vpc", "name": "v",
			"instances": [{"index_key": 0, "provider": "p[\"k\"]"}]}]}`
	s, err := parseState([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	written, err := s.encode()
	var want, got any
	if err != nil || json.Unmarshal([]byte(text), &want) != nil || json.Unmarshal(written, &got) != nil {
		t.Fatalf("%s: %v", written, err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestPlanVariables(t *testing.T) {
	env := map[string]string{"TF_CLI_ARGS_plan": `-target=a.b -var 'x=a b' -destroy`, "TF_CLI_ARGS": "--var-file=f -lock=true"}
	got, err := planVariables(func(name string) string { return env[name] })
	if want := []string{"-var=x=a b", "-var-file=f"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

func TestWithoutEncryptionKeepsKeysAndEnforcement(t *testing.T) {
	for _, current := range []string{
		"key_provider \"pbkdf2\" \"k\" {}\nstate {\n method = method.aes_gcm.m\n enforced = true\n}",
		`{"key_provider": {"pbkdf2": {"k": {}}}, "state": {"method": "method.aes_gcm.m", "enforced": true}}`,
	} {
		got := withoutEncryption(current)
		for part, want := range map[string]int{"pbkdf2": 1, "enforced": 1, "aes_gcm": 0, plainMethod: 3} {
			if strings.Count(got, part) != want {
				t.Errorf("want %s %d times in:\n%s", part, want, got)
			}
		}
	}
}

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
	i.leaveOut(notFound(i, "public hunter22", "public/hunter22"))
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
