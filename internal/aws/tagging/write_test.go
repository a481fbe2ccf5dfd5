package tagging

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestWriteFallsBackToTheTaggingAPI(t *testing.T) {
	s, api := canned.New(t, canned.Answers{"TagQueue": {"!AccessDenied no"}, "TagResources": {"", ""}})
	for _, name := range []string{"a", "b"} {
		if failed := Write(t.Context(), s, []string{canned.ARN("sqs", name)}, markers.Tags{"k": "v"}, nil); len(failed) > 0 {
			t.Error(failed)
		}
	}
	if calls := api.Calls(); len(calls) != 3 {
		t.Errorf("want one denied call and two writes, got %q", calls)
	}
}

func TestWriteCallsServicesThatTheTaggingAPIDoesNotTag(t *testing.T) {
	const set = "arn:aws:sso:::permissionSet/ssoins-1/ps-1"
	all := []string{set}
	for _, service := range []string{"application-autoscaling", "budgets", "scheduler", "shield"} {
		all = append(all, canned.ARN(service, "kind/a"))
	}
	s, api := canned.New(t, canned.Answers{"UntagResource": make([]string, len(all)), "TagResource": make([]string, len(all))})
	failed := Write(t.Context(), s, all, markers.Tags{"new": "1"}, []string{"old"})
	if calls := api.Calls(); len(failed) > 0 || len(calls) != 2*len(all) || !strings.Contains(calls[1], "sso:::instance/ssoins-1") {
		t.Errorf("failed: %v, calls: %q", failed, calls)
	}

	s, _ = canned.New(t, canned.Answers{"TagResource": {"!AccessDenied no"}, "TagResources": {"!InvalidParameter no"}})
	if err := Write(t.Context(), s, all[:1], markers.Tags{"new": "1"}, nil)[set]; !awsclient.IsDenied(err) {
		t.Errorf("a denied write gave %v", err)
	}
}

func TestWriteRetriesThrottledResources(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		done, busy, full := canned.ARN("rds", "db:done"), canned.ARN("rds", "db:busy"), canned.ARN("rds", "db:full")
		_, api := canned.New(t, canned.Answers{"TagResources": {fmt.Sprintf(
			`{"FailedResourcesMap":{%q:{"ErrorCode":"Throttling"},%q:{"ErrorCode":"LimitExceededException"}}}`, busy, full), ""}})
		s := awsclient.New(aws.Config{HTTPClient: api}, canned.Account, canned.Region)
		failed := Write(t.Context(), s, []string{done, busy, full}, markers.Tags{"k": "v"}, nil)
		if calls := api.Calls(); len(failed) != 1 || failed[full] == nil || !strings.Contains(calls[1], `["`+busy+`"]`) {
			t.Errorf("failed: %v, calls: %q", failed, calls)
		}
	})
}

// interrupting cancels a context during each call.
type interrupting struct {
	*canned.AWS
	cancel func()
}

func (i interrupting) Do(r *http.Request) (*http.Response, error) {
	i.cancel()
	return i.AWS.Do(r)
}

func TestInterruptDoesNotSplitAChange(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	_, api := canned.New(t, canned.Answers{"DeleteTags": {""}, "CreateTags": {""}})
	s := awsclient.New(aws.Config{HTTPClient: interrupting{api, cancel}}, canned.Account, canned.Region)
	for _, id := range []string{"vpc-started", "vpc-next"} {
		Write(ctx, s, []string{canned.ARN("ec2", "vpc/"+id)}, markers.Tags{"new": "1"}, []string{"old"})
	}
	api.Want("DeleteTags ResourceId.1=vpc-started Tag.1.Key=old", "CreateTags ResourceId.1=vpc-started Tag.1.Key=new Tag.1.Value=1")
}

// oneOfEachAPI has a resource for each way to write tags.
var oneOfEachAPI = []string{canned.ARN("ec2", "vpc/vpc-1"), canned.ARN("rds", "db:a"), "arn:aws:iam::" + canned.Account + ":role/r"}

// A change can remove and set the same key, so the order decides the result.
func TestWriteRemovesBeforeItSets(t *testing.T) {
	s, store := canned.NewTagStore(t)
	for _, name := range oneOfEachAPI {
		store.Put(name, markers.Tags{"both": "1", "old": "1", "user": "1"})
	}
	failed := Write(t.Context(), s, oneOfEachAPI, markers.Tags{"both": "2"}, []string{"both", "old"})
	got, err := Read(t.Context(), s, oneOfEachAPI)
	for _, name := range oneOfEachAPI {
		if err != nil || failed[name] != nil || !maps.Equal(got[name], markers.Tags{"both": "2", "user": "1"}) {
			t.Errorf("%s has the tags %v: %v, %v", name, got[name], failed[name], err)
		}
	}
}

func TestWriteSetsNothingAfterAFailedRemoval(t *testing.T) {
	s, store := canned.NewTagStore(t)
	store.Fail = func(c canned.TagCall, _ string) string {
		if len(c.Remove) > 0 {
			return "AccessDenied"
		}
		return ""
	}
	for _, name := range oneOfEachAPI {
		store.Put(name, markers.Tags{"old": "1"})
		failed := Write(t.Context(), s, []string{name}, markers.Tags{"new": "1"}, []string{"old"})
		if got := store.Tags(name); failed[name] == nil || !maps.Equal(got, markers.Tags{"old": "1"}) {
			t.Errorf("%s has the tags %v: %v", name, got, failed[name])
		}
	}
}

func TestWriteReportsEachResourceOfABatch(t *testing.T) {
	s, store := canned.NewTagStore(t)
	var all []string
	for _, name := range oneOfEachAPI {
		store.Put(name, nil)
		all = append(all, name, name+"-deleted")
	}
	failed := Write(t.Context(), s, all, markers.Tags{"new": "1"}, nil)
	for _, name := range oneOfEachAPI {
		if failed[name] != nil || failed[name+"-deleted"] == nil || store.Tags(name)["new"] != "1" {
			t.Errorf("%s has the tags %v; failed: %v", name, store.Tags(name), failed)
		}
	}
}

func TestReadTellsADenialFromAbsence(t *testing.T) {
	for _, name := range oneOfEachAPI {
		s, store := canned.NewTagStore(t)
		if got, err := Read(t.Context(), s, []string{name}); len(got) > 0 || err != nil {
			t.Errorf("%s does not exist: %v, %v", name, got, err)
		}
		store.Fail = func(canned.TagCall, string) string { return "AccessDenied" }
		if got, err := Read(t.Context(), s, []string{name}); !awsclient.IsDenied(err) {
			t.Errorf("%s is denied: %v, %v", name, got, err)
		}
	}
}
