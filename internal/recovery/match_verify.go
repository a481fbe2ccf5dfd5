package recovery

import (
	"context"
	"slices"
)

// This file withdraws an inferred match that later evidence contradicts. It was made while other arguments were unknown.

// verify runs when a plan has shown nothing new, so that every argument is as known as it will be.
func (m *matcher) verify(ctx context.Context) error {
	inferred := slices.DeleteFunc(slices.Clone(m.planned), func(i *instance) bool {
		return i.restored == nil || m.isFromEarlierRound(i) || !slices.Contains([]Method{ByReference, ByParent, ByProposal}, i.method)
	})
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
			objection := objectionTo(i, referrals[i])
			if objection == "" {
				continue
			}
			own := lookalike{option: optionOf(i.found), found: i.found, differences: m.differences(i, compared{i.found, i.restored})}
			reason := "The evidence points to " + i.found.ID() + ", but " + objection + "."
			m.conclude(i, fromReferences(reason, append([]lookalike{own}, referrals[i].all...)))
			m.doubted[i.name], isAnyWrong = true, true
		}
		if isAnyWrong {
			m.restart(true)
			break
		}
	}
	return nil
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
	return ""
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
