package recovery

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file compares an open instance with the resources of its pool, and takes the only fit inside an identified parent.

// maxCompared limits the resources that are read for one instance. Among more, no single one is likely to stand out.
// maxComparedEarly is the limit for one with unknown arguments, which fits the resource of every deployment.
const maxCompared, maxComparedEarly = 100, 5

// compared is a resource with the entry that it would give an instance.
type compared struct {
	found    *found
	restored *restored
}

// lookalike is a resource that an instance may be. Only the listing's values are known if found is nil.
type lookalike struct {
	*option
	found       *found
	differences []string
	// conflicts is set if the differences suggest that it is another resource.
	conflicts bool
	owner     string
}

// assessment is how the resources of a pool compare with an instance.
type assessment struct {
	*pool
	// fits are those that the next plan would not change, and similar those that it would not replace.
	fits    []compared
	similar []lookalike
	// unread counts the resources beyond maxCompared.
	unread int
	err    error
}

// isWhole reports whether every resource of the pool has been judged.
func (a *assessment) isWhole() bool { return a.err == nil && a.unread == 0 }

func (e *restored) isExact() bool { return e.failure == nil && len(e.changes)+len(e.replaces) == 0 }

// compare restores an instance from a resource, without changing the instance.
func (m *matcher) compare(ctx context.Context, i *instance, f *found) (compared, error) {
	key := fmt.Sprintf("%p %s %v %s", i.request.session, i.block, keyOf(i.Address.Type, f.State), i.trusted.Encode())
	e, err := memo.Get(&m.comparisons, key, func() (*restored, error) {
		e, err := i.request.session.restore(ctx, i.supposing(f))
		if err != nil {
			return nil, err
		}
		return e, e.failure
	})
	return compared{f, e}, err
}

// differences returns the arguments in which a compared resource differs. Default tags are compared by their traits while
// they have a placeholder.
func (m *matcher) differences(i *instance, c compared) []string {
	all := slices.Concat(contrastOf(m.traits(i), scalarsOf(c.found.State)).all(), c.restored.replaces, c.restored.changes)
	if i.usesPlaceholder || slices.ContainsFunc(all, func(name string) bool { return strings.HasPrefix(name, tagPrefix) }) {
		all = slices.DeleteFunc(all, func(name string) bool { return name == "tags" })
	}
	// The native types plan their ownership tags as attributes.
	return slices.DeleteFunc(tfvalue.Distinct(all), func(name string) bool { return strings.HasPrefix(name, "tofu_") })
}

// assess compares an instance with its pool. Identical instances share the work.
func (m *matcher) assess(ctx context.Context, i *instance) (*assessment, error) {
	key := fmt.Sprintf("%p %s %s %s %t", i.request.session, i.block, i.request.config.Encode(), i.masked, m.anchorOf(i) != nil)
	a := memo.Value(&m.assessments, key, func() *assessment {
		a := &assessment{pool: &pool{}}
		if p, err := i.searcher().pool(ctx, i); err != nil {
			a.err = err
		} else {
			a.pool = p
			a.err = m.compareAll(ctx, i, a)
		}
		return a
	})
	return a, a.err
}

