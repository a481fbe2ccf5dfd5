package engine

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file separates a resource's tags into ownership tags, configured tags, default tags and those of other tools.
// The provider changes or removes only keys that are in the configuration or the prior state.

var tagMapType = tftypes.Map{ElementType: tftypes.String}

// planTagsAll merges default_tags and tags, and omits null values. An unknown element stays unknown, and an unknown map
// makes the result unknown.
func planTagsAll(tags tftypes.Value, defaults types.Map) tftypes.Value {
	d, err := defaults.ToTerraformValue(context.Background())
	if err != nil || !tags.IsKnown() || defaults.IsUnknown() {
		return tftypes.NewValue(tagMapType, tftypes.UnknownValue)
	}
	all := attrMap{}
	for _, source := range []tftypes.Value{d, tags} {
		for key, v := range attrsOf(source) {
			if v.IsKnown() && v.IsNull() {
				continue
			}
			all[key] = v
		}
	}
	return all.value(tagMapType)
}

// separateIgnoredDefaults moves the default tags that ignore_tags matches to initialTags.
func (w *Walk) separateIgnoredDefaults() {
	managed := w.DefaultTags.Elements()
	w.initialTags = map[string]string{}
	for key, v := range managed {
		if !w.ignores(key) {
			continue
		}
		if value, ok := v.(types.String); ok && !value.IsNull() {
			w.initialTags[key] = value.ValueString()
		}
		delete(managed, key)
		w.DefaultTags = types.MapValueMust(types.StringType, managed)
	}
}

// withoutIgnored returns tags without those that ignore_tags matches. A state has one if it was ignored after its last write.
func (w *Walk) withoutIgnored(tags map[string]string) map[string]string {
	out := maps.Clone(tags)
	maps.DeleteFunc(out, func(key, _ string) bool { return w.ignores(key) })
	return out
}

// knownTags returns the known entries of a raw map.
func knownTags(v tftypes.Value) map[string]string {
	out := map[string]string{}
	for key, e := range attrsOf(v) {
		if e.IsKnown() && !e.IsNull() {
			out[key] = text(e)
		}
	}
	return out
}

// rawTags returns a map value, or null for nil.
func rawTags(tags map[string]string) tftypes.Value {
	if tags == nil {
		return tftypes.NewValue(tagMapType, nil)
	}
	out := attrMap{}
	for key, v := range tags {
		out[key] = tftypes.NewValue(tftypes.String, v)
	}
	return out.value(tagMapType)
}

// lookUpTag finds a tag by key, ignoring case if the service does.
func (k *kind) lookUpTag(tags map[string]string, key string) (actual, value string, ok bool) {
	if v, ok := tags[key]; ok {
		return key, v, true
	}
	if k.foldsCase() {
		for _, have := range sortedKeys(tags) {
			if strings.EqualFold(have, key) {
				return have, tags[have], true
			}
		}
	}
	return "", "", false
}

// userTags returns tags without the ownership tags, AWS's own tags and ignored tags.
func (w *Walk) userTags(k *kind, tags map[string]string) map[string]string {
	out := markers.Strip(tags, k.foldsCase())
	for key := range out {
		if strings.HasPrefix(key, "aws:") || w.ignores(key) {
			delete(out, key)
		}
	}
	return out
}

