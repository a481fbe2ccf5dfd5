package tfstate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// stateVersion is the one format of states that is read: the tools have written it since Terraform 0.12.
const stateVersion = 4

// State is what a state file holds of resources and data sources.
type State struct {
	Objects []Object
	// Lineage is the same in all versions of one state, and Serial grows with each of them.
	Lineage string
	Serial  uint64
}

// Object is one object of a state: the current one of an instance, or one that is deposed.
type Object struct {
	Mode    addrs.Mode
	Address markers.Address
	// Deposed is the key of an object that a replacement has left behind; "" for the current one.
	Deposed string
	// Tainted says that the next plan replaces it.
	Tainted bool
	// SkipDestroy says that the block had destroy = false, so that it is forgotten where it would be destroyed.
	SkipDestroy bool
	// Attributes are the object's values as the provider has written them, in JSON.
	Attributes json.RawMessage
	// Private is the provider's private data.
	Private []byte
}

// String is the address as a state list shows it.
func (o Object) String() string { return addrs.Format(addrs.Steps(o.Mode, o.Address)) }

type stateResource struct {
	Module, Mode, Type, Name string
	Instances                []struct {
		IndexKey        json.RawMessage `json:"index_key"`
		Status, Deposed string
		SkipDestroy     bool `json:"skip_destroy"`
		Attributes      json.RawMessage
		Private         []byte
	}
}

// ReadFile reads a state file of either tool.
func ReadFile(path string) (*State, error) {
	text, err := input.ReadFile(path, input.MaxState)
	if err != nil {
		return nil, err
	}
	s, err := Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return s, nil
}

// Read reads a state from a stream, such as standard input.
func Read(r io.Reader) (*State, error) {
	text, err := input.ReadAll(r, input.MaxState)
	if err != nil {
		return nil, fmt.Errorf("reading the state: %w", err)
	}
	return Parse(text)
}

// Parse parses a state file or the output of `state pull`, in any encoding that input.ToUTF8 converts.
func Parse(text []byte) (*State, error) {
	text = input.ToUTF8(text)
	if err := input.CheckJSON(text); err != nil {
		return nil, err
	}
	s := &State{}
	if len(bytes.TrimSpace(text)) == 0 {
		return s, nil // state pull prints nothing where there is no state yet
	}
	var file struct {
		Version       *uint64
		EncryptedData json.RawMessage `json:"encrypted_data"`
		FormatVersion json.RawMessage `json:"format_version"`
		Resources     []stateResource
		Lineage       string
		Serial        uint64
	}
	if err := json.Unmarshal(text, &file); err != nil {
		return nil, fmt.Errorf("this is no state: %w", err)
	}
	switch {
	case file.EncryptedData != nil:
		return nil, errors.New("the state is encrypted; give the output of `tofu state pull`, which decrypts it")
	case file.Version == nil && file.FormatVersion != nil:
		return nil, errors.New("this is the output of `show -json` and no state; give the state's file, or the output of `state pull`")
	case file.Version == nil:
		return nil, errors.New("this is no state: it has no version")
	case *file.Version != stateVersion:
		return nil, fmt.Errorf("the state has version %d, and only version %d can be read; a plan and apply with a current tool rewrites an older one", *file.Version, stateVersion)
	}
	s.Lineage, s.Serial = file.Lineage, file.Serial
	for _, r := range file.Resources {
		objects, err := r.objects()
		if err != nil {
			return nil, fmt.Errorf("the state holds %s.%s in the module %q: %w", r.Type, r.Name, r.Module, err)
		}
		s.Objects = append(s.Objects, objects...)
	}
	return s, nil
}

// objects are those of a block. Keys may be of any kind here, those that no marker can carry included.
func (r stateResource) objects() ([]Object, error) {
	mode := addrs.Mode(r.Mode)
	if r.Mode == string(markers.Managed) {
		mode = addrs.Managed
	}
	t, diags := hclsyntax.ParseTraversalAbs([]byte(strings.TrimPrefix(r.Module+"."+addrs.Reference(mode, r.Type, r.Name), ".")), "", hcl.InitialPos)
	if diags.HasErrors() {
		return nil, diags
	}
	block, d := addrs.Parse(t)
	if d != nil || addrs.IsModule(block) || !addrs.IsBlock(block) {
		return nil, errors.New("that is no address")
	}
	var out []Object
	for _, i := range r.Instances {
		var key markers.Index
		switch {
		case len(i.IndexKey) == 0 || string(i.IndexKey) == "null":
		case json.Unmarshal(i.IndexKey, &key.Number) == nil:
			key.Kind = markers.CountIndex
		case json.Unmarshal(i.IndexKey, &key.Key) == nil:
			key.Kind = markers.KeyIndex
		default:
			return nil, fmt.Errorf("the key %s is neither a whole number nor a text", i.IndexKey)
		}
		o := Object{Deposed: i.Deposed, Tainted: i.Status == "tainted", SkipDestroy: i.SkipDestroy, Attributes: i.Attributes, Private: i.Private}
		o.Mode, o.Address = addrs.FromSteps(addrs.WithKey(block, key))
		out = append(out, o)
	}
	return out, nil
}
