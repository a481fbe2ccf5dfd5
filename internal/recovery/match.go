package recovery

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file orders the evidence for resources without ownership tags. A weaker kind is used only when a plan has shown
// nothing new for the stronger ones, because a resource that is taken too early cannot go to the instance that has the
// better claim.
//
//	An import block, ownership tags, a unique name   lookUp
//	A reference from an identified resource          match_references.go
//	The only fit inside an identified parent         match_fit.go
//	The only fit by other values                     match_proposals.go

// matcher is the part of a run that finds resources by other evidence than tags. Without Options.Matching it only follows
// the references of recovered resources.
type matcher struct {
	*run
	trace trace
	owners
	// verdicts has the latest conclusion about each open instance, and doubted the instances whose match has been withdrawn.
	verdicts map[string]*verdict
	doubted  map[string]bool
	// comparisons and assessments are kept for as long as their inputs are the same.
	comparisons, assessments memo.Cache
	// view is derived from the instances that are identified now.
	view view
	// isFinished is set once the placeholders are gone, without which names cannot be compared.
	isFinished bool
	decisions
}

// view is what one step of the matcher looks up.
type view struct {
	// named has the identified instances by the values that others may refer to them with.
	named        map[string][]*instance
	placeholders map[*instance][]*randomValue
	traits       *memo.Cache
	// sensitive has the scalars that any instance has a sensitive value in.
	sensitive map[string]bool
}

func newMatcher(r *run) *matcher {
	return &matcher{
		run: r, owners: newOwners(r.Matching), verdicts: map[string]*verdict{}, doubted: map[string]bool{},
		decisions: decisions{rounds: map[string]int{}, follows: map[string]string{}, proposed: map[string]*verdict{}},
	}
}

// find is session.find, or with Options.Matching the evidence that needs no other instance.
func (r *run) find(ctx context.Context, i *instance) (f *found, err error) {
	switch {
	case r.Matching == nil:
		return i.request.session.find(ctx, i)
	case i.Imported && i.request.prior != nil:
		if f, err = i.searcher().declared(ctx, i); f != nil {
			f.method, f.evidence, f.shareable = ByImport, "An import block names it.", true
		}
	default:
		f, err = i.searcher().lookUp(ctx, i)
	}
	if errors.Is(err, errOpen) {
		return nil, undecided(i)
	}
	return f, limitFailure(i, err)
}

// limitFailure makes a failed listing cost only the instances that need it. Without tags it hides no other resource.
func limitFailure(i *instance, err error) error {
	if isFatal(err) && !discovery.CredentialsFailed(err.Error()) {
		return unreadable(i, err)
	}
	return err
}

// open returns the instances whose resource other evidence may find.
func (m *matcher) open() []*instance {
	return slices.DeleteFunc(slices.Clone(m.planned), func(i *instance) bool { return !m.isOpen(i) })
}

func (m *matcher) isOpen(i *instance) bool {
	if i == nil || i.request == nil || i.isIdentified() || i.problem == nil || m.doubted[i.name] {
		return false
	}
	if m.Matching != nil {
		return i.problem.isOpen
	}
	return !i.Imported && (i.problem.cause == NoIdentity || i.problem.isUnlisted)
}

// liveValue returns the resource of an identified instance as AWS or the prior state has it, and otherwise nil.
func (m *matcher) liveValue(address string) tfvalue.Object {
	switch i := m.instances[address]; {
	case i == nil || i.request == nil:
		return nil
	case i.kept:
		return i.request.prior
	case i.found != nil:
		return i.found.State
	}
	return nil
}

// survey brings the claims and the view up to date.
func (m *matcher) survey() {
	m.updateClaims()
	m.view = view{named: map[string][]*instance{}, placeholders: map[*instance][]*randomValue{}, traits: &memo.Cache{}}
	m.view.sensitive = map[string]bool{}
	for _, i := range m.planned {
		for _, name := range i.sensitiveScalars() {
			m.view.sensitive[name] = m.view.sensitive[name] || i.request != nil
		}
		if live := m.liveValue(i.name); live != nil {
			for _, name := range discovery.NamesOf(i.Address.Type, live) {
				m.view.named[name] = append(m.view.named[name], i)
			}
		}
	}
	for _, v := range m.run.valuesAt(searching) {
		for _, u := range m.usesOfValue(v) {
			m.view.placeholders[u.instance] = append(m.view.placeholders[u.instance], v)
		}
	}
}

