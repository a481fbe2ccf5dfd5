package match

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the rules for holders, which are live stacks and other estates. One answer releases all resources of a holder.

// held returns a problem for each holder of a resource.
func (o Owners) held() []*problem.Problem {
	return slices.DeleteFunc([]*problem.Problem{o.Estate, o.Stack}, func(p *problem.Problem) bool { return holderOf(p) == nil })
}

func holderOf(p *problem.Problem) *problem.Holder {
	if p == nil {
		return nil
	}
	return p.Holder
}

// notReleased rejects the resource of a holder, unless a veto overrules the holder.
func notReleased(s *solver, c claim) *objection {
	for _, p := range s.owners(c.node, c.resource).held() {
		if c.holder = p.Holder; s.veto(ofHolder, c) == nil {
			return objectWith(p)
		}
	}
	return nil
}

// release overrules a holder if an import block or the prior state has one of its resources.
func release(s *solver, c claim) *objection { return objectIf(s.releasedBy(c.holder) != nil) }

// releasedBy returns the first instance that has taken a resource over from a holder, or nil. Finding that out costs calls for the
// whole prior state, so it waits until a holder is met. A resource releases nothing if it has the holder's tags only through its
// parent or through what launched it, or if the user says that another state still has it.
func (s *solver) releasedBy(h *problem.Holder) *node {
	if s.releasers == nil {
		s.releasers = map[string]*node{}
		for _, n := range s.where(func(n *node) bool { return n.Stored != nil || n.Match != nil && n.Match.Method == ByImport }) {
			if !n.isTaggable() {
				continue
			}
			o := s.owners(n, n.live())
			for _, p := range o.held() {
				if !p.Holder.IsOfParent && o.State == "" && o.Workspace == nil {
					s.releasers[p.Holder.ID] = cmp.Or(s.releasers[p.Holder.ID], n)
				}
			}
		}
	}
	return s.releasers[h.ID]
}

// reopenReleased looks the instances up again that a holder has kept out before a plan could read the releasing import block.
func reopenReleased(s *solver) {
	for _, n := range s.where(func(n *node) bool { return holderOf(n.Problem) != nil && s.releasedBy(n.Problem.Holder) != nil }) {
		n.Decision = Decision{History: n.History}
		n.RejectedNames = nil
	}
}

// noteHolders adds to a match who has had its resource so far.
func (s *solver) noteHolders(n *node) {
	if s.policy.Command != Import || n.Match.Method == ByTag {
		return
	}
	o := s.owners(n, n.Match.Resource)
	sentences := []string{n.Match.Evidence, o.Former}
	for _, p := range o.held() {
		by := s.releasedBy(p.Holder)
		n.Match.Holders, sentences = append(n.Match.Holders, *p.Holder), append(sentences, p.Reason)
		if by != nil && by != n && n.Match.Method != ByImport {
			sentences = append(sentences, "It is released, because "+by.Address+" has another resource of that owner.")
		}
	}
	if p := o.Workspace; p != nil {
		n.Match.Holders, sentences = append(n.Match.Holders, *p.Workspace), append(sentences, p.Reason)
	}
	n.Match.Evidence = strings.Join(slices.DeleteFunc(sentences, func(text string) bool { return text == "" }), " ")
}

// partOfLeftOut returns the problem of a resource whose parent a veto has rejected. It waits if the parent does.
func partOfLeftOut(parent *node) *problem.Problem {
	reason := "It is a part of the resource that " + parent.Address + " names, which is left out."
	if h := holderOf(parent.Problem); h != nil {
		ofParent := *h
		ofParent.IsOfParent = true
		return problem.HeldBy(ofParent, reason)
	}
	if statusOf(parent.Problem) != StatusAbsent {
		return problem.LeftOut(problem.Dependency, reason, problem.MayDuplicate)
	}
	return problem.ManagedOtherwise(reason)
}
