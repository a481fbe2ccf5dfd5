package discovery

import (
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const logGroupType = "aws_cloudwatch_log_group"

func TestConcurrentCreatesShareReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, fake := account(t, canned.Answers{
			"DescribeLogGroups": {`{"nextToken":"n"}`, `{"logGroups":[{"logGroupName":"a"}]}`, `{"logGroups":[{"logGroupName":"b"}]}`},
			"DescribeTags":      {ec2Page("vpc-1", "tofu-binding", "a")},
		})
		var all sync.WaitGroup
		for key, want := range map[string][]string{"a": {"vpc-1"}, "b": nil, "c": nil} {
			all.Go(func() {
				if free := a.IsNameFree(t.Context(), logGroupType, "", key); free != (want == nil) {
					t.Errorf("name %s: free = %t", key, free)
				}
				if ids, err := a.Bound(t.Context(), "", key); err != nil || !slices.Equal(ids, want) {
					t.Errorf("binding %s: got %q, %v", key, ids, err)
				}
			})
		}
		all.Wait()
		if a.IsNameFree(t.Context(), logGroupType, "", "b") {
			t.Error("an earlier response was used")
		}
		if calls := fake.Calls(); len(calls) != 4 {
			t.Errorf("got the calls %q", calls)
		}
	})
}

func TestFailedBatchFreesNoName(t *testing.T) {
	for _, response := range []string{"!AccessDeniedException no", `{"logGroups":[{"logGroupName":"unfiltered"}],"nextToken":"n"}`} {
		synctest.Test(t, func(t *testing.T) {
			a, fake := account(t, canned.Answers{"DescribeLogGroups": {response}})
			for _, typeName := range []string{logGroupType, logGroupType, "aws_iam_role"} {
				if a.IsNameFree(t.Context(), typeName, "", "a") {
					t.Errorf("%s is free after %s", typeName, response)
				}
			}
			if calls := fake.Calls(); len(calls) != 1 {
				t.Errorf("got the calls %q", calls)
			}
		})
	}
}

func TestDeletedChecksOnlyTheLogGroupsThatABatchLacks(t *testing.T) {
	s, fake := canned.New(t, canned.Answers{"DescribeLogGroups": {`{"logGroups":[{"logGroupName":"a"},{"logGroupName":"b"}]}`, `{}`}})
	deleted := regional("logs", "log-group:c")
	got, err := Deleted(t.Context(), s, []string{regional("logs", "log-group:a:*"), regional("logs", "log-group:b"), deleted})
	if calls := fake.Calls(); err != nil || !maps.Equal(got, map[string]bool{deleted: true}) || len(calls) != 2 {
		t.Errorf("got %v, %v after %q", got, err, calls)
	}
}
