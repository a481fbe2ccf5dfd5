package retag

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

var userTags = values{"Name": "web", "tofu-team": "blue"}

func TestRunTagsOnce(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		a, b := f.add("a", userTags), f.add("b", nil, binding("u@here"))
		f.run(Request{}, "changed changed")
		generated := f.Tags(a)[markers.BindingKey]
		if markers.BindingLocation(generated) != "here" {
			t.Errorf("the new binding is %q", generated)
		}
		f.wantTags(a, merged(userTags, f.owner("shop "+generated+" a")))
		f.wantTags(b, f.owner("shop u@here b"))
		f.run(Request{}, "same same")
		if writes := f.Writes(); len(writes) != 2 {
			t.Errorf("want one write for each resource, got %+v", writes)
		}
	})
}

func TestRunLeavesOtherOwnersAlone(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		f.add("estate", f.owner("bank u@here estate"))
		f.add("address", f.owner("shop v@here location"))
		f.add("location", f.owner("shop w@there location"))
		f.add("provider", nil)
		f.state[3].Provider.Estate = "bank"
		f.run(Request{}, "left left left left")
		f.run(Request{From: "store"}, "left left left left")
		f.run(Request{Remove: true}, "left left left same")
		f.wantNoWrites()
	})
}

func TestRunAdoptsFromTheNamedEstate(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		a := f.add("a", f.owner("bank u@there old"))
		f.run(Request{From: "bank"}, "changed")
		got := f.Tags(a)[markers.BindingKey]
		if markers.SameBinding(got, "u@there") || markers.BindingLocation(got) != "here" {
			t.Errorf("the binding %q does not lock the previous state out", got)
		}
		f.wantTags(a, f.owner("shop "+got+" a"))
	})
}

func TestMoveChangesOnlyExistingTags(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		a, b := f.add("a", f.owner("shop u@here old")), f.add("b", userTags)
		f.run(Request{Before: map[string]markers.Address{
			f.name + ".a": {Type: f.name, Name: "old"}, f.name + ".b": {Type: f.name, Name: "older"},
		}}, "changed left")
		f.wantTags(a, f.owner("shop u@here a"))
		f.wantTags(b, userTags)
	})
}

func TestOldStateWritesNothing(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		f.add("adopted", f.owner("shop new@here adopted"), binding("old@here"))
		f.add("relocated", f.owner("shop u@there relocated"), binding("u@here"))
		f.add("renamed", f.owner("shop v@here newer"), binding("v@here"), `"tofu_address":"`+f.name+`.renamed"`)
		f.add("lost", userTags, binding(ownership.LostBinding))
		anywhere := ownership.Owner{Anywhere: true}
		for _, req := range []Request{{}, {Owner: anywhere}, {Remove: true}} {
			for _, r := range f.run(req, "left left left left") {
				if !r.Outdated {
					t.Errorf("the state is not reported as outdated: %+v", r)
				}
			}
		}
		f.wantNoWrites()
	})
}

func TestDryRunWritesNothing(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		f.add("a", userTags)
		f.add("b", f.owner("shop u@here b"))
		f.wantResults(f.runIn(t.Context(), Request{}, false), "changed same")
		f.wantResults(f.runIn(t.Context(), Request{Remove: true}, false), "same changed")
		f.wantNoWrites()
	})
}

func TestFailedReadWritesNothing(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		f.Fail = denyReads(f.add("a", f.owner("bank u@there a")))
		for _, req := range []Request{{}, {Remove: true}} {
			if r := f.run(req, "failed")[0]; !strings.Contains(r.Why, "AccessDenied") {
				t.Errorf("the reason hides the denial: %s", r.Why)
			}
		}
		f.wantNoWrites()
	})
}

// The state shows that the resource has tags, so the tagging API is behind, and might hide another owner's.
func TestTagsThatAreNotListedYetAreNotOverwritten(t *testing.T) {
	f := newFixture(t, databases)
	f.add("a", nil, `"tags_all":{"Name":"web"}`)
	f.run(Request{}, "failed")
	f.wantNoWrites()
}

func TestDeletedResourceFails(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		f.addToState("gone", f.arnPrefix+"gone")
		f.add("a", nil)
		f.run(Request{}, "failed changed")
	})
}

// IAM and EC2 are called with a name or an ID, which can also exist in the account of the credentials.
func TestResourceOfAnotherAccountIsLeftAlone(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		local := f.arnPrefix + "x"
		f.Put(local, userTags)
		f.addToState("a", strings.Replace(local, canned.Account, "999999999999", 1))
		f.run(Request{}, "left")
		f.wantNoWrites()
	})
}

