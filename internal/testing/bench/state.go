package main

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/bench/responder"
)

func readJSON(path string, into any) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(data, into); err != nil {
		return fmt.Errorf("reading %s: %w", path, err)
	}
	return nil
}

func writeJSON(path string, value any) error {
	data, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	return writeFile(path, append(data, '\n'))
}

// stateIDs returns the ID of each instance in a state file, by address.
func stateIDs(path string) (map[string]string, error) {
	var state struct {
		Resources []struct {
			Module, Type, Name string
			Instances          []struct {
				Key        json.RawMessage `json:"index_key"`
				Attributes struct{ ID string }
			}
		}
	}
	err := readJSON(path, &state)
	ids := map[string]string{}
	for _, r := range state.Resources {
		for _, instance := range r.Instances {
			address := strings.TrimPrefix(r.Module+"."+r.Type+"."+r.Name, ".")
			if instance.Key != nil {
				address += "[" + string(instance.Key) + "]"
			}
			ids[address] = instance.Attributes.ID
		}
	}
	return ids, err
}

// firstInstance matches what is particular to the first module instance: its call, its key and its subnet.
var firstInstance = regexp.MustCompile(`module\.service\b|\bs0\b|10\.0\.0\.0/27`)

// replicate copies the only module instance of a state, in the state and in the account, until the calls have all
// their instances. That replaces an apply, whose cost in the CLI is quadratic.
func replicate(path string, account *responder.Server, calls []moduleCall) error {
	ids, err := stateIDs(path)
	if err != nil {
		return err
	}
	maps.DeleteFunc(ids, func(address, _ string) bool { return !strings.HasPrefix(address, "module.") })
	var state map[string]any
	if err := readJSON(path, &state); err != nil {
		return err
	}
	originals, ok := state["resources"].([]any)
	if !ok {
		return fmt.Errorf("%s has no resources", path)
	}
	resources := slices.Clone(originals)
	for _, call := range calls {
		for i := max(call.From, 1); i < call.To; i++ {
			own := map[string]string{
				"module.service": "module." + call.Name, "s0": fmt.Sprintf("s%d", i), "10.0.0.0/27": fmt.Sprintf("10.0.%d.%d/27", i/8, i%8*32),
			}
			rewrite := account.Copy(slices.Collect(maps.Values(ids)), func(text string) string {
				return firstInstance.ReplaceAllStringFunc(text, func(match string) string { return own[match] })
			})
			for _, original := range originals {
				if r, ok := original.(map[string]any); ok && r["module"] != nil {
					resources = append(resources, rewriteStrings(r, rewrite))
				}
			}
		}
	}
	state["resources"] = resources
	return writeJSON(path, state)
}

// rewriteStrings copies a JSON value with its strings rewritten. It descends into private state, which is JSON in base64.
func rewriteStrings(value any, rewrite func(string) string) any {
	switch v := value.(type) {
	case map[string]any:
		out := maps.Clone(v)
		for key, child := range v {
			out[key] = rewriteStrings(child, rewrite)
		}
		return out
	case []any:
		out := slices.Clone(v)
		for i, child := range v {
			out[i] = rewriteStrings(child, rewrite)
		}
		return out
	case string:
		var private map[string]any
		if data, err := base64.StdEncoding.DecodeString(v); err == nil && json.Unmarshal(data, &private) == nil {
			data, _ = json.Marshal(rewriteStrings(private, rewrite)) // What was decoded can be encoded.
			return base64.StdEncoding.EncodeToString(data)
		}
		return rewrite(v)
	}
	return value
}
