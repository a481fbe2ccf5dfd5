package engine

import (
	"context"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file looks for the existing resources that matter to a create, in both plan and apply. Any error stops the
// create: denied access, a timeout or a failed page never counts as "not found".

// lookup is what the plan and the apply of a create share. It finds existing resources and decides what to do about
// them.
type lookup struct {
	*managedResource
	about diagnostics.Subject
	plan  attrMap
	want  desired
	s     *awsclient.Session
	// binding is set if slots decide which member of a pool is this instance.
	binding *poolBinding
}

// desired is the resource that a create should produce.
type desired struct {
	// model is the planned model, and config the whole configuration.
	model  tftypes.Value
	config attrMap
	// key is nil if AWS assigns it, or if its name is generated and not chosen yet.
	key     Key
	address markers.Address
	// instance is the address of the resource instance, if that was inferred. It differs from address only in a pool.
	instance markers.Address
	// pool is set if the request fits several members of a pool.
	pool *addressing.Pool
	// plannedID is the resource that the plan adopts, during the apply.
	plannedID string
	// parentBinding is the binding of an untaggable resource's parent.
	parentBinding string
	// mode is on_existing, and explicit is set if the block itself sets it.
	mode     ownership.OnExisting
	explicit bool
	// uniqueName is set if only one resource can have the name or range.
	uniqueName bool
	// applying is set in Create, which reads by key past the index and reserves a generated key.
	applying bool
	// skipName is set if a later step finds a resource that has the name or range: see create_shortcuts.go.
	skipName bool
	// replacing is set for the create of a replacement.
	replacing bool
}

// match is a resource that the lookup found.
type match struct {
	ownership.Candidate
	live *live
	// interrupted is set if a create of this instance was interrupted before it could tag the resource.
	interrupted bool
	// isPredecessor is set for the resource that a replacement destroys.
	isPredecessor bool
}

// lookupResult is what a lookup found.
type lookupResult struct {
	// owned are the usable resources of this instance, and failed is one that has failed.
	owned  []match
	failed *live
	// blocking has the desired name or range, or malformed ownership tags that may mean this address. class shows its
	// owner.
	blocking *live
	class    markers.Classification
	// similar are resources without ownership tags that look like the desired one.
	similar []match
	// unclaimed are the IDs of resources with generated names that may be this instance: see mayBeLost.
	unclaimed []string
	// seen has the IDs of all resources of this instance, including deleted ones.
	seen []string
	// ofSiblings counts the resources that still have the address, and belong to other members of the pool.
	ofSiblings int
	// key is the generated key with which to create an untaggable resource.
	key Key
}

// hasAdoptable reports whether an owned resource can be updated in place to the desired values.
func (f *lookupResult) hasAdoptable() bool {
	return slices.ContainsFunc(f.owned, func(m match) bool { return len(m.Differences) == 0 && !m.isPredecessor })
}

// isEmpty reports whether the lookup found no owned, failed or blocking resource.
func (f *lookupResult) isEmpty() bool {
	return len(f.owned) == 0 && f.blocking == nil && f.failed == nil
}

// count returns how many resources have the address.
func (f *lookupResult) count() int {
	if f.failed != nil {
		return len(f.owned) + f.ofSiblings + 1
	}
	return len(f.owned) + f.ofSiblings
}

// find looks for an existing resource: by key if that is known, otherwise by ownership tags, or by its values if it is
// untaggable. It fails without searching if the parent belongs to another estate.
func (a *lookup) find(ctx context.Context, doing string) (f lookupResult, d diag.Diagnostic) {
	if a.want.skipName && a.want.uniqueName {
		return f, nil
	}
	if a.want.parentBinding, d = a.guardParents(ctx, a.s, a.guardedKey(), a.about, doing); d != nil {
		return f, d
	}
	var err error
	switch {
	case a.want.key != nil:
		err = a.findByKey(ctx, a.want.key, &f)
	case a.want.uniqueName:
		err = a.findByUniqueName(ctx, &f)
	case a.Tagged():
		err = a.findByTags(ctx, &f)
	default:
		err = a.findByGeneratedName(ctx, &f)
	}
	if err == nil && a.Tagged() {
		err = a.findMoved(ctx, &f)
	}
	if err != nil {
		return f, callFailed(a.about, "looking for an existing resource (nothing was created)", err)
	}
	return f, nil
}

// tagQuery returns the query that classifies tags for an address of this type.
func (r *managedResource) tagQuery(a markers.Address) markers.Query {
	return markers.Query{Estates: r.walk.estates(), Address: a, Type: r.fullName(), FoldCase: r.foldsCase()}
}

// findByKey reads the resource with a key. An apply reads AWS directly. A plan uses the index, so that recovering a
// whole state takes one listing instead of a read for each resource.
func (a *lookup) findByKey(ctx context.Context, key Key, f *lookupResult) (err error) {
	var l *live
	if a.want.applying {
		l, err = a.getComplete(ctx, a.s, key)
	} else {
		l, err = a.walk.indexOf(a.kind, a.s, key).read(ctx, key)
	}
	if err != nil {
		return ignoreNotFound(err)
	}
	return a.addExisting(ctx, l, f)
}

// findByTags searches the listing of the type, and then checks whether the unique name or range is in use.
func (a *lookup) findByTags(ctx context.Context, f *lookupResult) error {
	if err := a.bindPool(ctx); err != nil {
		return err
	}
	terms := addressTerms(a.tagQuery(a.want.address))
	for _, estate := range a.walk.estates() {
		terms = append(terms, term{by: byOrigin, value: originOf(a.kind, a.s, estate, a.want.address)})
	}
	lives, err := a.walk.index(a.kind, a.s).search(ctx, terms...)
	if err != nil {
		return err
	}
	var malformed lookupResult
	for _, l := range lives {
		if foreign(l, a.s) || a.isFromThisTest(l) {
			continue
		}
		// A resource in the state is left to its instance, which repairs its tags, or retags it after a rename.
		inState := a.walk.inState.has(a.resourceID(a.s, l.Key))
		switch class := markers.Classify(l.Tags, a.tagQuery(a.want.address)); {
		case class.Kind == markers.Ours && a.isOfSibling(l):
			f.seen, f.ofSiblings = append(f.seen, a.idOf(l.Key)), f.ofSiblings+1
		case class.Kind == markers.Ours,
			class.Kind == markers.Untagged && a.isInterruptedCreate(l) && (a.want.applying || !inState):
			if err := a.addOwned(ctx, l, f); err != nil {
				return err
			}
		case class.Kind == markers.Malformed && l.State != Gone && !inState && malformed.blocking == nil:
			malformed.blocking, malformed.class = l, class
		}
	}
	if err := a.addBound(ctx, f); err != nil {
		return err
	}
	if f.isEmpty() {
		f.blocking, f.class = malformed.blocking, malformed.class
	}
	if f.isEmpty() && !a.want.skipName && a.hasUniqueName(a.want.config) {
		if err := a.findByUniqueName(ctx, f); err != nil {
			return err
		}
	}
	if f.isEmpty() {
		f.similar, err = a.findSimilar(ctx)
	}
	return err
}

// keyIsConfigured reports whether the key consists of arguments.
func (k *kind) keyIsConfigured() bool { return k.Tier != ByTags && k.FindConflict == nil }

// plannedKey returns the key of a new resource if that is known, and whether the plan has a name by which to look for it.
func (k *kind) plannedKey(plan attrMap) (key Key, isNamed bool) {
	if k.Tier == ByTags {
		return nil, false
	}
	key, isNamed = k.keyIn(plan)
	return key, isNamed || k.FindConflict != nil && text(plan[k.nameAttribute()]) != ""
}

// hasUniqueName reports whether the configuration sets a unique name or range that is not the key.
func (k *kind) hasUniqueName(config attrMap) bool {
	return k.FindConflict != nil && !k.generatesName(config) && k.modelPart(config).IsFullyKnown()
}

// findByUniqueName reads the resource that has the desired name or range.
func (a *lookup) findByUniqueName(ctx context.Context, f *lookupResult) error {
	key, err := a.FindConflict(ctx, a.s, &a.want.model)
	if err != nil || key == nil {
		return ignoreNotFound(err)
	}
	l, err := a.getComplete(ctx, a.s, key)
	if err != nil {
		return ignoreNotFound(err)
	}
	return a.addExisting(ctx, l, f)
}

// addExisting adds the resource that has the desired key, name or range to the result, as owned or as blocking.
func (a *lookup) addExisting(ctx context.Context, l *live, f *lookupResult) error {
	class := markers.Classify(l.Tags, a.tagQuery(a.want.address))
	switch {
	case l.State == Gone, a.overwrites(ctx, l):
		return nil
	case foreign(l, a.s):
		f.blocking, f.class = l, foreignClass(l)
		return nil
	case a.Tagged() && class.Kind != markers.Ours && !a.isInterruptedCreate(l), a.isOfSibling(l):
		f.blocking, f.class = l, class
		return nil
	}
	return a.addOwned(ctx, l, f)
}

// overwrites reports whether a create disregards a setting that nobody has chosen. If an older parent already has the
// desired values, the create is an adoption all the same, so that a recovery finds the setting.
func (a *lookup) overwrites(ctx context.Context, l *live) bool {
	switch {
	case !l.IsUnset && (!l.IsInitial || a.want.parentBinding == ""):
		return false
	case a.want.mode != ownership.ExistingAdopt, a.walk.createdIDs.has(l.Key[0]):
		return true
	}
	return !a.want.explicit && len(a.differences(ctx, a.target(l), l.Model)) > 0
}

// addOwned adds a resource of this instance to the result.
func (a *lookup) addOwned(ctx context.Context, l *live, f *lookupResult) error {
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
		return ignoreNotFound(err) // the listing may be stale
	}
	f.owned = append(f.owned, a.newMatch(ctx, whole))
	return nil
}

