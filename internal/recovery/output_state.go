package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/google/uuid"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Run rebuilds a state. It returns an error if the result could be incomplete without saying so, as after a failed listing.
// When it returns, also because ctx has ended, it has stopped its processes and removed its files.
func Run(ctx context.Context, o Options) (result *Result, err error) {
	r, err := newStateRun(o)
	if err != nil {
		return nil, err
	}
	err = r.inScratch(ctx, func(ctx context.Context) (err error) {
		if o.Matching != nil {
			result, err = r.matcher.match(ctx)
		} else {
			result, err = r.settleAndFinish(ctx)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return result, nil
}

func (r *run) settleAndFinish(ctx context.Context) (*Result, error) {
	if err := r.settle(ctx, r.evaluateWithCLI); err != nil {
		return nil, err
	}
	return r.finish(ctx)
}

// inScratch does some work while the providers are served and the scratch directory exists.
func (r *run) inScratch(ctx context.Context, work func(context.Context) error) (err error) {
	// Neither a second Ctrl-C nor a closed terminal may leave secrets behind. nohup ignores SIGHUP.
	signals := slices.DeleteFunc([]os.Signal{os.Interrupt, syscall.SIGHUP}, signal.Ignored)
	ctx, stop := signal.NotifyContext(ctx, append(signals, syscall.SIGTERM)...)
	defer stop()
	dir, err := os.MkdirTemp("", "estate-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	defer r.server.stop()
	if err = r.start(ctx, dir); err == nil {
		err = work(ctx)
	}
	if ctx.Err() != nil {
		return fmt.Errorf("interrupted: %w", context.Cause(ctx))
	} else if err != nil {
		return errors.New(r.redact(err.Error()))
	}
	return nil
}

func newStateRun(o Options) (_ *run, err error) {
	if o.CLI.Dir, err = filepath.Abs(o.CLI.Dir); err != nil {
		return nil, err
	}
	prior, err := tfstate.ParseFile(o.Prior)
	if err != nil {
		return nil, fmt.Errorf("reading what remains of the state: %w", err)
	}
	if o.CLI.Variables, err = tfcli.WithPlanVariables(o.CLI.Dir, tfcli.ResolveFiles(o.CLI.Dir, o.CLI.Variables)); err != nil {
		return nil, err
	}
	tree, diags := configuration.LoadWith(o.CLI.Dir, configuration.LoadOptions{Tool: o.CLI.Tool, Variables: o.CLI.Variables})
	if diags.HasErrors() {
		return nil, fmt.Errorf("loading the configuration: %w", diags)
	}
	r := newRun(o, tree, prior)
	r.listEverything, r.matcher = r.listAreas, newMatcher(r)
	if r.server, r.aws = (&server{run: r}), o.Environment; r.aws == nil {
		r.aws = installed{r}
	}
	return r, nil
}

// finish turns the settled scratch state into the result.
func (r *run) finish(ctx context.Context) (*Result, error) {
	plans := r.plans
	if err := r.checkEstate(); err != nil {
		return nil, err
	}
	check := r.findOutdated
	if r.Matching != nil {
		check = r.matcher.readCandidates
	}
	if err := check(ctx); err != nil {
		return nil, err
	}
	if err := r.checkFailures(); err != nil {
		return nil, err
	}
	unreached := r.unreached()
	r.warnIfNothingFound()
	r.warnAboutPreviousEstates()
	r.warnAboutBoundSlots()
	orphans, err := r.findOrphans(ctx)
	if err != nil {
		return nil, err
	}
	r.progress(Progress{Step: "Assembling the state"})
	if err := r.takeImported(ctx); err != nil {
		return nil, err
	}
	r.markUnfinished(unreached)
	s, err := r.finalState(ctx)
	if err != nil {
		return nil, err
	}
	for _, i := range orphans {
		s.Objects = append(s.Objects, i.stateObject())
	}
	next, forBlocks := s, r.isForImportBlocks()
	if forBlocks {
		if next, err = r.matcher.importedState(ctx, s); err != nil {
			return nil, err
		}
	}
	r.checkFirstApply(ctx, next)
	if err := r.findAssumptions(ctx); err != nil {
		return nil, err
	}
	result := &Result{Plans: plans, NextPlan: r.next.summary, Instances: r.report(slices.Concat(unreached, orphans))}
	if !result.Complete() {
		result.Accounts = r.accounts()
	}
	r.warnAboutFailures(result.Instances)
	result.Warnings, result.Notices = r.warnings, r.notices
	if forBlocks {
		r.matcher.describeBlocks(result)
		return result, nil
	}
	result.State, err = s.Encode()
	return result, err
}

// isForImportBlocks reports whether the user gets import blocks, and no state.
func (r *run) isForImportBlocks() bool { return r.Matching != nil && r.Matching.ForImportBlocks }

// checkEstate fails if the provider blocks name their estates, and the requested one is not among them.
func (r *run) checkEstate() error {
	var configured []string
	for _, i := range r.planned {
		if i.request == nil {
			continue
		}
		config := i.request.session.providerConfig()
		name := config.GetString(ownership.EstateArgument)
		if name == "" || name == r.Estate {
			return nil
		}
		configured = append(configured, name)
	}
	if len(configured) == 0 || r.Estate == "" {
		return nil
	}
	return fmt.Errorf("the provider configuration sets the estate %s, not %s; check -estate, the variables and the workspace",
		list(configured), r.Estate)
}

// accounts returns the accounts of the provider configurations, or nil if one is not known.
func (r *run) accounts() []string {
	var all []string
	for _, i := range r.planned {
		if i.request == nil {
			continue
		}
		s, err := i.request.session.open()
		if err != nil || s.Account == "" {
			return nil
		}
		all = append(all, s.Account)
	}
	return tfvalue.Distinct(all)
}

// markUnfinished tells the wrapper that instances are still lost, so that its plans stop at a create that could
// duplicate one.
func (r *run) markUnfinished(unreached []*instance) {
	isLost := func(i *instance) bool { return i.request != nil && i.problem != nil && i.problem.outcome == Missing }
	mayBeAWS := func(i *instance) bool { return i.Address.Type == "" || inventory.IsAWSType(i.Address.Type) } // or a module
	isWhole := !slices.ContainsFunc(r.planned, isLost) && !slices.ContainsFunc(unreached, mayBeAWS)
	if r.server.aws == nil || !r.server.aws.wrapped || isWhole {
		return
	}
	recovery := &ownership.Recovery{Time: time.Now().Unix(), Count: len(r.instances) + len(unreached)}
	for _, i := range r.planned {
		if i.restored == nil {
			continue
		}
		if private, wrapped, err := ownership.SplitPrivate(i.restored.private); err == nil && wrapped.Binding != "" {
			wrapped.Recovery = recovery
			i.entry.Set("private", wrapped.Join(private))
		}
	}
}

// finalState adds to the scratch state what the CLI worked out in the last plan.
func (r *run) finalState(ctx context.Context) (*tfstate.File, error) {
	s, err := r.scratchState(ctx)
	if err != nil {
		return nil, err
	}
	s.CLIVersion, s.Outputs = r.last.prior.CLIVersion, r.last.prior.Outputs
	s.Serial, s.Lineage = s.Serial+1, cmp.Or(s.Lineage, uuid.NewString())
	s.Objects = slices.DeleteFunc(s.Objects, func(o tfstate.RawObject) bool { return o.Mode == addrs.Data })
	evaluated := map[string]tfstate.RawObject{}
	for _, o := range r.last.prior.Objects {
		if o.Mode == addrs.Data {
			s.Objects = append(s.Objects, o)
		} else if o.Deposed == "" {
			evaluated[o.String()] = o
		}
	}
	for n, o := range s.Objects {
		i, from := r.instances[o.String()], evaluated[o.String()]
		if i == nil || i.kept || o.Deposed != "" || from.Fields == nil {
			continue
		}
		s.Objects[n].Provider, s.Objects[n].Fields = from.Provider, maps.Clone(from.Fields)
		maps.Copy(s.Objects[n].Fields, o.Fields)
		if i.resource != nil && i.resource.CreateBeforeDestroy {
			s.Objects[n].Fields.Set("create_before_destroy", true)
		}
	}
	return s, nil
}
