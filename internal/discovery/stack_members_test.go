package discovery

import (
	"maps"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestStacksOf(t *testing.T) {
	const denied, none = "!403 AccessDenied no", "!ValidationError Stack for x does not exist"
	named := func(name string) string { return element("StackId", "id-"+name) + element("StackName", name) }
	stacks := func(names ...string) []string {
		all := ""
		for _, name := range names {
			all += element("member", named(name))
		}
		return []string{element("StackSummaries", all)}
	}
	resource := func(kind, id, status string) string {
		return element("member", named("web")+element("LogicalResourceId", "L")+element("ResourceType", "AWS::"+kind)+
			element("PhysicalResourceId", id)+element("ResourceStatus", status))
	}
	role, table := resource("IAM::Role", "a", "CREATE_COMPLETE"), resource("DynamoDB::Table", "a", "CREATE_COMPLETE")
	listed := func(members string) string { return element("StackResourceSummaries", members) }
	described := func(members string) string { return element("StackResources", members) }
	for name, test := range map[string]struct {
		stacks, listed, described []string
		// want is the stack of the role "a". The role "b" has none.
		want   string
		failed bool
	}{
		"no stack":         {stacks: stacks()},
		"few stacks":       {stacks: stacks("web"), listed: []string{listed(role)}, want: "web"},
		"another type":     {stacks: stacks("web"), listed: []string{listed(table)}},
		"a retained role":  {stacks: stacks("web"), listed: []string{listed(resource("IAM::Role", "a", "DELETE_SKIPPED"))}},
		"many stacks":      {stacks: stacks("u", "v", "w", "x", "web"), described: []string{described(role), none}, want: "web"},
		"no listing":       {stacks: []string{denied}, described: []string{described(role), none}, want: "web"},
		"no stack's list":  {stacks: stacks("web"), listed: []string{denied}, described: []string{described(role), none}, want: "web"},
		"beyond the first": {stacks: []string{denied}, described: []string{described(table), none}, listed: []string{listed(role)}, want: "web"},
		"all is denied":    {stacks: []string{denied}, described: []string{denied}, failed: true},
		"an invalid call":  {stacks: []string{denied}, described: []string{"!ValidationError 1 validation error detected"}, failed: true},
		"an outage":        {stacks: []string{"!503 ServiceUnavailable down"}, failed: true},
	} {
		t.Run(name, func(t *testing.T) {
			s, calls := canned.New(t, canned.Answers{"ListStacks": test.stacks, "ListStackResources": test.listed, "DescribeStackResources": test.described})
			want := map[string]StackName{}
			if test.want != "" {
				want["a"] = StackName{"id-" + test.want, test.want}
			}
			if got, err := StacksOf(t.Context(), s, "aws_iam_role", []string{"a", "b"}); !maps.Equal(got, want) || (err != nil) != test.failed {
				t.Errorf("got %v and %v", got, err)
			}
			// Neither a known member nor a failure costs another call.
			if got, err := StacksOf(t.Context(), s, "aws_iam_role", []string{"a"}); !maps.Equal(got, want) || (err != nil) != test.failed {
				t.Errorf("then got %v and %v", got, err)
			}
			if got := calls.Calls(); len(got) != len(test.stacks)+len(test.listed)+len(test.described) || strings.Contains(got[0], "=DELETE_COMPLETE") {
				t.Errorf("got the calls %q", got)
			}
		})
	}
}

func TestListingOfATaggedStackShowsItsOtherMembers(t *testing.T) {
	const id = "arn:aws:cloudformation:eu-west-1:" + canned.Account + ":stack/web/1"
	queue := element("LogicalResourceId", "Q") + element("ResourceType", "AWS::SQS::Queue") + element("PhysicalResourceId", "https://queue.amazonaws.com/1/q")
	s, _ := canned.New(t, canned.Answers{
		"DescribeStacks":     {"<Stacks><member><StackName>web</StackName><StackStatus>CREATE_COMPLETE</StackStatus></member></Stacks>"},
		"ListStackResources": {element("StackResourceSummaries", element("member", queue))},
	})
	if _, err := ReadStack(t.Context(), s, id); err != nil {
		t.Fatal(err)
	}
	url := PhysicalID("aws_sqs_queue", tfvalue.Object{"id": tfvalue.EncodeString("https://sqs.eu-west-1.amazonaws.com/1/q")})
	if got, err := StacksOf(t.Context(), s, "aws_sqs_queue", []string{url}); err != nil || got[url] != (StackName{id, "web"}) {
		t.Errorf("got %v and %v", got, err)
	}
}
