package recovery

import (
	"context"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/planner"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/values"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// maxPlans is far above the depth of any configuration that settles.
const maxPlans = 100

// run is one recovery. Its evaluator and its sources depend on the output, and its rules do not.
type run struct {
	Options
	graph   *graph.Graph
	ledger  *ledger
	fetcher *source.Fetcher
	values  *values.Solver
	// planner is nil if there is no CLI.
	planner *planner.Planner
	// evaluate returns the instances of the configuration, given the prior state and the entries recovered so far.
	evaluate func(context.Context) (*graph.Plan, error)
	plans    int
	matcher  matcher
	rereads  rereads
	crashes  *crashes
	// listEverything lists the resources of all estates.
	listEverything  func(context.Context) []inventory.Listing
	forImportBlocks bool
	// isAbandoned, if set, ends the run before its next plan. Unlike the end of a context, that leaves no failed call among the facts.
	isAbandoned func() bool
}

func newRun(o Options, tree *configuration.Tree, prior *tfstate.File) *run {
	r := &run{fetcher: &source.Fetcher{Owner: o.Owner, Version: o.Version}, matcher: matcher{facts: match.Facts{}}}
	r.fetcher.Planned = func() []*graph.Instance { return r.graph.Planned }
	if m := o.Matching; m != nil {
		r.forImportBlocks, r.fetcher.OtherStates = m.ForImportBlocks, source.NewOtherStates(m.OtherStates)
		r.fetcher.Workspaces = source.NewOtherStates(m.Workspaces)
	}
	r.begin(o, tree, prior)
	return r
}

// begin forgets all decisions, and keeps all facts.
func (r *run) begin(o Options, tree *configuration.Tree, prior *tfstate.File) {
	r.Options, r.graph, r.plans = o, graph.Of(tree, prior, values.CarriesValue), 0
	r.fetcher.Policy, r.fetcher.MovedFrom = o.policy(prior), tree.MovedFrom()
	r.ledger, r.crashes, r.rereads.byAddress = &ledger{}, &crashes{}, nil
	r.startOver()
}

// startOver forgets all instances and decisions, and keeps the facts, the answers and the revisions of the prior state.
func (r *run) startOver() {
	r.graph.ByName, r.graph.Planned = map[string]*graph.Instance{}, nil
	r.matcher = matcher{facts: r.matcher.facts, recorder: r.matcher.recorder}
	answers := r.ledger.answers
	r.fetcher.SetGraph(r.graph)
	r.ledger = newLedger(r.graph)
	r.ledger.answers = answers
	r.values = values.New(r.graph, r.ledger, values.Options{Dir: r.CLI.Dir, ForImportBlocks: r.forImportBlocks})
	r.ledger.secrets, r.ledger.held = r.values.Secrets, r.values.Held
}

// settle plans and recovers instances, until another plan would show nothing new.
func (r *run) settle(ctx context.Context) error {
	for r.plans < maxPlans {
		if r.isAbandoned != nil && r.isAbandoned() {
			return context.Canceled
		}
		if err := r.plan(ctx); err != nil {
			return err
		}
		isRevised, err := r.revisePrior(ctx)
		if err == nil && !isRevised {
			err = r.advance(ctx)
		}
		switch {
		case err != nil:
			return err
		case isRevised, !r.hasAdvanced() && r.mayRevise() && r.pairSettled(ctx):
			r.startOver()
			continue
		case !r.hasAdvanced():
			return nil
		}
		if hasMisled := r.values.ForgetStaleUses(); hasMisled && r.fetcher.Policy.Command == match.Import {
			r.restart(false)
		}
	}
	return fmt.Errorf("the configuration has new instances or values in each of %d plans", maxPlans)
}

// step is a part of what the loop does with one plan.
type step func(context.Context) error

// advance takes what the last plan proves. If that gives the next plan nothing new, it tries the steps that use weaker evidence
// or give something up, until one of them does.
func (r *run) advance(ctx context.Context) error {
	for _, do := range []step{
		r.findResources, plain(r.recoverOthers), plain(r.values.HoldPlaceholders), r.followReferences, plain(r.values.Propose),
	} {
		if err := do(ctx); err != nil {
			return err
		}
	}
	for _, do := range []step{
		plain(r.values.RejectCandidates), plain(r.values.GuessIntegers), r.stage(match.Ownership),
		r.inference(match.Verification), r.inference(match.AnchoredFits), r.inference(match.AllFits), r.inference(match.Proposals),
		plain(r.giveUp), r.stage(match.Variables),
	} {
		if r.hasAdvanced() {
			return nil
		}
		if err := do(ctx); err != nil {
			return err
		}
	}
	return nil
}

func plain(do func()) step {
	return func(context.Context) error {
		do()
		return nil
	}
}

// hasAdvanced reports whether another plan would show more than the last.
func (r *run) hasAdvanced() bool { return r.values.HasChanged() || r.ledger.hasChanged() }

// plan runs the next plan, and updates the instances from it.
func (r *run) plan(ctx context.Context) (err error) {
	r.plans++
	r.values.HoldPlaceholders() // also in the resources that weaker evidence has identified
	r.graph.Relays = r.values.Relays()
	r.graph.Last, r.fetcher.Placeholders = nil, r.values.Placeholders() // nil frees the state of the last plan
	if r.graph.Last, err = r.evaluate(ctx); err != nil {
		return err
	}
	r.ledger.notePlanned(r.values.HasChanged())
	r.ledger.updateInstances(r.values.IsSolved)
	r.graph.IndexUses()
	r.values.AfterPlan()
	return nil
}

// recoverOthers places the secrets of AWS resources, and the instances that cannot be looked up.
func (r *run) recoverOthers() {
	r.values.PlaceSecrets()
	for _, i := range r.graph.Where(func(i *graph.Instance) bool { return !i.IsKept() && i.Request == nil }) {
		r.values.Recover(i)
	}
}

// giveUp removes what was in the scratch state only to make progress.
func (r *run) giveUp() {
	r.matcher.isFinished = true
	r.values.Abandon()
	r.ledger.removeStandIns()
}

// resume continues a finished run by accepting its proposals.
func (r *run) resume() {
	r.fetcher.Policy.AcceptsProposals, r.matcher.isFinished, r.ledger.withoutStandIns, r.Orphans = true, false, false, false
	r.values.Resume()
}
