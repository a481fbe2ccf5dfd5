package recovery

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/planner"
)

// EvaluateProviders has the CLI evaluate provider configurations, named as in a state, and returns the values that it gives
// to the providers. Its plan reads only what they depend on. Of the options it uses CLI, Prior and those of the process. An
// error comes with the values of the configurations that it did not affect.
func EvaluateProviders(ctx context.Context, o Options, names []string) (evaluated map[string]cty.Value, err error) {
	r, err := newStateRun(o)
	if err != nil {
		return nil, err
	}
	r.graph.MovePrior() // a plan with targets rejects other moves
	byAddress := map[string]string{}
	for n, name := range names {
		probe, err := planner.ProbeOf(name, n)
		if err != nil {
			return nil, err
		}
		r.graph.Prior.Objects, byAddress[probe.Address.String()] = append(r.graph.Prior.Objects, probe), name
	}
	var p *graph.Plan
	err = r.inScratch(ctx, func(ctx context.Context) (err error) {
		r.planner.Target(slices.Sorted(maps.Keys(byAddress)))
		p, err = r.evaluateWithCLI(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	evaluated = map[string]cty.Value{}
	for _, i := range p.Instances {
		if name := byAddress[i.Address.String()]; name != "" && i.Request != nil {
			encoded := i.Request.Provider.Config().Encode()
			typ, err := ctymsgpack.ImpliedType(encoded)
			if err == nil {
				evaluated[name], err = ctymsgpack.Unmarshal(encoded, typ)
			}
			if err != nil {
				return nil, fmt.Errorf("decoding %s: %w", name, err)
			}
		}
	}
	return evaluated, p.Err()
}
