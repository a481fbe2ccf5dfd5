package logs

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestConcurrentReadsShareACall(t *testing.T) {
	for name, tt := range map[string]struct {
		pages   []string
		missing string
	}{
		"both exist":          {[]string{page(false, "a", "b")}, ""},
		"one is missing":      {[]string{page(false, "a")}, "b"},
		"a page follows":      {[]string{page(true, "a"), page(false, "b")}, ""},
		"the batch is denied": {[]string{"!AccessDeniedException no", page(false, "a", "b"), page(false, "a", "b")}, ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"DescribeLogGroups": tt.pages})
			var all sync.WaitGroup
			for _, group := range []string{"a", "b"} {
				all.Go(func() {
					g, err := findInBatch(t.Context(), s, group)
					if missing := group == tt.missing; errors.Is(err, engine.ErrNotFound) != missing || !missing && aws.ToString(g.LogGroupName) != group {
						t.Errorf("%s: %s gives %q, %v", name, group, aws.ToString(g.LogGroupName), err)
					}
				})
			}
			all.Wait()
			if calls := server.Calls(); len(calls) != len(tt.pages) || calls[0] != `DescribeLogGroups {"logGroupIdentifiers":["a","b"]}` {
				t.Errorf("%s: calls %q", name, calls)
			}
		})
	}
}
