package recovery

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// This file follows references backward: the live resource of one instance has the ID of another's, at the place where the
// configuration refers to that other.

// mention is what one argument of a live resource says about an open instance.
type mention struct {
	user     *instance
	argument string
	// options are the resources that it names there.
	options []*found
	// isLoose is set if it may well name another's resource, so that only an exact fit counts. isShared is set if it has the
	// resources of several instances in one list.
	isLoose, isShared bool
}

// mentions returns what speaks about an open instance. It must not change the run.
type mentions func(context.Context, *instance) ([]mention, error)

// mentionsOf returns what the identified resources say.
func (m *matcher) mentionsOf(ctx context.Context, i *instance) ([]mention, error) {
	return m.mentionsIn(ctx, i, func(user *instance) tfvalue.Object {
		if m.Matching == nil && (user.found == nil || !user.found.hasOwner()) {
			return nil
		}
		return m.liveValue(user.name)
	})
}

// mentionsIn reads the links to an instance in the resources that live returns. Under ignore_changes, anything may have
// changed an argument.
func (m *matcher) mentionsIn(ctx context.Context, i *instance, live func(*instance) tfvalue.Object) (out []mention, _ error) {
	for _, l := range m.trace.to[i.name] {
		user := m.instances[l.user]
		if user == nil || user == i || user.request == nil || user.ignores(l.argument) || live(user) == nil {
			continue
		}
		one := mention{user: user, argument: l.argument}
		var values []spelled
		values, one.isLoose, one.isShared = m.valuesAt(l, i.name, live(user))
		for _, value := range values {
			f, err := m.resourceWith(ctx, i, value)
			if err != nil {
				return nil, err
			} else if f != nil {
				one.options = append(one.options, f)
			}
		}
		if len(one.options) > 0 {
			out = append(out, one)
		}
	}
	return out, nil
}

// resourceWith returns the resource of an instance's type that a value identifies, or nil.
func (m *matcher) resourceWith(ctx context.Context, i *instance, value spelled) (*found, error) {
	if i.found != nil && value.identifies(i.found.State) {
		return i.found, nil
	}
	if slices.Contains(ownNames(i.Address.Type), value.attribute) {
		f, err := i.searcher().readReferenced(ctx, i, value.text)
		if _, isProblem := errors.AsType[*problem](err); isProblem || discovery.HidesResource(err) {
			return nil, err
		} else if f != nil && value.identifies(f.State) {
			return f, nil
		} else if err == nil && (value.attribute == "id" || value.attribute == "arn") {
			return nil, nil
		}
	}
	p, err := i.searcher().pool(ctx, i)
	if err != nil {
		return nil, nil //nolint:nilerr // Comparing the instance with its pool reports the failure.
	}
	traits := m.traits(i)
	options := slices.DeleteFunc(slices.Clone(p.options), func(o *option) bool {
		if listed := o.listed()[value.attribute]; listed != "" {
			return !sameEndpoint(listed, value.text)
		}
		return len(contrastOf(traits, o.listed()).other) > 0
	})
	for _, o := range options[:min(len(options), maxCompared)] {
		if f, err := o.read(ctx, i); discovery.HidesResource(err) || f != nil && value.identifies(f.State) {
			return f, err
		}
	}
	return nil, nil
}

// identifies reports whether a value is one that only this resource has. Some attributes that look like an ARN of the
// resource are another's, and AWS may return an ID where it was given an ARN.
func (v spelled) identifies(resource tfvalue.Object) bool {
	id := resource.ID()
	if sameResource(v.text, id) || v.text == resource.GetString("arn") {
		return true
	}
	isOwn := !isARNAttribute(v.attribute) && !strings.HasSuffix(v.attribute, "_id") || strings.Contains(v.text, id)
	return isOwn && sameEndpoint(resource.GetString(v.attribute), v.text)
}

// sameEndpoint is sameName for the host names that an alias record may have a prefix for.
func sameEndpoint(a, b string) bool {
	return sameName(strings.TrimPrefix(a, "dualstack."), strings.TrimPrefix(b, "dualstack."))
}