func (m *matcher) compareAll(ctx context.Context, i *instance, a *assessment) error {
	traits, takesDefault := m.traits(i), strings.HasPrefix(i.Address.Type, "aws_default_")
	likely, addedTags := []*option(nil), i.addedTags()
	for _, o := range a.narrow(traits) {
		switch c := contrastOf(traits, o.listed()); {
		case len(c.other) > 0, o.isDefault && !takesDefault:
		case len(c.all()) > 0:
			a.addSimilar(lookalike{option: o, differences: c.all(), conflicts: len(c.conflicts()) > 0})
		case len(addedTags(o.listed())) > 0:
			a.addSimilar(lookalike{option: o, differences: addedTags(o.listed())})
		default:
			likely = append(likely, o)
		}
	}
	if a.unread = max(len(likely)-maxCompared, 0); len(likely) > maxComparedEarly && len(i.waitsFor()) > 0 && m.anchorOf(i) == nil {
		a.unread = len(likely)
	}
	for n, o := range likely[:len(likely)-a.unread] {
		if len(a.fits) > maxCandidates && len(likely) > maxSupposed { // more would only be counted
			a.unread = len(likely) - n
			break
		}
		f, err := o.read(ctx, i)
		if err != nil {
			return err
		} else if f == nil || m.claimed[keyOf(i.Address.Type, f.State)] {
			continue
		}
		if c := contrastOf(traits, scalarsOf(f.State)); len(c.other) > 0 {
			continue
		} else if len(c.all()) > 0 {
			a.addSimilar(lookalike{option: o, found: f, differences: c.all(), conflicts: len(c.conflicts()) > 0})
			continue
		}
		switch c, err := m.compare(ctx, i, f); {
		case err != nil:
			return err
		case len(m.differences(i, c)) == 0:
			a.fits = append(a.fits, c)
		case len(c.restored.replaces) == 0:
			a.addSimilar(lookalike{option: o, found: f, differences: m.differences(i, c)})
		}
	}
	return nil
}

// addSimilar keeps the closest resources. There may be thousands that differ only in a tag.
func (a *assessment) addSimilar(l lookalike) {
	if a.similar = append(a.similar, l); len(a.similar) > 2*maxCompared {
		slices.SortStableFunc(a.similar, closerFirst)
		a.similar = a.similar[:maxCompared]
	}
}

func closerFirst(a, b lookalike) int {
	distance := func(l lookalike) int {
		if l.conflicts {
			return maxCompared + len(l.differences)
		}
		return len(l.differences)
	}
	return distance(a) - distance(b)
}

// assessAll assesses instances, and finds out who manages their fits.
func (m *matcher) assessAll(ctx context.Context, all []*instance) (map[*instance]*assessment, error) {
	assessed, err := forEach(ctx, m, "Comparing resources", all, m.assess)
	if err != nil {
		return nil, err
	}
	var suspects []suspect
	for _, i := range all {
		for _, c := range assessed[i].fits {
			suspects = append(suspects, suspect{i, c.found})
		}
	}
	return assessed, m.screen(ctx, suspects)
}

// freeFits returns the fits that no instance has, and that are not another's. One whose owner is not known stays, so that it
// keeps another from being the only fit.
func (m *matcher) freeFits(i *instance, a *assessment) []compared {
	return slices.DeleteFunc(slices.Clone(a.fits), func(c compared) bool {
		s := suspect{i, c.found}
		p := m.otherOwner(s)
		return m.claimed[s.key()] || p != nil && p.cause != Unreadable
	})
}

// onlyFits returns the fit of each instance that has just one, which no other open instance may be.
func (m *matcher) onlyFits(assessed map[*instance]*assessment) map[*instance]compared {
	free, claimants, unplaced := map[*instance][]compared{}, map[resourceKey]int{}, map[string][]*instance{}
	for _, i := range m.planned {
		if i.request == nil || i.isIdentified() || !m.isOpen(i) && !m.doubted[i.name] {
			continue
		}
		if a := assessed[i]; a != nil {
			free[i] = m.freeFits(i, a)
		}
		for _, c := range free[i] {
			claimants[suspect{i, c.found}.key()]++
		}
		if typeName := awstypes.Name(i.Address.Type); len(free[i]) == 0 {
			unplaced[typeName] = append(unplaced[typeName], i)
		}
	}
	out := map[*instance]compared{}
	for i, fits := range free {
		if a := assessed[i]; len(fits) != 1 || !a.isWhole() {
			continue
		}
		s, live := suspect{i, fits[0].found}, scalarsOf(fits[0].found.State)
		hasRival := slices.ContainsFunc(unplaced[awstypes.Name(i.Address.Type)], func(rival *instance) bool {
			return rival.request.session == i.request.session && m.mayBe(rival, live)
		})
		if claimants[s.key()] == 1 && !hasRival && m.otherOwner(s) == nil {
			out[i] = fits[0]
		}
	}
	return out
}

