package match

import (
	"cmp"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file follows references backward: the live resource of one instance has the ID of another's, at the place where the
// configuration refers to that other.

// liveReference is what one argument of a live resource says about an open instance.
type liveReference struct {
	referrer *node
	argument string
	// resources are those that the argument names.
	resources []*Resource
	// isLoose is set if the argument may well name another's resource, so that only an exact fit counts. isShared is set if it
	// has the resources of several instances in one list.
	isLoose, isShared bool
}

func (l liveReference) has(key Key) bool {
	return slices.ContainsFunc(l.resources, func(r *Resource) bool { return r.Key == key })
}

// referenceFinder returns the live references to an instance, or why they could not be read.
type referenceFinder func(*node) ([]liveReference, *problem.Problem)

// referenceResult is the conclusion from the live references to one instance.
type referenceResult struct {
	references []liveReference
	// possible are the referenced resources that nothing rules out, and all has every referenced one.
	possible map[Key]fit
	all      []Candidate
	failure  *problem.Problem
}

// followReferences spreads from all that is identified, for as long as that identifies more.
func followReferences(s *solver) {
	for s.follow(s.referencesTo) {
		clear(s.vetoed)
	}
}

// referencesTo is the referenceFinder for identified resources. In a recovery, only those with ownership tags count.
func (s *solver) referencesTo(n *node) ([]liveReference, *problem.Problem) {
	return s.referencesIn(n, func(referrer *node) *Resource {
		if s.policy.Command == Recover && (referrer.Match == nil || !referrer.Match.Resource.HasEstateTag) {
			return nil
		}
		if referrer.isOnlyOccupant() && s.graph.Stage != Report {
			return nil
		}
		return referrer.live()
	})
}

// referencesIn reads the links to an instance in the resources that live returns. Under ignore_changes, anything may have
// changed an argument.
func (s *solver) referencesIn(n *node, live func(*node) *Resource) (out []liveReference, _ *problem.Problem) {
	for _, l := range s.graph.Trace.to[n.Address] {
		referrer := s.byAddress[l.referrer]
		if referrer == nil || referrer == n || referrer.ignores(l.argument) || live(referrer) == nil {
			continue
		}
		one := liveReference{referrer: referrer, argument: l.argument}
		var values []AttributeValue
		values, one.isLoose, one.isShared = s.valuesAt(l, n.Address, live(referrer).State)
		for _, value := range values {
			switch answer := s.resourceWith(n, value); {
			case answer == nil:
			case answer.Problem != nil:
				return nil, answer.Problem
			case answer.Resource != nil:
				one.resources = append(one.resources, answer.Resource)
			}
		}
		if len(one.resources) > 0 {
			out = append(out, one)
		}
	}
	return out, nil
}

// resourceWith returns the answer to AskReferenced.
func (s *solver) resourceWith(n *node, value AttributeValue) *Answer {
	if n.Match != nil && value.Identifies(n.Match.Resource.State) {
		return &Answer{Resource: n.Match.Resource}
	}
	return s.ask(n, Need{Question: Question{Kind: AskReferenced, Address: n.Address, Name: value.Attribute, Value: value.Text}})
}

// follow takes the resources that live references agree on, and reports whether there were any.
func (s *solver) follow(find referenceFinder) (hasTaken bool) {
	s.index()
	all := s.where(func(n *node) bool { return s.isOpen(n) && len(s.graph.Trace.to[n.Address]) > 0 })
	results := s.readReferences(all, find)
	if s.lacksFacts() {
		return false
	}
	chosen, claimants := map[*node]fit{}, map[Key][]*node{}
	for _, n := range all {
		if f, isChosen := s.choose(n, results[n]); isChosen {
			chosen[n], claimants[f.resource.Key] = f, append(claimants[f.resource.Key], n)
		}
	}
	for _, n := range all {
		f, isChosen := chosen[n]
		if !isChosen {
			continue
		}
		// Of instances that are left with one resource, only an argument that refers to a single one of them decides.
		key := f.resource.Key
		isDirect := func(other *node) bool { return !results[other].mostDirect(key).isShared }
		rivals := slices.DeleteFunc(slices.Clone(claimants[key]), func(other *node) bool { return other == n })
		if len(rivals) > 0 && (!isDirect(n) || slices.ContainsFunc(rivals, isDirect)) {
			s.conclude(n, disputed("The resource that is referred to in its place may also be "+rivals[0].Address+".", results[n].all))
			continue
		}
		method, by := ByReference, results[n].mostDirect(key)
		if n.isUnlisted() { // the veto no-address-tag has checked its tags
			method = ByTag
		}
		s.take(n, f, method, "The "+by.argument+" of "+by.referrer.Address+" refers to it.")
		hasTaken = true
	}
	return hasTaken && !s.lacksFacts()
}

// isUnlisted reports whether a recovery looks for ownership tags that AWS does not list.
func (n *node) isUnlisted() bool { return n.Problem != nil && n.Problem.IsUnlisted }

// mostDirect returns the live reference that says most about a resource.
func (r *referenceResult) mostDirect(key Key) (best liveReference) {
	for _, one := range r.references {
		if one.has(key) && (best.referrer == nil || best.isShared && !one.isShared) {
			best = one
		}
	}
	return best
}

// readReferences collects the live references to instances, and judges the resources that they name.
func (s *solver) readReferences(all []*node, find referenceFinder) map[*node]*referenceResult {
	results := make(map[*node]*referenceResult, len(all))
	for _, n := range all {
		r := &referenceResult{possible: map[Key]fit{}}
		results[n] = r
		if r.references, r.failure = find(n); r.failure == nil {
			s.judgeReferenced(n, r)
		}
	}
	if s.lacksFacts() { // asking for owners costs calls, so it waits for the comparisons
		return results
	}
	for _, n := range all {
		r := results[n]
		for at, c := range r.all {
			if r.possible[c.Resource.Key].resource == nil {
				continue
			}
			if p := s.otherOwner(n, c.Resource); p.Has(problem.Unreadable) {
				r.failure = p
			} else if p != nil {
				delete(r.possible, c.Resource.Key)
				r.all[at].Owner = p.Reason
			}
		}
	}
	return results
}

// judgeReferenced sets possible and all. An objection without a candidate hides the resource from the report.
func (s *solver) judgeReferenced(n *node, result *referenceResult) {
	seen := map[Key]bool{}
	for _, one := range result.references {
		for _, r := range one.resources {
			if seen[r.Key] || s.claimed[r.Key] {
				continue
			}
			seen[r.Key] = true
			if o := s.veto(ofReferenced, claim{node: n, fit: fit{resource: r}}); o != nil {
				result.all = append(result.all, o.candidates...)
				continue
			}
			switch answer := s.compare(n, r); {
			case answer == nil:
			case answer.Problem != nil:
				result.failure = answer.Problem
				return
			default:
				f := fit{r, answer.Comparison}
				result.possible[r.Key], result.all = f, append(result.all, Candidate{Resource: r, Differences: n.differences(f)})
			}
		}
	}
}

// choose returns the resource that the live references to an instance agree on. Otherwise it records why there is none.
func (s *solver) choose(n *node, r *referenceResult) (_ fit, isChosen bool) {
	if r.failure != nil {
		s.conclude(n, failed(r.failure))
		return fit{}, false
	}
	left, isCertain := maps.Clone(r.possible), false
	for _, one := range r.references {
		if slices.ContainsFunc(one.resources, r.isPossible) {
			maps.DeleteFunc(left, func(key Key, _ fit) bool { return !one.has(key) })
			isCertain = isCertain || !one.isLoose
		}
	}
	if len(left) > 1 || !isCertain {
		left = s.closestOf(n, left)
	}
	reason := "The resources that refer to it do not single out one that fits."
	if len(left) == 1 {
		f := slices.Collect(maps.Values(left))[0]
		o := s.veto(ofChosen, claim{node: n, fit: f, references: r})
		if o == nil {
			return f, true
		}
		r.all, reason = append(r.all, o.candidates...), cmp.Or(o.text, reason)
	}
	switch {
	case len(r.possible) > 0:
		s.conclude(n, disputed(reason, r.all))
	case len(r.all) > 0:
		s.conclude(n, &Verdict{Referenced: r.all})
	}
	return fit{}, false
}

func (r *referenceResult) isPossible(resource *Resource) bool {
	return r.possible[resource.Key].resource != nil
}

// closestOf returns the resources that fit an instance exactly. If there are none, an import accepts those that have a name of
// the instance, and differ only in tags that one side lacks.
func (s *solver) closestOf(n *node, all map[Key]fit) map[Key]fit {
	exact, near := map[Key]fit{}, map[Key]fit{}
	for key, f := range all {
		if len(n.differences(f)) == 0 {
			exact[key] = f
		} else if len(n.drift(f)) == 0 && len(n.agreeingNames(f.resource.Scalars())) > 0 {
			near[key] = f
		}
	}
	if len(exact) > 0 || s.policy.Command != Import {
		return exact
	}
	return near
}
