package match

import (
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file finds the resources that only other open instances refer to.

// followOpenInstances follows the references of instances that cannot be identified before what they refer to, in two ways.
// The only fit of a NAT gateway names its address. An association has no listing, so it is looked up with each route table that
// may be the right one.
func followOpenInstances(s *solver) {
	assessed := s.assessStage()
	if s.lacksFacts() || len(assessed) == 0 {
		return
	}
	likely := s.onlyFits(assessed)
	maps.DeleteFunc(likely, func(n *node, f fit) bool {
		return s.confirmedAnchor(n, f.resource) == nil || !assessed[n].IsComplete || s.mayBeConsumer(n)
	})
	s.follow(func(n *node) ([]liveReference, *problem.Problem) {
		all, failure := s.referencesIn(n, func(referrer *node) *Resource { return likely[referrer].resource })
		for at := range all {
			all[at].isLoose = all[at].isLoose || !all[at].referrer.hasKeyInParent()
		}
		if failure != nil || assessed[n] == nil {
			return all, failure
		}
		attached, failure := s.attachments(n, assessed[n])
		if all = append(all, attached...); len(all) == 0 || failure != nil {
			return nil, failure
		}
		others, failure := s.referencesTo(n)
		return append(all, others...), failure
	})
}

// hasKeyInParent reports whether an untaggable instance has a name that only one child of its parent can have, such as the path of
// an API's route. Its only fit is then no other deployment's.
func (i *Instance) hasKeyInParent() bool {
	return !i.isTaggable() && slices.ContainsFunc(awstypes.WithRole(i.Type, awstypes.RoleChildName), func(name string) bool {
		return i.Known.GetString(name) != ""
	})
}

// maxSupposed limits the candidates that an attachment is looked up with.
const maxSupposed = 40

// attachments looks up each untaggable instance that waits only for another, with every candidate of that other.
func (s *solver) attachments(n *node, a *assessment) (out []liveReference, _ *problem.Problem) {
	var candidates []*Listed
	for _, f := range a.fits {
		candidates = append(candidates, &Listed{Resource: f.resource})
	}
	for _, c := range a.similar {
		mayBeRelabeled := len(a.fits) == 0 && s.parentOf(n) != nil && s.excusesLabels(ContrastOf(n.Traits(), c.scalars()))
		if !c.Conflicts || mayBeRelabeled && !s.isTaken(n, c.Listed) {
			candidates = append(candidates, c.Listed)
		}
	}
	if !a.isWhole() || a.Denied > 0 || len(candidates) > maxSupposed {
		return nil, nil
	}
	for _, l := range s.graph.Trace.to[n.Address] {
		referrer := s.byAddress[l.referrer]
		if !s.isOpen(referrer) || referrer.isTaggable() || !s.isAttached(referrer) {
			continue
		}
		one := liveReference{referrer: referrer, argument: l.argument}
		for _, listed := range candidates {
			answer := s.read(n, listed)
			if answer != nil && answer.Problem != nil {
				return nil, answer.Problem
			} else if answer == nil || answer.Resource == nil || s.claimed[answer.Resource.Key] {
				continue
			}
			if exists, failure := s.existsWith(referrer, n, answer.Resource); failure != nil {
				return nil, failure
			} else if exists {
				one.resources = append(one.resources, answer.Resource)
			}
		}
		if one.isLoose = len(one.resources) > 1; len(one.resources) > 0 {
			out = append(out, one)
		}
	}
	return out, nil
}

// isAttached reports whether an instance joins something to an identified instance.
func (s *solver) isAttached(n *node) bool {
	row := awstypes.Of(n.Type)
	isAlwaysFound := row.StateID != "" || row.IsSetting() // whatever it is given
	return s.parentOf(n) != nil && !isAlwaysFound && !s.mayBeConsumer(n)
}

// existsWith reports whether an untaggable instance has a resource, just as configured, if another instance is a resource.
func (s *solver) existsWith(referrer, source *node, r *Resource) (bool, *problem.Problem) {
	supposed, isKnown := s.argumentsWith(referrer, source, r)
	if !isKnown {
		return false, nil
	}
	answer := s.ask(referrer, Need{Question: Question{Kind: AskAttachment, Address: referrer.Address, Value: fmt.Sprint(supposed)}, Supposed: supposed})
	switch {
	case answer == nil:
		return false, nil
	case answer.Resource == nil:
		return false, answer.Problem
	}
	isOfSource := func(name string) bool {
		return tfvalue.IsUnknown(referrer.Known[name]) && SameResource(answer.Resource.State.GetString(name), supposed[name])
	}
	return answer.Comparison.isExact() && slices.ContainsFunc(referrer.waitsFor(), isOfSource), nil
}

// argumentsWith returns the values that the unknown arguments of an instance would have if another instance were a resource.
func (s *solver) argumentsWith(referrer, source *node, r *Resource) (values map[string]string, areKnown bool) {
	live := func(address string) tfvalue.Object {
		if address == source.Address {
			return r.State
		}
		return s.liveValue(address)
	}
	values = map[string]string{}
	for _, name := range referrer.Known.UnknownAttributes() {
		text := s.graph.Trace.fill(s.graph.Trace.configs[referrer.Address].GetString(name), live)
		if text == "" || Token.MatchString(text) || slices.Contains(referrer.Masked, name) {
			return nil, false
		}
		values[name] = text
	}
	return values, true
}
