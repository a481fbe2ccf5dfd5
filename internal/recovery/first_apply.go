package recovery

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// An argument that AWS does not return, and that is known only during the apply, is empty in a rebuilt state. The plugin SDK
// reads an unknown value as empty too. So hashicorp/aws sees no change while it plans, and keeps attributes such as a function's
// last_modified. During the apply it sees the change and makes them unknown, and the CLI stops with "Provider produced
// inconsistent final plan". With any other value in the state, the plan already shows the change.

// notRestored stands in the state for such an argument. The first apply overwrites it.
const notRestored = "(not restored)"

// overlooked are the arguments of an instance whose change the provider misses while they are empty in the state.
type overlooked struct {
	// completed can be given a value in a state, and lacking cannot.
	completed, lacking []string
}

// checkFirstApply checks the next plan, and completes the state where the apply of that plan would fail. Import blocks cannot be
// completed, so for them it only notes the arguments.
func (r *run) checkFirstApply(ctx context.Context, s *tfstate.File) {
	done := map[[2]string]bool{}
	for again := true; again; {
		instances := r.checkNextPlan(ctx, s)
		again, r.next.overlooked = false, map[string]overlooked{}
		for _, p := range instances {
			name := p.Address.String()
			if i := r.instances[name]; i == nil || i.restored == nil || p.step().action != Update {
				continue
			}
			values, lacking := p.missingValues(ctx)
			r.next.overlooked[name] = overlooked{slices.Sorted(maps.Keys(values)), lacking}
			for argument, value := range tfvalue.DecodeObject(values) {
				if key := [2]string{name, argument}; !done[key] && !r.isForImportBlocks() {
					setAttribute(s, name, argument, value)
					done[key], again = true, true // the update may now make the arguments of other instances unknown
				}
			}
		}
	}
}

// setAttribute changes one attribute of a current instance in a state.
func setAttribute(s *tfstate.File, address, name string, value any) {
	for n, o := range s.Objects {
		var attributes tfstate.Fields
		if o.Deposed == "" && o.String() == address && json.Unmarshal(o.Fields["attributes"], &attributes) == nil {
			attributes.Set(name, value)
			s.Objects[n].Fields = maps.Clone(o.Fields)
			s.Objects[n].Fields.Set("attributes", attributes)
		}
	}
}

// missingValues returns the values that the state needs for a planned update to be applied, and the arguments that need a value
// which cannot be made up. It asks the provider whether each empty argument, if it had a value, would add to the plan.
func (p planned) missingValues(ctx context.Context) (values tfvalue.Object, lacking []string) {
	if p.request == nil {
		return nil, nil
	}
	s, isAWS := p.request.session.(*awsSession)
	if !isAWS {
		return nil, nil
	}
	typeName := p.Address.Type
	state, config := s.forUpstream(typeName, tfvalue.AsObject(p.Before)), s.forUpstream(typeName, tfvalue.AsObject(p.request.encoded))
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
func (s *awsSession) emptyUnknowns(typeName string, state, config tfvalue.Object) []string {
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

func (s *awsSession) isEmpty(typeName string, state tfvalue.Object, name string) bool {
	value, err := s.Provider.Schemas.Decode(typeName, state)
	return err == nil && upstream.IsZero(value.GetAttr(name))
}

// withSample returns a state that has a value for an unknown argument. isText is set if that value has only text, which the real
// value cannot equal by chance.
func (s *awsSession) withSample(typeName string, state, config tfvalue.Object, name string) (_ tfvalue.Object, isText bool, _ error) {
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
		return cty.MapVal(map[string]cty.Value{notRestored: sampleOf(t.ElementType())})
	case t.IsObjectType():
		attributes := map[string]cty.Value{}
		for name, attribute := range t.AttributeTypes() {
			attributes[name] = sampleOf(attribute)
		}
		return cty.ObjectVal(attributes)
	}
	return cty.StringVal(notRestored)
}

// replaces reports whether a plan from a state replaces the resource.
func (s *awsSession) replaces(typeName string, state tfvalue.Object, plan *tfplugin5.PlanResourceChange_Response) bool {
	before, after, err := s.Provider.Schemas.DecodePair(typeName, state, upstream.ObjectOf(plan.PlannedState))
	return err == nil && len(upstream.ReplacingAttributes(plan.RequiresReplace, before, after)) > 0
}

func failsFirstApply(arguments []string) *problem {
	return partial(Dependency, "AWS does not return its "+enumerate(arguments)+", and the configured value is known only during the apply.",
		`The next apply can fail at it with "Provider produced inconsistent final plan".`,
		"Set "+enumerate(arguments)+" to a constant with the value of the last apply, run recover again, and then restore the expression.")
}
