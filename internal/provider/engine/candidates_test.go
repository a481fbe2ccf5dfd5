package engine

import (
	"errors"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func candidateIDs(all []Candidate) (ids []string) {
	for _, c := range all {
		ids = append(ids, c.ID)
	}
	slices.Sort(ids)
	return ids
}

func TestCandidatesAreTheAccountsLiveResources(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	untagged, tagged := w.addWidget(1, map[string]string{"Name": "a"}), w.addWidget(2, marked(atB, aBinding))
	w.setState("widget", w.addWidget(3, nil), Gone, "")
	w.edit("widget", w.addWidget(4, nil), func(th *thing) { th.owner = foreignAccountID })
	s := c.start(true)
	all, err := c.types[0].Candidates(t.Context(), s.walk, CandidatesRequest{})
	if err != nil || !slices.Equal(candidateIDs(all), []string{untagged, tagged}) {
		t.Fatalf("got %v, %v", candidateIDs(all), err)
	}
	state := attrsOf(s.decode("estate_widget", all[slices.IndexFunc(all, func(c Candidate) bool { return c.ID == untagged })].State))
	if text(state[attrID]) != untagged || text(attrsOf(state[attrTagsAll])["Name"]) != "a" {
		t.Errorf("state %v", state)
	}
	w.wantNoWrites()
}

func TestCandidatesAreNarrowedByNameFromOneListing(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for _, name := range []string{"app-1", "App-2", "web"} {
		w.addGadget(name, nil)
	}
	gadgets, walk := Of(gadgetType(w)), bareWalk()
	for _, tt := range []struct {
		argument, value string
		want            []string
	}{
		{"name_prefix", "app-", []string{"App-2", "app-1"}},
		{"name", "web", []string{"web"}},
		{"name", "none", nil},
		{"purpose", "drifted", []string{"App-2", "app-1", "web"}},
	} {
		argument := func(name string) string { return map[string]string{tt.argument: tt.value}[name] }
		all, err := gadgets.Candidates(t.Context(), walk, CandidatesRequest{Argument: argument})
		if err != nil || !slices.Equal(candidateIDs(all), tt.want) {
			t.Errorf("%s = %s: %v, %v", tt.argument, tt.value, candidateIDs(all), err)
		}
	}
	if n := w.count("gadget.List"); n != 1 {
		t.Errorf("%d listings", n)
	}
	w.deny("gadget.List")
	if _, err := gadgets.Candidates(t.Context(), bareWalk(), CandidatesRequest{}); !errors.Is(err, ErrListing) {
		t.Errorf("a denied listing: %v", err)
	}
}

func TestRestoredUntaggedResourceIsTaggedByTheNextApply(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, conf{"size": 1})
	id := w.addWidget(1, map[string]string{})
	s := c.start(true)
	got, err := c.types[0].Restore(t.Context(), s.walk, RestoreRequest{ID: "id=" + id})
	if err != nil || got.OwnerTags[markers.EstateKey] != "" {
		t.Fatalf("got %+v, %v", got, err)
	}
	var m messages
	current, _ := s.readOne(&m, atA, &stored{value: s.decode(c.typeOf(atA), got.State), private: got.Private})
	m.wantQuiet(t)
	c.importID(atA, id, nil).wantNone(t)
	if imported := c.entries[atA].current; !current.value.Equal(imported.value) {
		t.Errorf("restored %v\nimported %v", current.value, imported.value)
	}
	c.entries[atA].current = current
	p := c.plan()
	p.want(atA, updates)
	c.apply(p).wantQuiet(t)
	if got := w.writes(); !slices.Equal(got, []string{"tags.Write"}) {
		t.Errorf("calls: %v", got)
	}
	c.wantOwn(atA, "widget", id)
	c.mustBeClean()
}

func TestRestoreByIDTellsOtherOwnersFromAbsence(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	tags := marked(atA, aBinding)
	tags[markers.EstateKey] = "another"
	for id, want := range map[string]error{w.addWidget(1, tags): ErrOtherOwner, "widget-9": ErrNotFound} {
		if _, err := c.types[0].Restore(t.Context(), c.start(true).walk, RestoreRequest{ID: "id=" + id}); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", id, err, want)
		}
	}
}
