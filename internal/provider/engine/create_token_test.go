package engine

import (
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func lateCore(t *testing.T) (*world, *core) {
	t.Helper()
	w := newWorld(t)
	c := newCore(t, w, Of(lotType(w)))
	c.set(atL, conf{"size": 1, "tags": conf{"Name": "x"}})
	return w, c
}

// wantMarked fails unless the resource has its ownership tags and configured tags.
func wantMarked(t *testing.T, w *world, id string) {
	t.Helper()
	if tags := w.thing("lot", id).tags; tags["tofu-estate"] != testEstate || tags["tofu-address"] != atL || tags["Name"] != "x" {
		t.Errorf("%s carries %v", id, tags)
	}
}

// The process dies between the create call and the tag write. The next plan and apply recognize the resource by its
// token.
func TestCreateInterruptedBeforeTheTags(t *testing.T) {
	t.Parallel()
	w, c := lateCore(t)
	w.drop("lot.Create", 1, errBroken)
	c.apply(c.plan()).wantError(t, "AWS call failed")
	c.wantGone(atL)
	w.calm()
	id := w.ids("lot")[0]
	if tags := w.thing("lot", id).tags; len(tags) > 0 {
		t.Fatalf("it carries %v: the test does not reach its case", tags)
	}
	p := c.plan()
	p.wantText(atL, "id", id)
	c.apply(p).wantWarningOnly(t, "will be adopted", "interrupted create of this address")
	w.wantIDs("lot", id)
	wantMarked(t, w, id)
	c.mustBeClean()
	if n := w.count("lot.Create"); n != 1 {
		t.Errorf("%d creates were called", n)
	}
}

// Only its token shows who created an untagged resource. Those of another address or estate, and those that were once
// tagged, are left alone.
func TestUntaggedResourcesOfOthers(t *testing.T) {
	t.Parallel()
	k := kindOf(t, Of(lotType(newWorld(t))))
	token := func(region, estate, address string) Token {
		a := sure(markers.Parse(address))
		return Token(originOf(k, awsclient.New(aws.Config{}, testAccount, region), estate, a) + half("x"))
	}
	ours := token(testRegion, testEstate, atL)
	for name, th := range map[string]thing{
		"another address":  {token: token(testRegion, testEstate, "estate_lot.m")},
		"another estate":   {token: token(testRegion, "other", atL)},
		"another region":   {token: token(otherPlace, testEstate, atL)},
		"no token":         {},
		"released":         {token: ours, tags: map[string]string{"tofu-released": testEstate}},
		"estate's tag off": {token: ours, tags: map[string]string{"tofu-address": atL, "tofu-binding": "01jd00000000000000000000aa"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, c := lateCore(t)
			other := w.add(thing{kind: "lot", region: testRegion, token: th.token, tags: th.tags, model: &lot{Size: types.Int64Value(1)}})
			p := c.plan()
			p.wantUnknown(atL, "id")
			c.apply(p)
			if c.id(atL) == other || w.called("tags.Write", other) {
				t.Errorf("%s was taken", other)
			}
		})
	}
}

// Only the release tag tells a released resource from an interrupted create. It is not adopted again.
func TestReleasedIsNotAnInterruptedCreate(t *testing.T) {
	t.Parallel()
	w, c := lateCore(t)
	c.set(atL, conf{"size": 1, "tofu_on_destroy": "release"})
	c.mustApply()
	id := c.id(atL)
	c.remove(atL)
	c.mustApply()
	if tags := w.thing("lot", id).tags; !maps.Equal(tags, map[string]string{"tofu-released": testEstate}) {
		t.Fatalf("it carries %v", tags)
	}
	c.set(atL, conf{"size": 1})
	c.mustApply().wantNone(t)
	if c.id(atL) == id {
		t.Fatal("it was taken back")
	}
	// An import by ID adopts it, and removes that tag.
	c.lose(atL)
	w.erase("lot", w.ids("lot")[1])
	c.importID(atL, "id="+id, nil).wantNone(t)
	c.mustApply()
	if tags := w.thing("lot", id).tags; tags["tofu-released"] != "" || tags["tofu-estate"] != testEstate {
		t.Errorf("it carries %v", tags)
	}
	c.mustBeClean()
}

// A was renamed to B, and someone removed the tags from the resource that A had created. A new block A does not adopt
// it.
func TestUntaggedResourceOfAnotherInstance(t *testing.T) {
	t.Parallel()
	for _, refresh := range []bool{true, false} {
		for _, order := range [][]string{{atL, "estate_lot.m"}, {"estate_lot.m", atL}} {
			if !refresh && order[0] == "estate_lot.m" {
				continue // an apply does not visit unchanged instances
			}
			w, c := lateCore(t)
			c.mustApply()
			c.rename(atL, "estate_lot.m")
			c.mustApply()
			id := c.id("estate_lot.m")
			w.edit("lot", id, func(th *thing) { th.tags = map[string]string{} })
			c.set(atL, conf{"size": 1})
			c.refresh, c.order = refresh, order
			p := c.plan()
			if len(p.errors()) > 0 {
				p.wantError(t, "Resource removed and adopted in one plan", id)
				continue
			}
			c.apply(p)
			if c.id("estate_lot.m") != id || c.id(atL) == id {
				t.Errorf("refresh %v, order %v: %s is held by the new block", refresh, order, id)
			}
		}
	}
}

// The tag write of a create was denied. With create_before_destroy the next run adopts the same resource, which the old
// instance must then give up, in that run or a later one.
func TestUnwrittenBindingIsFenced(t *testing.T) {
	t.Parallel()
	for name, replace := range map[string]func(*core){
		"tainted":  func(*core) {},
		"replaced": func(c *core) { c.untaint(atL); c.force[atL] = true },
	} {
		for _, cutOff := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				w, c := lateCore(t)
				w.deny("tags.Write")
				c.apply(c.plan()).wantError(t, "Create not finished")
				w.calm()
				c.cbd[atL] = true
				replace(c)
				c.apply(c.plan(), func(steps []*step) []*step {
					if cutOff {
						return steps[:1]
					}
					return steps
				})
				c.force = map[string]bool{}
				if cutOff {
					c.mustApply()
				}
				w.wantIDs("lot", c.id(atL))
				wantMarked(t, w, c.id(atL))
				c.mustBeClean()
			})
		}
	}
}

