package tfvalue

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// This file reads MessagePack values without their schema, which we do not have for other providers.

// unknownValue stands for a value that is known only after apply. A state cannot contain one, so its JSON is null.
type unknownValue struct{}

// MarshalJSON implements json.Marshaler.
func (unknownValue) MarshalJSON() ([]byte, error) { return []byte("null"), nil }

// Decode returns a value in the form that a state gives it in JSON.
func Decode(raw msgpack.RawMessage) any {
	switch {
	case IsNull(raw):
		return nil
	case IsUnknown(raw):
		return unknownValue{}
	case msgpcode.IsFixedMap(raw[0]), raw[0] == msgpcode.Map16, raw[0] == msgpcode.Map32:
		return DecodeObject(AsObject(raw))
	case msgpcode.IsFixedArray(raw[0]), raw[0] == msgpcode.Array16, raw[0] == msgpcode.Array32:
		items, out := AsList(raw), []any{}
		if len(items) == 2 && msgpcode.IsBin(items[0][0]) { // a dynamically typed value
			return map[string]any{"type": json.RawMessage(AsString(items[0])), "value": Decode(items[1])}
		}
		for _, item := range items {
			out = append(out, Decode(item))
		}
		return out
	}
	var primitive any
	if msgpack.Unmarshal(raw, &primitive) != nil {
		return unknownValue{}
	}
	return primitive
}

// DecodeObject is Decode for an object.
func DecodeObject(o Object) map[string]any {
	out := make(map[string]any, len(o))
	for name, raw := range o {
		out[name] = Decode(raw)
	}
	return out
}

// Integer returns an attribute if it is a known whole number, and otherwise 0.
func Integer(o Object, name string) int64 {
	var n int64
	if msgpack.Unmarshal(o[name], &n) != nil {
		return 0
	}
	return n
}

// Leaves are the primitive values and map keys inside a value, as text, by their path. Paths have no list indexes,
// because AWS reorders lists and unwraps those of one element. JSON documents and base64 text are looked into.
type Leaves map[string][]string

// UnknownLeaf is the text of an unknown value.
const UnknownLeaf = "\x00unknown"

// LeavesOf returns the leaves of an encoded value.
func LeavesOf(raw msgpack.RawMessage) Leaves {
	l := Leaves{}
	l.Add("", Decode(raw))
	return l
}

// Add adds the leaves of a decoded value below a path.
func (l Leaves) Add(path string, value any) {
	switch v := value.(type) {
	case nil:
	case unknownValue:
		l[path] = append(l[path], UnknownLeaf)
	case map[string]any:
		for key, item := range v {
			l[path+"#"] = append(l[path+"#"], key)
			l.Add(path+"."+key, item)
		}
	case []any:
		for _, item := range v {
			l.Add(path, item)
		}
	case string:
		l.addText(path, v)
	default:
		l[path] = append(l[path], fmt.Sprint(v))
	}
}

func (l Leaves) addText(path, text string) {
	if start := strings.TrimSpace(text); start == "" {
		return
	} else if (start[0] == '{' || start[0] == '[') && json.Valid([]byte(text)) {
		var document any
		decoder := json.NewDecoder(strings.NewReader(text))
		if decoder.UseNumber(); decoder.Decode(&document) == nil {
			l.Add(path, document)
			return
		}
	}
	l[path] = append(l[path], text)
	if plain, err := base64.StdEncoding.DecodeString(text); err == nil && utf8.Valid(plain) {
		l.addText(path+"(base64)", string(plain))
	}
}

// Without returns the leaves that another value does not have.
func (l Leaves) Without(other Leaves) Leaves {
	return l.filter(func(path, text string) bool { return !slices.Contains(other[path], text) })
}

// Equal reports whether two values have the same leaves.
func (l Leaves) Equal(other Leaves) bool { return len(l.Without(other))+len(other.Without(l)) == 0 }

// Containing returns the leaves that contain any of some texts.
func (l Leaves) Containing(parts ...string) Leaves {
	return l.filter(func(_, text string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
	})
}

// Mentions reports whether any leaf has one of some names, other than as a part of a longer name.
func (l Leaves) Mentions(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		containing := l.Containing(name)
		if len(containing) == 0 {
			return false
		}
		whole := regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(name) + `($|[^\w-])`)
		return len(containing.filter(func(_, text string) bool { return whole.MatchString(text) })) > 0
	})
}

func (l Leaves) filter(keep func(path, text string) bool) Leaves {
	out := Leaves{}
	for path, texts := range l {
		for _, text := range texts {
			if keep(path, text) {
				out[path] = append(out[path], text)
			}
		}
	}
	return out
}
