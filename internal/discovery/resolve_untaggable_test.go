package discovery_test

import (
	"errors"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

func TestChildrenAreReadOnceAndWithinALimit(t *testing.T) {
	a, q := &fakeaws.Account{}, queryOf("aws_iam_access_key", "user=u")
	key := a.Add("aws_iam_access_key", values{"user": "u"}, nil)
	r := resolverOf(a)
	r.SharesReads = true
	q.Planned = q.Config
	for range 2 {
		if l := r.LookUpUntaggable(t.Context(), q); len(l.Matches) != 1 || key.Reads != 1 {
			t.Errorf("got %+v after %d reads", l, key.Reads)
		}
	}
	for range 1000 {
		a.Add("aws_iam_access_key", values{"user": "u"}, nil)
	}
	clear(a.Calls)
	if result := r.Resolve(t.Context(), q); result.Status != discovery.Unknown || !errors.Is(result.Reason, bounded.ErrIncomplete) || a.Calls["ReadResource"] > 0 {
		t.Errorf("got %s, %v after %v", result.Status, result.Reason, a.Calls)
	}
}

func TestLongListResourceIsIncomplete(t *testing.T) {
	a := &fakeaws.Account{}
	group := a.Add("aws_lb_target_group", values{"name": "web"}, nil)
	for range 10000 {
		a.Resources = append(a.Resources, group)
	}
	if all, err := resolverOf(a).Candidates(t.Context(), queryOf("aws_lb_target_group", "name=?")); !errors.Is(err, bounded.ErrIncomplete) {
		t.Errorf("got %v, %v", all, err)
	}
}
