package runstate

import (
	"errors"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Declaration is what the whole configuration declares about an address. The protocol sends none of it: each
// provider alias is a separate process, and lifecycle blocks stay in the CLI.
type Declaration struct {
	// Count is the number of instances that declare the address.
	Count int
	// CreateBeforeDestroy is set if the block itself has create_before_destroy. It does not reflect dependent blocks.
	CreateBeforeDestroy bool
	// Actual is the actual address of the declaring instance, if that is a different one.
	Actual markers.Address
	// AfterMoves is set with Actual. It is where the moved blocks lead from the declared address, or else that address.
	AfterMoves markers.Address
	// MovedFrom are the earlier addresses of the declaring instance, the latest first, unless an instance declares them.
	// If the state was lost before a move was applied, the tags still have one of them.
	MovedFrom []markers.Address
	// MovedTo is set if the address is not declared itself, but is in the MovedFrom of another.
	MovedTo markers.Address
}

// ConfigurationSource loads the configuration of a run. Run implements it.
type ConfigurationSource interface {
	Configuration() (*configuration.Tree, configuration.Options, error)
}

// Declarations returns a lookup that evaluates the configuration on first use. If that cannot be loaded, every
// declaration is empty, and the caller reports the error of source.Configuration.
func Declarations(source ConfigurationSource) func(markers.Address) Declaration {
	all := sync.OnceValue(func() map[string]Declaration {
		tree, options, err := source.Configuration()
		if err != nil {
			return nil
		}
		return indexDeclarations(tree, options)
	})
	return func(a markers.Address) Declaration { return all()[a.Escaped()] }
}

func indexDeclarations(tree *configuration.Tree, options configuration.Options) map[string]Declaration {
	e := configuration.Evaluate(tree, options)
	all, misnamed, movedFrom := map[string]Declaration{}, e.Misnamed(), tree.MovedFrom()
	var addresses []markers.Address
	var stale tfstate.State // the declared addresses that are not actual ones
	for _, r := range e.List().Instances {
		declared := r.DeclaredAddress()
		if errors.Is(declared.Problem, configuration.ErrNoAddress) { // no tofu_address, as in most hashicorp/aws blocks
			declared.Address = r.Address
		} else if !declared.IsKnown() || declared.Problem != nil {
			continue
		}
		if r.Mode == addrs.Managed {
			key := declared.Address.Escaped()
			all[key] = Declaration{
				Count: all[key].Count + 1, CreateBeforeDestroy: all[key].CreateBeforeDestroy || r.Resource.CreateBeforeDestroy,
				Actual: misnamed[key], MovedFrom: movedFrom(r.Address),
			}
			addresses = append(addresses, declared.Address)
			if !misnamed[key].IsZero() {
				stale.Objects = append(stale.Objects, tfstate.Object{Mode: addrs.Managed, Address: declared.Address})
			}
		}
	}
	if len(stale.Objects) > 0 {
		for i, moved := range tree.Moved(&stale).Objects {
			key := stale.Objects[i].Address.Escaped()
			d := all[key]
			d.AfterMoves = moved.Address
			all[key] = d
		}
	}
	for _, to := range addresses {
		d := all[to.Escaped()]
		d.MovedFrom = slices.DeleteFunc(d.MovedFrom, func(a markers.Address) bool { return all[a.Escaped()].Count > 0 })
		all[to.Escaped()] = d
		for _, from := range d.MovedFrom {
			all[from.Escaped()] = Declaration{MovedTo: to}
		}
	}
	return all
}
