package discovery

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const twoBuckets = "<R><Buckets><Bucket><Name>here</Name><BucketRegion>" + canned.Region + "</BucketRegion></Bucket>" +
	"<Bucket><Name>old</Name><BucketRegion>us-west-2</BucketRegion></Bucket></Buckets></R>"

func TestBucketInAnotherRegionIsNotAbsent(t *testing.T) {
	a, calls := account(t, canned.Answers{"ListBuckets": {twoBuckets}})
	_, err := a.Search(t.Context(), "aws_s3_bucket", "", block("bucket=old"))
	if elsewhere, ok := errors.AsType[*OtherRegionError](err); !ok || elsewhere.Region != "us-west-2" {
		t.Errorf("got %v, want the bucket's region", err)
	}
	if ids, err := a.Search(t.Context(), "aws_s3_bucket", "", block("bucket=free")); len(ids) > 0 || err != nil {
		t.Errorf("got %q and %v for a bucket that does not exist", ids, err)
	}
	items, err := a.ListAll(t.Context(), "aws_s3_bucket", "", nil)
	if len(items) != 1 || items[0].ImportID != "here" || err != nil {
		t.Errorf("got the candidates %+v and %v, want only the region's bucket", items, err)
	}
	if all := calls.Calls(); len(all) != 1 || strings.Contains(all[0], "bucket-region") {
		t.Errorf("got the calls %q, want one listing of all regions", all)
	}
}

func TestOwnsBucket(t *testing.T) {
	const denied = "!403 Forbidden"
	for name, test := range map[string]struct {
		bucket, listing string
		head            []string
		want, fails     bool
	}{
		"listed":                   {"here", twoBuckets, nil, true, false},
		"of another account":       {"theirs", twoBuckets, []string{denied}, false, false},
		"newer than the listing":   {"new", twoBuckets, []string{""}, true, false},
		"the listing is denied":    {"here", "!403 AccessDenied", []string{""}, true, false},
		"S3 gives no answer to it": {"theirs", twoBuckets, []string{"!503 SlowDown"}, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			a, calls := account(t, canned.Answers{"ListBuckets": {test.listing}, "HeadBucket": test.head})
			if got, err := a.OwnsBucket(t.Context(), "", test.bucket); got != test.want || (err != nil) != test.fails {
				t.Errorf("got %t and %v", got, err)
			}
			namesOwner := func(call string) bool { return strings.Contains(call, "expected-bucket-owner: "+canned.Account) }
			if slices.ContainsFunc(calls.Calls(), namesOwner) != (test.head != nil) {
				t.Errorf("got the calls %q", calls.Calls())
			}
		})
	}
}