// isInterruptedCreate reports whether a resource without ownership tags has a create token of this instance. Others may
// have added their own tags since. A resource with any ownership tag does not qualify: it was tagged once, and was then
// released or had its estate tag removed on purpose.
func (a *lookup) isInterruptedCreate(l *live) bool {
	if l.Token == "" || slices.ContainsFunc(sortedKeys(l.Tags), func(key string) bool { return markers.IsKey(key, a.foldsCase()) }) {
		return false
	}
	return slices.ContainsFunc(a.walk.estates(), func(estate string) bool {
		return strings.HasPrefix(string(l.Token), originOf(a.kind, a.s, estate, a.want.address))
	})
}

// foreignClass classifies a resource of another account, whatever its tags are.
func foreignClass(l *live) markers.Classification {
	return markers.Classification{Kind: markers.OtherEstate, Why: "it belongs to " + describeAccount(l.Owner)}
}

// findSimilar returns this account's resources without ownership tags whose SimilarBy attributes match the desired
// ones. One of them may be this instance, if both its tags and its state were lost. Every plan reports them, and
// adopt_unmarked adopts one. Resources that are in the state or were released on purpose are excluded.
func (a *lookup) findSimilar(ctx context.Context) (out []match, _ error) {
	if len(a.SimilarBy) == 0 || a.want.mode == ownership.ExistingCreate || a.want.applying && !flag(a.plan[attrAdoptUnmarked]) ||
		slices.ContainsFunc(a.SimilarBy, func(name string) bool { return !a.plan[name].IsFullyKnown() || a.plan[name].IsNull() }) {
		return nil, nil
	}
	ix := a.walk.indexFor(a.kind, a.s, nil)
	lives, err := ix.search(ctx, term{by: byNoOwner})
	if err != nil {
		return nil, err
	}
	types := attributeTypes(a.modelType())
	for _, l := range lives {
		is := attrsOf(l.Model)
		differs := slices.ContainsFunc(a.SimilarBy, func(name string) bool { return !agrees(ctx, types[name], a.plan[name], is[name]) })
		_, released := l.Tags[markers.ReleasedKey]
		if differs || foreign(l, a.s) || l.State == Gone || l.CreatedByAWS || released ||
			a.walk.inState.has(a.resourceID(a.s, l.Key)) {
			continue
		}
		whole, err := ix.completed(ctx, l)
		if isNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, a.newMatch(ctx, whole))
	}
	return out, nil
}
