package engine

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file lets each instance find its few candidates in an index without a pass over all resources. A term only
// narrows a search: the caller still checks the results.

// term is a property of a resource that the index can search for.
type term struct {
	by            property
	estate, value string
	slot          uint64
}

type property int

const (
	byNothing    property = iota // every resource
	byParent                     // an untaggable resource, by the first part of its key
	byUnreadTags                 // listed without its tags
	byNoOwner                    // without ownership tags
	byOrigin                     // without ownership tags, by the half of its token that identifies the instance
	byMalformed                  // by estate, which is "" if that tag is malformed too
	byAddress                    // by estate and escaped address
	byMember                     // a count member, by estate and blockName
	byBlock                      // a count member with a slot, by estate and blockName
	bySlot                       // the same, and by slot
	byDisplaced                  // as byBlock, if the slot is not its index
)

// terms returns the terms of a resource and its parsed ownership tags.
func (k *kind) terms(l *live) (terms []term, o markers.Observed) {
	terms = []term{{by: byNothing}}
	switch o = markers.Observe(l.Tags, k.foldsCase()); {
	case !k.Tagged():
		return append(terms, term{by: byParent, value: l.Key[0]}), o
	case l.Tags == nil && l.Partial:
		return append(terms, term{by: byUnreadTags}), o
	case o.Status == markers.StatusUntagged:
		return append(terms, term{by: byNoOwner}, term{by: byOrigin, value: string(l.Token[:min(len(l.Token), originLength)])}), o
	}
	terms = append(terms, term{by: byAddress, estate: o.Estate, value: markers.Escape(o.Value)})
	anyInstance := markers.Query{Estates: []string{o.Estate}, Type: k.fullName(), FoldCase: k.foldsCase()}
	if markers.Classify(l.Tags, anyInstance).Kind == markers.Malformed {
		terms = append(terms, term{by: byMalformed, estate: o.Estate})
	}
	if o.Decoded && o.Address.Slotted() {
		terms = append(terms, term{by: byMember, estate: o.Estate, value: blockName(o.Address)})
	}
	if o.Decoded && o.Slot != nil && o.Address.Slotted() {
		block, slot := blockName(o.Address), uint64(*o.Slot)
		terms = append(terms, term{byBlock, o.Estate, block, 0}, term{bySlot, o.Estate, block, slot})
		if slot != o.Address.Index.Number {
			terms = append(terms, term{byDisplaced, o.Estate, block, 0})
		}
	}
	return terms, o
}

// blockName identifies a block among those of one type, with either prefix.
func blockName(a markers.Address) string { return a.ModulePath() + " " + a.Name }

// addressTerms find every resource that markers.Classify calls Ours or Malformed.
func addressTerms(q markers.Query) []term {
	terms := []term{{by: byMalformed}}
	for _, estate := range q.Estates {
		terms = append(terms, term{by: byMalformed, estate: estate})
		for value := range markers.Spellings(q.Address) {
			terms = append(terms, term{by: byAddress, estate: estate, value: value})
		}
	}
	return terms
}

// setLocked replaces the resource with an ID. nil removes it.
func (ix *index) setLocked(id string, l *live) {
	if old := ix.byKey[id]; old != nil {
		terms, _ := ix.kind.terms(old)
		for _, t := range terms {
			if delete(ix.byTerm[t], old); len(ix.byTerm[t]) == 0 {
				delete(ix.byTerm, t)
			}
		}
		delete(ix.byKey, id)
	}
	if l == nil {
		return
	}
	ix.byKey[id] = l
	terms, o := ix.kind.terms(l)
	for _, t := range terms {
		if ix.byTerm[t] == nil {
			ix.byTerm[t] = map[*live]*markers.Observed{}
		}
		ix.byTerm[t][l] = &o
	}
}

func (ix *index) matchLocked(terms []term) (out []*live) {
	for _, t := range terms {
		out = slices.AppendSeq(out, maps.Keys(ix.byTerm[t]))
	}
	slices.SortFunc(out, byKey)
	return slices.Compact(out)
}

// known is search among the resources that have been listed or read so far. It makes no call.
func (ix *index) known(terms ...term) []*live {
	ix.mu.Lock()
	defer ix.mu.Unlock()
	return ix.matchLocked(terms)
}
