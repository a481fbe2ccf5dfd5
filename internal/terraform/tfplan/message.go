package tfplan

import (
	"errors"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"
	"google.golang.org/protobuf/encoding/protowire"
)

// message contains the integer and the length-delimited fields of a Protocol Buffers message.
type message struct {
	numbers map[protowire.Number]uint64
	fields  map[protowire.Number][][]byte
}

func (m message) last(field protowire.Number) []byte {
	if values := m.fields[field]; len(values) > 0 {
		return values[len(values)-1]
	}
	return nil
}

// decoder splits messages, and remembers if one was malformed.
type decoder struct{ err error }

func (d *decoder) message(raw []byte) message {
	m := message{numbers: map[protowire.Number]uint64{}, fields: map[protowire.Number][][]byte{}}
	for len(raw) > 0 {
		field, kind, size := protowire.ConsumeField(raw)
		if size < 0 {
			d.err = protowire.ParseError(size)
			break
		}
		_, _, tagSize := protowire.ConsumeTag(raw)
		switch kind {
		case protowire.VarintType:
			m.numbers[field], _ = protowire.ConsumeVarint(raw[tagSize:])
		case protowire.BytesType:
			value, _ := protowire.ConsumeBytes(raw[tagSize:])
			m.fields[field] = append(m.fields[field], value)
		}
		raw = raw[size:]
	}
	return m
}

func (d *decoder) path(raw []byte) cty.Path {
	var path cty.Path
	for _, raw := range d.message(raw).fields[pathSteps] {
		step := d.message(raw)
		if step.last(stepKey) == nil {
			path = path.GetAttr(string(step.last(stepAttribute)))
			continue
		}
		encoded := d.message(step.last(stepKey)).last(valueMsgpack)
		keyType, err := msgpack.ImpliedType(encoded)
		if err != nil || !keyType.IsPrimitiveType() {
			return path // a set is sensitive as a whole
		}
		key, err := msgpack.Unmarshal(encoded, keyType)
		d.err, path = errors.Join(d.err, err), path.Index(key)
	}
	return path
}
