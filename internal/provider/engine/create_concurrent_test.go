package engine

import (
	"sync"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// rivals are two such states in one world, both planned while nothing existed.
type rivals struct {
	w        *world
	one, two *core
	p1, p2   *plan
}

// gates block the first and the second call of an op until a channel is closed, and signal when they arrive.
func (r *rivals) gates(op string, first, second <-chan struct{}) (came [2]chan struct{}) {
	came = [2]chan struct{}{make(chan struct{}), make(chan struct{})}
	var mu sync.Mutex
	n := 0
	r.w.on(op, func(call) error {
		mu.Lock()
		i := n
		n++
		mu.Unlock()
		if i < len(came) {
			close(came[i])
			select {
			case <-[]<-chan struct{}{first, second}[i]:
			case <-time.After(20 * time.Second):
				r.w.t.Errorf("the runs did not meet at %s", op)
			}
		}
		return nil
	})
	return came
}

// run applies both: the second begins when the first, which has the older binding, is at its create call.
func (r *rivals) run(came [2]chan struct{}, onFirst, onSecond func()) (one, two *run) {
	var both sync.WaitGroup
	both.Go(func() { one = r.one.apply(r.p1); onFirst() })
	<-came[0]
	time.Sleep(time.Second) // a binding has the time in milliseconds
	both.Go(func() { two = r.two.apply(r.p2); onSecond() })
	both.Wait()
	return one, two
}

var open = func() chan struct{} { c := make(chan struct{}); close(c); return c }()

// orders are the interleavings in which both runs do their lookup before either creates.
var orders = map[string]struct {
	run func(r *rivals) (one, two *run)
	// told is whether the first and the second apply see the other's resource.
	told [2]bool
}{
	"the older creates first": {func(r *rivals) (one, two *run) {
		arrived, done := make(chan struct{}), make(chan struct{})
		came := r.gates("widget.Create", arrived, done)
		go func() { <-came[1]; close(arrived) }()
		return r.run(came, func() { close(done) }, func() {})
	}, [2]bool{false, true}},
	"the younger creates first": {func(r *rivals) (one, two *run) {
		done := make(chan struct{})
		came := r.gates("widget.Create", done, open)
		return r.run(came, func() {}, func() { close(done) })
	}, [2]bool{true, false}},
	"both create before either reads": {func(r *rivals) (one, two *run) {
		arrived, reads := make(chan struct{}), make(chan struct{})
		came := r.gates("widget.Create", arrived, open)
		go func() { <-came[1]; close(arrived) }()
		reading := r.gates("widget.Find", reads, reads)
		go func() { <-reading[1]; close(reads) }()
		return r.run(came, func() {}, func() {})
	}, [2]bool{true, true}},
}

// Both runs create a resource. The one with the older binding continues with a warning, the other fails, and neither
// changes the other's resource. The next plan of each reports it again, whether or not its apply noticed.
func TestTwoCreatesAtOnce(t *testing.T) {
	t.Parallel()
	for name, tt := range orders {
		runWithClock(t, name, func(t *testing.T) {
			r := newRivals(t)
			one, two := tt.run(r)
			r.w.calm()
			mine, theirs := r.one.id(atA), r.two.id(atA)
			if mine == theirs || len(r.w.ids("widget")) != 2 {
				t.Fatalf("the states hold %s and %s of %v", mine, theirs, r.w.ids("widget"))
			}
			if one.wantNone(t); tt.told[0] {
				one.wantWarningOnly(t, "Second resource with the address", mine, theirs, "state locking")
			}
			if tt.told[1] {
				two.wantError(t, "Multiple resources with one address", theirs, mine, "tofu state rm '"+atA+"'", "tofu untaint '"+atA+"'")
			} else {
				two.wantNone(t)
			}
			if r.one.current(atA).tainted || r.two.current(atA).tainted != tt.told[1] {
				t.Errorf("tainted: %t and %t", r.one.current(atA).tainted, r.two.current(atA).tainted)
			}
			for _, op := range []string{"widget.Delete", "tags.Write"} {
				r.w.wantNever(op)
			}
			if n := r.w.count("widget.Late"); n != 2 && !tt.told[1] || n != 1 && tt.told[1] {
				t.Errorf("%d objects were brought to the plan: %v", n, r.w.writes())
			}
			r.one.wantOwn(atA, "widget", mine)
			r.two.wantOwn(atA, "widget", theirs)

			r.w.forget()
			for range 2 {
				r.one.plan().wantWarningOnly(t, "Second resource with the address", mine, theirs)
				r.two.plan().wantError(t, "Multiple resources with one address", theirs, mine, "tofu state rm '"+atA+"'", "tofu untaint '"+atA+"'")
			}
			r.w.wantNoWrites()
		})
	}
}

// An update keeps the record that the resource was the only one. A resource of another tool or of this state never
// wins.
func TestResourcesThatWinNoRace(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	c.set(atA, conf{"size": 1, "label": "x"})
	c.mustApply()
	other := w.addWidget(1, marked(atA, aBinding))
	c.plan().wantError(t, "Multiple resources with one address", id, other)
	w.retag("widget", other, marked(atA, ""))
	c.plan().wantWarningOnly(t, "Second resource with the address", id, other)

	// Among several, the oldest decides.
	w.addWidget(1, marked(atA, youngerBinding))
	w.retag("widget", w.addWidget(1, nil), marked(atA, otherBinding))
	c.plan().wantError(t, "Multiple resources with one address", id, w.ids("widget")[3])

	// A resource that was created beside another on purpose does not lose to it.
	w, c, _ = appliedWidget(t)
	c.lose(atA)
	c.provider.OnExisting = ownership.ExistingCreate
	c.mustApply()
	c.provider.OnExisting = ""
	c.plan().wantWarningOnly(t, append(w.ids("widget"), "Second resource with the address")...)

	// Nor does one lose to a resource that its adoption passed over.
	w, c = widgets(t, nil)
	larger, fits := w.addWidget(2, marked(atA, aBinding)), w.addWidget(1, marked(atA, otherBinding))
	c.set(atA, conf{"size": 1})
	c.mustApply()
	c.wantOwn(atA, "widget", fits)
	c.plan().wantWarningOnly(t, "Second resource with the address", fits, larger)
}

func newRivals(t *testing.T) *rivals {
	t.Helper()
	w := newWorld(t)
	r := &rivals{w: w, one: newCore(t, w, Of(widgetType(w))), two: newCore(t, w, Of(widgetType(w)))}
	for _, c := range []*core{r.one, r.two} {
		c.set(atA, conf{"size": 1, "late": true})
	}
	r.p1, r.p2 = r.one.plan(), r.two.plan()
	w.forget()
	return r
}
