package tfvalue

import (
	"bytes"
	"maps"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// tagMaps are the attributes with tags: the block's own, and those merged with the provider's default_tags.
var tagMaps = []string{"tags", "tags_all"}

func (o Object) addTags(tags map[string]string) {
	o.addTagBlocks(tags)
	for _, name := range tagMaps {
		v, ok := o[name]
		if !ok || IsUnknown(v) || name == "tags_all" && IsNull(v) || len(tags) == 0 {
			continue
		}
		all := Object{}
		all.Merge(AsObject(v))
		for key, value := range tags {
			all[key] = EncodeString(value)
		}
		o[name] = all.Encode()
	}
}

// StripTags removes the ownership tags from the object and returns them. If no tag is left, the tags attribute becomes
// null or empty, whichever it is in like.
func (o Object) StripTags(like Object) map[string]string {
	seen := map[string]string{}
	o.stripTagBlocks(seen)
	o.HideVolumeTags()
	for _, name := range tagMaps {
		v, ok := o[name]
		if !ok || IsNull(v) || IsUnknown(v) {
			continue
		}
		tags := AsObject(v)
		before := len(tags)
		for key, value := range tags {
			if markers.IsKey(key, false) {
				seen[key] = AsString(value)
				delete(tags, key)
			}
		}
		if len(tags) < before {
			o[name] = tags.Encode()
		}
		if name == "tags" && len(tags) == 0 && (like == nil || IsNull(like[name])) {
			o[name] = Null
		}
	}
	return seen
}

// PlusTags returns a copy of a value that has no ownership tags, with the given ones.
func (o Object) PlusTags(tags map[string]string) Object {
	out := maps.Clone(o)
	out.addTags(tags)
	return out
}

// WithTags returns a copy of a value with exactly the given ownership tags.
func (o Object) WithTags(tags map[string]string) Object {
	out := maps.Clone(o)
	out.StripTags(o)
	out.addTags(tags)
	return out
}

// HideVolumeTags removes the ownership tags of attached volumes from an instance, which would take them for drift.
func (o Object) HideVolumeTags() {
	for _, name := range []string{"volume_tags", "root_block_device", "ebs_block_device"} {
		if v, ok := o[name]; ok {
			o[name] = withoutBoundTags(v)
		}
	}
}

// withoutBoundTags removes the ownership tags from every map in a value that has a binding.
func withoutBoundTags(v msgpack.RawMessage) msgpack.RawMessage {
	if !bytes.Contains(v, []byte(markers.BindingKey)) {
		return v
	}
	if parts := AsObject(v); parts != nil {
		for key, part := range parts {
			if parts[key] = withoutBoundTags(part); markers.IsKey(key, false) {
				delete(parts, key)
			}
		}
		return parts.Encode()
	}
	var items [][]byte
	for _, item := range AsList(v) {
		items = append(items, withoutBoundTags(item))
	}
	if items == nil {
		return v
	}
	return EncodeList(items...)
}

// OwnershipTags returns the ownership tags of a resource value.
func (o Object) OwnershipTags() map[string]string { return maps.Clone(o).StripTags(nil) }

// TagCount returns the number of tags, without ownership tags.
func (o Object) TagCount() int {
	o = o.WithTags(nil)
	return max(len(AsObject(o["tags"])), len(AsObject(o["tags_all"])), len(AsList(o[TagBlock])))
}
