package engine

import (
	"context"
	"fmt"
	"iter"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// bareWalk is a walk without a core.
func bareWalk() *Walk {
	w := NewWalk(Configuration{
		Session: awsclient.New(aws.Config{}, testAccount, testRegion), Estate: types.StringValue(testEstate), DefaultTags: types.MapNull(types.StringType),
	})
	w.pace = 1e-6
	return w
}

func kindOf(t *testing.T, typ Type) *kind {
	t.Helper()
	k, ok := typ.(*kind)
	if !ok {
		t.Fatalf("%T", typ)
	}
	return k
}

// All reads and lookups of a walk share one listing, even if they are concurrent.
func TestOneListingForAWalk(t *testing.T) {
	t.Parallel()
	for _, parallel := range []bool{false, true} {
		w, c := widgets(t, nil)
		c.parallel = parallel
		for i := range 20 {
			c.set(fmt.Sprintf("estate_widget.w[%d]", i), conf{"size": 1})
		}
		p := c.plan()
		w.forget()
		c.apply(p).wantNone(t)
		if n := w.count("widget.List"); n != 1 {
			t.Errorf("parallel %t: %d listings for 20 creates", parallel, n)
		}
		w.forget()
		c.mustBeClean()
		if lists, gets := w.count("widget.List"), w.count("widget.Get"); lists != 1 || gets != 0 {
			t.Errorf("parallel %t: %d listings and %d reads for 20 refreshes", parallel, lists, gets)
		}
		// A new walk reuses nothing from an older one.
		w.retag("widget", c.id("estate_widget.w[7]"), nil)
		c.plan().want("estate_widget.w[7]", updates)
	}
}

// The walk's own writes outrank a listing that was in progress, and what it deleted does not come back.
func TestIndexPrefersTheWalksOwnWrites(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	changed, deleted := w.addWidget(1, marked(atA, aBinding)), w.addWidget(1, marked(atB, aBinding))
	k, walk := kindOf(t, Of(widgetType(w))), bareWalk()
	ix := walk.index(k, walk.Session)
	w.then("widget.List", func(call) error {
		l, err := k.getComplete(context.Background(), walk.Session, Key{changed})
		if err != nil {
			return err
		}
		l.Tags = marked(atA, otherBinding)
		ix.put(l)
		walk.removed(k.resourceID(walk.Session, Key{deleted}), nil)
		ix.drop(Key{deleted})
		return nil
	})
	lives, err := ix.all(context.Background())
	if err != nil || len(lives) != 1 || lives[0].Tags["tofu-binding"] != otherBinding {
		t.Errorf("%v, %v", lives, err)
	}
}

// What a listing omits is read once and then cached.
func TestListedResourcesAreFilledOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.addGadget("g", marked(atG, aBinding))
	walk := bareWalk()
	ix := walk.index(kindOf(t, Of(gadgetType(w))), walk.Session)
	var wg sync.WaitGroup
	for range 5 {
		wg.Go(func() {
			l, err := ix.read(context.Background(), Key{"g"})
			if err != nil || l.Partial || text(attrsOf(l.Model)["uid"]) == "" {
				t.Errorf("%v, %v", l, err)
			}
		})
	}
	wg.Wait()
	if lists, fills, gets := w.count("gadget.List"), w.count("gadget.Fill"), w.count("gadget.Get"); lists != 1 || fills != 1 || gets != 0 {
		t.Errorf("%d listings, %d fills, %d reads", lists, fills, gets)
	}
	w.fail("gadget.Fill", 1, throttled())
	other := bareWalk().index(kindOf(t, Of(gadgetType(w))), walk.Session)
	if _, err := other.read(context.Background(), Key{"g"}); err == nil {
		t.Error("a failed fill is no error")
	}
}

// A listing without tags must not hide a resource. Fill reads them.
func TestListingWithoutTags(t *testing.T) {
	t.Parallel()
	const atH = "estate_gadget.h"
	w := newWorld(t)
	c := newCore(t, w, Of(taglessGadget(w)))
	w.addGadget("somebodys", map[string]string{"tofu-estate": "dev", "tofu-address": atH})
	c.set(atG, conf{"name_prefix": "p-"})
	c.mustApply()
	id := c.id(atG)
	c.rename(atG, atH) // the name is not the one that is generated for the address
	c.mustApply()
	c.mustBeClean()

	c.lose(atH)
	w.forget()
	p := c.plan()
	p.wantNone(t)
	p.wantText(atH, "id", id)
	c.apply(p).wantNone(t)
	w.wantNever("gadget.Create")
	w.wantIDs("gadget", id, "somebodys")
	c.wantOwn(atH, "gadget", id)

	c.lose(atH)
	c.importID(atH, atH, nil).wantNone(t)
	if c.id(atH) != id {
		t.Errorf("imported: %s", c.id(atH))
	}
	c.mustApply()
	c.mustBeClean()

	// Unreadable tags do not mean that nothing exists.
	c.lose(atH)
	w.forget()
	w.fail("gadget.Fill", -1, denied("Fill"))
	c.plan().wantError(t, "AWS call failed", "AccessDenied")
	c.importID(atH, atH, nil).wantError(t, "AWS call failed", "AccessDenied")
	w.wantNoWrites()
}

