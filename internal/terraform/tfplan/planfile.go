package tfplan

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// planFormat is the version of the tfplan message that both CLIs write. It is not a public interface, so anything
// unexpected in it is left to `show -json`.
const planFormat = 3

// Field numbers in the CLIs' planfile.proto, by message.
const (
	planVersion, planVariables, planChanges                           = 1, 2, 3
	entryKey, entryValue                                              = 1, 2
	resourceDeposed, resourceChange, resourcePrivate, resourceAddress = 7, 9, 10, 13
	changeAction, changeValues                                        = 1, 2
	valueMsgpack                                                      = 1
	resourceProvider, resourcePreviousAddress                         = 8, 14
	resourceRequiredReplace                                           = 11
	changeAfterSensitive, changeImporting                             = 4, 5
	pathSteps, stepAttribute, stepKey                                 = 1, 1, 2
	// Only Terraform has a state store, which starts like a backend.
	planBackend, planStateStore                  = 13, 29
	backendType, backendConfig, backendWorkspace = 1, 2, 3
)

// The actions on managed resources. No number has different meanings in the two CLIs.
const (
	actionNoOp             = 0
	actionCreate           = 1
	actionUpdate           = 3
	actionDelete           = 5
	actionDeleteThenCreate = 6
	actionCreateThenDelete = 7
	actionForget           = 8
	// With lifecycle { destroy = false }, a replacement is the first of these in Terraform, and the second in OpenTofu.
	actionCreateThenForget = 9
	actionForgetThenCreate = 10
)

// File is an unencrypted plan file. Its parts are decoded separately, so that one does not depend on the others being
// understood. Their errors are of type *UnusableError.
type File struct {
	archive *zip.Reader
	root    message
}

// ReadFile opens a plan file. Its error is ErrNoPlan, an *UnusableError, or the reason why the file cannot be read.
func ReadFile(path string) (*File, error) {
	content, err := input.ReadFile(path, input.MaxState)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%w: %w", ErrNoPlan, err)
	case err != nil:
		return nil, err
	case len(content) == 0:
		return nil, fmt.Errorf("%w: %s is empty", ErrNoPlan, path)
	}
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, unusable(err)
	}
	plan, err := input.ReadFS(archive, "tfplan", input.MaxState)
	if err != nil {
		return nil, unusable(err)
	}
	root, err := parseRoot(plan)
	if err != nil {
		return nil, unusable(err)
	}
	return &File{archive, root}, nil
}

func parseRoot(plan []byte) (message, error) {
	var d decoder
	root := d.message(plan)
	if version := root.numbers[planVersion]; version != planFormat {
		return root, fmt.Errorf("plan format %d is not supported", version)
	}
	return root, d.err
}

// Plan decodes everything but the backend.
func (f *File) Plan() (*Plan, error) {
	variables, variablesErr := f.variables()
	changes, changesErr := f.Changes()
	state, stateErr := f.PriorState()
	snapshot, snapshotErr := fs.Sub(f.archive, "tfconfig")
	if err := cmp.Or(variablesErr, changesErr, stateErr, snapshotErr); err != nil {
		return nil, unusable(err)
	}
	prior := func() (*tfstate.State, error) { return tfstate.OrEmpty(tfstate.Parse(state)) }
	return &Plan{Variables: variables, Changes: changes, PriorState: prior, Snapshot: snapshot}, nil
}

// PriorState returns the state file that the plan was made from.
func (f *File) PriorState() ([]byte, error) {
	text, err := input.ReadFS(f.archive, "tfstate", input.MaxState)
	return text, unusable(err)
}

func (f *File) variables() (map[string]cty.Value, error) {
	var d decoder
	out := map[string]cty.Value{}
	for _, raw := range f.root.fields[planVariables] {
		entry := d.message(raw)
		value, err := decodeVariable(d.message(entry.last(entryValue)).last(valueMsgpack))
		if err != nil {
			return nil, fmt.Errorf("variable %q: %w", entry.last(entryKey), err)
		}
		out[string(entry.last(entryKey))] = value
	}
	return out, d.err
}

func decodeVariable(raw []byte) (value cty.Value, err error) {
	if err := input.CheckMessagePack(raw); err != nil {
		return cty.NilVal, err
	}
	defer func() {
		if recover() != nil { // cty panics on values that it cannot represent, such as NaN
			err = errors.New("malformed value")
		}
	}()
	return ctymsgpack.Unmarshal(raw, cty.DynamicPseudoType)
}

// Changes returns Plan.Changes.
func (f *File) Changes() (out []Change, err error) {
	var d decoder
	for _, raw := range f.root.fields[planChanges] {
		resource := d.message(raw)
		mode, address, err := addrs.ParseInstance(string(resource.last(resourceAddress)))
		if err != nil {
			return nil, unusable(err)
		}
		if mode != addrs.Managed || len(resource.last(resourceDeposed)) > 0 {
			continue
		}
		c, err := d.change(address, resource)
		if err != nil {
			return nil, unusable(err)
		}
		out = append(out, c)
	}
	return out, unusable(d.err)
}

func (d *decoder) change(address markers.Address, resource message) (Change, error) {
	change := d.message(resource.last(resourceChange))
	c := Change{
		Address:         address,
		PreviousAddress: string(resource.last(resourcePreviousAddress)),
		Provider:        string(resource.last(resourceProvider)),
		Imported:        len(change.fields[changeImporting]) > 0,
		After:           d.message(change.last(changeValues)).last(valueMsgpack),
		Private:         resource.last(resourcePrivate),
	}
	switch action := change.numbers[changeAction]; action {
	case actionNoOp:
		c.Unchanged = true
	case actionUpdate:
	case actionCreate:
		c.Create = true
	case actionDelete, actionForget:
		c.Removed, c.Forgotten, c.After = true, action == actionForget, nil
	case actionDeleteThenCreate, actionCreateThenDelete, actionCreateThenForget, actionForgetThenCreate:
		c.Create, c.Replace = true, true
	default:
		return c, unknownAction(action, address.String())
	}
	if values := change.fields[changeValues]; len(values) > 1 {
		c.Before = d.message(values[0]).last(valueMsgpack)
	}
	for _, raw := range resource.fields[resourceRequiredReplace] {
		if path := d.path(raw); len(path) > 0 {
			if first, ok := path[0].(cty.GetAttrStep); ok && !slices.Contains(c.Replacing, first.Name) {
				c.Replacing = append(c.Replacing, first.Name)
			}
		}
	}
	for _, raw := range change.fields[changeAfterSensitive] {
		c.Sensitive = append(c.Sensitive, d.path(raw))
	}
	return c, nil
}

// Backend returns where the apply of the plan writes the state.
func (f *File) Backend() (backend location.Backend, workspace string, err error) {
	var d decoder
	stored := d.message(f.root.last(planBackend))
	if backend.Type = string(stored.last(backendType)); backend.Type == "" {
		if stored = d.message(f.root.last(planStateStore)); len(stored.last(backendType)) == 0 {
			return backend, "", unusable(errors.New("no backend"))
		}
		return location.Backend{Type: "local", StateStore: true}, string(stored.last(backendWorkspace)), unusable(d.err)
	}
	config := d.message(stored.last(backendConfig)).last(valueMsgpack)
	if err = input.CheckMessagePack(config); err == nil {
		err = msgpack.Unmarshal(config, &backend.Config)
	}
	return backend, string(stored.last(backendWorkspace)), unusable(errors.Join(err, d.err))
}