func (m *matcher) traits(i *instance) []trait {
	return memo.Value(m.view.traits, i.name, func() []trait { return traitsOf(i, m.view.placeholders[i]) })
}

// matchStep is one kind of evidence, or a check.
type matchStep func(context.Context) error

// followAll spreads references from all that is identified. It needs no plan but the tracing one.
func (m *matcher) followAll(ctx context.Context) error {
	if m == nil || m.isFinished || len(m.open()) == 0 || m.awaitsPlaceholders() {
		return nil
	}
	if err := m.updateTrace(ctx); err != nil {
		return err
	}
	for {
		taken, err := m.follow(ctx, m.mentionsOf)
		if err != nil || taken == 0 {
			return err
		}
	}
}

// awaitsPlaceholders reports whether the last plan lacks a random value or its placeholder. Names are then not comparable.
func (m *matcher) awaitsPlaceholders() bool {
	return slices.ContainsFunc(m.changedValues, func(v *randomValue) bool { return v.attribute == "" })
}

// infer tries the weaker evidence, until one kind advances the run.
func (m *matcher) infer(ctx context.Context) error {
	if m == nil || m.isFinished {
		return nil
	}
	steps := []matchStep{m.verify}
	if m.Matching != nil {
		steps = append(steps, m.searchInParents, m.searchEverywhere, m.propose)
	}
	for _, step := range steps {
		if m.hasAdvanced() {
			return nil
		}
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// take gives an instance a resource that has been compared with its configuration.
func (m *matcher) take(i *instance, c compared, method Method, evidence string) {
	f, e := *c.found, *c.restored
	f.method, f.evidence, e.unknown = method, evidence, slices.Clone(e.unknown)
	i.found, i.evidence, i.restoredWith = &f, []tfvalue.Object{f.State}, i.inputs()
	if i.setRestored(&e); method == ByTag {
		i.found.address, i.restoredWith = i.taggedAddress(), inputs{}
	}
	m.claimed[keyOf(i.Address.Type, f.State)] = true
	delete(m.verdicts, i.name)
}

// supposing returns a copy of an instance that has a resource.
func (i *instance) supposing(f *found) *instance {
	other := *i
	other.found = f
	return &other
}

// restart forgets the resources that this round has found, because some may follow from one that has proved wrong. Reads
// are kept, so finding the others again costs mostly plans.
func (m *matcher) restart(withValues bool) {
	m.assessments.Clear()
	m.trace.covered = nil
	for _, name := range slices.Sorted(maps.Keys(m.instances)) {
		switch i := m.instances[name]; {
		case m.isFromEarlierRound(i):
		case i.found != nil && i.found.method != ByTag && i.found.method != ByImport:
			i.forget()
		case i.random != nil && withValues && !i.random.isInteger():
			i.random, i.entry = nil, nil
		}
	}
}

// sameResource reports whether two values name one resource, the one perhaps by its ARN.
func sameResource(a, b string) bool {
	if isARN(b) {
		a, b = b, a
	}
	return sameName(a, b) || isARN(a) && !isARN(b) && b != "" && (strings.HasSuffix(a, "/"+b) || strings.HasSuffix(a, ":"+b))
}

func isARN(text string) bool { return strings.HasPrefix(text, "arn:") }

// forEach is run.each for work that leaves the instances as they are. Only failed credentials end it.
func forEach[T any](
	ctx context.Context, m *matcher, step string, all []*instance, work func(context.Context, *instance) (T, error),
) (map[*instance]T, error) {
	results, places := make([]T, len(all)), map[*instance]int{}
	for n, i := range all {
		places[i] = n
	}
	err := m.each(ctx, step, all, func(ctx context.Context, i *instance) (err error) {
		if results[places[i]], err = work(ctx, i); err != nil && discovery.CredentialsFailed(err.Error()) {
			return err
		}
		return nil
	})
	out := make(map[*instance]T, len(all))
	for n, i := range all {
		out[i] = results[n]
	}
	return out, err
}
