package named

import (
	"encoding/json"
	"slices"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file reads the values of a helm_release. The provider does not read the arguments that have them. It returns only the result of
// merging them, in metadata.values.

// The arguments of a helm_release that have values, in the order in which the provider merges them.
const (
	helmValues       = "values"
	helmSet          = "set"
	helmSetList      = "set_list"
	helmSetSensitive = "set_sensitive"
	helmSetWriteOnly = "set_wo"
)

// storedValueArguments are those of the arguments above that a state has.
var storedValueArguments = []string{helmValues, helmSet, helmSetList, helmSetSensitive}

// helmRevision is the argument whose increase makes an update send set_wo.
const helmRevision = "set_wo_revision"

// valuesFile is an element of the argument values.
type valuesFile struct {
	raw    msgpack.RawMessage
	values chartValues
	// isRead is false if the text is unknown or invalid.
	isRead bool
}

// releaseArguments are the arguments of a helm_release that have values.
type releaseArguments struct {
	files   []valuesFile
	entries map[string][]setEntry
	// opaque has the arguments of which it is not known which values they set.
	opaque map[string]bool
}

func parseReleaseArguments(value tfvalue.Object) releaseArguments {
	r := releaseArguments{entries: map[string][]setEntry{}, opaque: map[string]bool{}}
	_, isVersion3 := value[helmSetWriteOnly]
	for _, argument := range append(slices.Clip(storedValueArguments), helmSetWriteOnly) {
		isOpaque := tfvalue.IsUnknown(value[argument])
		for _, raw := range tfvalue.AsList(value[argument]) {
			if argument == helmValues {
				values, ok := parseValuesFile(tfvalue.AsString(raw))
				file := valuesFile{raw, values, ok && !tfvalue.IsUnknown(raw)}
				r.files, isOpaque = append(r.files, file), isOpaque || !file.isRead
			} else if entry := parseSetEntry(tfvalue.AsObject(raw), !isVersion3); len(entry.assignments) > 0 {
				r.entries[argument] = append(r.entries[argument], entry)
			} else {
				isOpaque = true
			}
		}
		if isOpaque {
			r.opaque[argument] = true
		}
	}
	return r
}

func mergeFiles(files []valuesFile) chartValues {
	merged := chartValues{}
	for _, file := range files {
		merged = mergeValues(merged, file.values)
	}
	return merged
}

// hasSecrets reports whether set_sensitive or set_wo may set a value.
func (r releaseArguments) hasSecrets() bool {
	return len(r.entries[helmSetSensitive])+len(r.entries[helmSetWriteOnly]) > 0 || r.hasOpaqueSecrets()
}

// merged returns the values of all arguments except set_wo.
func (r releaseArguments) merged() chartValues {
	return applyEntries(mergeFiles(r.files), r.entries[helmSet], r.entries[helmSetList], r.entries[helmSetSensitive])
}

// liveValues returns the values that a state has read from the release, or nil if it has none.
func liveValues(state tfvalue.Object) (values chartValues) {
	if json.Unmarshal([]byte(tfvalue.AsString(at(state, "metadata.values"))), &values) != nil {
		return nil
	}
	return values
}

// releaseContent returns an argument of a configuration, a stored state or an imported state in a form whose tfvalue.Leaves can be
// compared between those. An argument with values for the chart becomes a tree of those values. If such an argument is empty, as it is
// after an import, the tree has all values of the release.
func releaseContent(value tfvalue.Object, argument string) msgpack.RawMessage {
	if argument != helmSetWriteOnly && !slices.Contains(storedValueArguments, argument) {
		return value[argument]
	}
	if !tfvalue.IsUnknown(value[argument]) && len(tfvalue.AsList(value[argument])) == 0 {
		if live := liveValues(value); live != nil {
			return encodeChartValue(live)
		}
		return tfvalue.Null
	}
	r := parseReleaseArguments(tfvalue.Object{argument: value[argument]})
	tree := applyEntries(r.merged(), r.entries[helmSetWriteOnly])
	if r.opaque[argument] {
		return encodeChartValue([]any{tree, unknownChartValue{}}) // the paths of leaves have no indexes
	}
	return encodeChartValue(tree)
}

// ImportBlockHarm returns a sentence on why an instance must not be imported with a block, or "". differsIn reports whether an argument
// differs from the live resource.
func ImportBlockHarm(typeName string, config tfvalue.Object, differsIn func(argument string) bool) string {
	r := parseReleaseArguments(config)
	switch {
	case typeName != "helm_release":
	case r.hasSecrets():
		return "After an import block, the plan would print the secrets of set_sensitive and set_wo, because an import does not hide them " +
			"in metadata.values."
	case slices.ContainsFunc(storedValueArguments, differsIn):
		return "The release has other values than the configuration. After an import block, the plan would not show which of them the " +
			"apply changes."
	}
	return ""
}
