package engine

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file is the look-up of a create: what exists already, and how it differs from what is wanted. Plan and Create ask it alike.
// Any error stops: a denial, a time-out or a broken page is never "not found".

// attempt is a create that is planned or made: it looks for what exists already, and judges it.
type attempt struct {
	*managed
	about diagnostics.Subject
	plan  object
	want  wanted
	s     *awsclient.Session
}

// wanted is what a create is to make.
type wanted struct {
	// own is the type's own part of the planned value, config what the configuration says of the whole.
	own    tftypes.Value
	config object
	// key is nil where AWS assigns it, or where its name is derived and not chosen yet.
	key     Key
	address markers.Address
	// parent is the binding on the marked parent of an object without tags.
	parent string
	// mode is on_existing, named says that the block itself asks for it.
	mode  ownership.OnExisting
	named bool
	// fixed says that the name or range leaves room for one object alone.
	fixed bool
	// acting says that the create follows: what exists is then read anew, and a derived key is reserved.
	acting bool
	// skipName is set if a later step finds a resource that has the name or range: see shortcuts.go.
	skipName bool
	// replacing is set during the apply of a replacement.
	replacing bool
}

// match is an object of ours that was found.
type match struct {
	ownership.Candidate
	live *live
	// cutOff says that a create of this instance made it and was cut off before it could be tagged.
	cutOff bool
}

// finding is what a look-up found.
type finding struct {
	// ours are the living objects of ours that serve, failed is one that does not.
	ours   []match
	failed *live
	// blocking holds our name, range or, with a malformed marker, perhaps our address. class says whose it is.
	blocking *live
	class    markers.Classification
	// alike are unmarked objects that look like the wanted one.
	alike []match
	// unclaimed are the IDs of resources with generated names that may be this instance: see mayBeLost.
	unclaimed []string
	// seen are the ids of every object of ours, dead or alive.
	seen []string
	// key is the derived key under which to create an object without tags.
	key Key
}

// fits tells whether an object of ours can become what is wanted.
func (f *finding) fits() bool {
	return slices.ContainsFunc(f.ours, func(m match) bool { return len(m.Differences) == 0 })
}

// nothing tells whether nothing alive was found.
func (f *finding) nothing() bool { return len(f.ours) == 0 && f.blocking == nil && f.failed == nil }

// alive is how many living objects of ours were found.
func (f *finding) alive() int {
	if f.failed != nil {
		return len(f.ours) + 1
	}
	return len(f.ours)
}

// look searches for what exists already: by key where that is known, else by marker, and by what it says where there is none. Below
// another estate's parent it looks for nothing.
func (a *attempt) look(ctx context.Context, doing string) (f finding, d diag.Diagnostic) {
	if a.want.skipName && a.want.key != nil {
		return f, nil
	}
	if a.want.parent, d = a.guardParents(ctx, a.s, a.guardedKey(), a.about, doing); d != nil {
		return f, d
	}
	var err error
	switch {
	case a.want.key != nil:
		err = a.lookUnder(ctx, a.want.key, &f)
	case a.Tagged():
		err = a.lookByMarker(ctx, &f)
	default:
		err = a.lookDerived(ctx, &f)
	}
	if err != nil {
		return f, callFailed(a.about, "looking for an existing resource (nothing was created)", err)
	}
	return f, nil
}

// question asks markers whether tags are those of the wanted instance.
func (r *managed) question(a markers.Address) markers.Query {
	return markers.Query{Estates: r.walk.estates(), Address: a, Type: r.fullName(), FoldCase: r.foldsCase()}
}

// lookUnder reads the object under a key: now where the create follows, else through the index, so that the plan
// of a whole lost state lists instead of asking one by one.
func (a *attempt) lookUnder(ctx context.Context, key Key, f *finding) (err error) {
	var l *live
	if a.want.acting {
		l, err = a.fresh(ctx, a.s, key)
	} else {
		l, err = a.walk.indexOf(a.kind, a.s, key).read(ctx, key)
	}
	if err != nil {
		return notGone(err)
	}
	return a.fileHolder(ctx, l, f)
}

