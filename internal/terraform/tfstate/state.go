// Package tfstate is the only package that reads or writes the state format.
package tfstate

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	tfjson "github.com/hashicorp/terraform-json"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// version is the only supported format. Both CLIs have written it since Terraform 0.12.
const version = 4

// State has the resources and data sources of a state.
type State struct {
	Objects []Object
	// Lineage is the same in all versions of one state, and Serial grows with each of them.
	Lineage string
	Serial  uint64
}

// Object is the current or a deposed object of a resource instance.
type Object struct {
	Mode    addrs.Mode
	Address markers.Address
	// Deposed is the key of an object that a replacement has left behind, or "" for the current one.
	Deposed string
	Tainted bool
	// SkipDestroy is set if the block had destroy = false.
	SkipDestroy bool
	Attributes  json.RawMessage
	// FlatAttributes replaces Attributes in an object that no provider has read since Terraform 0.11.
	FlatAttributes map[string]string
	// Private is the provider's private state.
	Private []byte
	// ProviderConfig is the provider configuration that last wrote it, as the state names it. It may be "".
	ProviderConfig string
}

// String returns the address as `state list` shows it.
func (o Object) String() string { return addrs.Format(addrs.Steps(o.Mode, o.Address)) }

// ErrNoState means that a file or stream is empty. That is how the CLIs represent a state that was never written.
var ErrNoState = errors.New("the state is empty")

// ErrEncrypted is in the *UnusableError of a state that OpenTofu has encrypted.
var ErrEncrypted = errors.New("the state is encrypted; give the output of `tofu state pull`, which decrypts it")

// ErrVersion is in the *UnusableError of a state in an older or newer format, which is not damaged.
var ErrVersion = fmt.Errorf("only version %d can be read", version)

// UnusableError is a state that is damaged, encrypted or in another format. It may have any resources, and so must
// never be taken for an empty one.
type UnusableError struct{ Err error }

func (e *UnusableError) Error() string { return e.Err.Error() }

func (e *UnusableError) Unwrap() error { return e.Err }

// OrEmpty returns an empty state instead of ErrNoState.
func OrEmpty(s *State, err error) (*State, error) {
	if errors.Is(err, ErrNoState) {
		return &State{}, nil
	}
	return s, err
}

// ReadFile is Parse for a file.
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

// Read is Parse for a stream, such as standard input.
func Read(r io.Reader) (*State, error) {
	text, err := input.ReadAll(r, input.MaxState)
	if err != nil {
		return nil, fmt.Errorf("reading the state: %w", err)
	}
	return Parse(text)
}

// Parse parses a state file or the output of `state pull`, in any encoding that input.ToUTF8 converts. Its error is
// ErrNoState or an *UnusableError.
func Parse(text []byte) (*State, error) {
	if text = input.ToUTF8(text); len(bytes.TrimSpace(text)) == 0 {
		return nil, ErrNoState
	}
	s, err := parse(text)
	if err != nil {
		return nil, &UnusableError{err}
	}
	return s, nil
}

func parse(text []byte) (*State, error) {
	if err := input.CheckJSON(text); err != nil {
		return nil, err
	}
	var file struct {
		Version       *uint64
		EncryptedData json.RawMessage `json:"encrypted_data"`
		FormatVersion json.RawMessage `json:"format_version"`
		Resources     []resource
		Lineage       string
		Serial        uint64
	}
	if err := json.Unmarshal(text, &file); err != nil {
		return nil, fmt.Errorf("this is not a state: %w", err)
	}
	switch {
	case file.EncryptedData != nil:
		return nil, ErrEncrypted
	case file.Version == nil && file.FormatVersion != nil:
		return nil, errors.New("this is the output of `show -json`, not a state; give the state file, or the output of `state pull`")
	case file.Version == nil:
		return nil, errors.New("this is not a state: it has no version")
	case *file.Version != version:
		return nil, fmt.Errorf("the state has version %d, and %w; an apply with a current CLI upgrades an older one",
			*file.Version, ErrVersion)
	}
	s := &State{Lineage: file.Lineage, Serial: file.Serial}
	for _, r := range file.Resources {
		objects, err := r.objects()
		if err != nil {
			return nil, fmt.Errorf("the state contains %s.%s in the module %q: %w", r.Type, r.Name, r.Module, err)
		}
		s.Objects = append(s.Objects, objects...)
	}
	return s, nil
}

type resource struct {
	Module, Mode, Type, Name string
	Provider                 string
	Instances                []struct {
		IndexKey        json.RawMessage `json:"index_key"`
		Status, Deposed string
		Provider        string
		SkipDestroy     bool `json:"skip_destroy"`
		Attributes      json.RawMessage
		FlatAttributes  map[string]string `json:"attributes_flat"`
		Private         []byte
	}
}

// objects accepts every instance key, including those that do not fit a tag.
func (r resource) objects() ([]Object, error) {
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
		return nil, errors.New("that is not a valid address")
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
			return nil, fmt.Errorf("the key %s is neither a whole number nor a string", i.IndexKey)
		}
		o := Object{Deposed: i.Deposed, Tainted: i.Status == "tainted", SkipDestroy: i.SkipDestroy, Attributes: i.Attributes, Private: i.Private}
		o.Mode, o.Address = addrs.FromSteps(addrs.WithKey(block, key))
		o.ProviderConfig, o.FlatAttributes = cmp.Or(i.Provider, r.Provider), i.FlatAttributes
		out = append(out, o)
	}
	return out, nil
}

// FromJSON converts the root module of a state that `show -json` has printed. That has no private state.
func FromJSON(root *tfjson.StateModule) (*State, error) {
	s := &State{}
	return s, s.addModule(root)
}

func (s *State) addModule(m *tfjson.StateModule) (err error) {
	if m == nil {
		return nil
	}
	for _, r := range m.Resources {
		o := Object{Deposed: r.DeposedKey, Tainted: r.Tainted}
		if o.Mode, o.Address, err = addrs.ParseInstance(r.Address); err != nil {
			return &UnusableError{err}
		}
		o.Attributes, _ = json.Marshal(r.AttributeValues) // it was JSON
		s.Objects = append(s.Objects, o)
	}
	for _, child := range m.ChildModules {
		if err := s.addModule(child); err != nil {
			return err
		}
	}
	return nil
}