// referral is the conclusion from the mentions of one instance.
type referral struct {
	mentions []mention
	// possible are the mentioned resources that nothing rules out, and all has every mentioned one.
	possible map[resourceKey]compared
	all      []lookalike
	err      error
}

// follow takes the resources that mentions agree on, and returns their number.
func (m *matcher) follow(ctx context.Context, source mentions) (taken int, err error) {
	m.survey()
	all := slices.DeleteFunc(m.open(), func(i *instance) bool { return len(m.trace.to[i.name]) == 0 })
	referrals, err := m.refer(ctx, all, source)
	if err != nil {
		return 0, err
	}
	chosen, claimants := map[*instance]compared{}, map[resourceKey][]*instance{}
	for _, i := range all {
		if c, isChosen := m.choose(ctx, i, referrals[i]); isChosen {
			key := suspect{i, c.found}.key()
			chosen[i], claimants[key] = c, append(claimants[key], i)
		}
	}
	for _, i := range all {
		c, isChosen := chosen[i]
		if !isChosen {
			continue
		}
		// Of instances that are left with one resource, only an argument that refers to a single one of them decides.
		key := suspect{i, c.found}.key()
		isDirect := func(other *instance) bool { return !referrals[other].supporter(other, key).isShared }
		rivals := slices.DeleteFunc(slices.Clone(claimants[key]), func(other *instance) bool { return other == i })
		if len(rivals) > 0 && (!isDirect(i) || slices.ContainsFunc(rivals, isDirect)) {
			m.conclude(i, fromReferences("The resource that is referred to in its place may also be "+rivals[0].name+".", referrals[i].all))
			continue
		}
		method, by := ByReference, referrals[i].supporter(i, key)
		if m.Matching == nil && i.problem.isUnlisted {
			method = ByTag
		}
		m.take(i, c, method, "The "+by.argument+" of "+by.user.name+" refers to it.")
		taken++
	}
	return taken, nil
}

// supporter returns the most direct mention of a resource.
func (r *referral) supporter(i *instance, key resourceKey) (best mention) {
	for _, one := range r.mentions {
		if one.has(i, key) && (best.user == nil || best.isShared && !one.isShared) {
			best = one
		}
	}
	return best
}

func (one mention) has(i *instance, key resourceKey) bool {
	return slices.ContainsFunc(one.options, func(f *found) bool { return suspect{i, f}.key() == key })
}

// refer collects the mentions of instances, and compares the mentioned resources.
func (m *matcher) refer(ctx context.Context, all []*instance, source mentions) (map[*instance]*referral, error) {
	referrals, err := forEach(ctx, m, "Following references", all, func(ctx context.Context, i *instance) (*referral, error) {
		r := &referral{possible: map[resourceKey]compared{}}
		if r.mentions, r.err = source(ctx, i); r.err == nil {
			r.err = m.compareMentioned(ctx, i, r)
		}
		return r, r.err
	})
	if err != nil {
		return nil, err
	}
	var suspects []suspect
	for _, i := range all {
		for _, c := range referrals[i].possible {
			suspects = append(suspects, suspect{i, c.found})
		}
	}
	if err := m.screen(ctx, suspects); err != nil {
		return nil, err
	}
	for _, s := range suspects {
		r := referrals[s.instance]
		if p := m.otherOwner(s); p != nil && p.cause == Unreadable {
			r.err = p
		} else if p != nil {
			delete(r.possible, s.key())
			r.all[slices.IndexFunc(r.all, func(l lookalike) bool { return l.found == s.found })].owner = p.reason
		}
	}
	return referrals, nil
}

// compareMentioned rules out the resources that are another instance's, or that look like it. Anyone may have pointed an
// argument at the resource of another deployment, which then has that deployment's name or tags.
func (m *matcher) compareMentioned(ctx context.Context, i *instance, r *referral) error {
	seen := map[resourceKey]bool{}
	for _, one := range r.mentions {
		for _, f := range one.options {
			key := suspect{i, f}.key()
			if seen[key] || m.claimed[key] {
				continue
			}
			seen[key] = true
			if m.Matching == nil && i.problem.isUnlisted && !m.isAddressOf(i, f.Tags) {
				continue
			}
			l := lookalike{option: optionOf(f), found: f, differences: contrastOf(m.traits(i), scalarsOf(f.State)).conflicts()}
			if l.conflicts = len(l.differences) > 0 && (m.Matching != nil || !i.problem.isUnlisted); !l.conflicts {
				c, err := m.compare(ctx, i, f)
				if err != nil {
					return err
				}
				if l.differences, l.conflicts = m.differences(i, c), len(c.restored.replaces) > 0; !l.conflicts {
					r.possible[key] = c
				}
			}
			r.all = append(r.all, l)
		}
	}
	return nil
}

