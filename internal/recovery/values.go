package recovery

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

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

// This file reads MessagePack values without their schema, which we do not have for other providers.

// unknown stands for a value that is known only after apply. A state cannot contain one, so its JSON is null.
type unknown struct{}

// MarshalJSON implements json.Marshaler.
func (unknown) MarshalJSON() ([]byte, error) { return []byte("null"), nil }

// decode returns a value in the form that a state gives it in JSON.
func decode(raw msgpack.RawMessage) any {
	switch {
	case upstream.IsNull(raw):
		return nil
	case upstream.IsUnknown(raw):
		return unknown{}
	case msgpcode.IsFixedMap(raw[0]), raw[0] == msgpcode.Map16, raw[0] == msgpcode.Map32:
		return decodeObject(upstream.AsObject(raw))
	case msgpcode.IsFixedArray(raw[0]), raw[0] == msgpcode.Array16, raw[0] == msgpcode.Array32:
		items, out := upstream.AsList(raw), []any{}
		if len(items) == 2 && msgpcode.IsBin(items[0][0]) { // a dynamically typed value
			return map[string]any{"type": json.RawMessage(upstream.AsString(items[0])), "value": decode(items[1])}
		}
		for _, item := range items {
			out = append(out, decode(item))
		}
		return out
	}
	var primitive any
	if msgpack.Unmarshal(raw, &primitive) != nil {
		return unknown{}
	}
	return primitive
}

func decodeObject(o upstream.Object) map[string]any {
	out := make(map[string]any, len(o))
	for name, raw := range o {
		out[name] = decode(raw)
	}
	return out
}

// integer returns an attribute if it is a known whole number, and otherwise 0.
func integer(o upstream.Object, name string) int64 {
	var n int64
	if msgpack.Unmarshal(o[name], &n) != nil {
		return 0
	}
	return n
}

// leaves are the primitive values and map keys inside a value, as text, by their path. Paths have no list indexes,
// because AWS reorders lists and unwraps those of one element. JSON documents and base64 text are looked into.
type leaves map[string][]string

// unknownLeaf is the text of an unknown value.
const unknownLeaf = "\x00unknown"

func leavesOf(raw msgpack.RawMessage) leaves {
	l := leaves{}
	l.add("", decode(raw))
	return l
}

func (l leaves) add(path string, value any) {
	switch v := value.(type) {
	case nil:
	case unknown:
		l[path] = append(l[path], unknownLeaf)
	case map[string]any:
		for key, item := range v {
			l[path+"#"] = append(l[path+"#"], key)
			l.add(path+"."+key, item)
		}
	case []any:
		for _, item := range v {
			l.add(path, item)
		}
	case string:
		l.addText(path, v)
	default:
		l[path] = append(l[path], fmt.Sprint(v))
	}
}

func (l leaves) addText(path, text string) {
	if start := strings.TrimSpace(text); start == "" {
		return
	} else if (start[0] == '{' || start[0] == '[') && json.Valid([]byte(text)) {
		var document any
		decoder := json.NewDecoder(strings.NewReader(text))
		if decoder.UseNumber(); decoder.Decode(&document) == nil {
			l.add(path, document)
			return
		}
	}
	l[path] = append(l[path], text)
	if plain, err := base64.StdEncoding.DecodeString(text); err == nil && utf8.Valid(plain) {
		l.addText(path+"(base64)", string(plain))
	}
}

// without returns the leaves that another value does not have.
func (l leaves) without(other leaves) leaves {
	return l.filter(func(path, text string) bool { return !slices.Contains(other[path], text) })
}

func (l leaves) equal(other leaves) bool { return len(l.without(other))+len(other.without(l)) == 0 }

// containing returns the leaves that contain any of some texts.
func (l leaves) containing(parts ...string) leaves {
	return l.filter(func(_, text string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
	})
}

// mentions reports whether any leaf has one of some names, other than as a part of a longer name.
func (l leaves) mentions(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		containing := l.containing(name)
		if len(containing) == 0 {
			return false
		}
		whole := regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(name) + `($|[^\w-])`)
		return len(containing.filter(func(_, text string) bool { return whole.MatchString(text) })) > 0
	})
}

func (l leaves) filter(keep func(path, text string) bool) leaves {
	out := leaves{}
	for path, texts := range l {
		for _, text := range texts {
			if keep(path, text) {
				out[path] = append(out[path], text)
			}
		}
	}
	return out
}
