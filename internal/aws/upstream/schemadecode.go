package upstream

import (
	"crypto/sha256"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// decodeSchemas is proto.Unmarshal, except that equal blocks and attributes share one message. Most of hashicorp/aws's
// schema is a few recursive blocks, repeated thousands of times.
func decodeSchemas(raw []byte) (*tfplugin5.GetProviderSchema_Response, error) {
	all := &tfplugin5.GetProviderSchema_Response{}
	return all, sharedMessages{}.decode(raw, all.ProtoReflect())
}

type messageKey struct {
	typ protoreflect.MessageDescriptor
	sum [sha256.Size]byte
}

// sharedMessages has the messages decoded so far.
type sharedMessages map[messageKey]protoreflect.Value

func (s sharedMessages) decode(raw []byte, m protoreflect.Message) error {
	var scalars []byte
	err := eachField(raw, func(number protowire.Number, encoded, payload []byte) error {
		field := m.Descriptor().Fields().ByNumber(number)
		switch {
		case field == nil || field.Message() == nil:
			scalars = append(scalars, encoded...)
			return nil
		case field.IsMap():
			return s.decodeEntry(payload, field, m.Mutable(field).Map())
		case field.IsList():
			list := m.Mutable(field).List()
			v, err := s.message(payload, field, list.NewElement)
			list.Append(v)
			return err
		}
		v, err := s.message(payload, field, func() protoreflect.Value { return m.NewField(field) })
		m.Set(field, v)
		return err
	})
	if err != nil {
		return err
	}
	return proto.UnmarshalOptions{Merge: true}.Unmarshal(scalars, m.Interface())
}

// decodeEntry adds an entry to a map from strings to messages.
func (s sharedMessages) decodeEntry(raw []byte, field protoreflect.FieldDescriptor, into protoreflect.Map) error {
	parts := map[protowire.Number][]byte{}
	err := eachField(raw, func(number protowire.Number, _, payload []byte) error {
		parts[number] = payload
		return nil
	})
	if err != nil {
		return err
	}
	v, err := s.message(parts[field.MapValue().Number()], field.MapValue(), into.NewValue)
	into.Set(protoreflect.ValueOfString(string(parts[field.MapKey().Number()])).MapKey(), v)
	return err
}

func (s sharedMessages) message(
	raw []byte, field protoreflect.FieldDescriptor, empty func() protoreflect.Value,
) (protoreflect.Value, error) {
	key := messageKey{field.Message(), sha256.Sum256(raw)}
	if v, ok := s[key]; ok {
		return v, nil
	}
	v := empty()
	s[key] = v
	return v, s.decode(raw, v.Message())
}

// eachField visits the fields of an encoded message. payload is set for strings and messages.
func eachField(raw []byte, visit func(number protowire.Number, encoded, payload []byte) error) error {
	for len(raw) > 0 {
		number, typ, size := protowire.ConsumeField(raw)
		if size < 0 {
			return protowire.ParseError(size)
		}
		var payload []byte
		if typ == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(raw)
			payload, _ = protowire.ConsumeBytes(raw[tag:])
		}
		if err := visit(number, raw[:size], payload); err != nil {
			return err
		}
		raw = raw[size:]
	}
	return nil
}
