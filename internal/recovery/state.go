package recovery

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// state is a state file in format 4.
type state struct {
	stateHeader
	objects []stateObject
}

type stateHeader struct {
	Version    int                        `json:"version"`
	CLIVersion string                     `json:"terraform_version"`
	Serial     uint64                     `json:"serial"`
	Lineage    string                     `json:"lineage"`
	Outputs    map[string]json.RawMessage `json:"outputs"`
}

// stateObject is the current or a deposed object of an instance.
type stateObject struct {
	tfstate.Object
	// provider is "" where OpenTofu records it for each instance, among the fields.
	provider string
	// fields are written as they are, so that those of other CLI versions survive.
	fields fields
}

type fields map[string]json.RawMessage

// set stores a value that JSON can encode.
func (f fields) set(name string, value any) { f[name], _ = json.Marshal(value) }

type stateFile struct {
	stateHeader
	Resources []*stateResource `json:"resources"`
}

type stateResource struct {
	Module    string   `json:"module,omitempty"`
	Mode      string   `json:"mode"`
	Type      string   `json:"type"`
	Name      string   `json:"name"`
	Provider  string   `json:"provider,omitempty"`
	Instances []fields `json:"instances"`
}

// parseState reads a state file. An empty text is an empty state.
func parseState(text []byte) (*state, error) {
	parsed, err := tfstate.Parse(text)
	if err != nil {
		return nil, err
	}
	file := stateFile{stateHeader: stateHeader{Version: 4, CLIVersion: "1.0.0"}} // OpenTofu requires some version
	if len(bytes.TrimSpace(text)) > 0 {
		if err := json.Unmarshal(text, &file); err != nil {
			return nil, err
		}
	}
	s := &state{stateHeader: file.stateHeader}
	for _, r := range file.Resources {
		for _, f := range r.Instances { // in the order of parsed.Objects
			s.objects = append(s.objects, stateObject{parsed.Objects[len(s.objects)], r.Provider, f})
		}
	}
	return s, nil
}

func (s *state) encode() ([]byte, error) {
	file, blocks := stateFile{s.stateHeader, []*stateResource{}}, map[string]*stateResource{}
	for _, o := range s.objects {
		a, mode := o.Address, cmp.Or(string(o.Mode), "managed")
		key := mode + " " + a.Block().String()
		if blocks[key] == nil {
			blocks[key] = &stateResource{Module: a.ModulePath(), Mode: mode, Type: a.Type, Name: a.Name, Provider: o.provider}
			file.Resources = append(file.Resources, blocks[key])
		}
		f := maps.Clone(o.fields)
		switch delete(f, "index_key"); a.Index.Kind {
		case markers.CountIndex:
			f.set("index_key", a.Index.Number)
		case markers.KeyIndex:
			f.set("index_key", a.Index.Key)
		}
		if blocks[key].Provider == "" && f["provider"] == nil {
			f.set("provider", o.provider)
		}
		blocks[key].Instances = append(blocks[key].Instances, f)
	}
	text, err := json.MarshalIndent(file, "", "  ")
	return append(text, '\n'), err
}

// encodePaths returns the sensitive_attributes of an instance, sorted.
func encodePaths(paths []cty.Path) []json.RawMessage {
	out := []json.RawMessage{}
	for _, path := range paths {
		steps := []fields{}
		for _, step := range path {
			f := fields{}
			switch step := step.(type) {
			case cty.GetAttrStep:
				f.set("type", "get_attr")
				f.set("value", step.Name)
			case cty.IndexStep:
				f.set("type", "index")
				f["value"], _ = ctyjson.Marshal(step.Key, cty.DynamicPseudoType) // a known string or number
			}
			steps = append(steps, f)
		}
		text, _ := json.Marshal(steps) // its parts are JSON
		out = append(out, text)
	}
	slices.SortFunc(out, func(a, b json.RawMessage) int { return bytes.Compare(a, b) })
	return slices.CompactFunc(out, func(a, b json.RawMessage) bool { return bytes.Equal(a, b) })
}
