package named

import (
	"encoding/json"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"go.yaml.in/yaml/v3"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file decides which arguments the state of a helm_release gets. A plan compares the configuration with those arguments and never
// with the release, so a configured value that the release does not have would hide a difference for good.

// withheldValue is the value of an entry of set_sensitive that only makes the provider hide a value in metadata.values. Its comma
// makes it invalid for Helm, so that it cannot replace the real value, even with ignore_changes.
const withheldValue = "not recovered, see the release"

// minSecretLength is the length from which a secret is not expected to occur in another value by chance.
const minSecretLength = 6

// restoreRelease corrects seed, which is the planned create laid over the import, before it is refreshed. The result has a configured
// value only where the release agrees with it, and otherwise the value of the release. config may have unknown arguments.
func restoreRelease(seed, imported, config tfvalue.Object) tfvalue.Object {
	out, configured, live := maps.Clone(seed), parseReleaseArguments(config), mergeValues(liveValues(imported), nil)
	hasSecrets := len(configured.entries[helmSetSensitive])+len(configured.entries[helmSetWriteOnly]) > 0
	if hasSecrets || configured.hasOpaqueSecrets() {
		out["metadata"] = tfvalue.Null // the refresh reads it again, and hides the secrets
	}
	if _, exists := out[helmSetWriteOnly]; exists {
		out[helmSetWriteOnly] = tfvalue.Null
	}
	if config.GetString("description") != "" {
		out["description"] = imported["description"]
	}
	differs := !isSameChart(config, releaseMetadata(imported).GetString("chart"))
	if differs {
		out["chart"] = imported["chart"]
	}
	revision, expected := tfvalue.Integer(config, helmRevision), configured.merged()
	if revision > 0 {
		expected = mergeValues(expected, applyEntries(nil, configured.entries[helmSetWriteOnly]))
	}
	if tfvalue.Decode(config["reuse_values"]) == true && tfvalue.Decode(config["reset_values"]) != true {
		expected = mergeValues(live, expected) // an upgrade keeps the values that the configuration does not set
	}
	none := func(argument string) msgpack.RawMessage { // a plan tells an empty list from null
		if list := tfvalue.AsList(config[argument]); list != nil && len(list) == 0 {
			return config[argument]
		}
		return imported[argument]
	}
	restored, withheld := configured, []valuePath(nil)
	if len(configured.opaque) > 0 || !reflect.DeepEqual(expected, live) {
		restored, withheld = configured.correctedTo(live, expected)
		out[helmValues], differs = encodeFiles(restored.files, none(helmValues)), true
	}
	if differs && revision > 0 { // otherwise the update would remove the values of set_wo from the release
		revision--
		out[helmRevision] = encodeChartValue(float64(revision))
	}
	if revision == 0 { // only with a revision does the provider leave metadata.values empty
		withheld = append(withheld, entryPaths(configured.entries[helmSetWriteOnly])...)
	}
	restored.entries[helmSetSensitive] = append(restored.entries[helmSetSensitive], withholdingEntries(withheld, live)...)
	for _, argument := range []string{helmSet, helmSetList, helmSetSensitive} {
		if _, exists := out[argument]; exists && (differs || len(restored.entries[argument]) > 0) {
			out[argument] = encodeEntries(argument, restored.entries[argument], none(argument))
		}
	}
	return out
}

// isSameChart reports whether the arguments chart and repository can stand for the chart of a release. A path on the disk or the URL
// of an archive can have any chart.
func isSameChart(config tfvalue.Object, name string) bool {
	chart := strings.TrimSpace(config.GetString("chart"))
	if chart == "" || !strings.Contains(config.GetString("repository"), "://") && !strings.HasPrefix(chart, "oci://") {
		return chart != ""
	}
	configured, _, _ := strings.Cut(strings.ReplaceAll(path.Base(chart), "@", ":"), ":") // an OCI reference can have a tag or a digest
	return configured == name
}

func (r releaseArguments) hasOpaqueSecrets() bool {
	return r.opaque[helmSetSensitive] || r.opaque[helmSetWriteOnly]
}

// correctedTo returns arguments that have the live values, and are as close to the configured ones as that allows. withheld has the
// paths of the secrets that the arguments leave out, except for those of set_wo.
func (r releaseArguments) correctedTo(live, expected chartValues) (out releaseArguments, withheld []valuePath) {
	out.entries = map[string][]setEntry{}
	if r.hasOpaqueSecrets() { // any value may be a secret
		for _, key := range slices.Sorted(maps.Keys(live)) {
			withheld = append(withheld, valuePath{key})
		}
		return out, withheld
	}
	writeOnly := entryPaths(r.entries[helmSetWriteOnly])
	writeOnlyCopies := copiesOfSecrets(r.entries[helmSetWriteOnly], withoutPaths(live, writeOnly), expected)
	storable := withoutPaths(live, slices.Concat(writeOnly, writeOnlyCopies))

	sensitive := r.entries[helmSetSensitive]
	for _, p := range copiesOfSecrets(sensitive, withoutPaths(storable, entryPaths(sensitive)), expected) {
		sensitive = append(slices.Clip(sensitive), sensitiveEntry(p.setName(), ""))
	}
	out.entries[helmSetSensitive], withheld = correctEntries(sensitive, storable, live, expected)
	withheld = append(withheld, writeOnlyCopies...)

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
			single := setEntry{maps.Clone(entry.attributes), []assignment{a}}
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

func sensitiveEntry(name, value string) setEntry {
	return parseSetEntry(tfvalue.AsObject(encodeChartValue(chartValues{"name": name, "value": value, "type": nil})))
}

// withholdingEntries returns entries of set_sensitive that hide some live values in metadata.values. The provider splits a name at
// every dot and knows no indexes, so the name stops before the first step that it could not follow.
func withholdingEntries(paths []valuePath, live chartValues) (entries []setEntry) {
	var names []string
	for _, p := range paths {
		var keys []string
		for _, step := range p {
			key, isKey := step.(string)
			if !isKey || strings.Contains(key, ".") {
				break
			}
			keys = append(keys, key)
		}
		if _, exists := p.lookUp(live); exists {
			names = append(names, strings.Join(keys, "."))
		}
	}
	for _, name := range tfvalue.Distinct(names) {
		entries = append(entries, sensitiveEntry(name, withheldValue))
	}
	return entries
}

func encodeFiles(files []valuesFile, none msgpack.RawMessage) msgpack.RawMessage {
	var items [][]byte
	for _, file := range files {
		items = append(items, file.raw)
	}
	return encodeItems(items, none)
}

func encodeEntries(argument string, entries []setEntry, none msgpack.RawMessage) msgpack.RawMessage {
	var items [][]byte
	for _, entry := range entries {
		attributes := maps.Clone(entry.attributes)
		if argument == helmSet && tfvalue.IsNull(attributes["type"]) {
			attributes["type"] = encodeChartValue("") // the provider's default
		}
		items = append(items, attributes.Encode())
	}
	return encodeItems(items, none)
}

// encodeItems returns a list, or none instead of an empty one.
func encodeItems(items [][]byte, none msgpack.RawMessage) msgpack.RawMessage {
	if len(items) > 0 {
		return tfvalue.EncodeList(items...)
	} else if len(none) == 0 {
		return tfvalue.Null
	}
	return none
}
