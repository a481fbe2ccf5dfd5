package report

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/values"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestBlocksAsMembers(t *testing.T) {
	type block = map[string]any
	rule := func(protocol string, port int, ranges ...string) block {
		return block{"protocol": protocol, "from_port": port, "cidr_blocks": ranges, "self": false, "description": ""}
	}
	for want, c := range map[string]struct{ live, configured []block }{
		"cidr_blocks=10.1.0.0/16 from_port=22 protocol=tcp": {
			[]block{rule("-1", 0, "a", "b"), rule("tcp", 22, "10.1.0.0/16")},
			[]block{{"protocol": "all", "cidr_blocks": []string{"b", "a"}, "self": nil, "description": "new"}},
		},
		"a.test TXT": {
			[]block{{"name": "a.test.", "type": "A", "ttl": 5}, {"name": "a.test.", "type": "TXT"}},
			[]block{{"name": "A.test", "type": "A", "ttl": 60}},
		},
		"token": {[]block{{"key": "token", "value": "hunter2"}}, nil},
	} {
		live, err := msgpack.Marshal(c.live)
		configured, other := msgpack.Marshal(c.configured)
		if got := unlistedMembers(live, configured); errors.Join(err, other) != nil || !slices.Equal(got, []string{want}) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNotificationsAreToldApartByTheirTargets(t *testing.T) {
	live, err := msgpack.Marshal([]map[string]string{{"id": "assigned", "topic_arn": "ours"}, {"id": "x", "topic_arn": "theirs"}})
	configured, other := msgpack.Marshal([]map[string]string{{"topic_arn": "ours"}})
	got := unlistedMembers(live, configured)
	if errors.Join(err, other) != nil || !awstypes.HasRole("aws_s3_bucket_notification", "topic", awstypes.RoleMembers) || !slices.Equal(got, []string{"theirs"}) {
		t.Errorf("got %q", got)
	}
}

// describeAlone describes an instance that a problem leaves out of a run without any other.
func describeAlone(i *graph.Instance, b *Builder, p *problem.Problem) Instance {
	i.SetLeftOut(p)
	b.Graph = &graph.Graph{ByName: map[string]*graph.Instance{i.Name: i}}
	b.Values = values.New(b.Graph, nil, values.Options{})
	return b.describe(i)
}

func TestReportHidesSensitiveArguments(t *testing.T) {
	i, auth := &graph.Instance{Name: "aws_x.x"}, tfvalue.Object{"token": tfvalue.EncodeString("hunter22")}
	i.Request = &graph.Request{Config: tfvalue.Object{"name": tfvalue.EncodeString("public"), "auth": tfvalue.EncodeList(auth.Encode())}}
	i.Sensitive = []cty.Path{cty.GetAttrPath("auth").IndexInt(0).GetAttr("token")}
	text, _ := json.Marshal(describeAlone(i, &Builder{}, problem.Undecidable("aws_x", "public hunter22", "public/hunter22")))
	if strings.Contains(string(text), "hunter22") || !strings.Contains(string(text), "public/") {
		t.Errorf("the report is %s", text)
	}
}

func TestAdviceIsRenderedForTheRunAndTheInstance(t *testing.T) {
	shared := problem.UnknownArguments("aws_x", []string{"name"})
	shared.Cause = problem.NoIdentity
	for _, c := range []struct {
		builder *Builder
		want    []string
	}{
		{&Builder{Command: match.Recover, Orphans: true, CLI: tfcli.CLI{Path: "tofu", Tool: tfcli.OpenTofu}},
			[]string{`If it exists, push the state and import it: tofu import 'aws_x.x["a b"]' ID`}},
		{&Builder{Command: match.Recover, CLI: tfcli.CLI{Path: "terraform", Tool: tfcli.Terraform}},
			[]string{`If it exists, import it: terraform import 'aws_x.x["a b"]' ID`}},
	} {
		if got := describeAlone(&graph.Instance{Name: `aws_x.x["a b"]`}, c.builder, shared).Choices; !slices.Equal(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
