package compat

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// anyText is recorded in place of a string whose value is not promised.
const anyText = "(text)"

// unstableKeys hold prose, or values that depend on the machine or the run.
var unstableKeys = []string{
	"summary", "detail", "why", "reason", "evidence", "consequence", "owner", "diff", "platform", "tofu-binding",
}

// sentenceLists hold lists whose strings are prose.
var sentenceLists = []string{"changes", "choices", "warnings"}

// mask replaces the strings under unstableKeys and sentenceLists, the next steps, and absolute paths within dir.
func mask(value any, dir string) any {
	switch v := value.(type) {
	case map[string]any:
		for key, member := range v {
			if _, ok := member.(string); ok && slices.Contains(unstableKeys, key) {
				member = anyText
			}
			if steps, ok := member.([]any); ok && key == "next_steps" { // their number and their commands are advice too
				member = steps[:min(len(steps), 1)]
				for _, step := range steps {
					step.(map[string]any)["text"] = anyText
					delete(step.(map[string]any), "commands")
				}
			}
			if list, ok := member.([]any); ok && slices.Contains(sentenceLists, key) {
				for i, element := range list {
					if _, ok := element.(string); ok {
						list[i] = anyText
					}
				}
			}
			v[key] = mask(member, dir)
		}
	case []any:
		for i := range v {
			v[i] = mask(v[i], dir)
		}
	case string:
		if strings.Contains(v, dir) {
			return anyText
		}
	}
	return value
}

// losses lists what a recorded JSON value has and the current one lacks. Arrays may grow and change their order.
func losses(path string, recorded, current any) (all []string) {
	switch was := recorded.(type) {
	case nil:
		return nil
	case map[string]any:
		if is, ok := current.(map[string]any); ok {
			for _, key := range slices.Sorted(maps.Keys(was)) {
				all = append(all, losses(path+"."+key, was[key], is[key])...)
			}
			return all
		}
	case []any:
		if is, ok := current.([]any); ok && len(is) >= len(was) {
			for i := range was {
				path := fmt.Sprintf("%s[%d]", path, i)
				closest := losses(path, was[i], is[i])
				for _, element := range is {
					if lost := losses(path, was[i], element); len(lost) < len(closest) {
						closest = lost
					}
				}
				all = append(all, closest...)
			}
			return all
		}
	case string, float64, bool:
		if recorded == current {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s is %v, was %v", path, current, recorded)}
}

func TestLosses(t *testing.T) {
	recorded := decode[any](t, `{"a": [{"b": 1}, {"b": 2}], "c": []}`)
	for current, want := range map[string]string{
		`{"a": [{"b": 2, "new": 0}, {"b": 3}, {"b": 1}], "c": [1]}`: "",
		`{"a": [{"b": 1}, {"renamed": 2}], "c": []}`:                ".a[1].b is <nil>, was 2",
		`{"a": [{"b": 1}, {"b": 3}], "c": []}`:                      ".a[1].b is 3, was 2",
		`{"a": [{"b": 1}], "c": []}`:                                ".a is [map[b:1]], was [map[b:1] map[b:2]]",
		`{"a": [{"b": 1}, {"b": 2}], "c": null}`:                    ".c is <nil>, was []",
	} {
		if got := strings.Join(losses("", recorded, decode[any](t, current)), "; "); got != want {
			t.Errorf("%s: got %q, want %q", current, got, want)
		}
	}
}
