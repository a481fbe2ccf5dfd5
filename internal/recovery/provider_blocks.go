package recovery

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// EvaluateProviders has the CLI evaluate provider configurations, named as in a state, and returns the values that it gives
// to the providers. Its plan reads only what they depend on. Of the options it uses CLI, Prior and those of the process. An
// error comes with the values of the configurations that it did not affect.
func EvaluateProviders(ctx context.Context, o Options, names []string) (values map[string]cty.Value, err error) {
	r, err := newStateRun(o)
	if err != nil {
		return nil, err
	}
	r.movePrior() // a plan with targets rejects other moves
	byAddress := map[string]string{}
	for n, name := range names {
		probe, err := probeOf(name, n)
		if err != nil {
			return nil, err
		}
		r.prior.Objects, byAddress[probe.Address.String()] = append(r.prior.Objects, probe), name
	}
	var p *plan
	err = r.inScratch(ctx, func(ctx context.Context) (err error) {
		r.scratch = r.scratch.Targeting(slices.Sorted(maps.Keys(byAddress)))
		p, err = r.evaluateWithCLI(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	values = map[string]cty.Value{}
	for _, i := range p.instances {
		if name := byAddress[i.Address.String()]; name != "" && i.request != nil {
			encoded := i.request.session.providerConfig().Encode()
			typ, err := ctymsgpack.ImpliedType(encoded)
			if err == nil {
				values[name], err = ctymsgpack.Unmarshal(encoded, typ)
			}
			if err != nil {
				return nil, fmt.Errorf("decoding %s: %w", name, err)
			}
		}
	}
	return values, p.err()
}

var providerName = regexp.MustCompile(`^(.*?)provider\["(?:[^"]*/)?([^"/]*)"\](.*)$`)

// probeOf returns a made-up instance that the CLI can only plan by configuring a provider.
func probeOf(provider string, n int) (o tfstate.RawObject, err error) {
	parts := providerName.FindStringSubmatch(provider)
	if parts == nil {
		return o, fmt.Errorf("%s is not a provider configuration", provider)
	}
	module, kind, alias := parts[1], parts[2], parts[3]
	o.Fields = tfstate.Fields{}
	o.Fields.Set("attributes", map[string]string{"id": probeID})
	if strings.HasSuffix(alias, "]") { // OpenTofu records a key for each instance
		o.Fields.Set("provider", provider)
	} else {
		o.Provider = provider
	}
	_, o.Address, err = addrs.ParseInstance(fmt.Sprintf("%s%s%s.estate_provider_probe_%d", module, kind, probeSuffix, n))
	return o, err
}
