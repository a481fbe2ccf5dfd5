package main

import (
	"reflect"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

func equal[T any](t *testing.T, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v\nwant %#v", got, want)
	}
}

func update(attributes ...string) change { return change{"update", attributes} }

// writing returns a step with one read and the given writes.
func writing(names ...string) step {
	s := step{name: "step", calls: []faultproxy.Call{{Service: "ec2", Action: "DescribeVpcs"}}}
	for _, name := range names {
		service, action, _ := strings.Cut(name, ":")
		s.calls = append(s.calls, faultproxy.Call{Service: service, Action: action, Write: true})
	}
	return s
}

func TestComparePlans(t *testing.T) {
	want := plan{"drifts": update("policy"), "hidden": update("size"), "wider": update("size")}
	got := plan{
		"deferred": {Action: "read"},
		"drifts":   update("policy", "tofu_binding"),
		"replaced": {Action: "replace"},
		"tagged":   update("tofu_address", "tofu_binding"),
		"wider":    update("arn", "size"),
	}
	equal(t, comparePlans(want, got), []string{
		"deferred: read (expected: no change)",
		"hidden: no change (expected: update of size)",
		"replaced: replace (expected: no change)",
		"wider: update of arn, size (expected: update of size)",
	})
	equal(t, unsettled(got), []string{"tagged: still updates tofu_address, tofu_binding"})
}

func TestCompareIDs(t *testing.T) {
	same, differences := compareIDs(ids{"a": "1", "b": "2", "c": "3", "d": ""}, ids{"a": "1", "b": "3", "c": "2", "e": ""})
	equal(t, same, 1)
	equal(t, differences, []string{`b was "2" and is "3"`, `c was "3" and is "2"`, "d is missing", "e is new"})
}

func TestOnlyTagWritesPass(t *testing.T) {
	for want, names := range map[string][]string{
		whole: {
			"ec2:CreateTags", "iam:UntagRole", "tagging:TagResources", "rds:AddTagsToResource", "s3:PutBucketTagging",
			"lambda:POST /2017-03-31/tags/arn", "eks:DELETE /tags/arn", "cloudfront:POST /2020-05-31/tagging",
		},
		failed: {
			"ec2:CreateVpc", "ecr:PutImageTagMutability", "secretsmanager:UpdateSecretVersionStage",
			"lambda:PUT /2015-03-31/functions/tags/code", "eks:DELETE /clusters/tags",
		},
	} {
		for _, name := range names {
			var applied, planned result
			applied.checkWrites(writing(name), nil)
			planned.checkPlan(writing(name), nil)
			if applied.outcome() != want || planned.outcome() != failed {
				t.Errorf("%s: an apply is %s and a plan %s, want %s and failed", name, applied.outcome(), planned.outcome(), want)
			}
		}
	}
}

func TestDriftExcusesOnlyWhatTheBareProviderWrites(t *testing.T) {
	_, drift := countWrites(writing("sns:SetTopicAttributes", "lambda:PUT /mappings/0a1b2c3d-1", "s3:PutBucketAcl").calls)
	var r result
	r.checkWrites(writing("sns:SetTopicAttributes", "sns:SetTopicAttributes", "lambda:PUT /mappings/9f8e7d6c-2"), drift)
	equal(t, r.driftWrites, 2)
	equal(t, r.problems, []string{"step: writes more than tags\nsns:SetTopicAttributes (1)"})
}

func TestStopped(t *testing.T) {
	const (
		stop    = `{"type":"diagnostic","diagnostic":{"severity":"error","summary":"Recovery stopped"}}` + "\n"
		crash   = `{"type":"diagnostic","diagnostic":{"severity":"error","summary":"Plugin did not respond"}}` + "\n"
		warning = `{"type":"diagnostic","diagnostic":{"severity":"warning","summary":"Deprecated"}}` + "\n"
	)
	for output, want := range map[string]bool{stop + warning: true, stop + crash: false, warning: false, "panic": false} {
		if got := parseOutput([]byte(output)).stopped(); got != want {
			t.Errorf("stopped is %t for %s", got, output)
		}
	}
	r := result{stops: []string{recoveryStopped}}
	equal(t, r.outcome(), stopped)
	r.checkReadOnly(writing("ec2:CreateTags"))
	equal(t, r.outcome(), failed)
}

func TestReadsAreNotWrites(t *testing.T) {
	_, others := countWrites(writing("cognito-idp:AdminGetUser", "cognito-idp:AdminCreateUser").calls)
	equal(t, others, writes{"cognito-idp:AdminCreateUser": 1})
}
