package engine

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// An untaggable resource with a generated name, such as an inline policy, is recognized by its values alone. If they
// changed while its state was lost, a create would duplicate it. This file finds the resources at which it must stop.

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
