package configuration

import (
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file memoizes the results of an evaluation and tracks what each one used, so that a new value of one resource
// invalidates only the results that depend on it.

// result is one computation, or one value of Assumptions.Seen.
type result struct {
	// value is nil during the computation.
	value any
	// mutable is set if the result depends on Assumptions.Seen. Only such results track their dependents.
	mutable, outdated bool
	dependents        []*result
	onChange          func()
}

// frame names a computation in progress.
type frame struct {
	module *Instance
	name   string
}

// once returns a memoized result. A computation that needs itself is reported, and gets the value cycle.
func once[T any](i *Instance, name string, cycle T, compute func() T) T {
	e, here := i.e, frame{i, name}
	if r := i.memo[name]; r != nil && !r.outdated {
		value, done := r.value.(T)
		if !done {
			e.reportCycle(here)
			value, r.mutable = cycle, true // what else it will use is not known yet
		}
		e.use(r)
		return value
	}
	if len(e.stack) >= input.MaxChain {
		e.report(failure(limitExceeded, fmt.Sprintf("More than %d values each refer to the next.", input.MaxChain), nil))
		return cycle
	}
	r, outer := &result{}, e.computing
	i.memo[name], e.computing, e.stack = r, r, append(e.stack, here)
	value := compute()
	r.value, e.computing, e.stack = value, outer, e.stack[:len(e.stack)-1]
	e.use(r)
	return value
}

func (e *Evaluation) reportCycle(at frame) {
	var labels []string
	for _, f := range append(slices.Clone(e.stack[max(slices.Index(e.stack, at), 0):]), at) {
		labels = append(labels, addrs.ModulePath(f.module.Path)+f.name)
	}
	e.report(cycleError(labels))
}

// use records that the current computation depends on r, which may be nil.
func (e *Evaluation) use(r *result) {
	if r == nil || !r.mutable || e.computing == nil {
		return
	}
	e.computing.mutable = true
	n := len(r.dependents)
	if n > 0 && r.dependents[n-1] == e.computing {
		return
	}
	if n == cap(r.dependents) {
		r.dependents = slices.DeleteFunc(r.dependents, func(d *result) bool { return d.outdated })
		r.dependents = slices.Grow(r.dependents, len(r.dependents))
	}
	r.dependents = append(r.dependents, e.computing)
}

// useSeen records that the current computation depends on what Assumptions.Seen returns for an address.
func (e *Evaluation) useSeen(address string) {
	if e.seenResults[address] == nil {
		e.seenResults[address] = &result{mutable: true}
	}
	e.use(e.seenResults[address])
}

// useExpansion records that the current computation was given a Repetition of a block.
func (i *Instance) useExpansion(block string) { i.e.use(i.memo[block+expansionSuffix]) }

func (r *result) invalidate() {
	if r.outdated {
		return
	}
	dependents, onChange := r.dependents, r.onChange
	*r = result{outdated: true}
	if onChange != nil {
		onChange()
	}
	for _, d := range dependents {
		d.invalidate()
	}
}

// Watch runs compute. If Forget later invalidates anything that compute has evaluated, it calls onChange, once.
func (e *Evaluation) Watch(compute, onChange func()) {
	outer := e.computing
	e.computing = &result{onChange: onChange}
	compute()
	e.computing = outer
}

// Watch is Evaluation.Watch for a computation that uses the instance's Repetition.
func (r ResourceInstance) Watch(compute, onChange func()) {
	r.Module.e.Watch(func() {
		r.Module.useExpansion(r.Resource.Reference())
		compute()
	}, onChange)
}

// Forget invalidates all results that depend on what Assumptions.Seen has returned for an address. It returns false if the
// caller must start a new evaluation instead, because the new value may correct an invalid count or for_each.
func (e *Evaluation) Forget(address string) bool {
	r := e.seenResults[address]
	if r == nil {
		return true
	}
	delete(e.seenResults, address)
	r.invalidate()
	return !e.incomplete
}
