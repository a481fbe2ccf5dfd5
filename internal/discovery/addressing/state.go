package addressing

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// StateSource reads the state of a run. runstate.Run implements it.
type StateSource interface {
	State() (*tfstate.State, error)
}

// StateInstance is a resource instance in the prior state.
type StateInstance struct {
	Address markers.Address
	Deposed bool
	// Value is in the upstream schema; nil for the types of other providers.
	Value   tfvalue.Object
	Binding string
	Private ownership.WrappedState
}

// State indexes the whole state as the command began. The protocol shows a provider one instance at a time,
// without its address, and an apply shows only those that change.
type State struct {
	// Err is why the state could not be read. The indexes are empty then.
	Err       error
	Managed   []*StateInstance
	ByAddress map[string][]*StateInstance // escaped
	// ByName has each instance under every name by which others may refer to it.
	ByName   map[string][]*StateInstance
	data     map[string]tfvalue.Object
	Bindings map[string]bool
	Blocks   map[string]bool
	Serial   uint64
}

// ReadState reads and indexes the state. A failure is in State.Err.
func ReadState(c StateSource, s *upstream.Schemas) *State {
	state, err := c.State()
	if err != nil {
		return &State{Err: err}
	}
	p := &State{
		ByAddress: map[string][]*StateInstance{}, ByName: map[string][]*StateInstance{},
		data: map[string]tfvalue.Object{}, Bindings: map[string]bool{}, Blocks: map[string]bool{}, Serial: state.Serial,
	}
	for _, o := range state.Objects {
		var attributes map[string]json.RawMessage
		_ = json.Unmarshal(o.Attributes, &attributes) // a flatmap instance has none, and is known by its address alone
		value := s.FromState(o.Address.Type, o.Mode == addrs.Data, attributes)
		if o.Mode != addrs.Managed {
			p.data[o.String()] = value
			continue
		}
		i := &StateInstance{Address: o.Address, Deposed: o.Deposed != "", Value: value}
		if _, i.Private, err = ownership.SplitPrivate(o.Private); err != nil && value != nil {
			return &State{Err: fmt.Errorf("%s: %w", o.Address, err)}
		}
		// absent from the states of the bare provider
		_ = json.Unmarshal(attributes[ownership.BindingAttribute], &i.Binding)
		if i.Binding = cmp.Or(i.Binding, i.Private.Binding); i.Binding != "" {
			p.Bindings[i.Binding] = true
		}
		p.Blocks[configuration.BlockOf(o.Address)] = true
		p.ByAddress[o.Address.Escaped()] = append(p.ByAddress[o.Address.Escaped()], i)
		if value == nil {
			continue
		}
		p.Managed = append(p.Managed, i)
		for _, name := range discovery.NamesOf(o.Address.Type, value) {
			p.ByName[name] = append(p.ByName[name], i)
		}
	}
	return p
}

// Agree reports whether an attribute is the same in two values, or missing from one.
func Agree(a, b tfvalue.Object, name string) bool {
	x, y := tfvalue.AsString(a[name]), tfvalue.AsString(b[name])
	return x == y || x == "" || y == ""
}

// InstancesOf returns the instances that manage a resource.
func (p *State) InstancesOf(typeName string, o tfvalue.Object) []*StateInstance {
	var out []*StateInstance
	for _, id := range discovery.Identifiers(typeName, o) {
		for _, i := range p.ByName[id] {
			same := awstypes.Name(i.Address.Type) == awstypes.Name(typeName) &&
				slices.Contains(discovery.Identifiers(typeName, i.Value), id)
			if same && Agree(i.Value, o, "arn") && Agree(i.Value, o, "region") && !slices.Contains(out, i) {
				out = append(out, i)
			}
		}
	}
	return out
}

// AddressOf returns the address of the one instance that manages a resource, or the zero address.
func (p *State) AddressOf(typeName string, o tfvalue.Object) markers.Address {
	current := slices.DeleteFunc(p.InstancesOf(typeName, o), func(i *StateInstance) bool { return i.Deposed })
	if len(current) != 1 {
		return markers.Address{}
	}
	return current[0].Address
}

// Has reports whether the state has an instance with an address.
func (p *State) Has(a markers.Address) bool { return len(p.ByAddress[a.Escaped()]) > 0 }

// IsEmpty reports whether the state is known to contain no AWS resource.
func (p *State) IsEmpty() bool { return p.Err == nil && len(p.Managed) == 0 }

// SavedChanges indexes the changes of a saved plan by address. It is nil in other commands.
func SavedChanges(c interface {
	Changes() ([]tfplan.Change, error)
}) map[string]tfplan.Change {
	changes, err := c.Changes()
	if err != nil || changes == nil {
		return nil // the unreadable plan file is reported as an unreadable state
	}
	out := map[string]tfplan.Change{}
	for _, change := range changes {
		out[change.Address.String()] = change
	}
	return out
}
