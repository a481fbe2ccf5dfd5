package named

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file distributes the values of a release that differs from its configuration among the arguments of its helm_release.

// minSecretLength is the length from which a secret is not expected to occur in another value by chance.
const minSecretLength = 6

func (r releaseArguments) hasOpaqueSecrets() bool {
	return r.opaque[helmSetSensitive] || r.opaque[helmSetWriteOnly]
}

// correctedTo returns arguments that have the live values, and are as close to the configured ones as that allows. withheld has the
// paths of the secrets that the arguments leave out, except for those of set_wo.
func (r releaseArguments) correctedTo(live, expected chartValues) (out releaseArguments, withheld []valuePath) {
	out.entries = map[string][]setEntry{}
	writeOnly := entryPaths(r.entries[helmSetWriteOnly])
	hidden := copiesOfSecrets(r.entries[helmSetWriteOnly], withoutPaths(live, writeOnly), expected)
	if r.hasOpaqueSecrets() { // any value that the known arguments do not explain may be a secret
		hidden = slices.DeleteFunc(leafPaths(live), func(p valuePath) bool { return p.isSameIn(live, expected) })
	}
	storable := withoutPaths(live, slices.Concat(writeOnly, hidden))

	sensitive := r.entries[helmSetSensitive]
	for _, p := range copiesOfSecrets(sensitive, withoutPaths(storable, entryPaths(sensitive)), expected) {
		sensitive = append(slices.Clip(sensitive), sensitiveEntry(p.setName(), ""))
	}
	out.entries[helmSetSensitive], withheld = correctEntries(sensitive, storable, live, expected)
	withheld = append(withheld, hidden...)

	public := withoutPaths(storable, entryPaths(sensitive))
	for _, argument := range []string{helmSet, helmSetList} {
		out.entries[argument], _ = correctEntries(r.entries[argument], public, live, expected)
	}
	rest := withoutPaths(public, entryPaths(out.entries[helmSet], out.entries[helmSetList]))
	out.files = r.files
	out.files = out.correctFiles(rest, live, slices.Concat(writeOnly, withheld))
	return out, withheld
}

// copiesOfSecrets returns the paths at which a release has the value of a secret entry although the configuration does not, as after
// the entry was given another name.
func copiesOfSecrets(secrets []setEntry, live, expected chartValues) []valuePath {
	return slices.DeleteFunc(leafPaths(live), func(p valuePath) bool {
		value, _ := p.lookUp(live)
		text, _ := json.Marshal(value) // the value was decoded from JSON
		for _, entry := range secrets {
			for _, a := range entry.assignments {
				secret, _ := json.Marshal(a.value)
				word, _ := a.value.(string)
				if len(word) >= minSecretLength && strings.Contains(string(text), string(secret[1:len(secret)-1])) {
					return p.isSameIn(live, expected)
				}
			}
		}
		return true
	})
}

// correctEntries keeps the entries with which the release agrees, and gives the others their values in source. An entry without one
// is dropped. inexpressible has the paths of those whose value the syntax of --set cannot express.
func correctEntries(entries []setEntry, source, live, expected chartValues) (out []setEntry, inexpressible []valuePath) {
	for _, entry := range entries {
		if !slices.ContainsFunc(entry.assignments, func(a assignment) bool {
			return a.value == any(unknownChartValue{}) || !a.path.isSameIn(live, expected)
		}) {
			out = append(out, entry)
			continue
		}
		for i, a := range entry.assignments {
			single := setEntry{maps.Clone(entry.attributes), entry.dropsEmpty, []assignment{a}}
			if i > 0 {
				single.attributes["name"] = tfvalue.EncodeString(a.path.setName())
			}
			value, exists := a.path.lookUp(source)
			if corrected, ok := single.withValue(value); exists && ok {
				out = append(out, corrected)
			} else if exists {
				inexpressible = append(inexpressible, a.path)
			}
		}
	}
	return out, inexpressible
}

// correctFiles keeps the elements of values with which the release agrees, and puts what they lack of rest in the place of the first
// other one. The entries must be corrected already. ignored has the paths of the live values that no argument may have.
func (r releaseArguments) correctFiles(rest, live chartValues, ignored []valuePath) []valuesFile {
	live, merged := withoutPaths(live, ignored), withoutPaths(r.merged(), ignored)
	differs := func(file valuesFile) bool {
		return !file.isRead || slices.ContainsFunc(leafPaths(file.values), func(p valuePath) bool { return !p.isSameIn(live, merged) })
	}
	at := slices.IndexFunc(r.files, differs)
	if r.files = slices.DeleteFunc(slices.Clone(r.files), differs); at < 0 {
		at = len(r.files)
	}
	merged = withoutPaths(r.merged(), ignored)
	supplied := slices.DeleteFunc(leafPaths(rest), func(p valuePath) bool { return !p.isSameIn(live, merged) })
	if lacking := withoutPaths(rest, supplied); len(lacking) > 0 {
		r.files = slices.Insert(r.files, at, newValuesFile(lacking))
	}
	if reflect.DeepEqual(withoutPaths(r.merged(), ignored), live) {
		return r.files
	}
	return []valuesFile{newValuesFile(rest)}
}

func newValuesFile(values chartValues) valuesFile {
	var text strings.Builder
	encoder := yaml.NewEncoder(&text)
	encoder.SetIndent(2)
	if encoder.Encode(tfvalue.Decode(encodeChartValue(values))) == nil { // decoding gives whole numbers an integer type
		if read, _ := parseValuesFile(text.String()); reflect.DeepEqual(read, values) {
			return valuesFile{tfvalue.EncodeString(text.String()), values, true}
		}
	}
	asJSON, _ := json.Marshal(values) // the values were decoded from JSON, which is also YAML
	return valuesFile{tfvalue.EncodeString(string(asJSON)), values, true}
}
