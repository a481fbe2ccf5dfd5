package s3

import (
	"errors"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestStaleTagSetIsNotWrittenBack(t *testing.T) {
	const old = "<Tagging><TagSet><Tag><Key>tofu-binding</Key><Value>old</Value></Tag></TagSet></Tagging>"
	s, server := canned.New(t, canned.Answers{"GetBucketTagging": {old, old}, "PutBucketTagging": {"", ""}})
	err := errors.Join(
		writeTagSet(t.Context(), s, "data", markers.Tags{markers.BindingKey: "new"}, nil),
		writeTagSet(t.Context(), s, "data", markers.Tags{"Name": "n"}, nil))
	if calls := server.Calls(); err != nil || !strings.Contains(calls[len(calls)-1], "<Value>new</Value>") {
		t.Errorf("got the calls %q, %v", calls, err)
	}
}

// The SDK gives the code NotFound to any response with status 404 and no code, such as that of a proxy.
func TestBare404IsNotAbsence(t *testing.T) {
	for response, gone := range map[string]bool{"!404 NoSuchBucket none": true, "!404 ": false} {
		s, _ := canned.New(t, canned.Answers{"GetBucketTagging": {response}})
		if _, err := getBucket(t.Context(), s, engine.Key{"data"}); err == nil || errors.Is(err, engine.ErrNotFound) != gone {
			t.Errorf("%s: got %v", response, err)
		}
	}
}
