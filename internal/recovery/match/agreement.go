package match

import (
	"cmp"
	"math"
	"slices"
)

// This file passes scores along the references, in both directions. The candidate of a subnet supports the VPC that it is in, and
// that VPC supports the subnets in it.

// agreement is a candidate that refers to a candidate of another instance, as their configurations do.
type agreement struct {
	from, to         *entry
	referrer, source *field
}

// agreements returns those among the present entries.
func (s *solver) agreements() (out []agreement) {
	for _, source := range s.ranking.all {
		if len(s.ranking.to[source.node]) == 0 {
			continue
		}
		named := map[string][]*entry{}
		for _, e := range source.entries {
			for _, name := range e.names() {
				named[name] = append(named[name], e)
			}
		}
		seen := map[[2]*entry]bool{}
		for _, link := range s.ranking.to[source.node] {
			referrer := s.ranking.byNode[link.from]
			if referrer == nil {
				continue
			}
			for _, from := range referrer.entries {
				for _, text := range from.textsAt(link.argument) {
					for _, to := range named[text] {
						if !seen[[2]*entry{from, to}] {
							seen[[2]*entry{from, to}], out = true, append(out, agreement{from, to, referrer, source})
						}
					}
				}
			}
		}
	}
	return out
}

// passScores sets the support and the rivalry of every entry, and sorts the entries.
func (s *solver) passScores() {
	agreements := s.agreements()
	for range passes {
		s.updateBeliefs()
		for _, f := range s.ranking.all {
			for _, e := range f.entries {
				e.support, e.agreeing = 0, nil
			}
		}
		for _, a := range agreements {
			a.to.supportBy(a.from, a.referrer)
			a.from.supportBy(a.to, a.source)
		}
	}
	s.updateBeliefs()
	for _, f := range s.ranking.all {
		f.keepBest()
	}
}

// supportBy adds the score from the candidate of a related instance. That candidate makes this one plausible only if it is likely,
// and has a reason of its own.
func (e *entry) supportBy(other *entry, of *field) {
	e.support += scoreOfNeighbor * other.belief
	if other.belief >= 1.0/3 && (other.isNamed && !other.isOtherEnvironment || len(other.proofs) > 0) {
		e.agreeing = append(e.agreeing, of.Address)
	}
}

// updateBeliefs turns the scores of each instance into shares, and has the instances compete for each resource.
func (s *solver) updateBeliefs() {
	type resource struct {
		typeGroup
		name string
	}
	claims := map[resource][]*entry{}
	for _, f := range s.ranking.all {
		highest := scoreOfNone
		for _, e := range f.entries {
			highest = max(highest, e.total())
		}
		sum := math.Exp(scoreOfNone - highest)
		for _, e := range f.entries {
			e.belief = math.Exp(e.total() - highest)
			sum += e.belief
		}
		for _, e := range f.entries {
			key := resource{f.typeGroup(), e.key()}
			e.belief, claims[key] = e.belief/sum, append(claims[key], e)
		}
	}
	for _, all := range claims {
		// The instance that a resource resembles most has it, so that two which want it equally do not both give way.
		slices.SortStableFunc(all, func(a, b *entry) int {
			return cmp.Compare(b.total()+scoreOfRival*b.rivalry, a.total()+scoreOfRival*a.rivalry)
		})
		taken := 0.0
		for _, e := range all {
			e.rivalry, taken = taken, min(taken+e.belief, 1)
		}
	}
}

// key is the same for the entries of different instances with one resource, whether or not each has read it.
func (e *entry) key() string {
	if e.Listed != nil {
		return e.Listed.Name
	}
	return e.Resource.ID
}