// lookByMarker searches the listing of the type, then asks who holds the unique name or range.
func (a *attempt) lookByMarker(ctx context.Context, f *finding) error {
	terms := addressTerms(a.question(a.want.address))
	for _, estate := range a.walk.estates() {
		terms = append(terms, term{by: byOrigin, value: originOf(a.kind, a.s, estate, a.want.address)})
	}
	lives, err := a.walk.index(a.kind, a.s).search(ctx, terms...)
	if err != nil {
		return err
	}
	var malformed finding
	for _, l := range lives {
		if foreign(l, a.s) || a.isApart(l) {
			continue
		}
		// What a state entry holds is that entry's: to repair, or to mark again where its block was renamed since.
		held := a.walk.inState.has(a.objectID(a.s, l.Key))
		switch class := markers.Classify(l.Tags, a.question(a.want.address)); {
		case class.Kind == markers.Ours, class.Kind == markers.Untagged && a.cutOff(l) && (a.want.acting || !held):
			if err := a.file(ctx, l, f); err != nil {
				return err
			}
		case class.Kind == markers.Malformed && l.State != Gone && !held && malformed.blocking == nil:
			malformed.blocking, malformed.class = l, class
		}
	}
	if f.nothing() {
		f.blocking, f.class = malformed.blocking, malformed.class
	}
	if f.nothing() && !a.want.skipName && a.saysName(a.want.config) {
		if err := a.lookNatural(ctx, f); err != nil {
			return err
		}
	}
	if f.nothing() {
		f.alike, err = a.findAlike(ctx)
	}
	return err
}

// saysName tells whether the configuration gives a unique name or range beside the key.
func (k *kind) saysName(config object) bool {
	return k.Natural != nil && !k.derivesName(config) && k.ownPart(config).IsFullyKnown()
}

// lookNatural reads who holds our unique name or range.
func (a *attempt) lookNatural(ctx context.Context, f *finding) error {
	key, err := a.Natural(ctx, a.s, &a.want.own)
	if err != nil || key == nil {
		return notGone(err)
	}
	l, err := a.fresh(ctx, a.s, key)
	if err != nil {
		return notGone(err)
	}
	return a.fileHolder(ctx, l, f)
}

// lookDerived searches for an object without tags whose name is derived: what says the same under another derived name of the parent
// is ours, unless a state entry holds it. Creates of one run take different ones. Else the first name that is free is the one.
func (a *attempt) lookDerived(ctx context.Context, f *finding) error {
	prefix := a.prefixOf(a.plan)
	seed, known := a.keyNamed(a.plan, prefix)
	if !known {
		return nil // a parent's name comes at apply
	}
	lives, err := a.walk.index(a.kind, a.s).search(ctx, term{by: byParent, value: seed[0]})
	if err != nil {
		return err
	}
	taken := map[string]bool{}
	var siblings []*live
	for _, l := range lives {
		id := a.objectID(a.s, l.Key)
		taken[id.id] = true
		if !a.isSibling(l.Key, seed, prefix) || a.want.mode == ownership.ExistingCreate || a.walk.inState.has(id) {
			continue
		}
		if len(a.differences(ctx, a.want.own, l.Model)) == 0 && (!a.want.acting || a.walk.reserved.first(id, "")) {
			f.key, f.ours = l.Key, []match{a.matched(ctx, l)}
			return nil
		}
		if !a.walk.reserved.has(id) {
			siblings = append(siblings, l)
		}
	}
	if gone, ok := a.walk.deletedChildren(seed[0]).find(func(id objectID, l *live) bool { // by the entry that held it before, whose block was renamed
		return a.walk.deleted.has(id) && id.kind == a.fullName() && a.isSibling(l.Key, seed, prefix) && len(a.differences(ctx, a.want.own, l.Model)) == 0
	}); ok {
		f.key = gone.Key
		return nil
	}
	for n := range namesTried {
		key := a.generatedKey(a.walk.Estate.ValueString(), seed, n)
		if id := a.objectID(a.s, key); taken[id.id] || a.walk.inState.has(id) || a.want.acting && !a.walk.reserved.first(id, "") {
			continue
		}
		var now finding
		if err := a.lookUnder(ctx, key, &now); err != nil { // the listing lags
			return err
		}
		if now.nothing() || len(now.ours) > 0 && len(a.differences(ctx, a.want.own, now.ours[0].live.Model)) == 0 {
			*f = now
			f.key = key
			for _, l := range siblings {
				if now.nothing() && a.mayBeLost(l, seed) {
					f.unclaimed = append(f.unclaimed, a.idOf(l.Key))
				}
			}
			return nil
		}
		for _, m := range now.ours {
			siblings = append(siblings, m.live)
		}
	}
	return fmt.Errorf("no free name was found in %d tries under the prefix %q", namesTried, prefix)
}

