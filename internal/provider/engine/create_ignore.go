package engine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file works out what an adoption writes. The CLI plans it as a create, so it does not apply ignore_changes, and
// requires the configured values in the plan and the new state. The next refresh reads the ignored ones.

// target returns the model as it should be after the adoption of l.
func (a *lookup) target(l *live) tftypes.Value { return a.ignoreChanges(l, l.Model, a.want.model) }

// withConfigOnly restores ignored attributes that AWS does not return. They cause no update, but an update of a related
// attribute would take their null for a removal.
func (a *lookup) withConfigOnly(target tftypes.Value) tftypes.Value {
	out, configured := attrsOf(target), attrsOf(a.want.model)
	for _, name := range a.ConfigOnly {
		out[name] = configured[name]
	}
	return out.value(target.Type())
}

// targetTags returns the tags_all that the adoption of l writes.
func (a *lookup) targetTags(l *live) tftypes.Value {
	t := tftypes.Object{AttributeTypes: map[string]tftypes.Type{attrTags: tagMapType}}
	current := attrMap{attrTags: rawTags(a.walk.userTags(a.kind, l.Tags))}
	tags := a.ignoreChanges(l, current.value(t), attrMap{attrTags: a.plan[attrTags]}.value(t))
	return planTagsAll(attrsOf(tags)[attrTags], a.walk.DefaultTags)
}

// ignoreChanges returns planned with the ignored values taken from current. If several blocks may declare the
// resource, what any of them ignores is left for the next plan to decide.
func (a *lookup) ignoreChanges(l *live, current, planned tftypes.Value) tftypes.Value {
	if a.walk.Ignoring == nil || a.isInterruptedCreate(l) { // an interrupted create has yet to write its initial values
		return planned
	}
	blocks := a.ignoringBlocks()
	if len(blocks) == 0 {
		return planned
	}
	prior, priorErr := toCty(current)
	value, valueErr := toCty(planned)
	if errors.Join(priorErr, valueErr) != nil {
		return current // cannot happen with the types of a schema; change nothing
	}
	for _, block := range blocks {
		value = block.IgnoreChanges(prior, value)
	}
	raw, encodeErr := msgpack.Marshal(value, prior.Type())
	out, decodeErr := tfprotov6.DynamicValue{MsgPack: raw}.Unmarshal(planned.Type())
	if errors.Join(encodeErr, decodeErr) != nil {
		return current
	}
	return out
}

func (a *lookup) ignoringBlocks() []*configuration.Resource {
	if a.want.instance.IsZero() {
		return a.walk.Ignoring(a.fullName(), a.identifyingArguments())
	}
	if block := a.walk.Locator.Block(a.want.instance); block != nil && len(block.Ignored) > 0 {
		return []*configuration.Resource{block}
	}
	return nil
}

func (a *lookup) identifyingArguments() map[string]string {
	if a.Tagged() {
		return map[string]string{attrAddress: text(a.want.config[attrAddress]), attrKey: text(a.want.config[attrKey])}
	}
	out := map[string]string{}
	for _, p := range a.Identity {
		out[p.Attr] = text(a.want.config[p.Attr])
	}
	return out
}

func toCty(v tftypes.Value) (cty.Value, error) {
	var t cty.Type
	signature, typeErr := json.Marshal(v.Type())
	encoded, err := tfprotov6.NewDynamicValue(v.Type(), v)
	if err := errors.Join(typeErr, err, json.Unmarshal(signature, &t)); err != nil {
		return cty.NilVal, err
	}
	return msgpack.Unmarshal(encoded.MsgPack, t)
}

// adoptionChanges names what the adoption of l writes besides ownership tags, or returns nil. It shows no values,
// which may be sensitive. The summary names the resource because the CLI prints only one warning for each summary.
func (a *lookup) adoptionChanges(ctx context.Context, l *live) diag.Diagnostic {
	target := a.target(l)
	names := a.changedOnAdoption(ctx, target, l.Model)
	for i, name := range names {
		if a.isConfigOnly(name) {
			names[i] += " (if it differs; AWS does not return it)"
		}
	}
	for name, v := range attrsOf(target) {
		u, mutable := a.updateOf(name)
		listed := a.isConfigOnly(name) || slices.Contains(names, name)
		if mutable && u.Apply != nil && !listed && !v.IsFullyKnown() && !a.want.config[name].IsFullyKnown() {
			names = append(names, name+ifDifferent)
		}
	}
	if a.Tagged() {
		names = append(names, a.changedTags(l)...)
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return Report(diagnostics.AdoptionChanges(a.about, names))
}

const ifDifferent = " (if it differs; known after apply)"

func (a *lookup) changedTags(l *live) (names []string) {
	tags := a.targetTags(l)
	if !tags.IsKnown() {
		return []string{attrTags + ifDifferent}
	}
	for key, v := range attrsOf(tags) {
		name := fmt.Sprintf("%s[%q]", attrTags, key)
		switch _, current, ok := a.lookUpTag(l.Tags, key); {
		case !v.IsKnown():
			names = append(names, name+ifDifferent)
		case !ok || current != text(v):
			names = append(names, name)
		}
	}
	return names
}