// taglessGadget is a gadget whose listing omits tags, which Fill reads.
func taglessGadget(w *world) ResourceType[gadget] {
	d := gadgetType(w)
	list, fill := d.List, d.Fill
	d.List = func(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[Live[gadget], error] {
		return func(yield func(Live[gadget], error) bool) {
			for l, err := range list(ctx, s, markers.Filter{}) {
				if l.Tags = nil; !yield(l, err) {
					return
				}
			}
		}
	}
	d.Fill = func(ctx context.Context, s *awsclient.Session, l *Live[gadget]) error {
		if err := fill(ctx, s, l); err != nil {
			return err
		}
		l.Tags = map[string]string{}
		if th := w.thing("gadget", l.Key[0]); th != nil {
			l.Tags = th.tags
		}
		return nil
	}
	return d
}

// Concurrent reads, listings and resets never expose a partial resource or an empty account.
func TestIndexIsSafeForConcurrentUse(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const gadgets = 6
	for i := range gadgets {
		w.addGadget(fmt.Sprint("g", i), marked(fmt.Sprintf("estate_gadget.g[%d]", i), aBinding))
	}
	walk := bareWalk()
	ix := walk.index(kindOf(t, Of(taglessGadget(w))), walk.Session)
	whole := func(l *live, err error) {
		if err != nil || l.Partial || l.Tags == nil || text(attrsOf(l.Model)["uid"]) == "" {
			t.Errorf("%+v, %v", l, err)
		}
	}
	var all sync.WaitGroup
	for i := range 4 * gadgets {
		all.Go(func() {
			for range 20 {
				whole(ix.read(context.Background(), Key{fmt.Sprint("g", i%gadgets)}))
				ix.forget()
			}
		})
	}
	for range 2 {
		all.Go(func() {
			for range 200 {
				lives, err := ix.all(context.Background())
				if err != nil || len(lives) != gadgets { // an emptied index would cause a duplicate
					t.Errorf("%d of %d objects are listed, %v", len(lives), gadgets, err)
				}
				for _, l := range lives {
					whole(ix.completed(context.Background(), l))
				}
			}
		})
	}
	all.Wait()
}

// The children of a parent are read individually at first, and then listed once. Each keeps the form of its key.
func TestListsUnderAParent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const n = readsBeforeListing + 4
	for i := range n {
		w.addJoint("g", fmt.Sprint("j", i), "p")
	}
	w.addJoint("h", "j0", "p")
	walk := bareWalk()
	k := kindOf(t, Of(folding(w)))
	read := func(key Key) (*live, error) {
		return walk.indexOf(k, walk.Session, key).read(context.Background(), key)
	}
	for i := range n {
		l, err := read(Key{"g", fmt.Sprint("J", i)})
		if err != nil {
			t.Fatal(err)
		}
		if want := fmt.Sprint("J", i); l.Key[1] != want || text(attrsOf(l.Model)["name"]) != want {
			t.Errorf("asked for %s, and got %s, named %s", want, l.Key, attrsOf(l.Model)["name"])
		}
		if listed := w.count("joint.ListUnder") > 0; listed != (i >= readsBeforeListing) {
			t.Fatalf("listed %t at read %d", listed, i)
		}
	}
	if _, err := read(Key{"h", "j0"}); err != nil {
		t.Error(err)
	}
	if lists, gets := w.count("joint.ListUnder"), w.count("joint.Get"); lists != 1 || gets != readsBeforeListing+1 {
		t.Errorf("%d listings and %d reads", lists, gets)
	}
	// A resource that is missing from the listing is read directly.
	w.forget()
	if _, err := read(Key{"g", "none"}); !isNotFound(err) || w.count("joint.Get") != 1 || w.count("joint.ListUnder") > 0 {
		t.Errorf("%v after %d reads and %d listings", err, w.count("joint.Get"), w.count("joint.ListUnder"))
	}
}
