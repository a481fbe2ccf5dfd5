package engine

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// An untaggable resource with a generated name, such as an inline policy, is recognized by its values alone. If they
// changed while its state was lost, a create would duplicate it. This file finds it, and the resources at which a create must stop.

// namedNote is the prefix of a note for a generated name that this command uses. The stateKey follows.
const namedNote = "engine named "

// readManaged returns the stateKey of every resource in the state, of either provider, or nil if it cannot be read.
func (w *Walk) readManaged() map[string]bool {
	if w.Run == nil {
		return nil
	}
	state, err := w.Run.State()
	if err != nil {
		return nil
	}
	out := map[string]bool{}
	for _, o := range state.Objects {
		var attributes struct{ ID string }
		if o.Mode == addrs.Managed && json.Unmarshal(o.Attributes, &attributes) == nil {
			_, typeName, _ := strings.Cut(o.Address.Type, "_")
			out[stateKey(typeName, attributes.ID)] = true
		}
	}
	return out
}

// mayBeLost reports whether a resource with a generated name and other values may be this instance. That takes evidence
// of a lost state: this run adopts its parent, or this estate generated its name and the state lacks it.
func (a *lookup) mayBeLost(l *live, seed Key) bool {
	id := a.resourceID(a.s, l.Key)
	key := stateKey(a.Name(), id.id)
	if a.want.mode == ownership.ExistingCreate || a.want.replacing || a.walk.inState.has(id) || a.walk.deleted.has(id) {
		return false
	}
	managed := a.walk.managedKeys()
	if managed[key] || a.walk.sharedNote(namedNote+key) != "" {
		return false
	}
	parent := resourceID{ourPrefix + a.ParentType(), id.region, l.Key[0]}
	if a.walk.adopted.has(parent) && !a.walk.inState.has(parent) && !managed[stateKey(a.ParentType(), parent.id)] {
		return true
	}
	return managed != nil && a.hasOwnName(l, seed)
}

// hasOwnName reports whether this estate, under any of its names, generates the name of a resource.
func (a *lookup) hasOwnName(l *live, seed Key) bool {
	for _, estate := range a.walk.estates() {
		for n := range namesTried {
			if slices.Equal(l.Key, a.generatedKey(estate, seed, n)) {
				return true
			}
		}
	}
	return false
}

// generatedKey returns the key with the n-th generated name. seed is the key with the prefix in place of the name.
func (a *lookup) generatedKey(estate string, seed Key, n int) Key {
	key, _ := a.keyNamed(a.plan, generatedName(a.prefixOf(a.plan), a.s.Account, a.regionOf(a.s), estate, seed.String(), n))
	return key
}

// findByGeneratedName looks for an untaggable resource with a generated name. A resource of the same parent with a
// generated name and equivalent values counts as this instance's, unless it is in the state. Creates of one run never
// choose the same one. If there is none, it chooses the first free name.
func (a *lookup) findByGeneratedName(ctx context.Context, f *lookupResult) error {
	prefix := a.prefixOf(a.plan)
	seed, known := a.keyNamed(a.plan, prefix)
	if !known {
		return nil // a parent's name is not known until apply
	}
	lives, err := a.walk.index(a.kind, a.s).search(ctx, term{by: byParent, value: seed[0]})
	if err != nil {
		return err
	}
	taken := map[string]bool{}
	var siblings []*live
	for _, l := range lives {
		id := a.resourceID(a.s, l.Key)
		taken[id.id] = true
		if !a.isSibling(l.Key, seed, prefix) || a.want.mode == ownership.ExistingCreate || a.walk.inState.has(id) {
			continue
		}
		if len(a.differences(ctx, a.want.model, l.Model)) == 0 && (!a.want.applying || a.walk.reserved.first(id, "")) {
			f.key, f.owned = l.Key, []match{a.newMatch(ctx, l)}
			return nil
		}
		if !a.walk.reserved.has(id) {
			siblings = append(siblings, l)
		}
	}
	// After a rename of the block, its previous instance may have just deleted the resource.
	if gone, ok := a.walk.deletedChildren(seed[0]).find(func(id resourceID, l *live) bool {
		return a.walk.deleted.has(id) && id.kind == a.fullName() && a.isSibling(l.Key, seed, prefix) &&
			len(a.differences(ctx, a.want.model, l.Model)) == 0
	}); ok {
		f.key = gone.Key
		return nil
	}
	for n := range namesTried {
		key := a.generatedKey(a.walk.Estate.ValueString(), seed, n)
		if id := a.resourceID(a.s, key); taken[id.id] || a.walk.inState.has(id) ||
			a.want.applying && !a.walk.reserved.first(id, "") {
			continue
		}
		var now lookupResult
		if err := a.findByKey(ctx, key, &now); err != nil { // the listing may be stale
			return err
		}
		if now.isEmpty() || len(now.owned) > 0 && len(a.differences(ctx, a.want.model, now.owned[0].live.Model)) == 0 {
			*f = now
			f.key = key
			for _, l := range siblings {
				if now.isEmpty() && a.mayBeLost(l, seed) {
					f.unclaimed = append(f.unclaimed, a.idOf(l.Key))
				}
			}
			return nil
		}
		for _, m := range now.owned {
			siblings = append(siblings, m.live)
		}
	}
	return fmt.Errorf("no free name was found in %d tries under the prefix %q", namesTried, prefix)
}
