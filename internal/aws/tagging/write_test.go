package tagging

import (
	"context"
	"fmt"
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