// fileHolder files whatever holds our key, name or range.
func (a *attempt) fileHolder(ctx context.Context, l *live, f *finding) error {
	class := markers.Classify(l.Tags, a.question(a.want.address))
	switch {
	case l.State == Gone:
		return nil
	case foreign(l, a.s):
		f.blocking, f.class = l, foreignClass(l)
		return nil
	case a.Tagged() && class.Kind != markers.Ours && !a.cutOff(l):
		f.blocking, f.class = l, class
		return nil
	}
	return a.file(ctx, l, f)
}

// file files an object of ours.
func (a *attempt) file(ctx context.Context, l *live, f *finding) error {
	f.seen = append(f.seen, a.idOf(l.Key))
	switch l.State {
	case Gone:
		return nil
	case Failed:
		f.failed = l
		return nil
	}
	whole, err := a.walk.indexOf(a.kind, a.s, l.Key).completed(ctx, l)
	if err != nil {
		return notGone(err) // the listing lags
	}
	f.ours = append(f.ours, a.matched(ctx, whole))
	return nil
}

// cutOff tells whether an object without a marker was made by a create of this instance: it carries the token of one, where
// AWS shows tokens. Others may have tagged it since. One that carries any key of a marker was marked before: it was released, or
// somebody has taken its estate's tag off, which says that it is not the one.
func (a *attempt) cutOff(l *live) bool {
	if l.Token == "" || slices.ContainsFunc(sortedKeys(l.Tags), func(key string) bool { return markers.IsKey(key, a.foldsCase()) }) {
		return false
	}
	return slices.ContainsFunc(a.walk.estates(), func(estate string) bool {
		return strings.HasPrefix(string(l.Token), originOf(a.kind, a.s, estate, a.want.address))
	})
}

// foreignClass is what an object of another account means, whatever its tags say.
func foreignClass(l *live) markers.Classification {
	return markers.Classification{Kind: markers.OtherEstate, Why: "it belongs to " + accountWords(l.Owner)}
}

// immutableDifferences returns the attributes in which an object differs and that no update changes. What AWS computes, and
// what the configuration leaves to it, may be anything.
func (k *kind) immutableDifferences(ctx context.Context, config object, plan tftypes.Value, l *live) []string {
	out := slices.DeleteFunc(k.differences(ctx, plan, l.Model), func(name string) bool {
		_, mutable := k.updateOf(name)
		return mutable || k.leftToAWS(config, name)
	})
	if k.Replaces != nil {
		planned := complete(ctx, k.ownType(), plan, l.Model)
		out = append(out, k.Replaces(&l.Model, &planned)...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// leftToAWS tells whether an attribute is computed and the configuration does not give it.
func (k *kind) leftToAWS(config object, name string) bool {
	a, ok := k.Attrs[name]
	if !ok || !a.IsComputed() || said(config[name]) {
		return false
	}
	_, has := defaultOf(context.Background(), a)
	return !has
}

// differences returns the attributes in which an object is not what the plan knows. What AWS never returns is not compared.
func (k *kind) differences(ctx context.Context, plan, live tftypes.Value) []string {
	return slices.DeleteFunc(changes(ctx, k.ownType(), complete(ctx, k.ownType(), plan, live), live), k.isSetting)
}

// findAlike lists the living unmarked objects of this account that equal the wanted one, by meaning, in what tells objects of the type
// apart: one may be it, if its marker was taken off and its state is lost. They are named in every plan, and taken over on request. What a
// state entry of this walk holds is that entry's, and what was released is nobody's by intent.
func (a *attempt) findAlike(ctx context.Context) (out []match, _ error) {
	if len(a.Alike) == 0 || a.want.mode == ownership.ExistingCreate || a.want.acting && !flag(a.plan[attrAdoptUnmarked]) ||
		slices.ContainsFunc(a.Alike, func(name string) bool { return !a.plan[name].IsFullyKnown() || a.plan[name].IsNull() }) {
		return nil, nil
	}
	ix := a.walk.indexFor(a.kind, a.s, nil)
	lives, err := ix.search(ctx, term{by: byNoOwner})
	if err != nil {
		return nil, err
	}
	types := attributesOf(a.ownType())
	for _, l := range lives {
		is := objectOf(l.Model)
		differs := slices.ContainsFunc(a.Alike, func(name string) bool { return !agrees(ctx, types[name], a.plan[name], is[name]) })
		_, released := l.Tags[markers.ReleasedKey]
		if differs || foreign(l, a.s) || l.State == Gone || l.MadeByAWS || released || a.walk.inState.has(a.objectID(a.s, l.Key)) {
			continue
		}
		whole, err := ix.completed(ctx, l)
		if isGone(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, a.matched(ctx, whole))
	}
	return out, nil
}
