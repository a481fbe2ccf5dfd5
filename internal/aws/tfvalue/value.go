package tfvalue

import (
	"bytes"
	"maps"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// The encodings of null, an unknown value, true and false.
var (
	Null    = msgpack.RawMessage{0xc0}
	Unknown = msgpack.RawMessage{0xd4, 0, 0}
	True    = msgpack.RawMessage{0xc3}
	False   = msgpack.RawMessage{0xc2}
)

// IsNull reports whether a value is null or missing.
func IsNull(v msgpack.RawMessage) bool { return len(v) == 0 || v[0] == 0xc0 }

// IsUnknown reports whether a value is unknown. Unknown values, refined or not, are MessagePack extensions.
func IsUnknown(v msgpack.RawMessage) bool {
	return len(v) > 0 && (v[0] >= 0xd4 && v[0] <= 0xd8 || v[0] >= 0xc7 && v[0] <= 0xc9)
}

func hasUnknown(v msgpack.RawMessage) bool {
	if IsNull(v) || IsUnknown(v) {
		return IsUnknown(v)
	}
	return slices.ContainsFunc(slices.AppendSeq(AsList(v), maps.Values(AsObject(v))), hasUnknown)
}

// EncodeString encodes a string, and "" as null.
func EncodeString(s string) msgpack.RawMessage {
	if s == "" {
		return Null
	}
	raw, err := msgpack.Marshal(s)
	if err != nil {
		return Null // every string can be encoded
	}
	return raw
}

// EncodeList encodes a list or a set.
func EncodeList(items ...[]byte) msgpack.RawMessage {
	var b bytes.Buffer
	_ = msgpack.NewEncoder(&b).EncodeArrayLen(len(items)) // writes to a buffer do not fail
	for _, item := range items {
		b.Write(item)
	}
	return b.Bytes()
}

// AsString returns a known string, and "" for any other value.
func AsString(v msgpack.RawMessage) string {
	var s string
	if IsNull(v) || IsUnknown(v) || msgpack.Unmarshal(v, &s) != nil {
		return ""
	}
	return s
}

// AsStrings returns the known, non-empty strings of a list or a set.
func AsStrings(v msgpack.RawMessage) []string {
	if IsNull(v) || IsUnknown(v) {
		return nil
	}
	var out []string
	for _, e := range AsList(v) {
		if s := AsString(e); s != "" {
			out = append(out, s)
		}
	}
	return out
}

// splitter reads the elements of a collection without copying them.
type splitter struct {
	*msgpack.Decoder
	raw  []byte
	rest bytes.Reader
}

func newSplitter(raw []byte) *splitter {
	s := &splitter{Decoder: msgpack.GetDecoder(), raw: raw}
	s.rest.Reset(raw)
	s.Reset(&s.rest)
	return s
}

func (s *splitter) close() { msgpack.PutDecoder(s.Decoder) }

func (s *splitter) next() (msgpack.RawMessage, error) {
	start := len(s.raw) - s.rest.Len()
	err := s.Skip()
	return slices.Clip(s.raw[start : len(s.raw)-s.rest.Len()]), err
}

// AsList returns the elements of a known list or set, and nil for any other value. They share the memory of raw.
func AsList(raw []byte) []msgpack.RawMessage {
	if len(raw) == 0 || !isArray(raw[0]) {
		return nil
	}
	s := newSplitter(raw)
	defer s.close()
	n, err := s.DecodeArrayLen()
	if err != nil {
		return nil
	}
	out := make([]msgpack.RawMessage, 0, n)
	for range n {
		item, err := s.next()
		if err != nil {
			return out
		}
		out = append(out, item)
	}
	return out
}

// AsObject returns the attributes of a known object or map, and nil for any other value. They share the memory of raw. For
// bytes that have not passed Validate, use ParseObject.
func AsObject(raw []byte) Object {
	if len(raw) == 0 || !isMap(raw[0]) {
		return nil
	}
	s := newSplitter(raw)
	defer s.close()
	n, err := s.DecodeMapLen()
	if err != nil {
		return nil
	}
	o := make(Object, n)
	for range n {
		name, err := s.DecodeString()
		if err != nil {
			return nil
		}
		if o[name], err = s.next(); err != nil {
			return nil
		}
	}
	return o
}

// Distinct returns the non-empty strings once each, in their order.
func Distinct(all []string) []string {
	var out []string
	seen := map[string]bool{"": true}
	for _, s := range all {
		if !seen[s] {
			seen[s], out = true, append(out, s)
		}
	}
	return out
}
