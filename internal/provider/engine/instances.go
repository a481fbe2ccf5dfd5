package engine

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file finds which resource instance manages a resource. No request of the CLI names its instance, so the engine reads
// the state and the import blocks.

// storedInstance is a current resource instance of this provider in the state.
type storedInstance struct {
	// address has the moves applied.
	address markers.Address
	// tagged is the address that its private state expects in the tags, or the zero address.
	tagged          markers.Address
	region, binding string
	tainted         bool
}

// storedInstances indexes the state as the command began.
type storedInstances struct {
	byAddress map[string]*storedInstance
	// byKey is indexed by stateKey.
	byKey map[string][]*storedInstance
}

// readInstances returns nil if the state cannot be read.
func (w *Walk) readInstances() *storedInstances {
	if w.Run == nil {
		return nil
	}
	state, err := w.Run.State()
	if err != nil {
		return nil
	}
	out := &storedInstances{byAddress: map[string]*storedInstance{}, byKey: map[string][]*storedInstance{}}
	for _, o := range state.Objects {
		typeName, native := strings.CutPrefix(o.Address.Type, ourPrefix)
		if !native || o.Mode != addrs.Managed || o.Deposed != "" {
			continue
		}
		var is struct {
			ID, Region string
			Binding    string `json:"tofu_binding"`
		}
		_ = json.Unmarshal(o.Attributes, &is) // an instance without attributes is still known by its address
		i := &storedInstance{address: o.Address, tagged: expectedAddress(o), region: is.Region, binding: is.Binding, tainted: o.Tainted}
		out.byAddress[o.Address.String()] = i
		out.byKey[stateKey(typeName, is.ID)] = append(out.byKey[stateKey(typeName, is.ID)], i)
	}
	return out
}

func expectedAddress(o tfstate.Object) markers.Address {
	var keys map[string][]byte
	_ = json.Unmarshal(o.Private, &keys)                                // that of another provider has no key of ours
	e, _ := ownership.DecodeNativeState(keys[ownership.NativeStateKey]) // the instance's own plan reports an error
	if e == nil {
		return markers.Address{}
	}
	a, _ := markers.Parse(e.Address) // zero after an import
	return a
}

// at returns the instance with an address, or nil.
func (s *storedInstances) at(address string) *storedInstance {
	if s == nil {
		return nil
	}
	return s.byAddress[address]
}

// instanceOf returns the address of the instance in the state or in an import block that has a prior state, or the zero
// address.
func (r *managedResource) instanceOf(prior attrMap) markers.Address {
	if stored := r.walk.stored(); stored != nil {
		found := slices.DeleteFunc(slices.Clone(stored.byKey[stateKey(r.Name(), text(prior[attrID]))]), func(i *storedInstance) bool {
			return i.binding != text(prior[attrBinding]) || i.region != "" && i.region != r.regionIn(prior)
		})
		if len(found) == 1 {
			return found[0].address
		}
	}
	if target := r.importOf(text(prior[attrID])); target != nil {
		return target.Address
	}
	return markers.Address{}
}

// importNote is the prefix of a note with the import ID under which a resource was found, if that is not its ID. The stateKey
// follows.
const importNote = "engine imported "

// readImports indexes the import blocks that take effect, by address and by the stateKey of their import ID.
func (w *Walk) readImports() map[string][]configuration.ImportTarget {
	if w.Locator == nil || w.ReadOnly {
		return nil
	}
	out := map[string][]configuration.ImportTarget{}
	for _, target := range w.Locator.ImportTargets() {
		typeName, native := strings.CutPrefix(target.Address.Type, ourPrefix)
		if !native || w.stored().at(target.Address.String()) != nil {
			continue
		}
		out[target.Address.String()] = append(out[target.Address.String()], target)
		for _, id := range target.IDs {
			key := stateKey(typeName, bareImportID(id))
			out[key] = append(out[key], target)
		}
	}
	return out
}

func bareImportID(id string) string {
	return strings.TrimPrefix(regionSuffix.ReplaceAllString(id, ""), "id=")
}

// importOf returns the only import block for the resource with an ID, or nil.
func (r *managedResource) importOf(id string) *configuration.ImportTarget {
	all := r.walk.imports()
	if len(all) == 0 {
		return nil
	}
	key := stateKey(r.Name(), id)
	if targets := all[stateKey(r.Name(), cmp.Or(r.walk.earlierNote(importNote+key), id))]; len(targets) == 1 {
		return &targets[0]
	}
	return nil
}

// generatesConfig reports whether the CLI writes a resource block from this state, which it has just imported.
func (r *managedResource) generatesConfig(state attrMap) bool {
	target := r.importOf(text(state[attrID]))
	return target != nil && !target.IsDeclared
}

// isImportTarget reports whether an import block brings an instance into the state.
func (w *Walk) isImportTarget(address string) bool { return len(w.imports()[address]) > 0 }

// A plan shares why it creates an instance that is in the state. The key of the note is recreatedNote and the address.
const (
	recreatedNote = "engine recreated "
	// wasDeleted is the note for a resource that the refresh did not find. The other reason is isReplaced.
	wasDeleted = "deleted"
)

// whyRecreated returns wasDeleted or isReplaced for an instance of the state that this command creates again, and otherwise "".
func (w *Walk) whyRecreated(address string) string {
	if address == "" {
		return ""
	}
	if i := w.stored().at(address); i != nil && i.tainted || w.savedReplacements()[address] {
		return isReplaced
	}
	return w.earlierNote(recreatedNote + address)
}

func (w *Walk) readSavedReplacements() map[string]bool {
	out := map[string]bool{}
	if w.Run != nil {
		changes, _ := w.Run.Changes() // the state of such a plan cannot be read either, so every instance may be new
		for _, change := range changes {
			out[change.Address.String()] = change.Replace
		}
	}
	return out
}

// mayBeNew reports whether this command may create an instance.
func (w *Walk) mayBeNew(address string) bool {
	return w.stored().at(address) == nil && !w.isImportTarget(address) || w.whyRecreated(address) != ""
}
