package match

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the rules for proofs, which need no other instance, and the vetoes for what they find.

// lookups is what the rules of the stage Lookups share.
type lookups struct {
	// found are the instances that this call has found. takenBefore has the resources that were claimed before it.
	found       []*node
	takenBefore map[Key]bool
	// finders has the instances among found by their resources, and rejected the instances by their RejectedNames.
	finders  map[Key][]*node
	rejected map[string][]*node
}

func (n *node) needsLookup() bool {
	return n.canBeLookedUp() && n.Stored == nil && n.Match == nil && n.Problem == nil
}

func (s *solver) lookUp(n *node, kind Kind) *Answer {
	return s.ask(n, Need{Question: Question{Kind: kind, Address: n.Address}})
}

// takeProved gives an instance the result of a lookup, if that has found it by a method.
func (s *solver) takeProved(n *node, answer *Answer, method Method) {
	if answer == nil || answer.Match == nil || answer.Match.Method != method {
		return
	}
	m := *answer.Match
	m.Rules = s.rulesFor(n)
	n.Match, n.isChanged, s.isIndexed = &m, true, false
}

// takeImported takes the resource that an import block of the configuration names.
func takeImported(s *solver) {
	for _, n := range s.where(func(n *node) bool { return n.needsLookup() && n.HasImport }) {
		if answer := s.lookUp(n, AskImported); answer != nil && answer.Problem != nil {
			s.leaveOut(n, answer.Problem)
		} else {
			s.takeProved(n, answer, ByImport)
		}
	}
}

// takeTagged takes the resource whose ownership tags name the instance.
func takeTagged(s *solver) {
	for _, n := range s.where((*node).needsLookup) {
		s.takeProved(n, s.lookUp(n, AskLookup), ByTag)
	}
}

// takeUnique takes the resource with arguments that only one resource can have, such as the name of a bucket.
func takeUnique(s *solver) {
	for _, n := range s.where((*node).needsLookup) {
		s.takeProved(n, s.lookUp(n, AskLookup), ByArguments)
	}
}

// recordFailedLookups keeps why a lookup has found nothing. The instance is absent if nothing has its unique arguments, and
// open if it has no such arguments.
func recordFailedLookups(s *solver) {
	for _, n := range s.where((*node).needsLookup) {
		if answer := s.lookUp(n, AskLookup); answer != nil {
			s.leaveOut(n, answer.Problem)
		}
	}
}

// checkLookups puts the results of this stage through each veto in turn. An objection without a problem is only a remark.
func checkLookups(s *solver) {
	s.lookups.takenBefore = s.claimed
	for r := range s.vetoes(ofLookup) {
		s.lookups.found = s.where(func(n *node) bool { return n.isChanged && n.Match != nil })
		if s.lacksFacts() || len(s.lookups.found) == 0 {
			return
		}
		s.index()
		s.lookups.finders = map[Key][]*node{}
		for _, n := range s.lookups.found {
			s.lookups.finders[n.Match.Resource.Key] = append(s.lookups.finders[n.Match.Resource.Key], n)
		}
		for _, n := range s.lookups.found {
			switch o := s.consult(r, claim{node: n, fit: fit{resource: n.Match.Resource}}); {
			case o == nil:
			case o.problem == nil:
				n.Match.Evidence, n.Match.Rules = n.Match.Evidence+" "+o.text, append(n.Match.Rules, r.name)
			default:
				s.reject(n, o)
			}
		}
	}
}

// reject leaves out an instance that a lookup has found. The report shows the objection's candidate, if it has one.
func (s *solver) reject(n *node, o *objection) {
	m, p := n.Match, *o.problem
	s.leaveOut(n, &p)
	if n.ProblemRules = slices.Concat(m.Rules[:1], s.vetoed[n]); len(o.candidates) == 0 {
		return
	}
	c := o.candidates[0]
	c.IsOfWorkspace = p.Workspace != nil
	if p.Holder != nil {
		c.Owner, c.Holder, p.Reason = p.Reason, p.Holder, "The resource that it names, "+c.ID()+", has another owner. "+p.Reason
	} else if statusOf(&p) == StatusAbsent {
		c.Owner, p.Reason = p.Reason, "The resource that it names, "+c.ID()+", is excluded. "+p.Reason
	}
	n.Rejected, n.RejectedNames = new(s.describe(n, c)), tfvalue.Distinct(slices.Concat(n.RejectedNames, m.Resource.Names))
	if s.lookups.rejected != nil {
		s.lookups.addRejected(n)
	}
}

func (l lookups) addRejected(n *node) {
	for _, name := range n.RejectedNames {
		l.rejected[name] = append(l.rejected[name], n)
	}
}

// exclude returns the objection that rejects a claim, shows its resource, and rejects the parts of that resource too.
func (c claim) exclude(p *problem.Problem) *objection {
	return &objection{problem: p, candidates: []Candidate{{Resource: c.resource}}}
}

// leaveOpen returns the objection that leaves an instance to the weaker rules.
func (c claim) leaveOpen() *objection {
	return objectWith(problem.Open(c.Type, c.Known.UnknownAttributes()))
}

// hasOtherOwner applies the vetoes of owners.go. An import block overrules them.
func hasOtherOwner(s *solver, c claim) *objection {
	if c.Match.Method == ByTag {
		return nil
	}
	switch p := s.otherOwner(c.node, c.resource); {
	case p == nil, c.Match.Method == ByImport && canBeTaken(p):
		s.noteHolders(c.node)
		c.Match.Rules = append(c.Match.Rules, s.vetoed[c.node]...)
		return nil
	case c.Match.Method == ByImport:
		s.noteHolders(c.node)
		return &objection{text: p.Reason}
	default:
		return c.exclude(p)
	}
}

