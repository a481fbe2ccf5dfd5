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
	"strings"
	"syscall"
	"time"

	"github.com/google/uuid"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Run rebuilds a state. It returns an error if the result could be incomplete without saying so, as after a denied listing.
// When it returns, also because ctx has ended, it has stopped its processes and removed its files.
func Run(ctx context.Context, o Options) (_ *Result, err error) {
	r, err := newStateRun(o)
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
		err = r.settle(ctx, r.evaluateWithCLI)
	}
	if err == nil {
		result, err = r.finish(ctx)
	}
	if ctx.Err() != nil {
		return nil, fmt.Errorf("interrupted: %w", context.Cause(ctx))
	} else if err != nil {
		return nil, errors.New(r.redact(err.Error()))
	}
	return result, nil
}

func newStateRun(o Options) (_ *run, err error) {
	if o.CLI.Dir, err = filepath.Abs(o.CLI.Dir); err != nil {
		return nil, err
	}
	prior, err := tfstate.ParseFile(o.Prior)
	if err != nil {
		return nil, fmt.Errorf("reading what remains of the state: %w", err)
	}
	fromEnvironment, err := tfcli.PlanVariables()
	if err != nil {
		return nil, err
	}
	o.CLI.Variables = tfcli.ResolveFiles(o.CLI.Dir, slices.Concat(fromEnvironment, o.CLI.Variables))
	tree, diags := configuration.LoadWith(o.CLI.Dir, configuration.LoadOptions{Tool: o.CLI.Tool, Variables: o.CLI.Variables})
	if diags.HasErrors() {
		return nil, fmt.Errorf("loading the configuration: %w", diags)
	}
	r := newRun(o, tree, prior)
	if r.server, r.aws = (&server{run: r}), o.Environment; r.aws == nil {
		r.aws = installed{r}
	}
	return r, nil
}

// finish turns the settled scratch state into the result.
func (r *run) finish(ctx context.Context) (*Result, error) {
	if err := r.checkEstate(); err != nil {
		return nil, err
	}
	if err := r.findOutdated(ctx); err != nil {
		return nil, err
	}
	result := &Result{Plans: r.plans, Instances: r.report()}
	if err := r.last.err(); err != nil {
		if result.Complete() || r.server.misconfigured.Load() || discovery.HidesResource(errors.New(strings.Join(r.last.errors, "\n"))) {
			return nil, err // no lost value explains it
		}
		r.warn("With the rebuilt state, %s", err)
		result.Instances = append(result.Instances, r.unreachedBlocks()...)
	}
	r.warnIfNothingFound()
	r.warnAboutPreviousEstates()
	if !result.Complete() {
		result.Accounts = r.accounts()
	}
	orphans, err := r.findOrphans(ctx)
	if err != nil {
		return nil, err
	}
	r.progress(Progress{Step: "Assembling the state"})
	r.markUnfinished()
	s, err := r.finalState(ctx)
	if err != nil {
		return nil, err
	}
	for _, i := range orphans {
		result.Instances = append(result.Instances, r.describe(i))
		s.Objects = append(s.Objects, i.stateObject())
	}
	slices.SortStableFunc(result.Instances, func(a, b Instance) int { return strings.Compare(a.Address, b.Address) })
	result.Warnings = r.warnings
	result.State, err = s.Encode()
	return result, err
}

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
	return upstream.Distinct(all)
}

func (r *run) warnIfNothingFound() {
	isAbsent := func(i *instance) bool { return i.problem != nil && i.problem.cause == NotFound }
	if slices.ContainsFunc(r.planned, isAbsent) && !slices.ContainsFunc(r.planned, (*instance).isIdentified) {
		r.warn("No resource of the estate was found. Check its name, the AWS account and the region.")
	}
}

func (r *run) warn(format string, args ...any) {
	r.warnings = append(r.warnings, r.redact(fmt.Sprintf(format, args...)))
}

