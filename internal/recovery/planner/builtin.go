package planner

import (
	"context"
	"fmt"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// Builtin evaluates the configuration with package configuration, which needs neither a CLI nor providers. It
// knows fewer values than a plan, and shows only the instances of AWS resources.
type Builtin struct {
	graph      *graph.Graph
	evaluation *configuration.Evaluation
	sourceOf   func(configuration.ResourceInstance) (*source.Listed, error)
	// stored has the attributes of the prior state's objects, in their order.
	stored []map[string]cty.Value

	// Last is the result of the last evaluation, and Invalid has the instances that its plan lacks.
	Last    configuration.Listing
	Invalid map[string]error
}

// NewBuiltin returns an evaluator. sourceOf gives an instance the source of its provider block.
func NewBuiltin(g *graph.Graph, e *configuration.Evaluation, sourceOf func(configuration.ResourceInstance) (*source.Listed, error)) *Builtin {
	b := &Builtin{graph: g, evaluation: e, sourceOf: sourceOf, stored: make([]map[string]cty.Value, len(g.Prior.Objects))}
	for n, o := range g.Prior.Objects {
		var v ctyjson.SimpleJSONValue
		if o.Deposed == "" && v.UnmarshalJSON(o.Attributes) == nil && v.Type().IsObjectType() {
			b.stored[n] = v.AsValueMap()
		}
	}
	return b
}

// Evaluate returns the instances of the configuration, given the prior state and the resources found so far.
func (b *Builtin) Evaluate(ctx context.Context) (*graph.Plan, error) {
	known := b.knownValues()
	seen := func(_ *configuration.Resource, address string) map[string]cty.Value { return known[address] }
	b.Last, b.Invalid = b.evaluation.WithAssumptions(configuration.Assumptions{Seen: seen}).List(), map[string]error{}
	p := &graph.Plan{}
	for _, i := range b.Last.Instances {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if !IsAWSResource(i) {
			continue
		}
		if config, err := argumentsOf(i); err != nil {
			b.Invalid[i.String()] = fmt.Errorf("its arguments cannot be evaluated: %w", err)
		} else if s, err := b.sourceOf(i); err != nil {
			b.Invalid[i.String()] = fmt.Errorf("it was not looked up: %w", err)
		} else {
			request := &graph.Request{Provider: s, Config: config}
			p.Instances = append(p.Instances, graph.Planned{Change: tfplan.Change{Address: i.Address}, Request: request})
		}
	}
	return p, nil
}

// IsAWSResource reports whether an instance is a managed resource of one of our providers.
func IsAWSResource(i configuration.ResourceInstance) bool {
	return i.Mode == addrs.Managed && inventory.IsAWSType(i.Address.Type)
}

// knownValues returns the attributes of the instances that are in the prior state or were found, by address.
func (b *Builtin) knownValues() map[string]map[string]cty.Value {
	known := map[string]map[string]cty.Value{}
	b.graph.MovePrior()
	for n, o := range b.graph.Prior.Objects {
		if b.stored[n] != nil {
			known[o.String()] = b.stored[n]
		}
	}
	for name, i := range b.graph.ByName {
		if i.Found() != nil {
			known[name] = i.Found().KnownStrings()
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
