package tfplan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// shownPlan has the parts of tfjson.Plan that are needed. That type would decode the state's numbers as floats.
type shownPlan struct {
	FormatVersion   string `json:"format_version"`
	Variables       map[string]tfjson.PlanVariable
	ResourceChanges []tfjson.ResourceChange             `json:"resource_changes"`
	PriorState      struct{ Values tfjson.StateValues } `json:"prior_state"`
	DeferredChanges []struct {
		ResourceChange struct{ Address, Type string } `json:"resource_change"`
	} `json:"deferred_changes"`
	ActionInvocations []struct{ Address string } `json:"action_invocations"`
}

func decodeShown(text []byte) (shown shownPlan, err error) {
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	if err := in.Decode(&shown); err != nil {
		return shown, unusable(fmt.Errorf("decoding the output of `show -json`: %w", err))
	}
	if !strings.HasPrefix(shown.FormatVersion, "1.") {
		return shown, unusable(fmt.Errorf("`show -json` printed the unsupported format %q", shown.FormatVersion))
	}
	return shown, nil
}

// ParseJSON reads the output of `show -json PLANFILE`. Its error is an *UnusableError.
func ParseJSON(text []byte) (*Plan, error) {
	shown, err := decodeShown(text)
	if err != nil {
		return nil, err
	}
	root := shown.PriorState.Values.RootModule
	p := &Plan{Variables: map[string]cty.Value{}, PriorState: func() (*tfstate.State, error) { return tfstate.FromJSON(root) }}
	for name, v := range shown.Variables {
		p.Variables[name] = valueOf(v.Value, nil)
	}
	for _, r := range shown.ResourceChanges {
		if r.Mode != tfjson.ManagedResourceMode || r.DeposedKey != "" {
			continue
		}
		c, err := shownChange(r.Address, *cmp.Or(r.Change, &tfjson.Change{}))
		if err != nil {
			return nil, unusable(err)
		}
		p.Changes = append(p.Changes, c)
	}
	return p, nil
}

func shownChange(address string, shown tfjson.Change) (c Change, err error) {
	actions := shown.Actions
	if _, c.Address, err = addrs.ParseInstance(address); err != nil {
		return c, err
	}
	if c.Unchanged = actions.NoOp(); c.Unchanged {
		return c, nil
	}
	if len(actions) == 0 || slices.ContainsFunc(actions, isUnknownAction) {
		return c, unknownAction(actions, address)
	}
	c.Create, c.Replace = slices.Contains(actions, tfjson.ActionCreate), len(actions) > 1
	if c.Removed = !c.Create && !slices.Contains(actions, tfjson.ActionUpdate); c.Removed {
		return c, nil
	}
	after := valueOf(shown.After, shown.AfterUnknown)
	if c.After, err = msgpack.Marshal(after, after.Type()); err != nil {
		return c, fmt.Errorf("encoding the planned value of %s: %w", address, err)
	}
	return c, nil
}

func isUnknownAction(a tfjson.Action) bool {
	return !slices.Contains(tfjson.Actions{tfjson.ActionCreate, tfjson.ActionUpdate, tfjson.ActionDelete, tfjson.ActionForget}, a)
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