func (r *run) report() []Instance {
	out, listed := []Instance{}, map[string]bool{}
	for _, i := range r.instances {
		if !i.kept || i.problem != nil {
			listed[i.name], out = true, append(out, r.describe(i))
		}
	}
	for _, o := range r.prior.Objects {
		if name := o.String(); o.Mode == addrs.Managed && !listed[name] {
			listed[name], out = true, append(out, Instance{Address: name, Type: o.Address.Type, Outcome: Kept})
		}
	}
	return out
}

func (r *run) describe(i *instance) Instance {
	out, p := Instance{Address: i.name, Type: i.Address.Type, Outcome: Recovered}, i.problem
	if i.entry != nil {
		out.Method = i.method
	} else if i.Imported && p.cause != OtherLocation && (p.cause != OtherOwner || p.ofSharedParent) && !p.outlastsImport {
		p = importedByPlan()
	}
	if e := i.restored; e != nil {
		out.ID, out.Replace = r.redact(e.value.ID()), len(e.replaces) > 0 || i.Replace
		out.Changes = upstream.Distinct(slices.Concat(e.replaces, e.changes, e.unknown))
		p = cmp.Or(p, i.shortcoming())
	}
	if p == nil {
		return out
	}
	if p.outcome == Harmless && !i.Imported && i.hasProvisioner() {
		p = provisionerWouldRun()
	}
	out.Outcome, out.Cause, out.Reason, out.Consequence = p.outcome, p.cause, r.redact(p.reason), p.consequence
	out.ReadFailed = p.readFailed
	if p.outcome == Missing && p.cause != Provisioner && i.hasProvisioner() {
		out.Consequence += " Its provisioner runs again."
	}
	if affected := r.affectedBy(i); affected != "" {
		out.Consequence += " That may change " + affected + ", in place or by replacing the resource."
	}
	for _, choice := range p.choices {
		out.Choices = append(out.Choices, r.redact(strings.Replace(choice, ": tofu ", ": "+r.CLI.Name()+" ", 1)))
	}
	return out
}

// affectedBy lists the arguments of existing resources that are unknown because an instance is left out.
func (r *run) affectedBy(source *instance) string {
	if source.entry != nil {
		return ""
	}
	key := useKey(source.block, source.Address.Module) // references do not tell the instances of a block apart
	return memo.Value(&r.affected, key, func() string {
		var out []string
		for _, u := range r.usesOf(source) {
			if i := u.instance; (i.kept || i.entry != nil) && slices.Contains(i.request.config.UnknownAttributes(), u.argument) {
				out = append(out, u.String())
			}
		}
		return list(out)
	})
}

// unreachedBlocks lists the resource blocks of which a failed plan may have hidden instances.
func (r *run) unreachedBlocks() (out []Instance) {
	values, _ := configuration.ReadValues(r.tree, os.Environ(), r.CLI.Variables) // the CLI has accepted them
	listing := configuration.Evaluate(r.tree, configuration.Options{Values: values}).List()
	add := func(a markers.Address, name string) {
		i := &instance{name: name, problem: notReached()}
		i.Address = a
		out = append(out, r.describe(i))
	}
	known := r.movePrior()
	for name := range r.instances {
		known[name] = true
	}
	for _, i := range r.planned {
		known[i.Address.Block().String()] = true
	}
	for _, i := range listing.Instances {
		if i.Mode == addrs.Managed && !known[i.Address.String()] {
			add(i.Address, i.Address.String())
		}
	}
	for _, block := range listing.Unexpanded {
		if block.Mode == addrs.Managed && !known[block.Block] {
			_, a, _ := addrs.ParseInstance(block.Block) // a module call has no type
			add(a, block.Block)
		}
	}
	return out
}

// markUnfinished tells the wrapper that instances are still lost, so that its plans stop at a create that could
// duplicate one.
func (r *run) markUnfinished() {
	isLost := func(i *instance) bool { return i.request != nil && i.problem != nil && i.problem.outcome == Missing }
	if r.server.aws == nil || !r.server.aws.wrapped || !slices.ContainsFunc(r.planned, isLost) {
		return
	}
	recovery := &ownership.Recovery{Time: time.Now().Unix(), Count: len(r.instances)}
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
