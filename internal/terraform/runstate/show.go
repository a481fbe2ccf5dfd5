package runstate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// shownPlan is the output of `show -json PLANFILE`.
type shownPlan struct {
	FormatVersion   string `json:"format_version"`
	Variables       map[string]struct{ Value any }
	ResourceChanges []struct {
		Address, Mode, Deposed string
		Change                 struct {
			Actions      []string
			After        any
			AfterUnknown any `json:"after_unknown"`
		}
	} `json:"resource_changes"`
	PriorState struct {
		Values struct {
			RootModule shownModule `json:"root_module"`
		}
	} `json:"prior_state"`
}

type shownModule struct {
	Resources []struct {
		Address    string
		Tainted    bool
		DeposedKey string `json:"deposed_key"`
		Values     json.RawMessage
	}
	ChildModules []shownModule `json:"child_modules"`
}

// showPlan has the CLI decode the saved plan.
func (r *Run) showPlan() (*savedPlan, error) {
	text, err := r.shared("plan", func() ([]byte, error) { return r.cli("show", "-json", r.path(r.here.PlanFile)) })
	if err != nil {
		return nil, err
	}
	var shown shownPlan
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	if err := in.Decode(&shown); err != nil {
		return nil, fmt.Errorf("decoding the output of `show -json`: %w", err)
	}
	if !strings.HasPrefix(shown.FormatVersion, "1.") {
		return nil, fmt.Errorf("`show -json` printed the unsupported format %q", shown.FormatVersion)
	}
	root := shown.PriorState.Values.RootModule
	p := &savedPlan{
		variables:  map[string]cty.Value{},
		priorState: func() (*tfstate.State, error) { return r.shownState(root) },
	}
	for name, v := range shown.Variables {
		p.variables[name] = valueOf(v.Value, nil)
	}
	p.changes, err = shown.changes()
	return p, err
}

func (p shownPlan) changes() (out []Change, err error) {
	for _, r := range p.ResourceChanges {
		actions := r.Change.Actions
		if r.Mode != "managed" || r.Deposed != "" || slices.Equal(actions, []string{"no-op"}) {
			continue
		}
		if len(actions) == 0 || slices.ContainsFunc(actions, isUnknownAction) {
			return nil, unknownAction(actions, r.Address)
		}
		c := Change{Create: slices.Contains(actions, "create"), Replace: len(actions) > 1}
		if _, c.Address, err = addrs.ParseInstance(r.Address); err != nil {
			return nil, err
		}
		if c.Create || slices.Contains(actions, "update") {
			after := valueOf(r.Change.After, r.Change.AfterUnknown)
			if c.After, err = msgpack.Marshal(after, after.Type()); err != nil {
				return nil, fmt.Errorf("encoding the planned value of %s: %w", r.Address, err)
			}
		}
		out = append(out, c)
	}
	return out, nil
}

func isUnknownAction(name string) bool {
	return !slices.Contains([]string{"create", "update", "delete", "forget"}, name)
}

// valueOf converts decoded JSON. unknown has the same shape, with true for each unknown value. No schema is needed:
// MessagePack encodes maps like objects, and lists and sets like tuples.
func valueOf(value, unknown any) cty.Value {
	if is, _ := unknown.(bool); is {
		return cty.DynamicVal
	}
	switch value := value.(type) {
	case string:
		return cty.StringVal(value)
	case bool:
		return cty.BoolVal(value)
	case json.Number:
		if n, err := cty.ParseNumberVal(value.String()); err == nil {
			return n
		}
		return cty.DynamicVal
	case []any:
		given, _ := unknown.([]any)
		flags, elements := make([]any, len(value)), make([]cty.Value, len(value))
		copy(flags, given)
		for i := range value {
			elements[i] = valueOf(value[i], flags[i])
		}
		return cty.TupleVal(elements)
	case map[string]any:
		flags, _ := unknown.(map[string]any)
		attributes := map[string]cty.Value{}
		for name, flag := range flags { // value omits unknown attributes
			attributes[name] = valueOf(nil, flag)
		}
		for name := range value {
			attributes[name] = valueOf(value[name], flags[name])
		}
		return cty.ObjectVal(attributes)
	}
	return cty.NullVal(cty.DynamicPseudoType)
}

// shownState returns the prior state. `show` omits private data, so that comes from the backend.
func (r *Run) shownState(root shownModule) (*tfstate.State, error) {
	s := &tfstate.State{}
	if err := root.addTo(s); err != nil {
		return nil, err
	}
	stored, err := r.storedState()
	if err != nil {
		return nil, err
	}
	byKey := map[string]tfstate.Object{}
	for _, o := range stored.Objects {
		byKey[objectKey(o)] = o
	}
	for i, o := range s.Objects {
		same := byKey[objectKey(o)]
		s.Objects[i].Private, s.Objects[i].SkipDestroy = same.Private, same.SkipDestroy
	}
	return s, nil
}

// objectKey includes the id, because the running apply may already have replaced the object at an address.
func objectKey(o tfstate.Object) string {
	var attributes struct{ ID string }
	_ = json.Unmarshal(o.Attributes, &attributes) // not every type has an id
	return o.String() + " " + o.Deposed + " " + attributes.ID
}

func (m shownModule) addTo(s *tfstate.State) (err error) {
	for _, r := range m.Resources {
		o := tfstate.Object{Deposed: r.DeposedKey, Tainted: r.Tainted, Attributes: r.Values}
		if o.Mode, o.Address, err = addrs.ParseInstance(r.Address); err != nil {
			return err
		}
		s.Objects = append(s.Objects, o)
	}
	for _, child := range m.ChildModules {
		if err := child.addTo(s); err != nil {
			return err
		}
	}
	return nil
}
