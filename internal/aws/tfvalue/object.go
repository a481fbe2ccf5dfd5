package tfvalue

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Object is an object or map value whose attributes are still encoded. nil is null.
type Object map[string]msgpack.RawMessage

// Encode returns the object in MessagePack.
func (o Object) Encode() msgpack.RawMessage {
	if o == nil {
		return Null
	}
	const maxHeader = 5 // of a map or a string
	names, size := make([]string, 0, len(o)), maxHeader
	for name, value := range o {
		names, size = append(names, name), size+maxHeader+len(name)+len(value)
	}
	slices.Sort(names)
	b := bytes.NewBuffer(make([]byte, 0, size))
	e := msgpack.NewEncoder(b)
	_ = e.EncodeMapLen(len(o)) // writes to a buffer do not fail
	for _, name := range names {
		_ = e.EncodeString(name)
		b.Write(o[name])
	}
	return b.Bytes()
}

// ID distinguishes a resource from others of its type. Some types have neither id nor arn, and prefix those names.
func (o Object) ID() string {
	if id := cmp.Or(AsString(o["id"]), AsString(o["arn"])); id != "" || o["id"] != nil {
		return id
	}
	parts := []string{AsString(o["name"])}
	for _, name := range slices.Sorted(maps.Keys(o)) {
		if strings.HasSuffix(name, "_arn") || strings.HasSuffix(name, "_id") || strings.HasSuffix(name, "_name") {
			parts = append(parts, AsString(o[name]))
		}
	}
	return strings.Join(Distinct(parts), ",")
}

// GetString returns an attribute if it is a known string, and otherwise "".
func (o Object) GetString(name string) string { return AsString(o[name]) }

// IDPart formats an argument for an import ID. known is false if any part of it is unknown. The name x.y stands for y
// in the first block x.
func (o Object) IDPart(name string) (word string, known bool) {
	if block, rest, nested := strings.Cut(name, "."); nested {
		raw := o[block]
		if elements := AsList(raw); len(elements) > 0 {
			raw = elements[0]
		}
		if IsUnknown(raw) {
			return "", false
		}
		return AsObject(raw).IDPart(rest)
	}
	raw := o[strings.TrimRight(name, "?=")]
	if strings.HasSuffix(name, "=") && IsNull(raw) { // "" would name another resource
		return "", false
	}
	var v any
	if hasUnknown(raw) || len(raw) > 0 && msgpack.Unmarshal(raw, &v) != nil {
		return "", false
	}
	return awstypes.FormatValue(name, v), true
}

// UnknownAttributes returns the attributes that are not wholly known, sorted.
func (o Object) UnknownAttributes() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(o)), func(name string) bool { return !hasUnknown(o[name]) })
}

// Merge sets attributes, unless the object is null.
func (o Object) Merge(added Object) {
	if o != nil {
		maps.Copy(o, added)
	}
}

// WithoutComputed returns a planned value with null for the unknown attributes that the configuration leaves unset.
func (o Object) WithoutComputed(config Object) Object {
	out := maps.Clone(o)
	for name, v := range o {
		if IsUnknown(v) && IsNull(config[name]) {
			out[name] = Null
		}
	}
	return out
}

// Identical reports whether two objects have the same encoding. Schemas.Equal compares their values.
func (o Object) Identical(other Object) bool {
	return maps.EqualFunc(o, other, func(x, y msgpack.RawMessage) bool { return bytes.Equal(x, y) })
}

// Decode returns the object as a value of a type.
func (o Object) Decode(t cty.Type) (cty.Value, error) { return ctymsgpack.Unmarshal(o.Encode(), t) }

// EncodeObject encodes an object of a type. Marks, such as sensitive, are dropped.
func EncodeObject(v cty.Value, t cty.Type) (Object, error) {
	v, _ = v.UnmarkDeep()
	raw, err := ctymsgpack.Marshal(v, t)
	if err != nil {
		return nil, err
	}
	return ParseObject(raw)
}

// FromArguments encodes the arguments of a block whose schema is not available. cty.NilVal counts as unknown.
func FromArguments(arguments map[string]cty.Value) (Object, error) {
	values := maps.Clone(arguments)
	for name, v := range values {
		if v == cty.NilVal {
			values[name] = cty.DynamicVal
		}
	}
	v := cty.ObjectVal(values)
	return EncodeObject(v, v.Type())
}

// UnmarshalMsgpack implements msgpack.Unmarshaler. Unlike the default, it keeps the attributes that are null.
func (o *Object) UnmarshalMsgpack(raw []byte) (err error) {
	*o, err = ParseObject(slices.Clone(raw))
	return err
}
