package runstate

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// savedPlan is the content of a plan file.
type savedPlan struct {
	variables  map[string]cty.Value
	changes    []Change
	priorState func() (*tfstate.State, error)
	// snapshot contains the configuration files. It is nil if the plan was read with `show`.
	snapshot fs.FS
}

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

// effect is what an action does to a resource instance. The zero value is an update.
type effect struct{ none, creates, removes bool }

// effectOf returns an error for an action of a newer CLI, which could do anything.
func effectOf(change message, address markers.Address) (effect, error) {
	switch action := change.numbers[changeAction]; action {
	case actionNoOp:
		return effect{none: true}, nil
	case actionUpdate:
		return effect{}, nil
	case actionCreate:
		return effect{creates: true}, nil
	case actionDelete, actionForget:
		return effect{removes: true}, nil
	case actionDeleteThenCreate, actionCreateThenDelete, actionCreateThenForget, actionForgetThenCreate:
		return effect{creates: true, removes: true}, nil
	default:
		return effect{}, unknownAction(action, address.String())
	}
}

func unknownAction(action any, address string) error {
	return fmt.Errorf("the plan has the action %v for %s, which this version does not know", action, address)
}

func (r *Run) readPlan() (*savedPlan, error) {
	file, err := input.ReadFile(r.path(r.here.PlanFile), input.MaxState)
	if err != nil {
		return nil, fmt.Errorf("reading the saved plan: %w", err)
	}
	p, direct := parseArchive(file)
	if direct != nil {
		if p, err = r.showPlan(); err != nil {
			return nil, fmt.Errorf("the saved plan %s is encrypted or in an unknown format (%w): %w", r.here.PlanFile, direct, err)
		}
	}
	return p, nil
}

func parseArchive(file []byte) (*savedPlan, error) {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	plan, planErr := input.ReadFS(archive, "tfplan", input.MaxState)
	state, stateErr := input.ReadFS(archive, "tfstate", input.MaxState)
	snapshot, snapshotErr := fs.Sub(archive, "tfconfig")
	if err := errors.Join(planErr, stateErr, snapshotErr); err != nil {
		return nil, err
	}
	p, err := parsePlan(plan)
	if err != nil {
		return nil, err
	}
	p.snapshot = snapshot
	p.priorState = func() (*tfstate.State, error) { return tfstate.Parse(state) }
	return p, nil
}

// parsePlan decodes the tfplan message.
func parsePlan(plan []byte) (*savedPlan, error) {
	p := &savedPlan{variables: map[string]cty.Value{}}
	var d decoder
	root := d.message(plan)
	if version := root.numbers[planVersion]; version != planFormat {
		return nil, fmt.Errorf("format version %d", version)
	}
	for _, raw := range root.fields[planVariables] {
		entry := d.message(raw)
		value, err := decodeVariable(d.message(entry.last(entryValue)).last(valueMsgpack))
		if err != nil {
			return nil, fmt.Errorf("variable %q: %w", entry.last(entryKey), err)
		}
		p.variables[string(entry.last(entryKey))] = value
	}
	for _, raw := range root.fields[planChanges] {
		if err := p.addChange(&d, d.message(raw)); err != nil {
			return nil, err
		}
	}
	return p, d.err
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
	return msgpack.Unmarshal(raw, cty.DynamicPseudoType)
}

func (p *savedPlan) addChange(d *decoder, resource message) error {
	mode, address, err := addrs.ParseInstance(string(resource.last(resourceAddress)))
	if err != nil || mode != addrs.Managed || len(resource.last(resourceDeposed)) > 0 {
		return err
	}
	change := d.message(resource.last(resourceChange))
	e, err := effectOf(change, address)
	if err != nil || e.none {
		return err
	}
	c := Change{Address: address, Create: e.creates, Replace: e.creates && e.removes, Private: resource.last(resourcePrivate)}
	if e.creates || !e.removes {
		c.After = d.message(change.last(changeValues)).last(valueMsgpack)
	}
	p.changes = append(p.changes, c)
	return nil
}

// message contains the integer and the length-delimited fields of a Protocol Buffers message.
type message struct {
	numbers map[protowire.Number]uint64
	fields  map[protowire.Number][][]byte
}

func (m message) last(field protowire.Number) []byte {
	if values := m.fields[field]; len(values) > 0 {
		return values[len(values)-1]
	}
	return nil
}

// decoder splits messages, and remembers if one was malformed.
type decoder struct{ err error }

func (d *decoder) message(raw []byte) message {
	m := message{numbers: map[protowire.Number]uint64{}, fields: map[protowire.Number][][]byte{}}
	for len(raw) > 0 {
		field, kind, size := protowire.ConsumeField(raw)
		if size < 0 {
			d.err = protowire.ParseError(size)
			break
		}
		_, _, tagSize := protowire.ConsumeTag(raw)
		switch kind {
		case protowire.VarintType:
			m.numbers[field], _ = protowire.ConsumeVarint(raw[tagSize:])
		case protowire.BytesType:
			value, _ := protowire.ConsumeBytes(raw[tagSize:])
			m.fields[field] = append(m.fields[field], value)
		}
		raw = raw[size:]
	}
	return m
}
