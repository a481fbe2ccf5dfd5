package engine

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/hashicorp/terraform-plugin-log/tflog"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file handles reads that do not show an earlier write yet. Within a command, what it wrote outranks what it reads.
// The next command does not know that, so a write also waits until a read shows it.

// get reads a resource, and corrects a response from before this command retagged or deleted it.
func (r *managedResource) get(ctx context.Context, s *awsclient.Session, key Key) (*live, error) {
	l, err := r.kind.get(ctx, s, key)
	if err != nil {
		return nil, err
	}
	id := r.resourceID(s, key)
	// Without a binding, the deleted resource cannot be told from one that was created under its name since.
	if binding, ok := r.walk.destroyed.get(id); ok && binding == r.bindingOn(l) && (binding != "" || !r.walk.written.has(id)) {
		return nil, fmt.Errorf("%w: this run has deleted it", ErrNotFound)
	}
	return r.corrected(s, l), nil
}

// getComplete is get with a complete model.
func (r *managedResource) getComplete(ctx context.Context, s *awsclient.Session, key Key) (*live, error) {
	l, err := r.get(ctx, s, key)
	if err != nil {
		return nil, err
	}
	return r.completed(ctx, s, l)
}

// corrected returns a resource with the ownership tags that this command wrote, if it has those that were replaced.
func (r *managedResource) corrected(s *awsclient.Session, l *live) *live {
	if !r.Tagged() {
		return l
	}
	current := *l
	current.Tags = r.walk.correctedTags(r.writesKey(s, l.Key), l.Tags, r.foldsCase())
	return &current
}

func (w *Walk) correctedTags(resource string, read map[string]string, foldCase bool) map[string]string {
	if w.mutated.Load() {
		w.syncNotes() // another provider configuration may have just written them
	}
	tags, _ := w.writes.Correct(resource, read, foldCase)
	return tags
}

func (k *kind) bindingOn(l *live) string { return markers.Observe(l.Tags, k.foldsCase()).Binding }

func (k *kind) writesKey(s *awsclient.Session, key Key) string {
	return writesKey(s, k.resourceID(s, key), k.foldsCase())
}

// writesKey names a resource in Walk.writes. IAM, which ignores the case of tag keys, ignores that of names too.
func writesKey(s *awsclient.Session, id resourceID, foldCase bool) string {
	if foldCase {
		id.id = strings.ToLower(id.id)
	}
	return strings.Join([]string{id.kind, s.Account, id.region, id.id}, " ")
}

// changeTags sets and removes tags of a resource, waits until a read shows that, and returns the resource with them.
func (r *managedResource) changeTags(
	ctx context.Context, s *awsclient.Session, l *live, set markers.Tags, remove []string,
) (*live, error) {
	if err := r.tag(ctx, s, l.Key, set, remove); err != nil {
		return nil, err
	}
	changed, resource := *l, r.writesKey(s, l.Key)
	changed.Tags = r.tagsAfter(l.Tags, set, remove)
	r.walk.writes.Record(resource, l.Tags, changed.Tags, r.foldsCase())
	r.walk.untilShown(ctx, "its new tags", func() bool {
		now, err := r.kind.get(ctx, s, l.Key)
		if err != nil {
			return !isNotFound(err) // the write has succeeded, even if a read fails
		}
		if _, stale := r.walk.writes.Correct(resource, now.Tags, r.foldsCase()); stale {
			return false
		}
		return r.bindingOn(now) != r.bindingOn(&changed) || maps.Equal(now.Tags, r.tagsAfter(now.Tags, set, remove))
	})
	return &changed, nil
}

// untilShown polls for at most ownership.ShowLimit. AWS has accepted the write, so reaching the limit is no error.
func (w *Walk) untilShown(ctx context.Context, what string, shown func() bool) {
	err := w.until(within(ctx, w.pause(ownership.ShowLimit)), func() error {
		if shown() {
			return nil
		}
		return errNotYet{"AWS does not show " + what + " yet"}
	})
	if err != nil {
		tflog.SubsystemWarn(ctx, logSubsystem, "stopped waiting for a write to show", map[string]any{"reason": err.Error()})
	}
}

// untilUpdated waits until a resource is ready and shows the planned values of the updated attributes.
func (r *managedResource) untilUpdated(
	ctx context.Context, s *awsclient.Session, key Key, plan tftypes.Value, updated []string,
) (l *live, err error) {
	r.walk.untilShown(ctx, "the update", func() bool {
		l, err = r.untilReady(ctx, s, key, r.walk.createdIDs.has(r.idOf(key)))
		return err != nil || !slices.ContainsFunc(r.differences(ctx, plan, l.Model), func(name string) bool { return slices.Contains(updated, name) })
	})
	return l, err
}

// rereadIfStale reads a resource again while it has an earlier binding than the one that its state has just recorded.
func (h *stateInstance) rereadIfStale(ctx context.Context, l *live) *live {
	if !h.Tagged() {
		return l
	}
	expected := h.expectation(h.private, h.prior).Binding
	if !ownership.MayBeStale(h.bindingOn(l), expected, time.Now()) {
		return l
	}
	h.walk.untilShown(ctx, "the binding of this state", func() bool {
		now, err := h.getComplete(ctx, h.s, h.key)
		if err == nil {
			l = now
		}
		return err != nil || !ownership.IsEarlier(h.bindingOn(l), expected)
	})
	return l
}

// withSuccessor returns the tags of a resource with the binding of another instance in this state, if an earlier command
// adopted the resource for that one and the read does not show it yet.
func (x *deleteApply) withSuccessor(l *live) map[string]string {
	arn := text(x.prior["arn"])
	for _, other := range x.walk.bindings()[stateKey(x.Name(), x.idOf(x.key))] {
		if arn != "" && other.arn == arn && x.bindingOn(l) == x.expected.Binding &&
			ownership.IsEarlier(x.expected.Binding, other.binding) {
			return x.tagsAfter(l.Tags, markers.Tags{markers.BindingKey: other.binding}, nil)
		}
	}
	return l.Tags
}
