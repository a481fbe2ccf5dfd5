package named

import (
	"bytes"
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file decides which arguments the state of a helm_release gets. A plan compares the configuration with those arguments and never
// with the release, so a configured value that the release does not have would hide a difference for good.

// withheldValue is the value of an entry of set_sensitive that only makes the provider hide a value in metadata.values. Its comma
// makes it invalid for Helm, so that it cannot replace the real value, even with ignore_changes.
const withheldValue = "not recovered, see the release"

// restoreRelease corrects seed, which is the planned create laid over the import, before it is refreshed. The result has a configured
// value only where the release agrees with it, and otherwise the value of the release.
func restoreRelease(seed, imported tfvalue.Object, c Configured) tfvalue.Object {
	out, config := maps.Clone(seed), c.Arguments
	configured, live := parseReleaseArguments(config), mergeValues(liveValues(imported), nil)
	writeOnly, revision := entryPaths(configured.entries[helmSetWriteOnly]), tfvalue.Integer(config, helmRevision)
	if configured.hasSecrets() {
		out["metadata"] = tfvalue.Null // the refresh reads it again, and hides the secrets
	}
	if out["description"] = tfvalue.Null; config.GetString("description") != "" {
		out["description"] = imported["description"]
	}
	updates := false
	if name := chartName(c); name != "" && name != imported.GetString("chart") {
		out["chart"], updates = imported["chart"], !c.Ignores("chart")
	}
	expected, restored, withheld := configured.expectedIn(live, c), configured, []valuePath(nil)
	if len(configured.opaque) > 0 || !reflect.DeepEqual(expected, live) {
		restored, withheld = configured.correctedTo(live, expected)
		updates = updates || slices.ContainsFunc(writeOnly, func(p valuePath) bool { return !p.isSameIn(live, expected) }) ||
			slices.ContainsFunc(storedValueArguments, func(argument string) bool {
				return !c.Ignores(argument) && (configured.opaque[argument] || !bytes.Equal(configured.encode(argument), restored.encode(argument)))
			})
	}
	if updates && revision > 0 { // otherwise the update would remove the values of set_wo from the release
		revision--
		out[helmRevision] = encodeChartValue(float64(revision))
	}
	if revision == 0 { // only with a revision does the provider leave metadata.values empty
		restored.entries[helmSetSensitive] = append(restored.entries[helmSetSensitive], withholdingEntries(append(withheld, writeOnly...), live)...)
	}
	for _, argument := range storedValueArguments {
		if _, exists := out[argument]; !exists { // early versions have no set_list
			continue
		}
		wasEmpty := tfvalue.AsList(config[argument]) != nil && len(tfvalue.AsList(config[argument])) == 0 // a plan tells that from null
		if out[argument] = restored.encode(argument); len(tfvalue.AsList(out[argument])) == 0 && !wasEmpty {
			out[argument] = imported[argument]
		}
	}
	return out
}

// expectedIn returns the values that a release has if it agrees with the configuration.
func (r releaseArguments) expectedIn(live chartValues, c Configured) chartValues {
	expected := r.merged()
	if tfvalue.Integer(c.Arguments, helmRevision) > 0 {
		expected = mergeValues(expected, applyEntries(nil, r.entries[helmSetWriteOnly]))
		for _, p := range entryPaths(r.entries[helmSetWriteOnly]) {
			// An ephemeral password is new in each plan. To call that a difference would replace the password that is in use.
			if value, exists := p.lookUp(live); exists && c.IsEphemeral(helmSetWriteOnly) {
				expected, _ = p.put(expected, value).(chartValues)
			}
		}
	}
	if bytes.Equal(c.Arguments["reuse_values"], tfvalue.True) && !bytes.Equal(c.Arguments["reset_values"], tfvalue.True) {
		expected = mergeValues(live, expected) // an upgrade keeps the values that the configuration does not set
	}
	return expected
}

// otherChart objects to a release of another chart. An upgrade would delete that chart's objects.
func otherChart(imported tfvalue.Object, c Configured) string {
	name, live := chartName(c), imported.GetString("chart")
	if name == "" || live == "" || name == live || c.Ignores("chart") {
		return ""
	}
	return "it has the chart " + live + ", and not " + name
}

// chartArchive matches the name that "helm package" gives an archive.
var chartArchive = regexp.MustCompile(`^(.+?)-v?\d+\.\d+\.\d+.*\.tgz$`)

// chartName returns the name of the configured chart, or "" if neither the arguments nor a Chart.yaml show it.
func chartName(c Configured) string {
	chart, repository := strings.TrimSpace(c.Arguments.GetString("chart")), c.Arguments.GetString("repository")
	if chart == "" {
		return ""
	}
	for _, directory := range []string{chart, path.Join(repository, chart)} {
		if text, err := c.ReadFile(path.Join(directory, "Chart.yaml")); err == nil {
			metadata, _ := parseValuesFile(string(text))
			name, _ := metadata["name"].(string)
			return name
		}
	}
	if parts := chartArchive.FindStringSubmatch(path.Base(chart)); parts != nil {
		return parts[1]
	}
	name, _, _ := strings.Cut(strings.ReplaceAll(path.Base(chart), "@", ":"), ":") // an OCI reference can have a tag or a digest
	inAddedRepository := addedRepositoryChart.MatchString(path.Join(repository, chart))
	if strings.HasPrefix(chart, "oci://") || strings.Contains(repository, "://") || inAddedRepository && !strings.HasPrefix(chart, ".") {
		return name
	}
	return ""
}

// addedRepositoryChart matches a chart in a repository that "helm repo add" has named.
var addedRepositoryChart = regexp.MustCompile(`^[\w-]+/[\w-]+$`)

// encode returns an argument as a list.
func (r releaseArguments) encode(argument string) msgpack.RawMessage {
	var items [][]byte
	if argument == helmValues {
		for _, file := range r.files {
			items = append(items, file.raw)
		}
	}
	for _, entry := range r.entries[argument] {
		attributes := maps.Clone(entry.attributes)
		if argument == helmSet && tfvalue.IsNull(attributes["type"]) {
			attributes["type"] = encodeChartValue("") // the provider's default
		}
		items = append(items, attributes.Encode())
	}
	return tfvalue.EncodeList(items...)
}

func sensitiveEntry(name, value string) setEntry {
	return parseSetEntry(tfvalue.AsObject(encodeChartValue(chartValues{"name": name, "value": value, "type": nil})), false)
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
