package recovery

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const (
	// maxPlans is far above the depth of any configuration that settles.
	maxPlans = 100
	// maxRewrites is how many plans in a row may change an entry before it counts as different in every plan.
	maxRewrites = 2
)

// run is one call of Run.
type run struct {
	Options
	tree       *configuration.Tree
	references *configuration.References
	scratch    *tfcli.Scratch
	server     *server
	prior      *tfstate.File

	// instances has all that any plan has shown, by address, and planned those of the last plan, sorted.
	instances map[string]*instance
	planned   []*instance
	last      *plan
	plans     int

	sources map[[2]string][]configuration.Source
	// uses is indexed by useKey. taggable has the instances that get each provider's default tags.
	uses     map[string][]use
	taggable map[session][]*instance
	// rebuiltBlocks have an instance that is not in the prior state.
	rebuiltBlocks map[string]bool
	// changedValues are the random values that have changed since the last plan.
	changedValues   []*randomValue
	withoutStandIns bool
	// claimed has the resources that are in the state. It does not change during lookups.
	claimed        map[resourceKey]bool
	claimsVersion  int
	schemaVersions map[string]int64
	warnings       []string
	affected       memo.Cache
	redactor       *strings.Replacer
}

// Run rebuilds a state. It returns an error if the result could be incomplete without saying so, as after a denied listing.
// When it returns, also because ctx has ended, it has stopped its processes and removed its files.
func Run(ctx context.Context, o Options) (_ *Result, err error) {
	r, err := newRun(o)
	if err != nil {
		return nil, err
	}
	// Neither a second Ctrl-C nor a closed terminal may leave secrets behind. nohup ignores SIGHUP.
	signals := slices.DeleteFunc([]os.Signal{os.Interrupt, syscall.SIGHUP}, signal.Ignored)
	ctx, stop := signal.NotifyContext(ctx, append(signals, syscall.SIGTERM)...)
	defer stop()
	dir, err := os.MkdirTemp("", "estate-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	defer r.server.stop()
	var result *Result
	if err = r.start(ctx, dir); err == nil {
		result, err = r.rebuild(ctx)
	}
	if ctx.Err() != nil {
		return nil, fmt.Errorf("interrupted: %w", context.Cause(ctx))
	} else if err != nil {
		return nil, errors.New(r.redact(err.Error()))
	}
	return result, nil
}

func newRun(o Options) (r *run, err error) {
	r = &run{Options: o, instances: map[string]*instance{}, sources: map[[2]string][]configuration.Source{}}
	r.server = &server{run: r}
	if r.CLI.Dir, err = filepath.Abs(o.CLI.Dir); err != nil {
		return nil, err
	}
	if r.prior, err = tfstate.ParseFile(o.Prior); err != nil {
		return nil, fmt.Errorf("reading what remains of the state: %w", err)
	}
	fromEnvironment, err := tfcli.PlanVariables()
	if err != nil {
		return nil, err
	}
	r.CLI.Variables = tfcli.ResolveFiles(r.CLI.Dir, slices.Concat(fromEnvironment, o.CLI.Variables))
	tree, diags := configuration.LoadWith(r.CLI.Dir, configuration.LoadOptions{Tool: r.CLI.Tool, Variables: r.CLI.Variables})
	if diags.HasErrors() {
		return nil, fmt.Errorf("loading the configuration: %w", diags)
	}
	r.tree, r.references = tree, configuration.NewReferences(tree)
	return r, nil
}

// start prepares the scratch directory and serves our providers.
func (r *run) start(ctx context.Context, dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	r.progress(Progress{Step: "Starting providers"})
	reattach, err := r.server.start(ctx, filepath.Join(dir, "socket"))
	if err != nil {
		return err
	}
	r.scratch, err = tfcli.NewScratch(r.CLI, dir, reattach)
	return err
}

// rebuild plans until the state no longer changes.
func (r *run) rebuild(ctx context.Context) (*Result, error) {
	for r.plans < maxPlans {
		if err := r.plan(ctx); err != nil {
			return nil, err
		}
		r.maskPlaceholders()
		if err := r.recoverAWS(ctx); err != nil {
			return nil, err
		}
		for _, i := range r.planned {
			if !i.kept && i.request == nil {
				r.recoverOther(i)
			}
		}
		r.advance()
		if !r.hasAdvanced() {
			return r.finish(ctx)
		}
		r.forgetStaleUses()
	}
	return nil, fmt.Errorf("the configuration has new instances or values in each of %d plans", maxPlans)
}

// advance takes the next step with the values that are still open.
func (r *run) advance() {
	r.proposeValues()
	// Each of these gives something up, and so waits until nothing else advances.
	for _, step := range []func(){r.rejectCandidates, r.guessIntegers, r.dropUnowned, r.giveUp} {
		if !r.hasAdvanced() {
			step()
		}
	}
}

// giveUp removes what was in the scratch state only to make progress.
func (r *run) giveUp() {
	r.abandonValues()
	r.removeStandIns()
}
