package source

import (
	"context"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// An argument that AWS does not return, and that is known only during the apply, is empty in a rebuilt state. The plugin SDK
// reads an unknown value as empty too. So hashicorp/aws sees no change while it plans, and keeps attributes such as a function's
// last_modified. During the apply it sees the change and makes them unknown, and the CLI stops with "Provider produced
// inconsistent final plan". With any other value in the state, the plan already shows the change.

// NotRestored stands in the state for such an argument. The first apply overwrites it.
const NotRestored = "(not restored)"

// MissingValues returns the values that the state needs for a planned update to be applied, and the arguments that need a value
// which cannot be made up. It asks the provider whether each empty argument, if it had a value, would add to the plan.
func MissingValues(ctx context.Context, p graph.Planned) (values tfvalue.Object, lacking []string) {
	if p.Request == nil {
		return nil, nil
	}
	s, isAWS := p.Request.Provider.(*AWS)
	if !isAWS {
		return nil, nil
	}
	typeName := p.Address.Type
	state, config := s.ForUpstream(typeName, tfvalue.AsObject(p.Before)), s.ForUpstream(typeName, tfvalue.AsObject(p.Request.EncodedConfig))
	values, unknown := tfvalue.Object{}, tfvalue.AsObject(p.After).UnknownAttributes()
	for _, name := range s.emptyUnknowns(typeName, state, config) {
		trial, isText, err := s.withSample(typeName, state, config, name)
		if err != nil {
			continue
		}
		plan, err := s.PlanUpdate(ctx, discovery.Query{Type: typeName}, &discovery.Resource{State: trial}, config)
		if err != nil {
			continue // the provider has parsed the sample, so it does look at the argument
		}
		added := slices.DeleteFunc(upstream.ObjectOf(plan.PlannedState).UnknownAttributes(), func(attribute string) bool {
			return slices.Contains(unknown, attribute)
		})
		if len(added) == 0 {
			continue
		}
		switch live, err := s.Refresh(ctx, typeName, &discovery.Resource{State: trial}); {
		case live != nil && s.isEmpty(typeName, live.State, name): // AWS does return it, so the lost state had no value either
		case err != nil, live == nil, !isText, s.replaces(typeName, trial, plan):
			lacking = append(lacking, name)
		default:
			values[name], state, unknown = trial[name], trial, append(unknown, added...)
		}
	}
	return values, lacking
}

// emptyUnknowns returns the arguments that are unknown in a configuration and empty in a state. Hashes come first: a value for one
// often suffices, and the provider never sends it to AWS.
func (s *AWS) emptyUnknowns(typeName string, state, config tfvalue.Object) []string {
	var hashes, others []string
	for _, name := range config.UnknownAttributes() {
		switch {
		case !s.isEmpty(typeName, state, name), s.Provider.Schemas.Attribute(typeName, name).GetWriteOnly(), name == "tags":
		case strings.HasSuffix(name, "_hash"):
			hashes = append(hashes, name)
		default:
			others = append(others, name)
		}
	}
	return append(hashes, others...)
}

func (s *AWS) isEmpty(typeName string, state tfvalue.Object, name string) bool {
	value, err := s.Provider.Schemas.Decode(typeName, state)
	return err == nil && upstream.IsZero(value.GetAttr(name))
}

// withSample returns a state that has a value for an unknown argument. isText is set if that value has only text, which the real
// value cannot equal by chance.
func (s *AWS) withSample(typeName string, state, config tfvalue.Object, name string) (_ tfvalue.Object, isText bool, _ error) {
	trial, err := s.Provider.Schemas.Combine(typeName, state, config, func(state, config cty.Value) cty.Value {
		values, t := state.AsValueMap(), config.GetAttr(name).Type()
		isText = t == cty.String || t.IsCollectionType() && t.ElementType() == cty.String
		values[name], _ = cty.Transform(config.GetAttr(name), func(_ cty.Path, v cty.Value) (cty.Value, error) { // it returns no error
			if v.IsKnown() {
				return v, nil
			}
			return sampleOf(v.Type()), nil
		})
		return cty.ObjectVal(values)
	})
	if digest := state.GetString(codeDigest); err == nil && name == codeHash && digest != "" {
		trial[name] = tfvalue.EncodeString(digest) // the apply then uploads the package only if it differs
	}
	return trial, isText, err
}

// codeHash is the argument that usually has the digest of a Lambda package, which AWS returns as codeDigest.
const codeHash, codeDigest = "source_code_hash", "code_sha256"

// sampleOf returns a value of a type that is not empty.
func sampleOf(t cty.Type) cty.Value {
	switch {
	case t == cty.Number:
		return cty.NumberIntVal(1)
	case t == cty.Bool:
		return cty.True
	case t.IsListType():
		return cty.ListVal([]cty.Value{sampleOf(t.ElementType())})
	case t.IsSetType():
		return cty.SetVal([]cty.Value{sampleOf(t.ElementType())})
	case t.IsMapType():
		return cty.MapVal(map[string]cty.Value{NotRestored: sampleOf(t.ElementType())})
	case t.IsObjectType():
		attributes := map[string]cty.Value{}
		for name, attribute := range t.AttributeTypes() {
			attributes[name] = sampleOf(attribute)
		}
		return cty.ObjectVal(attributes)
	}
	return cty.StringVal(NotRestored)
}

// replaces reports whether a plan from a state replaces the resource.
func (s *AWS) replaces(typeName string, state tfvalue.Object, plan *tfplugin5.PlanResourceChange_Response) bool {
	before, after, err := s.Provider.Schemas.DecodePair(typeName, state, upstream.ObjectOf(plan.PlannedState))
	return err == nil && len(upstream.ReplacingAttributes(plan.RequiresReplace, before, after)) > 0
}
