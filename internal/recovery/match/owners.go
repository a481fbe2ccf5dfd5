package match

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the vetoes for resources that something else manages. All other evidence says only which resource is meant.

// owners returns what is known about the managers of a resource. It is empty while that fact is missing.
func (s *solver) owners(n *node, r *Resource) Owners {
	if answer := s.ask(n, Need{Question: Question{Kind: AskOwners, Address: n.Address}, About: r}); answer != nil {
		return *answer.Owners
	}
	return Owners{}
}

// otherOwner returns why an instance must not get a resource, or nil. The cause is Unreadable if the owner is not known.
func (s *solver) otherOwner(n *node, r *Resource) *problem.Problem {
	if o := s.veto(ofOwner, claim{node: n, fit: fit{resource: r}}); o != nil {
		return o.problem
	}
	return nil
}

func objectWith(p *problem.Problem) *objection {
	if p == nil {
		return nil
	}
	return &objection{problem: p}
}

func managedOtherwise(condition bool, reason ...string) *objection {
	if !condition {
		return nil
	}
	return objectWith(problem.ManagedOtherwise(strings.Join(reason, "")))
}

// otherEstate rejects a resource whose ownership tags name another estate, or the location of another state. If that owner
// can release the resource, notReleased decides instead.
func otherEstate(s *solver, c claim) *objection {
	if p := s.owners(c.node, c.resource).Estate; holderOf(p) == nil {
		return objectWith(p)
	}
	return nil
}

// otherState rejects a resource that is in a state given with -exclude-state.
func otherState(s *solver, c claim) *objection {
	sentence := s.owners(c.node, c.resource).State
	return managedOtherwise(sentence != "", sentence)
}

// otherWorkspace rejects a resource that another workspace of the backend has. An answer overrules it, as an import block does.
func otherWorkspace(s *solver, c claim) *objection {
	return objectWith(s.owners(c.node, c.resource).Workspace)
}

// canBeTaken reports whether the user may choose a resource in spite of its other owner.
func canBeTaken(p *problem.Problem) bool { return p.Holder != nil || p.Workspace != nil }

// otherTool rejects a resource with the tags of a service or a controller, such as Auto Scaling. Package tagrules has those tags.
func otherTool(s *solver, c claim) *objection {
	tool := s.owners(c.node, c.resource).Tool
	return managedOtherwise(tool != "", "It is managed by ", tool, ".")
}

// managedByAWS rejects a resource that users cannot manage, such as a service-linked role.
func managedByAWS(s *solver, c claim) *objection {
	return managedOtherwise(s.owners(c.node, c.resource).ByAWS, "AWS manages it.")
}

// unreadableTags rejects a resource whose manager is not known.
func unreadableTags(s *solver, c claim) *objection {
	return objectWith(s.owners(c.node, c.resource).Unreadable)
}

// otherAddress rejects a resource whose ownership tags name another instance of this estate.
func otherAddress(s *solver, c claim) *objection {
	address := s.owners(c.node, c.resource).TaggedAs
	return managedOtherwise(address != "" && !s.policy.IgnoresTags,
		"It is tagged as ", address, ". If that block was renamed, add a moved block.")
}
