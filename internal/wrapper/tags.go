package wrapper

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file is the only place that changes the ownership tags of an existing resource. Plans and updates show the
// upstream provider the same ownership tags before and after, so it never reacts to a change of them.

var errTagsNotKept = errors.New("AWS accepted the tags but does not return them")

// tagsAreFixed reports whether the tags of an existing resource of a type cannot be written without harm.
func tagsAreFixed(typeName string) bool {
	rules := tagrules.Of(typeName)
	return rules.Shared || rules.Replaces || rules.CreateOnly
}

// tagRefusal returns why a resource cannot take ownership tags, or "".
func (w *wrapper) tagRefusal(typeName string, o tfvalue.Object, a markers.Address) string {
	return tagrules.Refusal(typeName, o.TagCount(), w.ownershipTags(a, markers.NewBinding(w.location.ID)), o.GetString)
}

// isExcluded reports whether the provider block excludes a resource, whichever of the addresses it has.
func (w *wrapper) isExcluded(typeName string, addresses ...markers.Address) bool {
	return covers(w.Excluded, typeName, addresses)
}

func covers(targets tagrules.Exclusions, typeName string, addresses []markers.Address) bool {
	if len(addresses) == 0 {
		return targets.Covers(typeName, markers.Address{})
	}
	return !slices.ContainsFunc(addresses, func(a markers.Address) bool { return !targets.Covers(typeName, a) })
}

// writeTags replaces the ownership tags of a live resource and changes nothing else, and waits until a read shows them.
// It prefers the service's tag call, unless the upstream update is known to make no other.
func (w *wrapper) writeTags(ctx context.Context, typeName string, live *discovery.Resource, tags map[string]string) error {
	if maps.Equal(live.Tags, tags) {
		return nil
	}
	if tagsAreFixed(typeName) {
		return errors.New("a tag change would redeploy or replace it")
	}
	resource := w.writesKey(typeName, live.State)
	if rules := tagrules.Of(typeName); !rules.PlainUpdate {
		set := maps.Clone(tags)
		maps.DeleteFunc(set, func(key, value string) bool { return live.Tags[key] == value })
		remove := slices.DeleteFunc(slices.Sorted(maps.Keys(live.Tags)), func(key string) bool { return tags[key] != "" })
		err := w.account.WriteTags(ctx, typeName, live.State.GetString, set, remove)
		if err == nil {
			w.writes.Record(resource, live.Tags, tags, false)
			if w.confirmTags(ctx, typeName, live, tags) == tagsShown || imports.OfEC2(typeName) || strings.HasPrefix(typeName, "aws_iam_") {
				return nil
			}
		}
		if rules.DirectOnly {
			return err
		}
	}
	err := w.updateTags(ctx, typeName, live, tags)
	if err != nil {
		w.writes.Forget(resource)
	}
	return err
}

// updateTags applies an upstream update in which only the tags differ. It is not planned upstream, because that would
// add the changes that the provider derives from a change of tags.
func (w *wrapper) updateTags(ctx context.Context, typeName string, live *discovery.Resource, tags map[string]string) error {
	planned := maps.Clone(live.State)
	if v, ok := planned["tags_all"]; ok && tfvalue.IsNull(v) {
		planned["tags_all"] = tfvalue.Object{}.Encode()
	}
	planned = planned.WithTags(tags)
	config, err := w.upstream.Schemas.AsConfig(typeName, planned)
	if err != nil {
		return err
	}
	out := &tfplugin5.ApplyResourceChange_Response{}
	err = w.upstream.Do(ctx, "ApplyResourceChange", &tfplugin5.ApplyResourceChange_Request{
		TypeName: typeName, PriorState: upstream.DynamicValue(live.State), PlannedState: upstream.DynamicValue(planned),
		Config:         upstream.DynamicValue(config),
		PlannedPrivate: live.Private, PlannedIdentity: live.Identity,
	}, out)
	if err != nil {
		return err
	}
	w.writes.Record(w.writesKey(typeName, live.State), live.Tags, tags, false)
	// The result may only repeat the plan. That is enough for first tags, whose absence lets no other state act.
	if len(live.Tags) == 0 && len(upstream.ObjectOf(out.NewState).OwnershipTags()) > 0 {
		return nil
	}
	written := *live
	if len(live.Tags) > 0 { // some types keep the tags of the state in a read
		written.State = planned
	}
	if w.confirmTags(ctx, typeName, &written, tags) == tagsNotShown && len(live.Tags) == 0 {
		return errTagsNotKept
	}
	return nil
}

// ownershipTags returns the tags to write. A resource without an address still has an estate and a binding.
func (w *wrapper) ownershipTags(a markers.Address, binding string) map[string]string {
	if w.Estate == "" {
		return nil
	}
	if a.IsZero() {
		out := map[string]string{markers.EstateKey: w.Estate}
		if binding != "" {
			out[markers.BindingKey] = binding
		}
		return out
	}
	tags, err := markers.Marker{Estate: w.Estate, Address: a, Binding: binding}.Tags()
	if err != nil {
		return nil // validation has rejected the address
	}
	return tags
}
