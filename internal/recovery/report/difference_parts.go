package report

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds where the decoded values of one argument differ.

// triple has the values at one place. wanted is what the apply would set: the configured value with the provider's defaults.
// It is unknown where the provider computes a value.
type triple struct{ config, wanted, live any }

// difference describes an argument, and reports whether its values differ.
func (m *masker) difference(argument string, t triple) (Difference, bool) {
	at := m.enter(place{}, argument, t.config, t.wanted, t.live)
	d := Difference{Argument: argument, Kind: OtherValue, Values: m.values(at, t), Service: Service(m.typeName)}
	parts := m.parts(at, t)
	if len(parts) == 0 && hasUnknown(t.config) {
		d.Kind = NotKnown
	}
	if len(parts) != 1 || parts[0].Member || parts[0].Path != at.path {
		d.Parts = parts
	}
	// Values without a differing part can still differ in their order or their spelling.
	isRewritten := !hasUnknown(t.wanted) && !isZero(t.wanted) && fmt.Sprint(t.wanted) != fmt.Sprint(t.live)
	return d, len(parts) > 0 || d.Kind == NotKnown || isRewritten
}

// parts returns the innermost values that differ.
func (m *masker) parts(at place, t triple) (out []Part) {
	if IsSame(t.wanted, t.live) {
		return nil
	}
	whole := t
	if wanted, live := document(t.wanted), document(t.live); wanted != nil && live != nil {
		t = triple{document(t.config), wanted, live}
	}
	wanted, isMap := collection[map[string]any](t.wanted)
	live, isLiveMap := collection[map[string]any](t.live)
	_, isList := t.wanted.([]any)
	_, isLiveList := t.live.([]any)
	switch {
	case at.secrecy == wholeHidden:
	case isList || isLiveList:
		return m.listParts(at, t)
	case isMap && isLiveMap:
		config, _ := collection[map[string]any](t.config)
		for _, name := range keysOf(wanted, live) {
			inner := triple{config[name], wanted[name], live[name]}
			parts := m.parts(m.enter(at, name, inner.config, inner.wanted, inner.live), inner)
			if _, isKept := wanted[name]; !isKept { // a block has all of its arguments, so this is a key
				for n := range parts {
					parts[n].IsRemoved = true
				}
			}
			out = append(out, parts...)
		}
		return out
	}
	isDropped := document(whole.live) != nil && document(whole.wanted) == nil // all that the document has goes with it
	return []Part{{Path: at.path, IsRemoved: isDropped, Values: m.values(at, whole), Steps: at.steps[1:]}}
}

// listParts compares lists without regard to their order. It looks into a block that has a counterpart: the only block of each
// side, or the one with the same name. A rule or a route is a member of its list, and has no counterpart.
func (m *masker) listParts(at place, t triple) (out []Part) {
	config, wanted, live := elements(t.config), elements(t.wanted), elements(t.live)
	isOneBlock := func(list []any) bool { return len(list) == 1 && isBlock(list[0]) }
	isMetadata := strings.HasSuffix("."+at.names, ".metadata") // its name is that of a Kubernetes object, and no label of the block
	if isOneBlock(wanted) && isOneBlock(live) && (isMetadata || label(wanted[0]) == "") && !awstypes.HasRole(m.typeName, at.names, awstypes.RoleMembers) {
		at = at.after("[0]", Step{})
		return m.parts(at, triple{append(config, nil)[0], wanted[0], live[0]})
	}
	all := len(wanted)
	wanted = slices.DeleteFunc(wanted, isUnknown)
	unknown := all - len(wanted)
	var unmatched []any
	for _, w := range wanted {
		if n := slices.IndexFunc(live, func(l any) bool { return IsSame(w, l) }); n >= 0 {
			live = slices.Delete(live, n, n+1)
		} else {
			unmatched = append(unmatched, w)
		}
	}
	for _, w := range unmatched {
		hasName := func(other any) bool { return label(w) != "" && label(other) == label(w) }
		n := slices.IndexFunc(live, hasName)
		if n < 0 {
			out = append(out, m.member(at, withoutUnknown(w, config), nil))
			continue
		}
		inner := triple{w, w, live[n]}
		if own := slices.IndexFunc(config, hasName); own >= 0 {
			inner.config = config[own]
		}
		out, live = append(out, m.parts(m.enterNamed(at, w), inner)...), slices.Delete(live, n, n+1)
	}
	if len(live) <= unknown { // each may be the value of an element that is not known yet
		return out
	}
	for _, l := range live {
		part := m.member(at, nil, l)
		part.IsRemoved = !IsSame(nil, l) && !slices.ContainsFunc(unmatched, func(w any) bool { return covers(w, l) })
		out = append(out, part)
	}
	return out
}

