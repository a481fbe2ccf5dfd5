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
	isAnyWrong := false
	for _, i := range inferred {
		objection := m.objection(i, referrals[i])
		if objection == "" {
			continue
		}
		own := lookalike{option: optionOf(i.found), found: i.found, differences: m.differences(i, compared{i.found, i.restored})}
		m.conclude(i, fromReferences(objection, append([]lookalike{own}, referrals[i].all...)))
		m.doubted[i.name], isAnyWrong = true, true
	}
	if isAnyWrong {
		m.restart(true)
	}
	return nil
}

// objection returns a sentence with the evidence against an instance's resource, or "".
func (m *matcher) objection(i *instance, r *referral) string {
	id, key := i.found.ID(), suspect{i, i.found}.key()
	differences := slices.Concat(contrastOf(m.traits(i), scalarsOf(i.found.State)).conflicts(), i.restored.replaces)
	if i.method != ByReference || m.Matching == nil {
		differences = m.differences(i, compared{i.found, i.restored})
	}
	if len(differences) > 0 {
		return "The evidence points to " + id + ", but that differs from the configuration in " + list(differences) + "."
	}
	for _, one := range r.mentions {
		isPossible := func(f *found) bool { return r.possible[suspect{i, f}.key()].found != nil }
		if !one.has(i, key) && slices.ContainsFunc(one.options, isPossible) {
			return "The evidence points to " + id + ", but the " + one.argument + " of " + one.user.name + " refers to another."
		}
	}
	for _, l := range m.trace.to[i.name] {
		user := m.instances[l.user]
		isAlone := m.trace.configs[l.user].GetString(l.argument) == l.text && len(m.trace.addressesIn(l.text)) == 1
		if user != nil && user.restored != nil && isAlone && slices.Contains(user.restored.replaces, l.argument) {
			return "The evidence points to " + id + ", but with it the next apply would replace " + user.name + "."
		}
	}
	return ""
}