func TestResourceInAnotherRegion(t *testing.T) {
	f := newFixture(t, vpcs)
	near := f.add("near", nil, binding("u@here"))
	far := strings.Replace(near, canned.Region, "us-east-2", 1)
	f.Put(far, nil)
	f.addToState("far", far, binding("v@here"))
	f.run(Request{}, "changed changed")
	f.wantTags(near, f.owner("shop u@here near"))
	f.wantTags(far, f.owner("shop v@here far"))
}

func TestResourceTwiceInAStateIsTaggedOnce(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		a := f.add("first", nil, binding("u@here"))
		f.addToState("second", a, binding("v@here"))
		f.run(Request{}, "changed left")
		f.wantTags(a, f.owner("shop u@here first"))
	})
}

// Removals are the same for all resources, so they share calls.
func TestOneFailureDoesNotFailItsBatch(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		var all []string
		for i := range tagging.WriteAtOnce + 2 {
			all = append(all, f.add(fmt.Sprint("r", i), f.owner(fmt.Sprintf("shop u%d@here r%[1]d", i))))
		}
		f.Fail = denyWrites(all[0])
		f.run(Request{Remove: true}, "failed"+strings.Repeat(" changed", len(all)-1))
		f.wantTags(all[0], f.owner("shop u0@here r0"))
		for _, name := range all[1:] {
			f.wantTags(name, nil)
		}
	})
}

func TestUnsupportedARNDoesNotFailTheReadOfOthers(t *testing.T) {
	f := newFixture(t, databases)
	f.add("a", nil)
	unsupported := f.add("b", nil)
	f.add("c", nil)
	f.Fail = func(_ canned.TagCall, name string) string {
		return values{unsupported: "InvalidParameterException"}[name]
	}
	f.run(Request{}, "changed failed changed")
}

// withLongAddress returns ownership tags whose address takes two tags.
func (f *fixture) withLongAddress() values {
	address := markers.Address{Type: f.name, Name: strings.Repeat("x", markers.MaxValue)}
	tags, err := markers.Marker{Estate: "shop", Address: address, Binding: "u@here"}.Tags()
	if err != nil || tags[markers.AddressKeys[1]] == "" {
		f.t.Fatalf("%v, %v", tags, err)
	}
	return tags
}

func TestShorterAddressLeavesNoPartOfTheOldOne(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		a := f.add("a", f.withLongAddress())
		f.run(Request{}, "changed")
		f.wantTags(a, f.owner("shop u@here a"))
		if w := f.Writes(); len(w) != 2 || len(w[0].Remove) == 0 || len(w[1].Set) == 0 {
			t.Errorf("want a removal and then a write, got %+v", w)
		}
	})
}

func TestInterruptedRunIsFinishedByTheNext(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		for i := range tagging.ReadAtOnce + 1 {
			f.add(fmt.Sprint("r", i), nil)
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		f.Fail = func(c canned.TagCall, _ string) string {
			if c.IsWrite() {
				cancel()
			}
			return ""
		}
		var next []string
		for _, r := range f.runIn(ctx, Request{}, true) {
			switch tagged := len(f.Tags(r.ARN)) > 0; {
			case tagged && r.Result == Changed:
				next = append(next, Same)
			case !tagged && r.Result == Failed && r.Why == interrupted:
				next = append(next, Changed)
			default:
				t.Fatalf("%+v has the tags %v", r, f.Tags(r.ARN))
			}
		}
		if writes := f.Writes(); len(writes) != 1 {
			t.Errorf("%d writes, although the first one was interrupted", len(writes))
		}
		f.run(Request{}, strings.Join(next, " "))
	})
}

func TestTagLimit(t *testing.T) {
	forEachAPI(t, func(t *testing.T, f *fixture) {
		full := f.add("full", numberedTags("k", 48))
		f.add("fits", merged(numberedTags("k", 47), numberedTags("aws:k", 5)))
		counted := f.add("counted[0]", numberedTags("k", 47))
		f.run(Request{}, "skipped changed changed")
		f.wantTags(full, numberedTags("k", 48))
		if slot, ok := f.Tags(counted)[markers.SlotKey]; ok {
			t.Errorf("there is no room for the slot %s", slot)
		}
	})
}

func TestRemovalKeepsOtherTags(t *testing.T) {
	forEachAPI(t, func(_ *testing.T, f *fixture) {
		kept := merged(userTags, values{markers.ReleasedKey: "bank"})
		a := f.add("a", merged(kept, f.owner("shop u@here a"), values{markers.SlotKey: "3"}))
		f.run(Request{Remove: true}, "changed")
		f.wantTags(a, kept)
		f.run(Request{Remove: true}, "same")
	})
}