// covers reports whether a planned element does all that a live one does, as a rule with one more range or another description does.
func covers(wanted, live any) bool {
	switch l := live.(type) {
	case map[string]any:
		w, isMap := wanted.(map[string]any)
		return isMap && !slices.ContainsFunc(keysOf(w, l), func(name string) bool {
			return !awstypes.HasRole("", name, awstypes.RoleLabel) && !covers(w[name], l[name])
		})
	case []any:
		return !slices.ContainsFunc(l, func(one any) bool {
			return !slices.ContainsFunc(elements(wanted), func(w any) bool { return covers(w, one) })
		})
	}
	return IsSame(wanted, live)
}

// withoutUnknown returns a planned element as it is configured, and so without the attributes that the provider computes.
func withoutUnknown(planned any, config []any) any {
	if n := slices.IndexFunc(config, func(c any) bool { return hasUnknown(planned) && IsSame(leaveOpen(c), planned) }); n >= 0 {
		return config[n]
	}
	return planned
}

// IsSame reports whether a live value may be the wanted one. Like the plugin SDK, it takes null for a zero value. Like a policy,
// it takes a list of one element for that element.
func IsSame(wanted, live any) bool {
	if isUnknown(wanted) || isUnknown(live) || isZero(wanted) && isZero(live) {
		return true
	}
	if w, l := document(wanted), document(live); w != nil && l != nil {
		wanted, live = w, l
	}
	w, isMap := collection[map[string]any](wanted)
	l, isLiveMap := collection[map[string]any](live)
	_, isList := wanted.([]any)
	_, isLiveList := live.([]any)
	switch {
	case isList || isLiveList:
		return hasSameElements(elements(wanted), elements(live))
	case isMap && isLiveMap:
		return !slices.ContainsFunc(keysOf(w, l), func(name string) bool { return !IsSame(w[name], l[name]) })
	}
	return fmt.Sprint(wanted) == fmt.Sprint(live)
}

func hasSameElements(wanted, live []any) bool {
	if len(wanted) != len(live) {
		return false
	}
	for _, w := range slices.DeleteFunc(wanted, isUnknown) {
		n := slices.IndexFunc(live, func(l any) bool { return IsSame(w, l) })
		if n < 0 {
			return false
		}
		live = slices.Delete(live, n, n+1)
	}
	return true
}

// leaveOpen makes the arguments that nested blocks omit unknown. Without a plan, nothing shows which of them the provider fills in.
func leaveOpen(value any) any {
	switch v := value.(type) {
	case []any:
		out := make([]any, len(v))
		for n, element := range v {
			out[n] = leaveOpen(element)
		}
		return out
	case map[string]any:
		out := map[string]any{}
		for name, part := range v {
			if out[name] = leaveOpen(part); part == nil {
				out[name] = tfvalue.Decode(tfvalue.Unknown)
			}
		}
		return out
	}
	return value
}

// label returns the name that tells a block from the others in its list, or "".
func label(value any) string {
	block, _ := value.(map[string]any) // any other value has no name
	text, _ := block[labelKey(block)].(string)
	return text
}

func labelKey(block map[string]any) string {
	for _, key := range []string{"name", "Name", "Sid", "device_name", "key"} {
		_, hasValue := block["value"]
		if text, _ := block[key].(string); text != "" && (key != "key" || hasValue) {
			return key
		}
	}
	return ""
}

// document returns the content of a text that is a JSON object or array, or nil.
func document(value any) (content any) {
	text, _ := value.(string) // any other value is no document
	if text = strings.TrimSpace(text); text == "" || text[0] != '{' && text[0] != '[' || !json.Valid([]byte(text)) {
		return nil
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	_ = decoder.Decode(&content) // the text is valid
	return content
}

// collection returns a value as a map or a list. Null counts as an empty one.
func collection[T any](value any) (T, bool) {
	out, ok := value.(T)
	return out, ok || value == nil
}

// elements returns a copy of a list. Any other value is its own only element.
func elements(value any) []any {
	if list, isList := collection[[]any](value); isList {
		return slices.Clone(list)
	}
	return []any{value}
}

func keysOf(a, b map[string]any) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))))
}

func isBlock(value any) bool {
	_, ok := value.(map[string]any)
	return ok
}

func isUnknown(value any) bool { return value == tfvalue.Decode(tfvalue.Unknown) }

func hasUnknown(value any) bool {
	switch v := value.(type) {
	case []any:
		return slices.ContainsFunc(v, hasUnknown)
	case map[string]any:
		return slices.ContainsFunc(slices.Collect(maps.Values(v)), hasUnknown)
	}
	return isUnknown(value)
}

func isZero(value any) bool {
	switch v := value.(type) {
	case nil:
		return true
	case string:
		return v == ""
	case bool:
		return !v
	case []any:
		return len(v) == 0
	case map[string]any:
		return len(v) == 0
	}
	return fmt.Sprint(value) == "0"
}
