package wrapper

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file handles reads that do not show an earlier tag write yet. Within a command, what it wrote outranks what it
// reads. The next command does not know that, so a write also waits until a read shows it.

// pollPauses is how many pauses, each twice as long as the one before, add up to environment.showLimit.
const pollPauses = 7

// poll calls done until it returns true, or the limit is reached.
func (w *wrapper) poll(ctx context.Context, done func() bool) {
	pause := w.env.showLimit / (1<<pollPauses - 1)
	for n := 0; !done() && n < pollPauses; n++ {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause << n):
		}
	}
}

// writesKey names a resource in wrapper.writes. Without an ARN the name is unique only within this process's account.
func (w *wrapper) writesKey(typeName string, o tfvalue.Object) string {
	scope := o.GetString("arn")
	if scope == "" {
		scope = w.process
	}
	return strings.Join([]string{parentType(typeName), scope, o.GetString("region"), o.ID()}, " ")
}

// corrected returns a value that was read, with the ownership tags that this command wrote if it has those that were
// replaced.
func (w *wrapper) corrected(typeName string, read tfvalue.Object) (value tfvalue.Object, stale bool) {
	if w.writes == nil || read.ID() == "" {
		return read, false
	}
	tags, stale := w.writes.Correct(w.writesKey(typeName, read), read.OwnershipTags(), false)
	if !stale {
		return read, false
	}
	return read.WithTags(tags), true
}

// recordCreated notes the tags of a create. Some creates return the existing resource with that name, and retag it.
func (w *wrapper) recordCreated(typeName string, created tfvalue.Object, tags map[string]string) {
	if created.ID() != "" && len(tags) > 0 {
		w.writes.Record(w.writesKey(typeName, created), nil, tags, false)
	}
}

// retagOverwritten writes the tags of a create that has returned the resource of another instance in this state with that
// instance's tags. Such calls ignore tags if the resource exists. It returns the value to record.
func (a *applyRequest) retagOverwritten(
	ctx context.Context, out *tfplugin5.ApplyResourceChange_Response, tags map[string]string,
) tfvalue.Object {
	created := upstream.ObjectOf(out.NewState)
	live := &discovery.Resource{State: created, Private: out.Private, Identity: out.NewIdentity, Tags: created.OwnershipTags()}
	if live.Binding() == "" || live.Binding() == tags[markers.BindingKey] ||
		!slices.ContainsFunc(a.state().InstancesOf(a.in.TypeName, created),
			func(i *addressing.StateInstance) bool { return i.Binding == live.Binding() }) {
		return created
	}
	if err := a.writeTags(ctx, a.in.TypeName, live, tags); err != nil {
		a.bind(live.Binding()) // the new instance takes the old one's place; an error would taint it
		return created
	}
	return created.WithTags(tags)
}

// confirmation is what reads showed after a tag write.
type confirmation int

const (
	tagsUnknown confirmation = iota // a read failed
	tagsShown
	tagsNotShown
)

// confirmTags reads a resource until it no longer has the ownership tags that this command replaced.
func (w *wrapper) confirmTags(ctx context.Context, typeName string, from *discovery.Resource, tags map[string]string) confirmation {
	var now *discovery.Resource
	w.poll(ctx, func() bool {
		now, _ = w.resolver.Refresh(ctx, typeName, from) // the write has succeeded, whatever a read says
		return now == nil || !now.Stale
	})
	switch {
	case now == nil || ctx.Err() != nil:
		return tagsUnknown
	case !now.Stale && maps.Equal(now.Tags, tags):
		return tagsShown
	}
	return tagsNotShown
}

// untilCurrent calls read, which returns the live binding, again while that is earlier than the one that the state has
// just recorded.
func (w *wrapper) untilCurrent(ctx context.Context, expected string, read func() string) {
	w.poll(ctx, func() bool { return !ownership.MayBeStale(read(), expected, time.Now()) })
}

// readCurrent makes the upstream call of a refresh. expected is the binding in the state.
func (w *wrapper) readCurrent(
	ctx context.Context, in *tfplugin5.ReadResource_Request, out *tfplugin5.ReadResource_Response, expected string,
) (err error) {
	w.untilCurrent(ctx, expected, func() string {
		out.Reset()
		if err = w.upstream.Call(ctx, "ReadResource", in, out); err != nil || upstream.HasErrors(out.Diagnostics) {
			return ""
		}
		now, stale := w.corrected(in.TypeName, upstream.ObjectOf(out.NewState))
		if stale {
			out.NewState = upstream.DynamicValue(now)
		}
		return now.OwnershipTags()[markers.BindingKey]
	})
	return err
}

// refreshCurrent reads the resource of an update or a destroy.
func (a *applyRequest) refreshCurrent(ctx context.Context, from *discovery.Resource) (live *discovery.Resource, err error) {
	a.untilCurrent(ctx, a.binding(), func() string {
		if live, err = a.resolver.Refresh(ctx, a.in.TypeName, from); live == nil {
			return ""
		}
		return live.Binding()
	})
	if live == nil || a.planned != nil || live.Binding() != a.binding() {
		return live, err
	}
	// Another instance may have the resource now: by a create of this command that overwrote it, or by an earlier command.
	if tags := a.writes.Current(a.writesKey(a.in.TypeName, live.State)); tags[markers.BindingKey] != "" &&
		tags[markers.BindingKey] != live.Binding() {
		live.Tags = tags
	}
	for _, other := range a.state().InstancesOf(a.in.TypeName, a.prior) {
		if live.ARN != "" && ownership.IsEarlier(live.Binding(), other.Binding) {
			live.Tags[markers.BindingKey] = other.Binding
		}
	}
	return live, nil
}
