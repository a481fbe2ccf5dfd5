package named

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"

	"github.com/vmihailenco/msgpack/v5"
	"go.yaml.in/yaml/v3"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file reads, merges and edits the values of a chart. No function changes the values that it is given.

// chartValues is a tree of values as encoding/json decodes them, which is how Helm stores them. A leaf may be unknownChartValue.
type chartValues = map[string]any

// unknownChartValue is a value that is known only after apply. It equals no value of a release.
type unknownChartValue struct{}

// valuePath leads to a value of a chart. Each step is a key (string) or an index (int).
type valuePath []any

// parseValuesFile reads the first document of a YAML text as Helm does.
func parseValuesFile(text string) (values chartValues, ok bool) {
	var root yaml.Node
	var document any
	if yaml.Unmarshal([]byte(text), &root) != nil {
		return nil, false
	}
	if useHelmTypes(&root); root.Decode(&document) != nil {
		return nil, false
	}
	asJSON, err := json.Marshal(document)
	ok = err == nil && json.Unmarshal(asJSON, &values) == nil
	return values, ok
}

// useHelmTypes makes a document decode as in Helm's YAML library: it has the booleans of YAML 1.1 and no timestamps, its keys
// are strings, and the last of two equal keys counts, even if "<<" brings it in.
func useHelmTypes(node *yaml.Node) {
	var truth bool
	isPlain := node.Kind == yaml.ScalarNode && node.Style == 0
	if isPlain && node.Tag == "!!timestamp" {
		node.Tag = "!!str"
	} else if isPlain && node.Tag == "!!str" && node.Decode(&truth) == nil {
		node.Tag, node.Value = "!!bool", strconv.FormatBool(truth)
	}
	for _, child := range node.Content {
		useHelmTypes(child)
	}
	if node.Kind != yaml.MappingNode {
		return
	}
	var pairs []*yaml.Node
	positions := map[string]int{}
	for pair := range slices.Chunk(expandMerges(node.Content), 2) {
		var key any
		if pair[0].Tag != "!!merge" && pair[0].Decode(&key) == nil {
			pair[0] = &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: fmt.Sprint(key)}
		}
		if at, repeated := positions[pair[0].Value]; repeated {
			pairs[at+1] = pair[1]
		} else {
			positions[pair[0].Value], pairs = len(pairs), append(pairs, pair...)
		}
	}
	node.Content = pairs
}

// expandMerges returns the keys and values of a mapping, with those of the mappings that "<<" names in its place.
func expandMerges(content []*yaml.Node) (out []*yaml.Node) {
	for pair := range slices.Chunk(content, 2) {
		if pair[0].Tag != "!!merge" {
			out = append(out, pair...)
			continue
		}
		sources := pair[1:]
		if pair[1].Kind == yaml.SequenceNode {
			sources = pair[1].Content
		}
		for _, source := range slices.Backward(sources) { // the first one takes precedence
			if source = cmp.Or(source.Alias, source); source.Kind == yaml.MappingNode {
				out = append(out, source.Content...)
			}
		}
	}
	return out
}

// mergeValues lays one tree over another. Maps are merged, and all other values are replaced.
func mergeValues(base, over chartValues) chartValues {
	out := chartValues{}
	maps.Copy(out, base)
	for key, value := range over {
		below, isBelowMap := out[key].(chartValues)
		if above, isMap := value.(chartValues); isMap && isBelowMap {
			value = mergeValues(below, above)
		}
		out[key] = value
	}
	return out
}

// lookUp returns the value at the path.
func (p valuePath) lookUp(tree any) (value any, exists bool) {
	for _, step := range p {
		switch step := step.(type) {
		case string:
			object, _ := tree.(chartValues)
			tree, exists = object[step]
		case int:
			list, _ := tree.([]any)
			if exists = step < len(list); exists {
				tree = list[step]
			}
		}
		if !exists {
			return nil, false
		}
	}
	return tree, true
}

// isSameIn reports whether two trees have the same value at the path, or both have none.
func (p valuePath) isSameIn(a, b chartValues) bool {
	first, inFirst := p.lookUp(a)
	second, inSecond := p.lookUp(b)
	return inFirst == inSecond && reflect.DeepEqual(first, second)
}

// put returns a tree with a value at the path. A list that is too short is padded with null.
func (p valuePath) put(tree, value any) any {
	if len(p) == 0 {
		return value
	}
	if key, isKey := p[0].(string); isKey {
		object, _ := tree.(chartValues)
		object = mergeValues(object, nil)
		object[key] = p[1:].put(object[key], value)
		return object
	}
	index, _ := p[0].(int)
	list, _ := tree.([]any)
	list = slices.Concat(list, make([]any, max(0, index+1-len(list))))
	list[index] = p[1:].put(list[index], value)
	return list
}

// withoutPaths returns a tree without the values at some paths, and without the maps and lists that had nothing else. An element of
// a list becomes null, so that the others keep their indexes.
func withoutPaths(tree chartValues, paths []valuePath) chartValues {
	tree = mergeValues(tree, nil)
	for _, path := range paths {
		if _, exists := path.lookUp(tree); !exists {
			continue
		}
		for isEmptied := true; isEmptied && len(path) > 0; path = path[:len(path)-1] {
			above := path[:len(path)-1]
			parent, _ := above.lookUp(tree)
			if key, isKey := path[len(path)-1].(string); isKey {
				object, _ := parent.(chartValues)
				object = maps.Clone(object)
				delete(object, key)
				parent, isEmptied = object, len(object) == 0
			} else {
				list, _ := path[len(path)-1:].put(parent, nil).([]any)
				parent, isEmptied = list, !slices.ContainsFunc(list, func(element any) bool { return element != nil })
			}
			tree, _ = above.put(tree, parent).(chartValues)
		}
	}
	return tree
}

// leafPaths returns the paths of the values that a merge replaces as a whole, in the order of their keys.
func leafPaths(tree chartValues) (paths []valuePath) {
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		inner, _ := tree[key].(chartValues)
		if len(inner) == 0 {
			paths = append(paths, valuePath{key})
		}
		for _, rest := range leafPaths(inner) {
			paths = append(paths, append(valuePath{key}, rest...))
		}
	}
	return paths
}

// encodeChartValue returns a tree or a part of it in MessagePack.
func encodeChartValue(value any) msgpack.RawMessage {
	const exactIntegers = 1 << 53
	switch v := value.(type) {
	case unknownChartValue:
		return tfvalue.Unknown
	case chartValues:
		object := tfvalue.Object{}
		for key, item := range v {
			object[key] = encodeChartValue(item)
		}
		return object.Encode()
	case []any:
		var items [][]byte
		for _, item := range v {
			items = append(items, encodeChartValue(item))
		}
		return tfvalue.EncodeList(items...)
	case float64:
		if v == math.Trunc(v) && math.Abs(v) <= exactIntegers { // a large float would be printed with an exponent
			value = int64(v)
		}
	}
	raw, err := msgpack.Marshal(value)
	if err != nil {
		return tfvalue.Unknown
	}
	return raw
}
