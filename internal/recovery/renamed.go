package recovery

import (
	"context"
	"maps"
	"os"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file pairs the entries that no block declares with the instances that the prior state lacks. The next plans have such an entry
// at its new address, so that the instances which refer to it can be paired in turn.

// unpaired are the entries and the instances of one type that may still be paired.
type unpaired struct {
	entries   []*undeclared
	instances []*lacking
}

// unpairedByType leaves out the entries that a removed block names, and the types that have only one side.
func (r *run) unpairedByType() []unpaired {
	byType, stored := map[string]*unpaired{}, map[string]tfstate.RawObject(nil)
	for _, p := range r.graph.Last.Instances {
		if !p.Removed || p.Forgotten || r.graph.Tree.Mentions(p.Address) && r.graph.References.Resource(p.Address) == nil {
			continue
		}
		if stored == nil {
			stored = r.priorObjects()
		}
		if o, isStored := stored[p.Address.String()]; isStored {
			if byType[p.Address.Type] == nil {
				byType[p.Address.Type] = &unpaired{}
			}
			byType[p.Address.Type].entries = append(byType[p.Address.Type].entries, newUndeclared(o, p.Request))
		}
	}
	for _, i := range r.graph.Planned {
		_, isGone := r.graph.Gone[i.Name]
		if all := byType[i.Address.Type]; all != nil && !i.IsKept() && !isGone && i.Resource != nil && (i.Request == nil || i.HasKnownProvider()) {
			all.instances = append(all.instances, newLacking(i))
		}
	}
	var out []unpaired
	for _, name := range slices.Sorted(maps.Keys(byType)) {
		if len(byType[name].instances) > 0 {
			out = append(out, *byType[name])
		}
	}
	return out
}

// pairBy moves each entry to the instance that is its best and only choice by a score, if that choice is mutual and confirmed. It
// reports whether it has moved any. A negative score rules a pair out.
func (r *run) pairBy(isExact bool, score func(*undeclared, *lacking) int, confirm func(*undeclared, *lacking) bool) bool {
	renames := map[*graph.Instance]graph.Rename{}
	for _, all := range r.unpairedByType() {
		var from, to []markers.Address
		for _, u := range all.entries {
			from = append(from, u.Address)
		}
		for _, l := range all.instances {
			to = append(to, l.Address)
		}
		for x, y := range configuration.Pair(from, to, func(x, y int) int { return score(all.entries[x], all.instances[y]) }) {
			if u, l := all.entries[x], all.instances[y]; confirm == nil || confirm(u, l) {
				renames[l.Instance] = graph.Rename{From: u.Address, IsExact: isExact}
			}
		}
	}
	r.graph.SetRenamed(renames)
	return len(renames) > 0
}

// pairExactly pairs by the values in the state alone: an entry has the unique name of an instance, or all its configured values.
func (r *run) pairExactly() bool {
	return r.pairBy(true, func(u *undeclared, l *lacking) int {
		switch {
		case l.isNamedByUser(), l.Found() != nil, l.excludes(u):
			return -1
		case l.name != "" && l.name == u.name:
			return 1
		}
		if c := l.compare(u); c.differing+c.unknown == 0 && (c.equal > 0 || l.Address.Name == u.Address.Name) {
			return 0
		}
		return -1
	}, nil)
}

// pairSettled pairs what the search has left. An entry has the resource that was found or named for an instance. Or else nothing was
// found, and the entry differs only in what a plan changes in place.
func (r *run) pairSettled(ctx context.Context) bool {
	return r.pairBy(true, func(u *undeclared, l *lacking) int {
		if l.hasLedTo(u) {
			return 0
		}
		return -1
	}, nil) || r.pairBy(false, func(u *undeclared, l *lacking) int {
		if !l.IsInAWS() || u.request == nil || !l.mayStillBe(u) {
			return -1
		}
		// Another label is how another resource looks, unless the block has kept its name.
		c, relabeled := l.compare(u), l.contrast(u).Relabeled
		if c.equal == 0 || len(relabeled) > 0 && l.Address.Name != u.Address.Name {
			return -1
		}
		return c.equal
	}, func(u *undeclared, l *lacking) bool { return source.WouldKeep(ctx, l.Instance, u.request.Decode()) })
}

func (l *lacking) isNamedByUser() bool { return l.Imported || l.Answer != nil && !l.Answer.IsNew() }

// hasLedTo reports whether a lookup, an import block or an answer has led to the resource of an entry.
func (l *lacking) hasLedTo(u *undeclared) bool {
	if !l.IsInAWS() {
		return false
	}
	key, rejected := match.KeyOf(u.Address.Type, u.value), l.Decision().Rejected
	switch {
	case l.Found() != nil:
		return key == match.KeyOf(u.Address.Type, l.Found().State)
	case l.isNamedByUser() && l.Answer != nil:
		return slices.ContainsFunc(discovery.Identifiers(u.Address.Type, u.value), func(id string) bool { return id == l.Answer.ID || id == l.Answer.ImportID })
	}
	return rejected != nil && rejected.Resource != nil && key == rejected.Resource.Key
}

// mayStillBe reports whether the search has left an instance without a resource and a proposal, and nothing rules an entry out.
func (l *lacking) mayStillBe(u *undeclared) bool {
	if l.Request == nil {
		return l.Fields() == nil
	}
	status, _ := l.Decision().Status(l.Request.Config)
	return l.Found() == nil && l.Answer == nil && !l.Imported && status != match.StatusProposed && !l.excludes(u) && len(l.contrast(u).Other) == 0
}

// warnAboutUnpaired names the entries and the instances of each type among which a pair may be, although nothing shows which.
func (r *run) warnAboutUnpaired(b *report.Builder) {
	if r.Matching == nil {
		return
	}
	for _, all := range r.unpairedByType() {
		var from, to []string
		for _, u := range all.entries {
			for _, l := range all.instances {
				if len(to) < maxHinted && l.mayStillBe(u) {
					from, to = append(from, u.String()), append(to, l.Name)
				}
			}
		}
		if len(from) > 0 {
			b.WarnAs("Blocks may have been renamed", "No block declares these instances of the state, so a plan would delete their resources: %s. "+
				"The state lacks these instances of the same type: %s. Their values do not show whether any of them are the same. If a block was "+
				"renamed, add a moved block from the old address to the new one, and %s", problem.List(from), problem.List(to), problem.Again)
		}
	}
}

// maxHinted limits the possible pairs that a warning is made from.
const maxHinted = 10000

// movedBlocks returns the blocks that take the entries of renamed blocks to their instances, in a state that is about to be stored.
func (r *run) movedBlocks(stored *tfstate.File) []configuration.ProposedMove {
	pairs, destroyed, state := map[string]markers.Address{}, map[string]bool{}, &tfstate.State{}
	for name, rename := range r.graph.Renamed {
		if i := r.graph.ByName[name]; i != nil && i.IsKept() {
			pairs[rename.From.String()] = i.Address
		}
	}
	if len(pairs) == 0 {
		return nil
	}
	for _, p := range r.graph.Last.Instances {
		destroyed[p.Address.String()] = p.Removed
	}
	for _, o := range stored.Objects {
		state.Objects = append(state.Objects, o.Object)
	}
	values, _ := configuration.ReadValues(r.graph.Tree, os.Environ(), r.CLI.Variables) // the plans have accepted them
	return configuration.Evaluate(r.graph.Tree, configuration.Options{Values: values}).MovesFor(state, pairs, destroyed)
}