// ignores reports whether ignore_tags matches the key.
func (w *Walk) ignores(key string) bool {
	return slices.Contains(w.IgnoreKeys, key) ||
		slices.ContainsFunc(w.IgnorePrefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
}

// readTags refreshes tags and tags_all: the keys of the prior state get their live values. An import, which has no
// prior tags_all, gets all user tags, but those that equal a default tag are left out of tags.
func (r *managedResource) readTags(prior attrMap, live map[string]string) (tags, all tftypes.Value) {
	if !prior[attrTagsAll].IsNull() {
		return r.observedTags(prior[attrTags], live), r.observedTags(prior[attrTagsAll], r.walk.withoutIgnored(live))
	}
	user := r.walk.userTags(r.kind, live)
	explicit, defaults := maps.Clone(user), map[string]string{}
	if d, err := r.walk.DefaultTags.ToTerraformValue(context.Background()); err == nil {
		defaults = knownTags(d)
	}
	maps.DeleteFunc(explicit, func(key, v string) bool {
		d, ok := defaults[key]
		return ok && d == v
	})
	if len(explicit) == 0 {
		explicit = nil
	}
	return rawTags(explicit), rawTags(user)
}

// observedTags returns the live values for the keys of a prior map.
func (k *kind) observedTags(prior tftypes.Value, live map[string]string) tftypes.Value {
	if prior.IsNull() || !prior.IsKnown() {
		return prior
	}
	out := attrMap{}
	for key, v := range attrsOf(prior) {
		if v.IsNull() {
			out[key] = v
			continue
		}
		if _, now, ok := k.lookUpTag(live, key); ok {
			out[key] = tftypes.NewValue(tftypes.String, now)
		}
	}
	return out.value(tagMapType)
}

// diffTags returns the changes that give a resource the ownership tags m and the planned tags. wanted is the planned
// tags_all, and prior is that of the state.
func (k *kind) diffTags(m markers.Marker, wanted, prior, now map[string]string) (set markers.Tags, remove []string, _ error) {
	set, remove = m.Diff(now, k.foldsCase())
	if set == nil {
		set = markers.Tags{}
	}
	for key, v := range wanted {
		if _, is, ok := k.lookUpTag(now, key); !ok || is != v {
			set[key] = v
		}
	}
	for _, key := range sortedKeys(prior) {
		actual, _, ok := k.lookUpTag(now, key)
		if _, _, kept := k.lookUpTag(wanted, key); ok && !kept && !markers.IsKey(key, k.foldsCase()) {
			remove = append(remove, actual)
		}
	}
	after := k.tagsAfter(now, set, remove)
	n := len(after)
	for key := range after {
		if strings.HasPrefix(key, "aws:") { // AWS does not count its own
			n--
		}
	}
	if n > maxTags {
		return nil, nil, errTooManyTags(n)
	}
	return set, remove, nil
}

// tagsAfter returns the tags that a write leaves.
func (k *kind) tagsAfter(before map[string]string, set markers.Tags, remove []string) map[string]string {
	after := map[string]string{}
	maps.Copy(after, before)
	for _, key := range remove {
		delete(after, key)
	}
	for key, v := range set {
		if actual, _, ok := k.lookUpTag(after, key); ok {
			delete(after, actual)
		}
		after[key] = v
	}
	return after
}

// maxTags is the limit on a resource's tags in every service.
const maxTags = 50

// errTooManyTags is the number of tags, above maxTags, that a resource would have.
type errTooManyTags int

func (n errTooManyTags) Error() string {
	return fmt.Sprintf("it would have %d tags, and AWS allows %d", n, maxTags)
}

// writeTags writes the ownership tags and the planned tags in one call of the Tagger, or in none if they match already.
// It returns the resource with its new tags.
func (r *managedResource) writeTags(
	ctx context.Context, s *awsclient.Session, l *live, m markers.Marker, wanted, prior map[string]string,
) (*live, error) {
	set, remove, err := r.diffTags(m, wanted, r.walk.withoutIgnored(prior), l.Tags)
	if err != nil || len(set)+len(remove) == 0 {
		return l, err
	}
	if l, err = r.changeTags(ctx, s, l, set, remove); err != nil {
		return nil, fmt.Errorf("writing its tags: %w", err)
	}
	return l, nil
}

// tagLimit is how long a tag write is retried. It is short, because the ownership check before it gets stale.
const tagLimit = time.Minute

// tag writes tags, and retries the errors that the type reports as retryable.
func (r *managedResource) tag(ctx context.Context, s *awsclient.Session, key Key, set markers.Tags, remove []string) error {
	return r.untilAccepted(within(ctx, tagLimit), tftypes.Value{}, func() error { return r.Tags.Write(ctx, s, key, set, remove) })
}

// planTags rejects at plan time what AWS would reject: an address that does not fit in tags, and too many tags. prior
// has the state's tags, and live those of an existing resource, including tags of other tools.
func (r *managedResource) planTags(
	a markers.Address, plan attrMap, prior, live map[string]string, about diagnostics.Subject,
) diag.Diagnostic {
	if !r.Tagged() || r.walk.Estate.IsUnknown() || !plan[attrTagsAll].IsKnown() {
		return nil
	}
	seen := markers.Observe(live, r.foldsCase())
	m := markers.Marker{
		Estate: r.walk.Estate.ValueString(), Address: a, Binding: cmp.Or(seen.Binding, markers.NewBinding(r.walk.Location.ID)),
		Pending: seen.Pending,
	}
	if a.Slotted() {
		m.Slot = new(uint32)
	}
	if _, err := m.Tags(); err != nil {
		return badAttribute(about, &attributeError{attrAddress, err})
	}
	wanted := map[string]string{}
	for key, v := range attrsOf(plan[attrTagsAll]) {
		wanted[key] = text(v) // an unknown value counts too
	}
	if _, _, err := r.diffTags(m, wanted, prior, live); err != nil {
		return callFailed(about, "planning", err)
	}
	return nil
}