// mayBe reports whether a resource could be that of an instance that it does not fit yet, or no longer fits.
func (m *matcher) mayBe(i *instance, live scalars) bool {
	if len(contrastOf(m.traits(i), live).conflicts()) > 0 {
		return false
	}
	for argument, raw := range i.request.config {
		switch text, actual := tfvalue.AsString(raw), live[argument]; {
		case len(m.view.named[text]) > 0 && len(m.view.named[actual]) > 0 && m.view.named[text][0] != m.view.named[actual][0]:
			return false // they refer to different instances
		case tfvalue.IsUnknown(raw) && m.isPendingReference(i, argument) && (actual == "" || len(m.view.named[actual]) > 0):
			return false // it will refer to none of those that are identified
		}
	}
	return true
}

// isPendingReference reports whether an argument is nothing but an attribute of an instance that has no resource yet.
func (m *matcher) isPendingReference(i *instance, argument string) bool {
	text := m.trace.configs[i.name].GetString(argument)
	return text != "" && token.FindString(text) == text && m.trace.fill(text, m.liveValue) == text
}

// waitsFor returns the arguments that depend on instances without a resource. An unknown argument would fit anything.
func (i *instance) waitsFor() []string {
	return slices.Sorted(slices.Values(slices.Concat(i.request.config.UnknownAttributes(), i.opaque)))
}

// ownPlace returns configured arguments that only one resource can have, such as a listener and a priority, or nil.
func (i *instance) ownPlace() []string {
	for _, key := range awstypes.Of(i.Address.Type).Unique {
		if !slices.ContainsFunc(key, func(name string) bool { return scalarText(i.trusted[name]) == "" || i.ignores(name) }) {
			return key
		}
	}
	return nil
}

// isBare reports whether a taggable instance sets nothing but its parent, so that anyone's resource in there may fit it.
func (m *matcher) isBare(i *instance) bool {
	set := slices.DeleteFunc(slices.Collect(maps.Keys(i.request.config)), func(name string) bool {
		values := tfvalue.LeavesOf(i.request.config[name])
		return name == "region" || name == "timeouts" || strings.HasPrefix(name, "tofu_") || len(values) == 0 ||
			slices.Equal(values[""], []string{"false"})
	})
	return i.request.config[allTags] != nil && len(set) < 2 && !slices.ContainsFunc(m.traits(i), trait.isDistinctive)
}

// searchInParents looks at the open instances that are inside identified ones, whose pools are small.
func (m *matcher) searchInParents(ctx context.Context) error {
	m.survey()
	return m.search(ctx, slices.DeleteFunc(m.open(), func(i *instance) bool { return m.anchorOf(i) == nil }))
}

// searchEverywhere adds those whose arguments are all known.
func (m *matcher) searchEverywhere(ctx context.Context) error {
	m.survey()
	return m.search(ctx, m.comparable())
}

func (m *matcher) comparable() []*instance {
	return slices.DeleteFunc(m.open(), func(i *instance) bool { return len(i.waitsFor()) > 0 && m.anchorOf(i) == nil })
}

// hasOwn reports whether any resource shows that the configuration is deployed in the account.
func (m *matcher) hasOwn() bool {
	return slices.ContainsFunc(m.planned, func(i *instance) bool { return i.request != nil && i.isIdentified() })
}

func (m *matcher) search(ctx context.Context, all []*instance) error {
	assessed, err := m.assessAll(ctx, all)
	if err != nil || len(all) == 0 {
		return err
	}
	if err := m.followUnidentified(ctx, assessed); err != nil {
		return err
	}
	m.survey()
	hasOwn := m.hasOwn()
	for i, c := range m.onlyFits(assessed) {
		switch a, parent := assessed[i], m.confirmedAnchor(i, c.found); {
		case len(i.waitsFor()) > 0, !a.isComplete, m.verdicts[i.name].isFromReferences():
		case parent != nil && !m.isBare(i):
			m.take(i, c, ByParent, "It is the only resource of its type that fits and refers to "+parent.name+".")
		case a.isSetting && hasOwn:
			m.take(i, c, ByArguments, "There is only one such resource, and it has the configured values.")
		}
	}
	return nil
}
