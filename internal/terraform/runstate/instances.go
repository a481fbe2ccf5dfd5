package runstate

import (
	"archive/zip"
	"errors"
	"fmt"
	"io/fs"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// Further field numbers in the CLIs' planfile.proto.
const (
	resourceProvider, resourcePreviousAddress = 8, 14
	changeAfterSensitive, changeImporting     = 4, 5
	pathSteps, stepAttribute, stepKey         = 1, 1, 2
)

// PlannedInstance is what a plan file records about a managed resource instance, whether or not it changes.
type PlannedInstance struct {
	Address markers.Address
	// PreviousAddress is the address in the stored state, before moves.
	PreviousAddress string
	// Provider is the provider configuration, as a state names it.
	Provider string
	// Removed is set if the plan destroys or forgets the instance.
	Unchanged, Replaced, Removed, Imported bool
	// After is the planned value in MessagePack, and Private the planned private state.
	After, Private []byte
	Sensitive      []cty.Path
}

// ReadPlannedInstances returns the instances and the prior state in an unencrypted plan file.
func ReadPlannedInstances(path string) (instances []PlannedInstance, priorState []byte, err error) {
	archive, err := zip.OpenReader(path)
	if err != nil {
		return nil, nil, err
	}
	plan, planErr := fs.ReadFile(archive, "tfplan")
	priorState, stateErr := fs.ReadFile(archive, "tfstate")
	if err := errors.Join(planErr, stateErr, archive.Close()); err != nil {
		return nil, nil, err
	}
	var d decoder
	root := d.message(plan)
	if version := root.numbers[planVersion]; version != planFormat {
		return nil, nil, fmt.Errorf("plan format %d is not supported", version)
	}
	for _, raw := range root.fields[planChanges] {
		resource := d.message(raw)
		mode, address, err := addrs.ParseInstance(string(resource.last(resourceAddress)))
		if err != nil {
			return nil, nil, err
		}
		if mode == addrs.Managed && len(resource.last(resourceDeposed)) == 0 {
			instance, err := d.plannedInstance(address, resource)
			if err != nil {
				return nil, nil, err
			}
			instances = append(instances, instance)
		}
	}
	return instances, priorState, d.err
}

func (d *decoder) plannedInstance(address markers.Address, resource message) (PlannedInstance, error) {
	change := d.message(resource.last(resourceChange))
	e, err := effectOf(change, address)
	out := PlannedInstance{
		Address:         address,
		PreviousAddress: string(resource.last(resourcePreviousAddress)),
		Provider:        string(resource.last(resourceProvider)),
		Unchanged:       e.none,
		Replaced:        e.creates && e.removes,
		Removed:         !e.creates && e.removes,
		Imported:        len(change.fields[changeImporting]) > 0,
		After:           d.message(change.last(changeValues)).last(valueMsgpack),
		Private:         resource.last(resourcePrivate),
	}
	for _, raw := range change.fields[changeAfterSensitive] {
		out.Sensitive = append(out.Sensitive, d.path(raw))
	}
	return out, err
}

func (d *decoder) path(raw []byte) cty.Path {
	var path cty.Path
	for _, raw := range d.message(raw).fields[pathSteps] {
		step := d.message(raw)
		if step.last(stepKey) == nil {
			path = path.GetAttr(string(step.last(stepAttribute)))
			continue
		}
		encoded := d.message(step.last(stepKey)).last(valueMsgpack)
		keyType, err := msgpack.ImpliedType(encoded)
		if err != nil || !keyType.IsPrimitiveType() {
			return path // a set is sensitive as a whole
		}
		key, err := msgpack.Unmarshal(encoded, keyType)
		d.err, path = errors.Join(d.err, err), path.Index(key)
	}
	return path
}
