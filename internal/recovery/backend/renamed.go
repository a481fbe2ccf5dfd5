package backend

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file judges a state again once an import has shown which of its blocks were renamed. After a move into a module, the addresses
// alone make the state look like another configuration's.

// mayBeRenamed reports whether the state would count as this configuration's if each undeclared block had become a declared one of its type.
func (e evidence) mayBeRenamed(tree *configuration.Tree, state *tfstate.State) bool {
	isDeclared, possible := map[string]bool{}, map[string]bool{}
	tree.Root.Walk(func(m *configuration.Module) {
		for _, r := range m.Resources {
			isDeclared[r.Type] = isDeclared[r.Type] || r.Mode == addrs.Managed
		}
	})
	for _, o := range tree.Moved(state).Objects {
		if o.Mode == addrs.Managed && isDeclared[o.Address.Type] {
			possible[o.String()] = true
		}
	}
	return len(e.otherEstates) == 0 && len(e.undeclared) > 0 && e.isMostlyDeclaredWith(possible)
}

// isMostlyDeclaredWith reports whether at least half of the blocks are declared, counting those with an instance that has moved.
func (e evidence) isMostlyDeclaredWith(isMoved map[string]bool) bool {
	renamed := 0
	for block := range e.undeclared {
		if slices.ContainsFunc(e.instances[block], func(address string) bool { return isMoved[address] }) {
			renamed++
		}
	}
	return len(e.declared)+renamed >= len(e.undeclared)-renamed
}

// OnTrial returns the stored state if it seems to be another configuration's only by addresses that renamed blocks could explain.
func (s *Stored) OnTrial() []byte { return s.onTrial }

// NoteRenames updates the findings and Remaining. isExact has the old address of each instance whose block was renamed, and is true if the
// values leave no doubt. Only those count for a state on trial, because another team's VPC may have the same range. The result is false if
// the state is on trial, and still seems to be another configuration's.
func (s *Stored) NoteRenames(isExact map[string]bool) (isKept bool) {
	e := s.evidence
	if s.onTrial == nil && len(e.doubtful) == 0 {
		return true
	}
	s.Findings = slices.DeleteFunc(s.Findings, func(f Finding) bool { return f.Kind == Undeclared || f.Kind == Unrelated })
	if s.onTrial != nil && !e.isMostlyDeclaredWith(isExact) {
		s.Remaining = nil
		s.addUnrelated("no block declares " + some(slices.Collect(maps.Keys(e.undeclared))))
		return false
	}
	isLeft := func(address string) bool {
		_, isRenamed := isExact[address]
		return !isRenamed
	}
	s.keep(s.pulled, slices.DeleteFunc(slices.Clone(e.doubtful), func(block string) bool { return !slices.ContainsFunc(e.instances[block], isLeft) }))
	return true
}
