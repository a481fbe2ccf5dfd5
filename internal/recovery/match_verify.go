package recovery

import (
	"cmp"
	"context"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// This file withdraws an inferred match that later evidence contradicts. It was made while other arguments were unknown.

// verify runs when a plan has shown nothing new, so that every argument is as known as it will be.
func (m *matcher) verify(ctx context.Context) error {
	inferred := m.inferred(ByReference, ByParent, ByProposal)
	if len(inferred) == 0 {
		return nil
	}
	m.survey()
	referrals, err := m.refer(ctx, inferred, m.mentionsOf)
	if err != nil {
		return err
	}
	// A resource that is wrong by itself is no witness against others, so those are judged after the restart.
	for _, objectionTo := range []func(*instance, *referral) string{m.misfit, m.dissent} {
		isAnyWrong := false
		for _, i := range inferred {
			if objection := objectionTo(i, referrals[i]); objection != "" {
				m.doubt(i, objection, referrals[i].all)
				isAnyWrong = true
			}
		}
		if isAnyWrong {
			m.restart(true)
			break
		}
	}
	return nil
}

// inferred returns the instances that this round has found by some methods.
func (m *matcher) inferred(methods ...Method) []*instance {
	return slices.DeleteFunc(slices.Clone(m.planned), func(i *instance) bool {
		return i.restored == nil || m.isFromEarlierRound(i) || !slices.Contains(methods, i.method)
	})
}

// doubt leaves an instance to the user. objection is a clause.
func (m *matcher) doubt(i *instance, objection string, others []lookalike) {
	own := lookalike{option: optionOf(i.found), found: i.found, differences: m.differences(i, compared{i.found, i.restored})}
	reason := "The evidence points to " + i.found.ID() + ", but " + objection + "."
	m.conclude(i, fromReferences(reason, append([]lookalike{own}, others...)))
	m.doubted[i.name] = true
}

// verifyParts doubts the inferred resources that may be another's, and whose parts, such as a role's policy, the next apply would
// add or point elsewhere. It reports whether it has restarted the round.
func (m *matcher) verifyParts(ctx context.Context) (hasRestarted bool, _ error) {
	for _, i := range m.inferred(ByReference, ByParent) {
		objection := m.objectionOfParts(i)
		if objection == "" {
			continue
		}
		var twins []lookalike
		if i.method == ByReference {
			assessed, err := m.assessAll(ctx, []*instance{i})
			if err != nil {
				return false, err
			}
			for _, c := range m.freeFits(i, assessed[i]) {
				twins = append(twins, lookalike{option: optionOf(c.found), found: c.found})
			}
			if len(twins) == 0 || m.isFixedByUser(ctx, i) {
				continue
			}
		}
		m.doubt(i, objection+", and so it may be another's", twins)
		hasRestarted = true
	}
	if hasRestarted {
		m.restart(true)
	}
	return hasRestarted, nil
}

// objectionOfParts returns a clause if the parts of an instance's resource speak against it, and otherwise "".
func (m *matcher) objectionOfParts(i *instance) string {
	absent, hasPart := m.absentPart(i)
	if absent != nil && (i.method != ByParent || !hasPart && !slices.ContainsFunc(m.traits(i), trait.isDistinctive)) {
		return "that lacks " + absent.name
	}
	for _, l := range m.trace.to[i.name] {
		part := m.instances[l.user]
		if i.method != ByReference || part == nil || part.restored == nil || part.request.config[allTags] != nil {
			continue
		}
		for _, argument := range part.restored.changes {
			if source := m.bypassed(use{part, argument}); source != nil {
				return "there the " + argument + " of " + part.name + " does not refer to " + source.name
			}
		}
	}
	return ""
}

// absentPart returns an instance that belongs to another and has no resource there, and whether any such instance has one.
func (m *matcher) absentPart(i *instance) (absent *instance, hasPart bool) {
	for _, l := range m.trace.to[i.name] {
		switch part := m.instances[l.user]; {
		case part == nil, part.request == nil, part.request.config[allTags] != nil && !parentArgument.MatchString(l.argument):
		case part.isIdentified():
			hasPart = true
		case absent == nil && m.statusOf(part) == StatusAbsent:
			absent = part
		}
	}
	return absent, hasPart
}

// isFixedByUser reports whether an identified resource was created with the reference to an instance's, and cannot change it.
func (m *matcher) isFixedByUser(ctx context.Context, i *instance) bool {
	mentions, _ := m.mentionsOf(ctx, i) // none is the careful answer
	return slices.ContainsFunc(mentions, func(one mention) bool {
		isOwn := one.user.found != nil && one.user.request.config[allTags] != nil // a part is found through its parent
		return isOwn && one.has(i, suspect{i, i.found}.key()) && use{one.user, one.argument}.forcesReplacement(ctx)
	})
}

// misfit returns a clause if an instance's resource differs by more than its evidence allows, and otherwise "".
func (m *matcher) misfit(i *instance, _ *referral) string {
	differences := slices.Concat(contrastOf(m.traits(i), scalarsOf(i.found.State)).conflicts(), i.restored.replaces)
	if i.method != ByReference || m.Matching == nil {
		differences = m.differences(i, compared{i.found, i.restored})
	}
	if len(differences) > 0 {
		return "that differs from the configuration in " + enumerate(differences)
	}
	for _, argument := range i.restored.changes {
		if source := m.bypassed(use{i, argument}); source != nil {
			return "its " + argument + " does not refer to " + source.name + ", and so it may be another's"
		}
	}
	return ""
}

// bypassed returns an identified instance that an argument is configured with, if the live value has none of those. A key
// that it has does not count, because deployments share keys.
func (m *matcher) bypassed(u use) (missing *instance) {
	planned, live := u.planned(), tfvalue.LeavesOf(u.instance.found.State[u.argument])
	if len(live) == 0 || len(m.sourcesOf(u)) == 0 {
		return nil
	}
	for _, source := range m.planned {
		value := m.liveValue(source.name)
		if value == nil || !m.mayUse(u, source) {
			continue
		}
		switch names := discovery.NamesOf(source.Address.Type, value); {
		case !planned.Mentions(names):
		case !live.Mentions(names):
			missing = cmp.Or(missing, source)
		case !isKey(source):
			return nil
		}
	}
	return missing
}

// dissent returns a clause if an identified resource speaks against an instance's, and otherwise "".
func (m *matcher) dissent(i *instance, r *referral) string {
	key := suspect{i, i.found}.key()
	for _, one := range r.mentions {
		isPossible := func(f *found) bool { return r.possible[suspect{i, f}.key()].found != nil }
		if !one.has(i, key) && slices.ContainsFunc(one.options, isPossible) {
			return "the " + one.argument + " of " + one.user.name + " refers to another"
		}
	}
	for _, l := range m.trace.to[i.name] {
		user := m.instances[l.user]
		isAlone := m.trace.configs[l.user].GetString(l.argument) == l.text && len(m.trace.addressesIn(l.text)) == 1
		if user != nil && user.restored != nil && isAlone && slices.Contains(user.restored.replaces, l.argument) {
			return "with it the next apply would replace " + user.name
		}
	}
	return ""
}
