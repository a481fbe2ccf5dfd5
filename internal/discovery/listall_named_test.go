package discovery

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// A call that has no answer here, such as GetParameter, HeadObject or DescribeTags, fails the test.
func TestNamesAreListedWithoutReadingResources(t *testing.T) {
	rule := func(name, more string) string { return element("RuleArn", name) + more }
	for _, tt := range []struct {
		typeName, want, attribute, value, request string
		scope                                     map[string]string
		answers                                   canned.Answers
	}{
		{typeName: "aws_ssm_parameter", want: "/a /b", attribute: "name", value: "/b", answers: canned.Answers{
			"DescribeParameters": {`{"Parameters":[{"Name":"/a"}],"NextToken":"n"}`, `{"Parameters":[{"Name":"/b"}]}`},
		}},
		{typeName: "aws_s3_object", want: "? b/shop/1", attribute: "key", value: "shop/1", request: "prefix=shop%2F",
			scope: map[string]string{"bucket": "b", "key_prefix": "shop/"}, answers: canned.Answers{
				"ListObjectsV2": {element("ListBucketResult", element("Contents", element("Key", "shop/1")))},
			}},
		{typeName: "aws_codebuild_project", want: "arn:aws:codebuild:eu-west-1:" + canned.Account + ":project/web", attribute: "name", value: "web",
			answers: canned.Answers{"ListProjects": {`{"projects":["web"]}`}}},
		{typeName: "aws_lb_listener_rule", want: "r", attribute: "priority", value: "7", request: "ListenerArn=l",
			scope: map[string]string{"listener_arn": "l"}, answers: canned.Answers{
				"DescribeRules": {members("Rules", rule("r", element("Priority", "7")), rule("d", element("IsDefault", "true")))},
			}},
		{typeName: "aws_organizations_policy", want: "p-1", attribute: "name", value: "regions", request: "SERVICE_CONTROL_POLICY",
			answers: canned.Answers{"ListPolicies": {`{"Policies":[{"Id":"p-FullAWSAccess","AwsManaged":true},{"Id":"p-1","Name":"regions"}]}`}}},
		{typeName: "aws_ssoadmin_permission_set", want: "s,i", attribute: "name", value: "admin", scope: map[string]string{"instance_arn": "i"},
			answers: canned.Answers{
				"ListPermissionSets": {`{"PermissionSets":["s"]}`}, "DescribePermissionSet": {`{"PermissionSet":{"Name":"admin"}}`},
			}},
	} {
		a, fake := account(t, tt.answers)
		items, err := a.ListAll(t.Context(), tt.typeName, "", tt.scope)
		calls := strings.Join(fake.Calls(), "\n")
		if err != nil || describeItems(items) != tt.want || items[len(items)-1].Attributes[tt.attribute] != tt.value || !strings.Contains(calls, tt.request) {
			t.Errorf("%s: %+v, %v, want %q after\n%s", tt.typeName, items, err, tt.want, calls)
		}
	}
}

func TestUnreadablePermissionSetHidesOnlyItself(t *testing.T) {
	const denied, listed = "!AccessDeniedException no", `{"PermissionSets":["a","b"]}`
	a, _ := account(t, canned.Answers{
		"ListPermissionSets": {listed, listed}, "DescribePermissionSet": {denied, `{"PermissionSet":{"Name":"admin"}}`, denied, denied},
	})
	scope := map[string]string{"instance_arn": "i"}
	items, err := a.ListAll(t.Context(), "aws_ssoadmin_permission_set", "", scope)
	if got := describeItems(items); err != nil || got != "? b,i" && got != "a,i ?" {
		t.Errorf("one is denied: %q, %v", got, err)
	}
	if _, err := a.ListAll(t.Context(), "aws_ssoadmin_permission_set", "", scope); !HidesResource(err) {
		t.Errorf("all are denied: %v", err)
	}
}

func TestEndlessListingIsIncomplete(t *testing.T) {
	var objects []string
	for n := range objectPages {
		objects = append(objects, element("ListBucketResult", "<IsTruncated>true</IsTruncated>"+element("NextContinuationToken", fmt.Sprint(n))))
	}
	a, _ := account(t, canned.Answers{"ListObjectsV2": objects, "GetAuthorizers": slices.Repeat([]string{`{"position":"n"}`}, bounded.Pages().Count)})
	if items, err := a.ListAll(t.Context(), "aws_s3_object", "", map[string]string{"bucket": "b"}); !errors.Is(err, bounded.ErrIncomplete) {
		t.Errorf("a listing: %v, %v", items, err)
	}
	if ids, err := a.Search(t.Context(), "aws_api_gateway_authorizer", "", block("rest_api_id=a")); !errors.Is(err, bounded.ErrIncomplete) {
		t.Errorf("a search: %v, %v", ids, err)
	}
}

func TestResourcesOfAnAPIAreListedOnce(t *testing.T) {
	a, _ := account(t, canned.Answers{"GetResources": {`{"item":[{"id":"x","parentId":"p","pathPart":"x"},{"id":"y","parentId":"p","pathPart":"y"}]}`}})
	for _, part := range []string{"x", "y"} {
		ids, err := a.Search(t.Context(), "aws_api_gateway_resource", "", block("rest_api_id=a parent_id=p path_part="+part))
		if err != nil || !slices.Equal(ids, []string{"a/" + part}) {
			t.Errorf("%s: %q, %v", part, ids, err)
		}
	}
}
