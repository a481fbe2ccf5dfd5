package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// The names of the routes; see usage.
const (
	routeBare     = "bare"
	routeExisting = "1"
	routeNew      = "2"
	routeRebuild  = "3"
	routeRoots    = "roots"
	routeImport   = "import"
	routeSibling  = "sibling"
	routeTruth    = "truth"
	routeAccounts = "accounts"
	routeWrite    = "write"
)

var allRoutes = []string{
	routeBare, routeExisting, routeNew, routeRebuild, routeRoots, routeImport, routeSibling, routeTruth, routeAccounts, routeWrite,
}

func runsImport(route string) bool {
	return route == routeImport || route == routeSibling || route == routeWrite || runsScript(route)
}

// route takes one configuration from an empty account to its destroy. A method returns an error if the route cannot go
// on, and records any other problem in the result.
type route struct {
	workspace
	result
	baseline *baseline
	original ids      // The ids after the first apply.
	byCLI    []result // What each CLI found, in the routes that run import.
}

// runExample runs the selected routes of one configuration, and prints the details of each.
func runExample(ctx context.Context, t *toolchain, example string) []*result {
	names := slices.DeleteFunc(slices.Clone(allRoutes), func(name string) bool {
		dir := filepath.Join(t.corpus, example)
		return !slices.Contains(t.routes, name) || name == routeSibling && !hasSibling(dir) || runsScript(name) && !hasScript(dir)
	})
	if len(names) == 0 {
		return nil
	}
	measured := loadBaseline(t.baselinePath(example))
	if names[0] == routeNew && measured == nil { // It needs the baseline that another route measures.
		names = slices.Insert(names, 0, routeBare)
	}
	e, startErr := emulatorFor(ctx, t, example)
	if startErr == nil && !t.hold {
		defer e.stop()
	}
	var results []*result
	for _, name := range names {
		heldAs := t.heldAs(example, name)
		r := &route{
			workspace: workspace{
				tools: t, example: example, pinned: name != routeRebuild,
				logs: routeDir(t.work, example, heldAs), home: routeDir(cmp.Or(t.resume, t.work), example, heldAs),
			},
			result:   result{exampleName: example, routeName: name},
			baseline: measured,
		}
		began, err := time.Now(), startErr
		if err == nil {
			err = r.follow(ctx, e)
		}
		if err != nil {
			r.problems = append(r.problems, err.Error())
		}
		r.wallTime, r.cpuTime = time.Since(began), r.cpu
		for _, result := range r.split(r.byCLI) {
			fmt.Print(result.details())
			results = append(results, result)
		}
		measured = r.baseline
	}
	return results
}

func routeDir(work, example, route string) string {
	return filepath.Join(work, example, "route-"+route)
}

func (r *route) follow(ctx context.Context, e *emulator) (err error) {
	if r.manifest, err = readManifest(filepath.Join(r.tools.corpus, r.example)); err != nil {
		return err
	}
	if r.proxy, err = faultproxy.Start(e.url); err != nil {
		return err
	}
	defer r.proxy.Close()
	for _, stage := range r.stages(e) {
		if err := stage(ctx); err != nil {
			return err
		}
	}
	return nil
}

type stage func(context.Context) error

func (r *route) stages(e *emulator) []stage {
	reset := func(context.Context) error { return e.reset() }
	switch {
	case runsImport(r.routeName):
		return r.importStages(e)
	case r.tools.hold:
		return []stage{r.checkout, r.createMarked, func(context.Context) error { return r.hold(e) }}
	case r.tools.resume != "":
		return []stage{r.checkout, r.resume, r.rebuildState}
	case r.routeName == routeRoots:
		return append([]stage{reset}, r.rootStages(e)...)
	}
	return map[string][]stage{
		routeBare:     {reset, r.checkout, r.measureBaseline, r.destroy},
		routeExisting: {reset, r.checkout, r.measureBaseline, r.enableProtection, r.recoverState, r.destroy},
		routeNew:      {reset, r.checkout, r.createWrapped, r.recoverState, r.destroy},
		routeRebuild:  {reset, r.checkout, r.createMarked, r.rebuildState, r.destroy},
	}[r.routeName]
}

// create runs the first apply, and returns its writes other than tags.
func (r *route) create(ctx context.Context, mode string) (created writes, err error) {
	r.mode = mode
	applied := r.cli(ctx, "first "+mode+" apply", "apply", "-auto-approve")
	if applied.err != nil {
		return nil, applied.err
	}
	_, created = countWrites(applied.calls)
	return created, r.readOriginal()
}

