package functions

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// unquote takes the framework's spelling of a string apart.
func unquote(t *testing.T, spelled string) string {
	t.Helper()
	var out string
	if err := json.Unmarshal([]byte(spelled), &out); err != nil {
		t.Fatalf("%s: %v", spelled, err)
	}
	return out
}

const (
	deploy   = "arn:aws:iam::111122223333:role/deploy"
	somebody = "arn:aws:iam::111122223333:role/somebody"
)

// TestProtectDenies evaluates the policy for a principal that it names, and for one that it does not.
func TestProtectDenies(t *testing.T) {
	policy := policyOf(t, "protect_policy", list(deploy, "arn:aws:iam::*:role/ci/estate-*"))
	type call struct {
		name  string
		deny  bool
		asked authRequest
	}
	cases := []call{
		{"a tag of their own", false, authRequest{action: "ec2:CreateTags", resource: vpcARN, gives: plain}},
		{"all tags at once", true, authRequest{action: "ec2:DeleteTags", resource: vpcARN}},
		{"one tag of several", true, authRequest{action: "ec2:CreateTags", resource: vpcARN, gives: map[string]string{"Name": "x", "tofu-slot": "1"}}},
		{"a marker of IAM in other letters", true, authRequest{action: "iam:UntagRole", resource: roleARN, keys: []string{"TOFU-Estate"}}},
		{"a tag that only begins so", false, authRequest{action: "ec2:CreateTags", resource: vpcARN, keys: []string{"tofu-estate-note"}}},
		{"a zone's tags", true, authRequest{action: "route53:ChangeTagsForResource", resource: "arn:aws:route53:::hostedzone/Z"}},
		{"a bucket's tag set", true, authRequest{action: "s3:PutBucketTagging", resource: "arn:aws:s3:::b"}},
	}
	for _, key := range []string{markers.AddressKeys[1], markers.SlotKey, markers.BindingKey, markers.PendingKey, markers.ReleasedKey} {
		cases = append(cases, call{key, true, authRequest{action: "ec2:CreateTags", resource: "*", keys: []string{"Name", key}}})
	}
	for name, s := range services() {
		for _, action := range slices.Concat(actions(name, s.Tags), actions(name, s.Untags), actions(name, s.Whole)) {
			cases = append(cases, call{action, true, authRequest{action: action, resource: "*", keys: []string{"tofu-estate"}}})
		}
	}
	for _, c := range cases {
		for principal, named := range map[string]bool{
			somebody: false, "arn:aws:iam::444455556666:user/deploy": false, "arn:aws:iam::444455556666:role/deploy": false,
			deploy: true, "arn:aws:iam::444455556666:role/ci/estate-prod": true,
		} {
			c.asked.other = map[string]string{"aws:PrincipalArn": principal}
			if got, want := evaluate(t, policy, c.asked) == "Deny", c.deny && !named; got != want {
				t.Errorf("%s by %s: denied is %v", c.name, principal, got)
			}
		}
	}
}

// TestProtectDeniesOnlyTagCalls checks that the policy denies only calls that write or remove tags, each once, and
// allows nothing.
func TestProtectDeniesOnlyTagCalls(t *testing.T) {
	var seen []string
	for _, s := range protect([]string{deploy}) {
		if s.Effect != "Deny" || len(s.Condition["ArnNotLike"][principalARN]) != 1 {
			t.Errorf("%s is no denial of others", s.Sid)
		}
		for _, action := range s.Action {
			if action == "ec2:DeleteTags" && s.Sid == "AllTags" {
				continue // is in two statements
			}
			if !strings.Contains(strings.ToLower(action), "tag") || slices.Contains(seen, action) {
				t.Errorf("%s in %s", action, s.Sid)
			}
			seen = append(seen, action)
		}
	}
	if slices.Contains(seen, "tag:TagResources") {
		t.Error("the tagging API is denied, with whatever tags")
	}
}

func TestProtectOrderAndSize(t *testing.T) {
	want := policyOf(t, "protect_policy", list(deploy, somebody))
	if got := policyOf(t, "protect_policy", list(somebody, deploy, somebody)); got != want {
		t.Errorf(" got %s\nwant %s", got, want)
	}
	var many []string
	for i := range 40 {
		many = append(many, fmt.Sprintf("arn:aws:iam::1111222233%02d:role/deploy", i))
	}
	policyOf(t, "protect_policy", list(many[:20]...))
	if got := call(t, "protect_policy", list(many...)); !strings.HasSuffix(got, "a service control policy may have 5120; name several principals by one ARN with a wildcard") {
		t.Error(got)
	}
}

func TestProtectErrors(t *testing.T) {
	for _, c := range []struct{ arn, want string }{
		{"", "error: no principal is given"},
		{"*", `error: "*" is not the ARN of a role or user`},
		{"arn:aws:iam::111122223333:group/x", "is not the ARN of a role or user"},
		{"arn:aws:sts::111122223333:assumed-role/deploy/me", "is a session; name its role"},
		{"arn:aws:iam::111122223333:role/*", "error: arn:aws:iam::111122223333:role/* matches every principal"},
	} {
		arns := list(c.arn)
		if c.arn == "" {
			arns = list()
		}
		if got := call(t, "protect_policy", arns); !strings.HasPrefix(got, "error: ") || !strings.Contains(got, c.want) {
			t.Errorf("%s: %s", c.arn, got)
		}
	}
	for _, arn := range []string{
		deploy, "arn:aws-cn:iam::111122223333:user/a.b@c", "arn:aws:iam::111122223333:root", "arn:aws:iam::*:role/deploy",
		"arn:aws:iam::111122223333:role/aws-reserved/sso.amazonaws.com/*/AWSReservedSSO_Admin_*",
	} {
		policyOf(t, "protect_policy", list(arn))
	}
}
