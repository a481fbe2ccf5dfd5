package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/planner"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/recording"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Run rebuilds a state. It returns an error if the result could be incomplete without saying so, as after a failed listing.
// When it returns, also because ctx has ended, it has stopped its processes and removed its files.
func Run(ctx context.Context, o Options) (result *report.Result, err error) {
	r, err := newStateRun(o)
	if err != nil {
		return nil, err
	}
	r.matcher.recorder = recording.FromEnvironment()
	err = r.inScratch(ctx, func(ctx context.Context) (err error) {
		result, err = r.rebuild(ctx)
		return errors.Join(err, r.matcher.recorder.Save())
	})
	if err != nil {
		return nil, err
	}
	return result, nil
}

// rebuild finds what is identified. It then goes on with any proposals, to report what follows from each.
func (r *run) rebuild(ctx context.Context) (*report.Result, error) {
	result, err := r.settleAndFinish(ctx)
	if text := r.staleImportAdvice(); err != nil && text != "" {
		err = fmt.Errorf("%w\n\n%s", err, text)
	}
	if err != nil || r.fetcher.Policy.AcceptsProposals || !r.matcher.hasProposals {
		return result, err
	}
	r.resume()
	supposed, err := r.settleAndFinish(ctx)
	if err != nil {
		return nil, fmt.Errorf("following the proposals: %w", err)
	}
	result.AddProposals(supposed)
	result.Searched = supposed.Searched
	return result, nil
}

func (r *run) settleAndFinish(ctx context.Context) (*report.Result, error) {
	if err := r.settle(ctx); err != nil {
		return nil, err
	}
	if err := r.checkPrior(); err != nil {
		return nil, err
	}
	return r.finish(ctx)
}

// inScratch does some work while the providers are served and the scratch directory exists.
func (r *run) inScratch(ctx context.Context, work func(context.Context) error) (err error) {
	ctx, stop := console.CatchSignals(ctx)
	defer stop()
	dir, err := os.MkdirTemp("", "estate-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	defer r.planner.Stop()
	r.progress(Progress{Step: "Starting providers"})
	if err = r.planner.Start(ctx, dir); err == nil {
		err = work(ctx)
	}
	if ctx.Err() != nil {
		return fmt.Errorf("interrupted: %w", context.Cause(ctx))
	} else if err != nil {
		return errors.New(r.newReport().Redact(err.Error()))
	}
	return nil
}

func newStateRun(o Options) (_ *run, err error) {
	if o.CLI.Dir, err = filepath.Abs(o.CLI.Dir); err != nil {
		return nil, err
	}
	if o.CLI.Variables, err = tfcli.WithPlanVariables(o.CLI.Dir, tfcli.ResolveFiles(o.CLI.Dir, o.CLI.Variables)); err != nil {
		return nil, err
	}
	tree, prior, err := o.load()
	if err != nil {
		return nil, err
	}
	r := newRun(o, tree, prior)
	if r.fetcher.Environment = o.Environment; o.Environment == nil {
		r.fetcher.Environment = source.Installed{CLI: o.CLI, Tree: tree, Version: o.Version, Guard: o.Guard}
	}
	r.planner = planner.New(r.plannerOptions())
	r.evaluate, r.listEverything = r.evaluateWithCLI, r.listAreas
	return r, nil
}

// load reads the configuration, and parses the prior state.
func (o Options) load() (*configuration.Tree, *tfstate.File, error) {
	prior, err := tfstate.ParseFile(o.Prior)
	if err != nil {
		return nil, nil, fmt.Errorf("reading what remains of the state: %w", err)
	}
	tree, diags := configuration.LoadWith(o.CLI.Dir, configuration.LoadOptions{Tool: o.CLI.Tool, Variables: o.CLI.Variables})
	if diags.HasErrors() {
		return nil, nil, fmt.Errorf("loading the configuration: %w", diags)
	}
	return tree, prior, nil
}

func (r *run) plannerOptions() planner.Options {
	return planner.Options{CLI: r.CLI, Graph: r.graph, Fetcher: r.fetcher, Progress: func(step string, planned int) {
		r.progress(Progress{step, planned, -1})
	}}
}

// evaluateWithCLI runs a plan against the scratch state.
func (r *run) evaluateWithCLI(ctx context.Context) (*graph.Plan, error) {
	s, err := r.scratchState(ctx)
	if err != nil {
		return nil, err
	}
	if r.Orphans {
		s.Objects = append(s.Objects, planner.Probes(r.graph.Tree)...)
	}
	p, err := r.planner.Evaluate(ctx, s)
	if err != nil {
		return nil, err
	}
	return p, nil
}

// scratchState returns the prior state with the entries rebuilt so far.
func (r *run) scratchState(ctx context.Context) (*tfstate.File, error) {
	s := &tfstate.File{Header: r.graph.Prior.Header, Objects: slices.Clone(r.graph.Prior.Objects)}
	for _, i := range r.graph.Sorted() {
		if i.Fields() == nil {
			continue
		}
		o := i.StateObject()
		if i.Request == nil {
			version, err := r.planner.SchemaVersion(ctx, i.Address.Type)
			if err != nil {
				return nil, err
			}
			o.Fields.Set("schema_version", version)
		}
		s.Objects = append(s.Objects, o)
	}
	return s, nil
}

func (r *run) newReport() *report.Builder {
	return &report.Builder{
		Unapplied: cmp.Or(r.Matching, &Matching{}).Unapplied,
		Graph:     r.graph, Values: r.values, CLI: r.CLI, Command: r.fetcher.Policy.Command, Estate: r.Estate,
		ForImportBlocks: r.forImportBlocks, Orphans: r.Orphans, Round: r.matcher.round,
	}
}
