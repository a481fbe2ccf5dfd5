package engine

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file derives the values that must be the same in every process, so that a crash loses nothing: client tokens,
// generated names and slots.

// originOf returns the half of a client token that identifies the instance. An untagged resource with that half in its
// token was created by this instance.
func originOf(k *kind, s *awsclient.Session, estate string, a markers.Address) string {
	return half(k.fullName(), s.Account, k.regionOf(s), estate, a.String()) // independent of the provider's default region
}

func half(words ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(words, "\x00")))
	return hex.EncodeToString(sum[:sha256.Size/2])
}

const (
	// originLength is the length of what originOf returns.
	originLength = sha256.Size
	// generatedLength is the length of a generated name after its prefix, as in hashicorp/aws v6.
	generatedLength = 26
	// defaultPrefix is what hashicorp/aws uses if neither a name nor a prefix is set.
	defaultPrefix = "terraform-"
	// namesTried bounds the search for a free name.
	namesTried = 100
)

// generatedName derives the n-th name of an instance.
func generatedName(prefix, account, region, estate, seed string, n int) string {
	sum := sha256.Sum256([]byte(strings.Join([]string{account, region, estate, seed, fmt.Sprint(n)}, "\x00")))
	return prefix + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:]))[:generatedLength]
}

// generatedPart returns the attribute that the engine can generate, in the key or not, or nil.
func (k *kind) generatedPart() *Part {
	for _, p := range k.Identity {
		if p.Prefix != "" {
			return &p
		}
	}
	return k.GeneratedName
}

// generatesName reports whether the configuration leaves the name to the engine.
func (k *kind) generatesName(config attrMap) bool {
	p := k.generatedPart()
	return p != nil && !isSet(config[p.Attr])
}

// prefixOf is the prefix of a generated name.
func (k *kind) prefixOf(whole attrMap) string {
	if p := text(whole[k.generatedPart().Prefix]); p != "" {
		return p
	}
	return defaultPrefix
}

// keyNamed returns the key with name as its generated part. ok is false while another part is unknown.
func (k *kind) keyNamed(whole attrMap, name string) (key Key, ok bool) {
	whole = maps.Clone(whole)
	whole[k.generatedPart().Attr] = str(name)
	return k.keyIn(whole)
}

// isSibling reports whether a key differs from another only in the generated part, and looks generated too.
func (k *kind) isSibling(key, other Key, prefix string) bool {
	for i, p := range k.Identity {
		suffix, ok := strings.CutPrefix(key[i], prefix)
		switch {
		case p.Prefix == "" && key[i] != other[i]:
			return false
		case p.Prefix != "" && (!ok || len(suffix) != generatedLength || strings.ToLower(suffix) != suffix):
			return false
		}
	}
	return true
}

// slotBlock has the slots that this walk has reserved for the instances of one block with count.
type slotBlock struct {
	mu       sync.Mutex
	reserved map[uint64]uint32
	// displaced is set once a member has reserved a slot other than its index.
	displaced bool
}

// slotOf returns the slot of a count instance, or nil for other instances. That is its current slot, else its index if
// that preserves the order of the existing and reserved slots, else the highest slot plus one.
func (w *Walk) slotOf(ctx context.Context, k *kind, s *awsclient.Session, a markers.Address, has *uint32) (*uint32, error) {
	if !a.Slotted() {
		return nil, nil
	}
	if has != nil {
		return has, nil
	}
	block := a.Block()
	b := w.blocks.orPut(k.Name()+" "+block.String(), func() *slotBlock { return &slotBlock{reserved: map[uint64]uint32{}} })
	b.mu.Lock()
	defer b.mu.Unlock()
	if slot, ok := b.reserved[a.Index.Number]; ok {
		return &slot, nil
	}
	var members []markers.SlotMember
	ix := w.index(k, s)
	if err := ix.whenComplete(ctx, func() { members = b.membersLocked(ix, a) }); err != nil {
		return nil, err
	}
	slot, err := markers.AssignSlot(a.Index.Number, members)
	if err != nil {
		return nil, err
	}
	b.reserved[a.Index.Number] = slot
	b.displaced = b.displaced || uint64(slot) != a.Index.Number
	return &slot, nil
}

// membersLocked returns the live and reserved members that decide the slot of an address. There are none in the usual
// case, in which every member has its index as its slot, and this index is free.
func (b *slotBlock) membersLocked(ix *index, a markers.Address) (members []markers.SlotMember) {
	estates, block := ix.walk.estates(), blockName(a)
	if !b.displaced && !slices.ContainsFunc(estates, func(estate string) bool {
		return len(ix.byTerm[term{byDisplaced, estate, block, 0}])+len(ix.byTerm[term{bySlot, estate, block, a.Index.Number}]) > 0
	}) {
		return nil
	}
	for _, estate := range estates {
		// A predecessor at the same index counts too, so that two resources never share a slot.
		for l, o := range ix.byTerm[term{byBlock, estate, block, 0}] {
			if l.State != Gone && !foreign(l, ix.s) && markers.SameAddress(o.Address.Block(), a.Block()) {
				members = append(members, markers.SlotMember{Index: o.Address.Index.Number, Slot: *o.Slot})
			}
		}
	}
	for index, slot := range b.reserved {
		members = append(members, markers.SlotMember{Index: index, Slot: slot})
	}
	return members
}
