package retag

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestDetect(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		f.add("untagged", userTags)
		if got, err := Detect(t.Context(), f.session, f.state); got != "" || err != nil {
			t.Errorf("without ownership tags: %q, %v", got, err)
		}
		f.add("a", f.owner("bank u@there a"))
		f.add("b", f.owner("shop v@here b"))
		f.add("c", f.owner("shop w@here c"))
		if got, err := Detect(t.Context(), f.session, f.state); got != "shop" || err != nil {
			t.Errorf("got %q, %v; want the estate of most resources", got, err)
		}
		f.Fail = deny(func(canned.TagCall, string) bool { return true })
		if got, err := Detect(t.Context(), f.session, f.state); err == nil {
			t.Errorf("denied reads give %q without an error", got)
		}
	})
}

func TestUnlisted(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		late, listed := f.add("late", nil), f.add("listed", nil)
		results := f.run(Request{}, "changed changed")
		f.Put(late, userTags) // what AWS shows until the write has propagated
		if pending, err := Unlisted(t.Context(), f.session, results); err != nil || len(pending) != 1 || pending[0].ARN != late {
			t.Errorf("got %+v, %v", pending, err)
		}
		f.Fail = denyReads(listed)
		if pending, err := Unlisted(t.Context(), f.session, results); err == nil || len(pending) != 2 {
			t.Errorf("after a denied read: %+v, %v", pending, err)
		}
	})
}
