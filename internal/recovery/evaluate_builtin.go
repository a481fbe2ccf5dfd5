package recovery

import (
	"context"
	"fmt"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// builtinEvaluator evaluates the configuration with package configuration, which needs neither a CLI nor providers. It
// knows fewer values than a plan, and shows only the instances of AWS resources.
type builtinEvaluator struct {
	run        *run
	evaluation *configuration.Evaluation
	sessionOf  func(configuration.ResourceInstance) (*listedSession, error)
	// stored has the attributes of the prior state's objects, in their order.
	stored []map[string]cty.Value

	// last is the result of the last evaluation, invalid has the instances that it left out, and sessions the others.
	last     configuration.Listing
	invalid  map[string]error
	sessions map[string]*listedSession
}

func newBuiltinEvaluator(
	r *run, e *configuration.Evaluation, sessionOf func(configuration.ResourceInstance) (*listedSession, error),
) *builtinEvaluator {
	b := &builtinEvaluator{run: r, evaluation: e, sessionOf: sessionOf, stored: make([]map[string]cty.Value, len(r.prior.Objects))}
	for n, o := range r.prior.Objects {
		var v ctyjson.SimpleJSONValue
		if o.Deposed == "" && v.UnmarshalJSON(o.Attributes) == nil && v.Type().IsObjectType() {
			b.stored[n] = v.AsValueMap()
		}
	}
	return b
}

// evaluate is an evaluator.
func (b *builtinEvaluator) evaluate(ctx context.Context) (*plan, error) {
	known := b.knownValues()
	seen := func(_ *configuration.Resource, address string) map[string]cty.Value { return known[address] }
	b.last, b.invalid = b.evaluation.WithAssumptions(configuration.Assumptions{Seen: seen}).List(), map[string]error{}
	b.sessions = map[string]*listedSession{}
	p := &plan{}
	for _, i := range b.last.Instances {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if !isAWSResource(i) {
			continue
		}
		if config, err := argumentsOf(i); err != nil {
			b.invalid[i.String()] = fmt.Errorf("its arguments cannot be evaluated: %w", err)
		} else if s, err := b.sessionOf(i); err != nil {
			b.invalid[i.String()] = fmt.Errorf("it was not looked up: %w", err)
		} else {
			b.sessions[i.String()] = s
			p.instances = append(p.instances, planned{tfplan.Change{Address: i.Address}, &request{session: s, config: config}})
		}
	}
	return p, nil
}

func isAWSResource(i configuration.ResourceInstance) bool {
	return i.Mode == addrs.Managed && inventory.IsAWSType(i.Address.Type)
}

// knownValues returns the attributes of the instances that are in the prior state or were found, by address.
func (b *builtinEvaluator) knownValues() map[string]map[string]cty.Value {
	known := map[string]map[string]cty.Value{}
	b.run.movePrior()
	for n, o := range b.run.prior.Objects {
		if b.stored[n] != nil {
			known[o.String()] = b.stored[n]
		}
	}
	for name, i := range b.run.instances {
		if i.found != nil {
			known[name] = i.found.KnownStrings()
		}
	}
	return known
}

// argumentsOf returns an instance's configuration, without nested blocks.
func argumentsOf(i configuration.ResourceInstance) (tfvalue.Object, error) {
	arguments := map[string]cty.Value{}
	for name := range i.Resource.Args {
		value, _ := i.Module.Argument(i.Resource, i.Repetition, name)
		arguments[name], _ = value.UnmarkDeep()
	}
	// Without a schema, tofu_key may be a number. An address that is not known as a whole must not be used in part.
	delete(arguments, configuration.AddressArgument)
	delete(arguments, configuration.KeyArgument)
	if declared := i.DeclaredAddress(); declared.IsKnown() && declared.Problem == nil && !declared.Address.IsZero() {
		arguments[configuration.AddressArgument] = cty.StringVal(declared.Address.String())
	}
	return tfvalue.FromArguments(arguments)
}
