package recovery

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/recording"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file connects the matcher with the rest of a run: it builds the graph, fetches the needs, and applies the decisions.

// matcher is what a run keeps between two calls of match.Solve.
type matcher struct {
	facts match.Facts
	// trace is that of the last tracing plan, and traced has the instances that had no resource at the time.
	trace  *match.Trace
	traced map[string]bool
	// round counts how often proposals have been accepted. hasProposals is set if the last verdicts have any.
	round        int
	hasProposals bool
	// isFinished is set once the placeholders are gone, without which names cannot be compared.
	isFinished bool
	// priorKeys are the resources of the prior state.
	priorKeys []match.Key
	// recorder is nil unless the run is recorded.
	recorder *recording.Recorder
}

// solve applies the rules of a stage.
func (r *run) solve(ctx context.Context, stage match.Stage) error {
	m, policy := &r.matcher, r.fetcher.Policy
	if !policy.Applies(stage) {
		return nil
	}
	g := r.matcherGraph(stage)
	decisions, needs := match.Solve(g, m.facts, policy)
	for len(needs) > 0 {
		if err := r.fetch(ctx, needs); err != nil {
			return err
		}
		decisions, needs = match.Solve(g, m.facts, policy)
	}
	m.recorder.AddStep(g, policy, decisions)
	for address, d := range decisions.Changed {
		r.ledger.apply(r.graph.ByName[address], d)
	}
	switch m.round = decisions.Round; stage {
	case match.Lookups: // a lookup depends on what is claimed at the time
		maps.DeleteFunc(m.facts, func(q match.Question, _ *match.Answer) bool {
			return q.Kind == match.AskLookup || q.Kind == match.AskImported || q.Kind == match.AskChosen
		})
	case match.Proposals:
		m.hasProposals = decisions.HasProposals
	default:
	}
	if decisions.Restart {
		r.restart(true)
	}
	return nil
}

func (r *run) stage(stage match.Stage) step {
	return func(ctx context.Context) error { return r.solve(ctx, stage) }
}

// inference is stage for the rules that need a provider, and the placeholders of random values.
func (r *run) inference(stage match.Stage) step {
	return func(ctx context.Context) error {
		if r.planner == nil || r.matcher.isFinished {
			return nil
		}
		return r.solve(ctx, stage)
	}
}

// followReferences runs a tracing plan if an instance without a resource is used that the last one did not cover, and follows the references.
func (r *run) followReferences(ctx context.Context) error {
	m := &r.matcher
	open := r.graph.Where(func(i *graph.Instance) bool {
		if i.Status() != graph.LeftOut {
			return false
		}
		described := i.ForMatcher()
		described.Earlier = i.Decision()
		return described.IsNew || r.fetcher.Policy.IsUnfound(described)
	})
	if r.planner == nil || m.isFinished || len(open) == 0 || r.values.AwaitsPlan() {
		return nil
	}
	if slices.ContainsFunc(open, func(i *graph.Instance) bool { return !m.traced[i.Name] && len(r.graph.UsesOf(i)) > 0 }) {
		state, err := r.scratchState(ctx)
		if err != nil {
			return err
		}
		if m.trace, err = r.planner.Trace(ctx, state); err != nil {
			return err
		}
		m.traced = map[string]bool{}
		for _, i := range r.graph.Planned {
			m.traced[i.Name] = !i.IsIdentified()
		}
	}
	return r.solve(ctx, match.References)
}

// restart forgets the resources that this round has found, because some may follow from one that has proved wrong. The facts
// are kept, so finding the others again costs mostly plans.
func (r *run) restart(withValues bool) {
	r.matcher.traced = nil
	for _, i := range r.graph.Sorted() {
		switch {
		case i.Decision().IsSettled:
		case i.Found() != nil && i.Method() != match.ByTag && i.Method() != match.ByImport:
			r.ledger.Forget(i)
		case withValues:
			r.values.Restart(i)
		}
	}
}

func (r *run) matcherGraph(stage match.Stage) match.Graph {
	g := match.Graph{Stage: stage, Trace: r.matcher.trace, Round: r.matcher.round, Taken: slices.Clip(r.priorKeys())}
	for _, i := range r.graph.Planned {
		if i.IsKept() && i.Request == nil {
			continue
		}
		described := i.ForMatcher()
		described.Earlier, described.IsSolved = i.Decision(), r.values.IsSolved(i)
		if i.IsKept() {
			described.Stored = r.fetcher.Stored(i)
		} else if i.Request != nil {
			described.Scope = i.Scope()
		}
		g.Instances = append(g.Instances, described)
		r.matcher.recorder.AddSensitive(i.Address.Type, func() []string { return source.SensitivePaths(i) }, r.values.Sensitive(i))
	}
	if len(r.graph.ByName) > len(r.graph.Planned) {
		for _, i := range r.graph.Sorted() {
			_, isPlanned := slices.BinarySearchFunc(r.graph.Planned, i, graph.ByName)
			if !isPlanned && i.Found() != nil {
				g.Taken = append(g.Taken, i.Found().Match.Resource.Key)
			}
		}
	}
	return g
}

func (r *run) priorKeys() []match.Key {
	if r.matcher.priorKeys == nil {
		r.matcher.priorKeys = []match.Key{}
		for _, o := range r.graph.Prior.Objects {
			if o.Mode == addrs.Managed {
				r.matcher.priorKeys = append(r.matcher.priorKeys, match.KeyOf(o.Address.Type, stringAttributes(o.Object)))
			}
		}
	}
	return r.matcher.priorKeys
}

// stringAttributes returns a stored object, with null for all but its strings.
func stringAttributes(o tfstate.Object) tfvalue.Object {
	var attributes map[string]any
	_ = json.Unmarshal(o.Attributes, &attributes) // a state from before Terraform 0.12 has none
	out := tfvalue.Object{}
	for name, value := range attributes {
		text, _ := value.(string)
		out[name] = tfvalue.EncodeString(text)
	}
	return out
}

// updateClaims tells the sources which resources are in the state, and returns those.
func (r *run) updateClaims() map[match.Key]bool {
	claimed := map[match.Key]bool{}
	for _, key := range r.priorKeys() {
		claimed[key] = true
	}
	for _, i := range r.graph.ByName {
		if f := i.Found(); f != nil {
			claimed[match.KeyOf(i.Address.Type, f.State)] = true
		}
	}
	r.fetcher.SetClaimed(claimed)
	return claimed
}
