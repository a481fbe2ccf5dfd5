package upstream

import (
	"bytes"
	"context"
	"maps"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

var malformed = map[string]string{
	"truncated":       "\x82\xa2id\xa1x",
	"trailing data":   "\xc0\x80",
	"not an object":   "\xa1x",
	"number as a key": "\x81\xa4tags\x81\x01\xc0",
	"reserved code":   "\x81\xa2id\xc1",
	"enormous map":    "\xdf\x7f\xff\xff\xff",
	"enormous list":   "\x81\xa3tag\xdd\x7f\xff\xff\xff",
	"too deep":        "\x81\xa1a" + strings.Repeat("\x91", tfvalue.MaxDepth) + "\xc0",
}

// fixedResponse is a Transport that answers every call with one message.
type fixedResponse struct {
	Transport
	message proto.Message
}

func (f fixedResponse) Call(_ context.Context, _ string, _, out proto.Message) error {
	proto.Merge(out, f.message)
	return nil
}

func TestMalformedResponseIsAnError(t *testing.T) {
	values := map[string]*tfplugin5.DynamicValue{"JSON": {Json: []byte(`{"id":"x"}`)}}
	for name, raw := range malformed {
		values[name] = &tfplugin5.DynamicValue{Msgpack: []byte(raw)}
	}
	for name, v := range values {
		for _, response := range []proto.Message{
			&tfplugin5.ReadResource_Response{NewState: v},
			&tfplugin5.ImportResourceState_Response{
				ImportedResources: []*tfplugin5.ImportResourceState_ImportedResource{{State: v}, {}},
			},
		} {
			p := New(fixedResponse{message: response}, nil)
			if err := p.Call(t.Context(), "RPC", nil, response.ProtoReflect().New().Interface()); err == nil {
				t.Errorf("%s: no error for a %T", name, response)
			}
		}
	}
}

func TestOnlyDeferredResultsMayBeUnknown(t *testing.T) {
	v := &tfplugin5.DynamicValue{Msgpack: tfvalue.Unknown}
	if err := Validate(&tfplugin5.ReadDataSource_Response{State: v}); err != nil {
		t.Error(err)
	}
	if Validate(&tfplugin5.ApplyResourceChange_Request{PlannedState: v}) == nil {
		t.Error("an unknown planned state passes for null")
	}
}

func FuzzParseObject(f *testing.F) {
	for _, raw := range malformed {
		f.Add([]byte(raw))
	}
	owned := tfvalue.Object{"tofu-binding": tfvalue.EncodeString("b"), "team": tfvalue.Unknown}.Encode()
	for _, o := range []tfvalue.Object{
		nil, {}, {"id": tfvalue.EncodeString("i-1"), "tags": owned, "tags_all": tfvalue.Unknown, "volume_tags": owned},
		{"tag": tfvalue.EncodeList(tfvalue.Object{"key": tfvalue.EncodeString("tofu-estate"), "value": tfvalue.Null}.Encode())},
		{"tags": []byte("\xc7\x03\x0c\x81\x01\xc2")}, // unknown, and refined as not null
	} {
		f.Add([]byte(o.Encode()))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		o, err := tfvalue.ParseObject(raw)
		if err != nil {
			return
		}
		if (o == nil) != (len(raw) == 0 || bytes.Equal(raw, tfvalue.Null)) {
			t.Fatalf("%q decodes to %v", raw, o)
		}
		if again, err := tfvalue.ParseObject(o.Encode()); err != nil || !again.Identical(o) {
			t.Fatalf("%q changes in a round trip: %v", raw, err)
		}
		for _, name := range o.UnknownAttributes() {
			if _, known := o.IDPart(name); known && !strings.HasSuffix(name, "?") {
				t.Fatalf("the unknown %q is part of an ID", name)
			}
		}
		want := map[string]string{"tofu-estate": "shop"}
		tagged, err := tfvalue.ParseObject(o.WithTags(want).Encode())
		if err != nil || o["tags"] != nil && !tfvalue.IsUnknown(o["tags"]) && !maps.Equal(tagged.OwnershipTags(), want) {
			t.Fatalf("%q has the ownership tags %v: %v", raw, tagged.OwnershipTags(), err)
		}
		if left := tagged.WithTags(nil).OwnershipTags(); len(left) > 0 {
			t.Fatalf("%q keeps the ownership tags %v", raw, left)
		}
	})
}