// alreadyTaken rejects a resource that the state has under another address, or that another instance's import block names.
func alreadyTaken(s *solver, c claim) *objection {
	isImported := func(n *node) bool { return n.Match != nil && n.Match.Method == ByImport }
	isTaken := s.lookups.takenBefore[c.resource.Key] || slices.ContainsFunc(s.lookups.finders[c.resource.Key], isImported)
	if c.Match.Method == ByTag || c.Match.IsShareable || c.Match.IsAnswer || !isTaken {
		return nil
	}
	return c.exclude(problem.ManagedOtherwise("Another instance of this configuration has it."))
}

// placeInSharedParent is for a resource that only occupies an instance's place, such as a range in a VPC. Another team may have
// taken that place, unless the resource refers to an identified one and has no conflicts.
func placeInSharedParent(s *solver, c claim) *objection {
	if c.Match.IsUniqueWithoutName && (!s.refersToIdentified(c.node, c.resource) || len(s.conflicts(c.node, c.resource)) > 0) {
		return c.leaveOpen()
	}
	return nil
}

// childInSharedParent is for an untaggable resource without a name, such as a route in a shared table. It must refer to an
// identified resource, or have exactly the configured values.
func childInSharedParent(s *solver, c claim) *objection {
	if c.Match.Method != ByArguments || c.Match.IsUniqueWithoutName || !c.isNamelessChild() || s.refersToIdentified(c.node, c.resource) {
		return nil
	}
	if c.isWaiting() {
		return c.leaveOpen()
	}
	answer := s.compare(c.node, c.resource)
	if answer == nil {
		return nil
	} else if answer.Problem != nil { // the search for a fit reports the failure
		return c.leaveOpen()
	}
	if differences := c.differences(fit{c.resource, answer.Comparison}); len(differences) > 0 {
		return c.exclude(mayBeAnothers("The resource in its place differs from the configuration in " + problem.Enumerate(differences) +
			", and refers to nothing that is identified."))
	}
	return nil
}

func mayBeAnothers(reason string) *problem.Problem {
	return problem.LeftOut(problem.Ambiguous, reason+" So it may be another deployment's.", problem.MayDuplicate)
}

// isNamelessChild reports whether an instance is untaggable, and has no name but its parent's.
func (i *Instance) isNamelessChild() bool {
	if i.isTaggable() || i.IsNamed {
		return false
	}
	ofParent := awstypes.Placeholders(awstypes.Of(i.Type).ParentID)
	for name := range ScalarsOf(i.Known) {
		if (i.hasRole(name, awstypes.RoleUniqueName) || i.hasRole(name, awstypes.RoleChildName)) && !slices.Contains(ofParent, name) {
			return false
		}
	}
	return true
}

// otherEnvironmentTag remarks on the tags that have other values on a resource with the instance's name. If one of them names
// another deployment, the configuration probably has a name that the two cannot share, and the user decides. The user also decides
// if the name has followed from a proposal, because any tag may then be the sign of another deployment.
func otherEnvironmentTag(s *solver, c claim) *objection {
	if c.Match.Method != ByArguments {
		return nil
	}
	names := slices.DeleteFunc(c.contrast(c.resource).Relabeled, func(name string) bool { return !isTag(name) })
	if len(names) == 0 {
		return nil
	}
	text := "It has another value in " + problem.Enumerate(names) + " than the configuration."
	mayBeSecret := func(name string) bool { return awstypes.IsSecretKey(c.Type, strings.TrimPrefix(name, tagPrefix)) }
	if !slices.ContainsFunc(names, mayBeSecret) {
		shown := s.describeValues(c.node, c.resource.Scalars(), names)
		text = "It has " + problem.Enumerate(shown[:min(len(shown), len(names))]) + ", unlike the configuration."
	}
	if !s.restsOnNoProposal() || slices.ContainsFunc(names, environmentTag.MatchString) {
		return c.exclude(mayBeAnothers(text))
	}
	return &objection{text: text}
}

// partOfRejected rejects a resource without tags of its own that names a rejected one. A configured name is known although its
// resource is not in the state.
func partOfRejected(s *solver, c claim) *objection {
	if s.lookups.rejected == nil {
		s.lookups.rejected = map[string][]*node{}
		for _, n := range s.nodes {
			s.lookups.addRejected(n)
		}
	}
	if len(s.lookups.rejected) == 0 || c.Match.Method != ByArguments || c.isTaggable() && !awstypes.Of(c.Type).S3Object {
		return nil
	}
	for _, argument := range slices.Sorted(maps.Keys(c.Sources)) {
		for _, parent := range s.lookups.rejected[c.Known.GetString(argument)] {
			if c.mayUse(argument, parent.Instance) && !parent.hasResource() {
				return c.exclude(partOfLeftOut(parent))
			}
		}
	}
	return nil
}

// foundTwice rejects a resource that several instances have found, except for an instance that its tags name.
func foundTwice(s *solver, c claim) *objection {
	isRival := func(n *node) bool { return n != c.node && (n.Match == nil || !n.Match.IsShareable) }
	if c.Match.IsShareable || c.Match.HasOwnAddress || !slices.ContainsFunc(s.lookups.finders[c.resource.Key], isRival) {
		return nil
	}
	finders := s.lookups.finders[c.resource.Key]
	return objectWith(problem.Undecidable(c.Type, "The same resource also fits "+finders[slices.IndexFunc(finders, isRival)].Address+"."))
}
