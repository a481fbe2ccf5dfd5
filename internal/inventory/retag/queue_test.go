package retag

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// countedModules returns a state of module instances, each with a subnet and a queue that have count = 1.
func countedModules(t *testing.T, n int) []inventory.StateResource {
	t.Helper()
	var pairs []string
	for i := range n {
		pairs = append(pairs,
			fmt.Sprintf("module.m[%d].aws_subnet.a[0]", i), fmt.Sprintf(`"id":"subnet-%d"`, i),
			fmt.Sprintf("module.m[%d].aws_sqs_queue.a[0]", i), fmt.Sprintf(`"arn":%q`, canned.ARN("sqs", strconv.Itoa(i))))
	}
	return state(t, pairs...)
}

// While EC2 throttles every write, the other service finishes, and no further EC2 tags are read to go stale.
func TestMarkUnderThrottling(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const n = 2 * tagging.ReadAtOnce
		_, api := canned.New(t, canned.Answers{
			"DescribeTags": {""}, "CreateTags": slices.Repeat([]string{"!503 RequestLimitExceeded slow down"}, parallelCalls),
			"GetResources": {"", ""}, "TagQueue": make([]string, n),
		})
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			synctest.Wait() // only the backoff is left
			cancel()
		}()
		all, s := countedModules(t, n), awsclient.New(aws.Config{HTTPClient: api}, canned.Account, canned.Region)
		req := Request{Owner: ownership.Owner{Estate: "shop", Location: location.Location{ID: "here"}}, InState: inventory.AddressesOf(all)}
		got := map[string]int{}
		for _, r := range req.Run(ctx, s, all, true, func(int) {}) {
			got[r.Result+" "+r.Why]++
		}
		if want := (map[string]int{"changed ": n, "failed interrupted": n}); !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
		for _, call := range api.Calls() {
			if strings.HasPrefix(call, "TagQueue") && strings.Count(call, "tofu-") != 4 {
				t.Fatalf("want the estate, address, binding and slot in one call: %s", call)
			}
		}
	})
}
