package tfvalue

import (
	"bytes"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// TagBlock is the nested block in which an Auto Scaling group has its tags.
const TagBlock = "tag"

// addTagBlocks adds tags that do not propagate to the group's instances.
func (o Object) addTagBlocks(tags map[string]string) {
	v, ok := o[TagBlock]
	if _, plain := o["tags"]; !ok || plain || IsUnknown(v) || len(tags) == 0 {
		return
	}
	var all [][]byte
	for _, tag := range AsList(v) {
		all = append(all, tag)
	}
	for key, value := range tags {
		all = append(all, Object{
			"key": EncodeString(key), "value": EncodeString(value), "propagate_at_launch": False,
		}.Encode())
	}
	slices.SortFunc(all, bytes.Compare)
	o[TagBlock] = EncodeList(all...)
}

// stripTagBlocks moves the ownership tags from the blocks into seen.
func (o Object) stripTagBlocks(seen map[string]string) {
	v, ok := o[TagBlock]
	if _, plain := o["tags"]; !ok || plain || IsUnknown(v) {
		return
	}
	var rest [][]byte
	for _, raw := range AsList(v) {
		if tag := AsObject(raw); markers.IsKey(AsString(tag["key"]), false) {
			seen[AsString(tag["key"])] = AsString(tag["value"])
			continue
		}
		rest = append(rest, raw)
	}
	if len(rest) < len(AsList(v)) {
		o[TagBlock] = EncodeList(rest...)
	}
}
