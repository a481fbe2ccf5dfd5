package tfvalue

import (
	"bytes"
	"maps"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestMarkerInTagBlocks(t *testing.T) {
	team := map[string]any{"key": "team", "value": "a", "propagate_at_launch": true}
	group := plain(t, map[string]any{"name": "workers", TagBlock: []any{team}})
	before := string(group[TagBlock])
	group.addTags(map[string]string{markers.EstateKey: "shop"})
	if len(AsList(group[TagBlock])) != 2 {
		t.Fatal("no marker among the tag blocks")
	}
	if seen := group.StripTags(nil); seen[markers.EstateKey] != "shop" || string(group[TagBlock]) != before {
		t.Errorf("seen %v, left %q", seen, group[TagBlock])
	}
}

func TestVolumeTagsHideOwnership(t *testing.T) {
	tags := map[string]string{"team": "a", "tofu-estate": "shop", "tofu-address": "aws_ebs_volume.v", "tofu-binding": "b"}
	own := map[string]string{"tofu-estate": "shop", "tofu-binding": "a"}
	instance := plain(t, map[string]any{"tags": own, "volume_tags": tags, "ebs_block_device": []any{map[string]any{"tags": tags}}})
	seen := instance.StripTags(nil)
	if raw := instance.Encode(); !maps.Equal(seen, own) || bytes.Contains(raw, []byte("tofu-")) || bytes.Count(raw, []byte("team")) != 2 {
		t.Errorf("the instance has the ownership tags %v and the value %q", seen, raw)
	}
}

// plain encodes Go values as an object.
func plain(t *testing.T, values map[string]any) Object {
	t.Helper()
	raw, err := msgpack.Marshal(values)
	if err != nil {
		t.Fatal(err)
	}
	return AsObject(raw)
}
