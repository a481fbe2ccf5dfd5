package named

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file reads and writes the entries of set, set_list, set_sensitive and set_wo, which have the syntax of Helm's --set.

// maxSetIndex is the highest index that Helm accepts.
const maxSetIndex = 1 << 16

// assignment is one value that an entry sets. Commas separate several in one entry.
type assignment struct {
	path  valuePath
	value any
}

// setEntry is an element of set, set_list, set_sensitive or set_wo.
type setEntry struct {
	attributes tfvalue.Object
	// dropsEmpty is set for version 2 of the provider, which leaves the empty strings of set_list out.
	dropsEmpty bool
	// assignments is empty if the name is unknown or invalid. A value that is unknown or invalid is unknownChartValue.
	assignments []assignment
}

func parseSetEntry(attributes tfvalue.Object, dropsEmpty bool) setEntry {
	entry := setEntry{attributes: attributes, dropsEmpty: dropsEmpty}
	name, text, kind := attributes.GetString("name"), attributes.GetString("value"), attributes.GetString("type")
	if _, hasType := attributes["type"]; !hasType { // set_list
		var elements []string
		for _, raw := range tfvalue.AsList(attributes["value"]) {
			if element := tfvalue.AsString(raw); element != "" || !dropsEmpty && !tfvalue.IsNull(raw) {
				elements = append(elements, element)
			}
		}
		text = "{" + strings.Join(elements, ",") + "}"
	}
	switch {
	case name == "":
		return entry
	case kind == "literal": // the provider reads the value as YAML, and takes the name as one key
		entry.assignments = []assignment{{valuePath{name}, unknownChartValue{}}}
		if values, ok := parseValuesFile(name + ": " + text); ok && len(attributes.UnknownAttributes()) == 0 {
			entry.assignments[0].value = values[name]
		}
		return entry
	case len(attributes.UnknownAttributes()) == 0:
		entry.assignments = parseSet(name+"="+text, kind == "string")
	}
	if entry.assignments == nil {
		for _, a := range parseSet(name+"=", true) {
			entry.assignments = append(entry.assignments, assignment{a.path, unknownChartValue{}})
		}
	}
	return entry
}

// withValue returns an entry that sets the same name to another value. ok is false if the syntax cannot express the value.
func (e setEntry) withValue(value any) (entry setEntry, ok bool) {
	texts, text := []any{}, formatSetValue(value)
	if list, isList := value.([]any); isList {
		var parts []string
		for _, element := range list {
			texts, parts = append(texts, formatSetValue(element)), append(parts, formatSetValue(element))
		}
		text = "{" + strings.Join(parts, ",") + "}"
	}
	changes := []chartValues{{"value": texts}}
	if _, hasType := e.attributes["type"]; hasType {
		changes = []chartValues{{"value": text}, {"value": text, "type": "string"}, {"value": text, "type": "auto"}}
	}
	if asJSON, err := json.Marshal(value); err == nil && e.attributes.GetString("type") == "literal" {
		changes = []chartValues{{"value": string(asJSON)}}
	}
	for _, change := range changes {
		attributes := maps.Clone(e.attributes)
		attributes.Merge(tfvalue.AsObject(encodeChartValue(change)))
		if entry = parseSetEntry(attributes, e.dropsEmpty); reflect.DeepEqual(entry.assignments, []assignment{{e.assignments[0].path, value}}) {
			return entry, true
		}
	}
	return setEntry{}, false
}

// formatSetValue returns the text for a value that is neither a map nor a list.
func formatSetValue(value any) string {
	switch v := value.(type) {
	case string:
		return strings.NewReplacer(`\`, `\\`, `,`, `\,`, `{`, `\{`, `}`, `\}`).Replace(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case bool:
		return strconv.FormatBool(v)
	}
	return "null"
}

// setScanner has the part of a --set text that is not yet read.
type setScanner struct{ rest string }

// until reads up to and including one of some characters, unless a backslash precedes it. stop is 0 at the end of the text.
func (s *setScanner) until(stops string) (word string, stop byte) {
	var read []byte
	for s.rest != "" {
		c := s.rest[0]
		s.rest = s.rest[1:]
		switch {
		case strings.IndexByte(stops, c) >= 0:
			return string(read), c
		case c != '\\':
			read = append(read, c)
		case s.rest != "":
			read, s.rest = append(read, s.rest[0]), s.rest[1:]
		}
	}
	return string(read), 0
}

func (s *setScanner) skip(prefix string) (found bool) {
	s.rest, found = strings.CutPrefix(s.rest, prefix)
	return found
}

// path reads a name such as a.b\.c[0].d and the equals sign after it. The result is nil if the name is invalid.
func (s *setScanner) path() (path valuePath) {
	for {
		key, stop := s.until("=[,.")
		if path = append(path, key); key == "" {
			return nil
		}
		for stop == '[' {
			digits, _ := s.until("]")
			index, err := strconv.Atoi(digits)
			if key, stop = s.until("=[."); err != nil || index < 0 || index > maxSetIndex || key != "" {
				return nil
			}
			path = append(path, index)
		}
		if stop == '=' {
			return path
		} else if stop != '.' {
			return nil
		}
	}
}

// value reads a single value or a list in braces, and the comma after it.
func (s *setScanner) value(asString bool) (value any, ok bool) {
	if !s.skip("{") {
		word, _ := s.until(",")
		return typedSetValue(word, asString), true
	}
	var list []any
	for {
		word, stop := s.until(",}")
		if list = append(list, typedSetValue(word, asString)); stop != ',' {
			s.skip(",")
			return list, stop == '}'
		}
	}
}

// parseSet returns what a text such as a.b=1,c={x,y} sets, or nil if the text is invalid.
func parseSet(text string, asString bool) (all []assignment) {
	for s := (setScanner{text}); s.rest != ""; {
		path := s.path()
		value, ok := s.value(asString)
		if path == nil || !ok {
			return nil
		}
		all = append(all, assignment{path, value})
	}
	return all
}

// typedSetValue gives a word the type that --set gives it. Fractions and numbers with a leading zero are strings.
func typedSetValue(word string, asString bool) any {
	number, err := strconv.ParseInt(word, 10, 64)
	switch lower := strings.ToLower(word); {
	case asString:
	case lower == "true", lower == "false":
		return lower == "true"
	case lower == "null":
		return nil
	case err == nil && (word == "0" || word[0] != '0'):
		return float64(number)
	}
	return word
}

// setName returns the name by which an entry sets the value at a path.
func (p valuePath) setName() string {
	var name strings.Builder
	escape := strings.NewReplacer(`\`, `\\`, `.`, `\.`, `,`, `\,`, `=`, `\=`, `[`, `\[`)
	for _, step := range p {
		switch step := step.(type) {
		case string:
			name.WriteString("." + escape.Replace(step))
		case int:
			name.WriteString("[" + strconv.Itoa(step) + "]")
		}
	}
	return strings.TrimPrefix(name.String(), ".")
}

// applyEntries returns a tree with the values of some entries.
func applyEntries(tree chartValues, entries ...[]setEntry) chartValues {
	for _, entry := range slices.Concat(entries...) {
		for _, a := range entry.assignments {
			tree, _ = a.path.put(tree, a.value).(chartValues)
		}
	}
	return mergeValues(tree, nil)
}

// entryPaths returns the paths that some entries set.
func entryPaths(entries ...[]setEntry) (paths []valuePath) {
	for _, entry := range slices.Concat(entries...) {
		for _, a := range entry.assignments {
			paths = append(paths, a.path)
		}
	}
	return paths
}