// choose returns the resource that the mentions of an instance agree on. Otherwise it records why there is none.
func (m *matcher) choose(ctx context.Context, i *instance, r *referral) (_ compared, isChosen bool) {
	if r.err != nil {
		m.conclude(i, failedVerdict(i, r.err))
		return compared{}, false
	}
	left, isCertain := maps.Clone(r.possible), false
	for _, one := range r.mentions {
		if slices.ContainsFunc(one.options, func(f *found) bool { return r.possible[suspect{i, f}.key()].found != nil }) {
			maps.DeleteFunc(left, func(key resourceKey, _ compared) bool { return !one.has(i, key) })
			isCertain = isCertain || !one.isLoose
		}
	}
	if len(left) > 1 || !isCertain {
		maps.DeleteFunc(left, func(_ resourceKey, c compared) bool { return len(m.differences(i, c)) > 0 })
	}
	if len(left) == 1 {
		if c := slices.Collect(maps.Values(left))[0]; m.acceptsReferenced(ctx, i, c, r) {
			return c, true
		}
	}
	switch {
	case len(r.possible) > 0:
		m.conclude(i, fromReferences("The resources that refer to it do not single out one that fits.", r.all))
	case len(r.all) > 0:
		m.conclude(i, &verdict{referred: r.all})
	}
	return compared{}, false
}

// acceptsReferenced has the last word on a resource that the mentions agree on.
func (m *matcher) acceptsReferenced(ctx context.Context, i *instance, c compared, r *referral) bool {
	isExact := len(m.differences(i, c)) == 0
	if m.Matching == nil {
		return i.problem.isUnlisted || isExact && len(c.restored.unknown) == 0 && m.isFixedOrNamed(ctx, i, c, r)
	}
	if isExact || len(i.waitsFor()) > 0 || m.parentOf(i) == nil && !slices.ContainsFunc(m.traits(i), trait.isDistinctive) {
		return true
	}
	// The reference may be what has changed, if another resource is just as the configuration describes it.
	assessed, err := m.assessAll(ctx, []*instance{i})
	if err != nil {
		return false
	}
	fits := m.freeFits(i, assessed[i])
	if len(fits) != 1 || m.onlyFits(assessed)[i].found == nil {
		return true
	}
	r.all = append(r.all, lookalike{option: optionOf(fits[0].found), found: fits[0].found})
	return false
}

// isFixedOrNamed is the stricter rule of a recovery, which asks the user nothing. A tagged resource must have been created
// with the reference, or else the referenced one must have a configured name or description.
func (m *matcher) isFixedOrNamed(ctx context.Context, i *instance, c compared, r *referral) bool {
	live, key := scalarsOf(c.found.State), suspect{i, c.found}.key()
	return slices.ContainsFunc(m.traits(i), func(t trait) bool { return t.isDistinctive() && live[t.name] != "" }) ||
		slices.ContainsFunc(r.mentions, func(one mention) bool {
			return one.has(i, key) && one.user.found.method == ByTag && use{one.user, one.argument}.forcesReplacement(ctx)
		})
}

// forcesReplacement asks the provider whether another value of a string argument would replace the resource.
func (u use) forcesReplacement(ctx context.Context) bool {
	other, live := *u.instance, u.instance.found.State.GetString(u.argument)
	if live == "" {
		return false
	}
	other.trusted = maps.Clone(other.trusted)
	other.trusted[u.argument] = tfvalue.EncodeString(live + "0")
	e, err := other.request.session.restore(ctx, &other)
	return err == nil && slices.Contains(e.replaces, u.argument)
}