// An earlier run created and tagged the zone, its state was lost, and the listing is stale. The zone is still adopted.
func TestTokenOfATaggedResource(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, c := lateCore(t)
		c.killed[atL] = true
		c.apply(c.plan())
		c.killed = map[string]bool{}
		id := w.ids("lot")[0]
		w.edit("lot", id, func(th *thing) { th.hidden = 1 })
		p := c.plan()
		w.edit("lot", id, func(th *thing) { th.hidden = 2 })
		c.pace = 1e-3
		c.apply(p).wantWarningOnly(t, "will be adopted", id)
		w.wantIDs("lot", id)
	})
}

// The create times out before the listing could show the zone of an earlier run. No second one is created.
func TestTokenWithoutTime(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := lotType(w)
	d.Timeouts.Create = time.Minute
	c := newCore(t, w, Of(d))
	c.set(atL, conf{"size": 1, "timeouts": conf{"create": "1us"}})
	c.killed[atL] = true
	c.apply(c.plan())
	c.killed = map[string]bool{}
	w.edit("lot", w.ids("lot")[0], func(th *thing) { th.hidden = 1 << 10 })
	c.apply(c.plan()).wantError(t, "AWS call failed", "AlreadyExists")
	w.wantIDs("lot", w.ids("lot")[0])
}

// A resource whose tag write was denied is saved without a binding, so that the instance can be replaced or kept.
func TestDeniedTags(t *testing.T) {
	t.Parallel()
	for _, keep := range []bool{false, true} {
		w, c := lateCore(t)
		w.deny("tags.Write")
		c.apply(c.plan()).wantError(t, "Create not finished", "tofu untaint '"+atL+"'")
		id := c.id(atL)
		if b := c.text(atL, "tofu_binding"); id == "" || b != unwritten+c.expectation(atL).Binding || !c.expectation(atL).Unwritten {
			t.Fatalf("the entry of %q believes in the binding %s", id, b)
		}
		w.calm()
		if keep {
			c.untaint(atL)
		}
		c.mustApply()
		if kept := c.id(atL) == id; kept != keep {
			t.Errorf("the first object was kept: %v, want %v", kept, keep)
		}
		w.wantIDs("lot", c.id(atL))
		wantMarked(t, w, c.id(atL))
		c.mustBeClean()
		c.destroy().wantNone(t)
		w.wantIDs("lot")
	}
}

// The response is lost and the SDK repeats the call. The resource with the same token is this call's, and not an
// adoption.
func TestRepeatedCallWithToken(t *testing.T) {
	t.Parallel()
	w, c := lateCore(t)
	w.drop("lot.Create", 1, errExists)
	c.mustApply().wantNone(t)
	w.wantIDs("lot", c.id(atL))
	wantMarked(t, w, c.id(atL))
	c.mustBeClean()
}

// Another process has created it and is about to tag it. The first to tag it owns it, and the other saves no state.
func TestTaggedByAnotherProcessFirst(t *testing.T) {
	t.Parallel()
	w, c := lateCore(t)
	theirs := maps.Clone(marked(atL, "01other"))
	w.then("lot.Create", func(call) error {
		for _, th := range w.things {
			th.tags = theirs
		}
		return nil
	})
	c.apply(c.plan()).wantError(t, "Resource has another owner", "01other")
	c.wantGone(atL)
	if got := w.thing("lot", w.ids("lot")[0]).tags; !maps.Equal(got, theirs) {
		t.Errorf("it carries %v", got)
	}
}

// AWS remembers the token of a deleted resource. The create uses another one, however often that has happened.
func TestTokenOfADeletedResource(t *testing.T) {
	t.Parallel()
	w, c := lateCore(t)
	for range 3 {
		c.mustApply()
		c.mustBeClean()
		c.destroy().wantNone(t)
	}
	w.wantIDs("lot")
	if n := len(w.tokens); n != 3 {
		t.Errorf("%d tokens were used", n)
	}
}
