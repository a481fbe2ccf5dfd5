package recovery

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file evaluates the configuration once, and tells whether another evaluation would show more.

// evaluator returns the instances of the configuration, given the prior state and the entries recovered so far.
type evaluator func(context.Context) (*plan, error)

// planned is an instance in a plan. Only those of our two providers have a request.
type planned struct {
	tfplan.Change
	request *request
}

// plan is the result of one evaluation. If it has errors, it lacks the instances that failed and their dependents.
type plan struct {
	instances []planned
	// prior is the given state, to which the CLI has added data sources, outputs and dependencies. Its managed resources lack their
	// attributes and private state. Only a CLI sets it.
	prior  *tfstate.File
	errors []string
}

// maxErrorsShown limits the errors of a plan in a message: one cause often fails every instance.
const maxErrorsShown = 5

func (p *plan) err() error {
	if len(p.errors) == 0 {
		return nil
	}
	return fmt.Errorf("the plan failed:\n\n%s", strings.Join(p.errors[:min(len(p.errors), maxErrorsShown)], "\n\n"))
}

// fingerprint is a hash of what a plan can see of an instance's entry.
func (i *instance) fingerprint() string {
	if i.entry == nil {
		return ""
	}
	paths, _ := json.Marshal(tfstate.EncodePaths(i.Sensitive)) // its parts are JSON
	sum := sha256.Sum256(append(paths, i.entry["attributes"]...))
	return string(sum[:])
}

// hasAdvanced reports whether another plan would show more than the last.
func (r *run) hasAdvanced() bool {
	for _, i := range r.instances {
		if now := i.fingerprint(); now != i.written && (now == "" || i.rewrites < maxRewrites) {
			return true
		}
	}
	return len(r.changedValues) > 0
}

// plan runs the next plan, and updates the instances from it.
func (r *run) plan(ctx context.Context, evaluate evaluator) (err error) {
	r.plans++
	r.last = nil // to free its state
	if r.last, err = evaluate(ctx); err != nil {
		return err
	}
	for _, i := range r.instances {
		now := i.fingerprint()
		if i.rewrites++; now == i.written || now == "" || i.written == "" || len(r.changedValues) > 0 {
			i.rewrites = 0
		}
		i.written = now
	}
	r.changedValues = nil
	r.updateInstances()
	r.indexUses()
	return nil
}

func (r *run) updateInstances() {
	inPrior := r.movePrior()
	r.planned = nil
	for _, p := range r.last.instances {
		name := p.Address.String()
		if p.Removed { // unless it is in the prior state, its key came from a placeholder
			delete(r.instances, name)
			continue
		}
		i := r.instances[name]
		if i == nil {
			i = &instance{name: name, block: configuration.BlockOf(p.Address), resource: r.references.Resource(p.Address)}
			r.instances[name] = i
		}
		i.Change, i.request = p.Change, p.request.decode()
		if i.kept = inPrior[name] || inPrior[p.PreviousAddress]; i.kept && i.request != nil {
			i.evidence = []tfvalue.Object{i.request.prior}
		} else if i.request != nil && !p.Imported {
			i.request.prior = nil // a copy of our own entry
		}
		r.planned = append(r.planned, i)
	}
	slices.SortFunc(r.planned, func(a, b *instance) int { return strings.Compare(a.name, b.name) })
	// Of what a failed plan did not reach, only what AWS has confirmed stays. The rest may come from placeholders.
	maps.DeleteFunc(r.instances, func(_ string, i *instance) bool {
		return len(r.last.errors) == 0 || i.found == nil && (i.random == nil || !i.random.confirmed)
	})
	for _, i := range r.planned {
		r.instances[i.name] = i
	}
}

// movePrior applies the moved blocks to the prior state, and returns its addresses. Left pending, the move of a block
// would be prevented by a recovered instance at its destination. A move to another type is left to the provider.
func (r *run) movePrior() map[string]bool {
	var before tfstate.State
	for _, o := range r.prior.Objects {
		before.Objects = append(before.Objects, o.Object)
	}
	addresses := map[string]bool{}
	for n, moved := range r.tree.Moved(&before).Objects {
		o := &r.prior.Objects[n]
		if moved.Address.Type == o.Address.Type {
			o.Address = moved.Address
		}
		if o.Deposed == "" {
			addresses[o.String()] = true
		}
	}
	return addresses
}
