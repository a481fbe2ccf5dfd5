package wrapper

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file finds the parent of an untaggable resource: the resource whose tags tell who owns both.

// parent is what is known of such a resource.
type parent struct {
	estate, binding string
	// ours is set if this state manages it. fresh and adopted are set if this command creates or adopts it.
	ours, fresh, adopted bool
	// fenced is set if another provider process has found that this state lost it.
	fenced bool
	// err is why it could not be read.
	err error
}

// recordParent remembers a resource under all names by which a child may refer to it.
func (w *wrapper) recordParent(typeName string, o tfvalue.Object, tags map[string]string, p parent) {
	p.estate, p.binding = tags[markers.EstateKey], tags[markers.BindingKey]
	for _, name := range discovery.NamesOf(typeName, o) {
		w.parents.Store(w.parentKey(typeName, name, o), p)
	}
}

func (w *wrapper) recordedParent(typeName, name string, child tfvalue.Object) (parent, bool) {
	v, recorded := w.parents.Load(w.parentKey(typeName, name, child))
	p, _ := v.(parent)
	return p, recorded
}

func (w *wrapper) parentKey(typeName, name string, o tfvalue.Object) [3]string {
	key := [3]string{parentType(typeName), name}
	if w.upstream.Schemas.Attribute(typeName, "region").GetOptional() {
		key[2] = o.GetString("region")
	}
	return key
}

// parentType returns the name by which the table of untaggable types knows a parent's type.
func parentType(typeName string) string {
	return awstypes.Name(strings.Replace(typeName, "aws_default_", "aws_", 1))
}

// recordedParentOf returns the parent that the table names, if this process has met it.
func (w *wrapper) recordedParentOf(typeName string, child tfvalue.Object) (parent, bool) {
	row := w.resolver.Describe(typeName)
	return w.recordedParent(row.Parent, discovery.ParentID(row, child), child)
}

// parentOf returns the parent that the table names. It reads one that this process has not met, unless it is in another
// account.
func (w *wrapper) parentOf(ctx context.Context, row awstypes.Type, child tfvalue.Object) (parent, error) {
	id := discovery.ParentID(row, child)
	if row.Parent == "" || id == "" {
		return parent{}, nil
	}
	if p, recorded := w.recordedParent(row.Parent, id, child); recorded {
		return p, nil
	}
	if !w.resolver.MayReadParent(id, child) {
		return parent{}, nil
	}
	p := memo.Value(&w.lookups, fmt.Sprint("parent ", w.parentKey(row.Parent, id, child)), func() parent {
		f, err := w.resolver.ImportParent(ctx, row.Parent, id, w.resolver.RegionOf(child))
		if other, ok := errors.AsType[*discovery.OtherResourceError](err); ok && other.InOtherAccount() {
			f = other.Resource // its tags still tell who owns its children
		}
		if f == nil {
			return parent{err: err}
		}
		p := parent{estate: f.Tags[markers.EstateKey], binding: f.Binding()}
		p.ours = w.ownsBinding(p.binding) && slices.Contains(w.Estates(), p.estate) ||
			p.estate == "" && w.manages(row.Parent, f.State)
		return p
	})
	return p, p.err
}

// parentInstances returns the taggable instances in the state that a resource belongs to. For a type without a parent
// in the table, those are all that its required arguments name.
func (w *wrapper) parentInstances(typeName string, child tfvalue.Object) []*addressing.StateInstance {
	var out []*addressing.StateInstance
	add := func(name string, isParent func(*addressing.StateInstance) bool) {
		for _, i := range w.state().ByName[name] {
			taggable := w.upstream.Schemas.Taggable(i.Address.Type)
			if taggable && !tagrules.Of(i.Address.Type).Shared && i.Address.Type != typeName &&
				addressing.Agree(i.Value, child, "region") && isParent(i) {
				out = append(out, i)
			}
		}
	}
	row := w.resolver.Describe(typeName)
	add(discovery.ParentID(row, child), func(i *addressing.StateInstance) bool {
		return parentType(i.Address.Type) == row.Parent
	})
	if len(out) > 0 {
		return out
	}
	for _, a := range w.upstream.Schemas.Block(typeName).GetAttributes() {
		name := child.GetString(a.Name)
		if !a.Required || a.Name == "name" {
			continue
		}
		add(name, func(i *addressing.StateInstance) bool { // a name that the user chose is unique within one service at best
			return !slices.Contains(discovery.ChosenNames(i.Address.Type, i.Value), name) ||
				serviceOf(i.Address.Type) == serviceOf(typeName)
		})
	}
	return out
}

func serviceOf(typeName string) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(typeName, "aws_"), "_")
	return name
}

// readParent returns the live tags of a parent in the state.
func (w *wrapper) readParent(ctx context.Context, i *addressing.StateInstance) parent {
	if p, recorded := w.recordedParent(i.Address.Type, cmp.Or(i.Value.GetString("arn"), i.Value.ID()), i.Value); recorded {
		return p
	}
	return memo.Value(&w.lookups, fmt.Sprintf("parent %p", i), func() parent {
		// What the plan's refresh saw stands in for a parent that belongs to another provider configuration.
		p := parent{
			estate: i.Private.Seen[markers.EstateKey], binding: i.Private.Seen[markers.BindingKey],
			fenced: w.facts.has(factFenced, i.Binding),
		}
		home, _ := w.account.Home("") // without it every parent is read
		if name, _ := arn.Parse(i.Value.GetString("arn")); name.AccountID != "" && home.AccountID != "" &&
			name.AccountID != home.AccountID {
			return p
		}
		f, err := w.resolver.RefreshWithTimeout(ctx, i.Address.Type, &discovery.Resource{State: i.Value})
		if p.err = err; f != nil && addressing.Agree(f.State, i.Value, "arn") {
			p = parent{estate: f.Tags[markers.EstateKey], binding: f.Binding()}
		}
		return p
	})
}

// hasOtherOwner reports whether a parent is tagged for another estate, or for a state at another location.
func (w *wrapper) hasOtherOwner(p parent) bool {
	return !p.ours && p.estate != "" && (!slices.Contains(w.Estates(), p.estate) || !ownership.MayAdopt(w.location, p.binding))
}

// whyNotOwned returns why a parent's children may not be adopted, or "". final is set if on_existing cannot overrule it.
func (w *wrapper) whyNotOwned(p parent) (why string, final bool) {
	switch {
	case p.estate != "" && !slices.Contains(w.Estates(), p.estate):
		return fmt.Sprintf("its parent belongs to the estate %q", p.estate), true
	case w.OnExisting == ownership.ExistingError:
		return `on_existing is "error"`, false
	case p.ours || w.OnExisting == ownership.ExistingAdopt:
		return "", false
	case p.estate == "":
		return "no tags show who owns it", false
	case !ownership.MayAdopt(w.location, p.binding):
		return fmt.Sprintf("its parent is managed by the state at %q", markers.BindingLocation(p.binding)), false
	}
	return "", false
}

// owner describes who manages a parent that this state has lost.
func (p parent) owner() string {
	if p.fenced {
		return "another state manages its parent now"
	}
	return fmt.Sprintf("its parent is tagged for the estate %q and the binding %s, which is not what this run expects",
		p.estate, p.binding)
}
