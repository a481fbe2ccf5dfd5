package recording

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file converts a recording to JSON and back. It goes through MessagePack, in which the values of resources already are.

// file is the JSON of a recording. Steps refers to Values by index, because each step repeats most values of the last one.
type file struct {
	Steps  any               `json:"steps"`
	Values []json.RawMessage `json:"values"`
}

// The keys of the objects that stand for an entry of file.Values, and for an unknown value.
const valueKey, unknownKey = "$value", "$unknown"

// attributeFields are the fields of package match that have attributes by their names. The path of the tags is given.
var attributeFields = map[string]string{"Config": "", "Known": "", "State": "", "Values": "", "Patterns": "", "DefaultTags": "tags"}

// publicFields have only names from the configuration's structure, or from this program.
var publicFields = []string{
	"Address", "Block", "Cause", "Command", "Follows", "Kind", "Method", "Outcome", "ProblemRules", "Provider", "Rules", "Scope",
	"Sources", "Stage", "Status", "Type",
}

// encoder turns MessagePack into values for package json.
type encoder struct {
	*sensitive
	values  []json.RawMessage
	indexes map[string]int
}

// position is where a value is: in a resource of a type, and there perhaps at the path of an attribute.
type position struct {
	typeName, path         string
	inAttributes, isPublic bool
}

func encode(r Recording, s *sensitive) ([]byte, error) {
	var packed bytes.Buffer
	packer := msgpack.NewEncoder(&packed)
	packer.SetOmitEmpty(true)
	if err := packer.Encode(r.Steps); err != nil {
		return nil, err
	}
	// The first pass finds the secrets, so that the second can replace them in messages and IDs too.
	(&encoder{sensitive: s, indexes: map[string]int{}}).convert(packed.Bytes(), position{})
	s.seal(r)
	e := &encoder{sensitive: s, indexes: map[string]int{}}
	steps := e.convert(packed.Bytes(), position{})
	return json.Marshal(file{steps, e.values})
}

func (e *encoder) convert(raw []byte, at position) any {
	if tfvalue.IsUnknown(raw) {
		return map[string]bool{unknownKey: true}
	}
	if fields := tfvalue.AsObject(raw); fields != nil {
		return e.convertObject(fields, at)
	}
	if items := tfvalue.AsList(raw); items != nil {
		out := []any{}
		for _, item := range items {
			out = append(out, e.convert(item, at))
		}
		return out
	}
	value := tfvalue.Decode(raw)
	if binary, isBinary := value.([]byte); isBinary {
		value = string(binary)
	}
	switch text, isText := value.(string); {
	case value == nil, at.isPublic:
		return value
	case at.inAttributes && e.isSensitive(at.typeName, at.path):
		return e.hide(fmt.Sprint(value))
	case isText:
		return e.redact(text)
	}
	return value
}

func (e *encoder) convertObject(fields tfvalue.Object, at position) map[string]any {
	if !at.inAttributes {
		at.typeName = cmp.Or(e.types[fields.GetString("Address")], at.typeName, fields.GetString("Type"))
	}
	out := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		inner, key := at, name
		switch path, hasAttributes := attributeFields[name]; {
		case at.inAttributes:
			if inner.path = joinPath(at.path, name); e.isSensitive(at.typeName, at.path) { // the keys of a sensitive map
				key = e.hide(name)
			}
		case hasAttributes:
			inner.inAttributes, inner.path = true, path
		default:
			inner.isPublic = at.isPublic || slices.Contains(publicFields, name)
		}
		if out[key] = e.convert(fields[name], inner); inner.inAttributes && !at.inAttributes {
			out[key] = e.share(out[key])
		}
	}
	return out
}

// joinPath gives tags_all the path of tags, as match.Instance.Sensitive does.
func joinPath(path, name string) string {
	if path != "" {
		return path + "." + name
	} else if name == "tags_all" {
		return "tags"
	}
	return name
}

// share returns a reference to a value, which is stored once.
func (e *encoder) share(value any) any {
	text, _ := json.Marshal(value) // convert returns only what JSON can have
	index, isKnown := e.indexes[string(text)]
	if !isKnown {
		index, e.values = len(e.values), append(e.values, text)
		e.indexes[string(text)] = index
	}
	return map[string]int{valueKey: index}
}

// Parse reads a recording.
func Parse(text []byte) (*Recording, error) {
	var f file
	if err := json.Unmarshal(text, &f); err != nil {
		return nil, fmt.Errorf("reading a recording: %w", err)
	}
	shared := make([]any, len(f.Values))
	for n, raw := range f.Values {
		_ = json.Unmarshal(raw, &shared[n]) // it is a part of valid JSON
		shared[n] = restore(shared[n], nil)
	}
	r := &Recording{}
	packed, err := msgpack.Marshal(restore(f.Steps, shared))
	if err == nil {
		err = msgpack.Unmarshal(packed, &r.Steps)
	}
	if err == nil && len(r.Steps) == 0 {
		err = errors.New("it has no steps")
	}
	if err != nil {
		return nil, fmt.Errorf("reading a recording: %w", err)
	}
	return r, nil
}

// restore is the reverse of encoder.convert, apart from the pseudonyms.
func restore(value any, shared []any) any {
	switch v := value.(type) {
	case float64:
		if v == math.Trunc(v) {
			return int64(v)
		}
	case []any:
		for n := range v {
			v[n] = restore(v[n], shared)
		}
	case map[string]any:
		if v[unknownKey] != nil {
			return tfvalue.Unknown
		}
		if index, isShared := v[valueKey].(float64); isShared && 0 <= index && int(index) < len(shared) {
			return shared[int(index)]
		}
		for name := range v {
			v[name] = restore(v[name], shared)
		}
	}
	return value
}
