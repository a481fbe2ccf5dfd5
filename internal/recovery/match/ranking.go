package match

import (
	"cmp"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file ranks the resources that each remaining instance may be: by their values, and by whether the candidates of related
// instances refer to each other. A clear winner can be wrong, so the result is a question, and never a match.

const (
	// scoreOfReferenced is for a resource that an identified one has in the instance's place, or that is in the instance's way.
	scoreOfReferenced = 8.0
	// scoreOfNeighbor is for each related instance whose resource surely agrees, and scoreOfRival is subtracted if another
	// instance surely has the resource. scoreOfNone is that of the instance being new.
	scoreOfNeighbor = 3.0
	scoreOfRival    = 3.0
	scoreOfNone     = 1.0
	// passes is how far a score travels along the references.
	passes = 4
	// maxKept limits the candidates of an instance after each step, and maxReadUnseen is the size up to which a whole listing is read.
	maxKept       = 12
	maxReadUnseen = 8
)

// ranking is what the rules of the stage Report share.
type ranking struct {
	all    []*field
	byNode map[*node]*field
	// from has the edges by the referring instance, and to by the other.
	from, to map[*node][]edge
	// inProposed has the results of isProposedOrInside.
	inProposed map[*node]bool
	// wordCounts has how many blocks have a word in their names. The name of the project is in most, and tells little.
	wordCounts map[string]int
}

// field is an instance with the resources that it may be.
type field struct {
	*profile
	// listing is empty if there is none. failure says why, or why a listed resource could not be read.
	listing *Listing
	index   *valueIndex
	failure *problem.Problem
	entries []*entry
	// byListed has the entries that have been added since the last step, because thousands of subnets may add one VPC.
	byListed map[*Listed]*entry
	// isRead is set once the best entries have been read, and isJudged once the instance has its status.
	isRead, isJudged bool
}

// entry is a candidate with its scores.
type entry struct {
	Candidate
	resemblance
	// proofs are sentences about what points to the resource, whatever its values are.
	proofs []string
	// support is the score from related instances, and agreeing are those whose best candidate agrees.
	support  float64
	agreeing []string
	// rivalry is how sure another instance is of the resource, and belief how sure this one is. Both are between 0 and 1.
	rivalry, belief float64
}

func (e *entry) total() float64 {
	return e.score + scoreOfReferenced*float64(min(len(e.proofs), 1)) + e.support - scoreOfRival*e.rivalry
}

// isRanked reports whether a search for similar resources can add to what is known about an instance.
func (s *solver) isRanked(n *node) bool {
	v := n.CurrentVerdict(n.Config)
	return s.isUnfound(n) && !n.Imported && (v == nil || v.Problem == nil || v.Problem.Cause == problem.Dependency)
}

// listSimilar gives each remaining instance the candidates that a person would look at, without reading any listed one.
func listSimilar(s *solver) {
	r := &s.ranking
	*r = ranking{
		byNode: map[*node]*field{}, from: map[*node][]edge{}, to: map[*node][]edge{}, inProposed: map[*node]bool{}, wordCounts: map[string]int{},
	}
	for _, n := range s.where(func(n *node) bool { return n.Ranking != nil }) {
		n.Ranking, n.Shown, n.NotShown, n.isChanged = nil, nil, 0, true
	}
	for _, e := range s.edges() {
		r.from[e.from], r.to[e.to] = append(r.from[e.from], e), append(r.to[e.to], e)
	}
	all := s.where(s.isRanked)
	if len(all) > 0 {
		s.countWords()
	}
	for _, n := range all {
		f := &field{profile: newProfile(n), listing: &Listing{}, byListed: map[*Listed]*entry{}}
		r.all, r.byNode[n] = append(r.all, f), f
		if !s.isProposedOrInside(n) {
			listing, failure := s.similarTo(n)
			f.listing, f.failure = cmp.Or(listing, f.listing), failure
		}
		f.index = f.listing.valueIndex(n.Instance)
		s.addKnown(f)
	}
	if s.lacksFacts() {
		return
	}
	for _, f := range r.all {
		for _, listed := range f.index.closeTo(f.profile, func(l *Listed) bool { return !s.isTaken(f.node, l) }) {
			s.addListed(f, listed)
		}
		f.keepBest()
	}
	for _, f := range r.all {
		s.addReferents(f)
	}
	s.passScores()
}

// isProposedOrInside reports whether an instance has a proposal, or is inside one that has. A listing would not change the question.
func (s *solver) isProposedOrInside(n *node) bool {
	is, isKnown := s.ranking.inProposed[n]
	if !isKnown {
		s.ranking.inProposed[n] = false // in case of a cycle
		is = n.status() == StatusProposed ||
			slices.ContainsFunc(s.ranking.from[n], func(e edge) bool { return e.isContainment() && s.isProposedOrInside(e.to) })
		s.ranking.inProposed[n] = is
	}
	return is
}

func (s *solver) countWords() {
	seen := map[[2]string]bool{}
	for _, n := range s.where((*node).isAWS) {
		for _, one := range slices.Concat(n.nameWords(n.Configured())...) {
			if key := [2]string{n.Block, one}; !seen[key] {
				seen[key] = true
				s.ranking.wordCounts[one]++
			}
		}
	}
}

// add returns the entry of a candidate, which may have been reached in another way before.
func (s *solver) add(f *field, c Candidate) *entry {
	if e := f.byListed[c.Listed]; e != nil {
		return e
	}
	at := slices.IndexFunc(f.entries[:min(len(f.entries), maxLookedAt)], func(e *entry) bool { return e.isSame(c) })
	if at < 0 {
		at, f.entries = len(f.entries), append(f.entries, &entry{Candidate: c, resemblance: s.resemble(f.profile, c, f.index)})
	}
	e := f.entries[at]
	if e.Listed = cmp.Or(c.Listed, e.Listed); c.Listed != nil {
		f.byListed[c.Listed] = e
	}
	return e
}

func (s *solver) addListed(f *field, l *Listed) {
	if e := s.add(f, Candidate{Listed: l, Resource: l.Resource, IsConfidential: f.listing.IsConfidential}); l.Obstacle != "" {
		e.proofs = tfvalue.Distinct(append(e.proofs, l.Obstacle))
	}
}

// addKnown adds the resources that fit, and those that identified resources have in the instance's place.
func (s *solver) addKnown(f *field) {
	addProved := func(r *Resource, proof string) {
		if !s.claimed[r.Key] {
			e := s.add(f, Candidate{Resource: r})
			e.proofs = tfvalue.Distinct(append(e.proofs, proof))
		}
	}
	if v := f.CurrentVerdict(f.Config); v != nil && v.Status == StatusProposed {
		addProved(v.Candidates[0].Resource, v.Reason)
		return
	}
	references, _ := s.referencesTo(f.node) // the listing reports the same failure
	for _, l := range references {
		for _, r := range l.resources {
			addProved(r, "The "+l.argument+" of "+l.referrer.Address+" refers to it.")
		}
	}
	for _, e := range s.ranking.to[f.node] {
		for _, r := range s.referencedBy(e) {
			addProved(r, "The "+e.argument+" of "+e.from.Address+" refers to it.")
		}
	}
	if f.Verdict == nil {
		return
	}
	for _, c := range f.Verdict.Referenced {
		if c.Resource != nil && !slices.ContainsFunc(f.entries, func(e *entry) bool { return e.isSame(c) }) {
			addProved(c.Resource, "A related resource points to it.")
		}
	}
	for _, c := range f.Verdict.Candidates {
		if c.Resource != nil && !s.claimed[c.Resource.Key] {
			s.add(f, c)
		}
	}
}

// addReferents gives the instances that another refers to the resources that its candidates refer to. A VPC is then found by the
// ranges of its subnets.
func (s *solver) addReferents(f *field) {
	for _, link := range s.ranking.from[f.node] {
		other := s.ranking.byNode[link.to]
		for _, e := range f.entries {
			if other == nil || len(e.reasons) == 0 {
				continue
			}
			for _, text := range e.textsAt(link.argument) {
				for _, listed := range other.index.find(identityKey, text) {
					if !s.isTaken(other.node, listed) {
						s.addListed(other, listed)
					}
				}
			}
		}
	}
}

// textsAt returns the values that a candidate is known to have in an argument.
func (c Candidate) textsAt(argument string) (out []string) {
	var raw []byte
	if c.Resource != nil {
		raw = c.Resource.State[argument]
	} else {
		raw = c.Listed.Values[argument]
	}
	leaves := tfvalue.LeavesOf(raw)
	for _, path := range slices.Sorted(maps.Keys(leaves)) {
		out = append(out, leaves[path]...)
	}
	return out
}

func (f *field) keepBest() {
	slices.SortStableFunc(f.entries, func(a, b *entry) int { return cmp.Compare(b.total(), a.total()) })
	f.entries = f.entries[:min(len(f.entries), maxKept)]
	clear(f.byListed)
}

// rank reads the best candidates, and gives each instance its status. An instance inside another comes after that other, and
// costs no read while it waits for an answer.
func rank(s *solver) {
	for {
		var next []*field
		for _, f := range s.ranking.all {
			if !f.isJudged && !slices.ContainsFunc(s.ranking.from[f.node], s.isUnjudgedContainer) {
				next = append(next, f)
			}
		}
		if len(next) == 0 {
			return
		}
		for _, f := range next {
			if s.awaitedContainer(f.node) == nil && !s.isInAbsent(f.node) && f.status() != StatusProposed {
				s.readBest(f)
			}
		}
		if s.lacksFacts() {
			return
		}
		if slices.ContainsFunc(next, func(f *field) bool { return f.isRead }) {
			s.passScores()
		}
		for _, f := range next {
			s.judgeField(f)
			f.isJudged = true
		}
		if s.lacksFacts() {
			return
		}
	}
}

func (s *solver) isUnjudgedContainer(e edge) bool {
	other := s.ranking.byNode[e.to]
	return e.isContainment() && other != nil && !other.isJudged
}

// readBest reads the entries that may turn out plausible, and scores them again. A resource that cannot be read stays as it is listed.
func (s *solver) readBest(f *field) {
	all, isSmall := f.entries, len(f.entries) <= maxReadUnseen
	f.entries, f.isRead = nil, true
	clear(f.byListed)
	for at, e := range all {
		isPromising := at < maxShown && (e.score > 0 || len(e.proofs)+len(e.agreeing) > 0)
		if e.Resource == nil && !e.IsConfidential && (isPromising || isSmall) {
			answer := s.read(f.node, e.Listed)
			if answer == nil || answer.Problem == nil && answer.Resource == nil {
				continue
			}
			if e.Resource = answer.Resource; answer.Problem != nil && answer.Problem.ReadFailed {
				f.failure = cmp.Or(f.failure, answer.Problem)
			}
		}
		if e.Resource == nil || !s.claimed[e.Resource.Key] {
			kept := s.add(f, e.Candidate)
			kept.proofs = tfvalue.Distinct(append(kept.proofs, e.proofs...))
		}
	}
}