func (r *route) readOriginal() (err error) {
	r.original, err = readIDs(r.statePath())
	r.instances = len(r.original)
	return err
}

// createWrapped repeats with the wrapper what the baseline did.
func (r *route) createWrapped(ctx context.Context) error {
	if r.baseline == nil {
		return errors.New("not run, because the configuration fails with the bare provider")
	}
	created, err := r.create(ctx, wrapped)
	if err != nil {
		return err
	}
	// Retries make the counts of a first apply vary, so only the operations are compared.
	maps.DeleteFunc(created, func(name string, _ int) bool { return r.baseline.Created[name] > 0 })
	r.fail("first wrapped apply: writes that the bare provider does not make", created.list())
	return r.protect(ctx, r.baseline.Rounds)
}

func (r *route) enableProtection(ctx context.Context) error {
	r.mode = wrapped
	return r.protect(ctx, []round{r.baseline.drift()})
}

// protect plans and applies with the state intact, expecting the given rounds, and runs mark if the wrapper asks for it.
func (r *route) protect(ctx context.Context, rounds []round) error {
	var planned, applied step
	for _, want := range rounds {
		if planned = r.plan(ctx, "wrapped plan"); planned.err != nil {
			return planned.err
		}
		r.checkPlan(planned, want.Plan)
		applied = r.apply(ctx, "wrapped apply", planned)
		r.checkWrites(applied, want.Writes)
		if applied.err != nil {
			return applied.err
		}
	}
	_, differences := r.compareState()
	r.fail("wrapped apply: ids changed", differences)
	if planned.reports(tagsNotWritten) || applied.reports(tagsNotWritten) {
		r.mark(ctx)
		r.notes = append(r.notes, "ran mark -write, as the wrapper asked")
	} else if len(planned.plan) == 0 {
		return nil // Nothing happened since that plan.
	}
	return r.planSettled(ctx, "protected plan")
}

func (r *route) mark(ctx context.Context) {
	marked := r.run(ctx, "mark", r.tools.provider, "mark", "-estate", estate, "-write")
	r.checkWrites(marked, nil)
	if marked.err != nil {
		r.problems = append(r.problems, marked.err.Error())
	}
}

// planSettled checks that the wrapper has nothing left to do.
func (r *route) planSettled(ctx context.Context, name string) error {
	planned := r.plan(ctx, name)
	if planned.err == nil {
		r.checkPlan(planned, r.baseline.drift().Plan)
		r.fail(name+": not settled", unsettled(planned.plan))
		if planned.reports(tagsNotWritten) {
			r.notes = append(r.notes, name+": still warns: "+tagsNotWritten)
		}
	}
	return planned.err
}

// recoverState loses the state and applies once. If the wrapper stops, the state is put back for the destroy.
func (r *route) recoverState(ctx context.Context) error {
	lost, err := r.loseState(ctx)
	if err != nil {
		return err
	}
	planned := r.plan(ctx, "recovery plan")
	r.checkReadOnly(planned)
	if planned.stopped() {
		r.stops = planned.messages("error")
		return copyTree(lost, r.statePath())
	}
	if planned.err != nil {
		return planned.err
	}
	applied := r.apply(ctx, "recovery apply", planned)
	r.checkWrites(applied, r.baseline.drift().Writes)
	var differences []string
	r.recovered, differences = r.compareState()
	if applied.err != nil {
		return applied.err
	}
	r.fail("recovery apply: ids changed", differences)
	if err := copyTree(r.statePath(), filepath.Join(r.logs, "recovered.tfstate")); err != nil {
		return err
	}
	return r.planSettled(ctx, "plan after recovery")
}

func (r *route) destroy(ctx context.Context) error {
	if !r.tools.destroy {
		return nil
	}
	destroyed := r.cli(ctx, "destroy", "apply", "-destroy", "-auto-approve")
	if destroyed.err != nil {
		return destroyed.err
	}
	r.checkDestroy(destroyed)
	left, err := readIDs(r.statePath())
	r.fail("destroy: still in the state", sortedKeys(left))
	return err
}

// compareState compares the ids in the state with those after the first apply.
func (r *route) compareState() (same int, differences []string) {
	current, err := readIDs(r.statePath())
	if err != nil {
		return 0, []string{err.Error()}
	}
	return compareIDs(r.original, current)
}
