package recovery

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file turns the settled scratch state into the result.

func (r *run) finish(ctx context.Context) (*report.Result, error) {
	b := r.newReport()
	if err := r.checkSettled(ctx, b); err != nil {
		return nil, err
	}
	unreached := r.unreachedInstances(b)
	b.WarnIfNothingFound()
	r.warnAboutPreviousEstates(b)
	r.warnAboutBoundSlots(b)
	r.warnAboutKept(b)
	r.warnAboutUnrestored(b)
	r.warnAboutUnpaired(b)
	r.warnAboutCrashes(b)
	b.WarnIfStacksUnchecked(r.fetcher.StackFailure())
	orphans, err := r.findOrphans(ctx, b)
	if err != nil {
		return nil, err
	}
	r.progress(Progress{Step: "Assembling the state"})
	if err := r.takeImported(ctx, b); err != nil {
		return nil, err
	}
	r.markUnfinished(unreached)
	s, err := r.finalState(ctx)
	if err != nil {
		return nil, err
	}
	for _, i := range orphans {
		s.Objects = append(s.Objects, i.StateObject())
	}
	if r.forImportBlocks {
		if s, err = r.importedState(ctx, s); err != nil {
			return nil, err
		}
	}
	r.checkNextPlan(ctx, s, b)
	if b.Assumed, err = r.findAssumptions(ctx); err != nil {
		return nil, err
	}
	s = r.toStore(s)
	b.Moves = r.movedBlocks(s)
	result := b.Result(slices.Concat(unreached, orphans))
	if result.Plans = r.plans; !r.forImportBlocks {
		result.State, err = s.Encode()
	}
	return result, err
}

// checkSettled makes the last reads. It fails if the run is for another estate than the configuration, or if AWS could not be
// reached, which could hide any resource.
func (r *run) checkSettled(ctx context.Context, b *report.Builder) error {
	if err := r.checkEstate(); err != nil {
		return err
	}
	if r.fetcher.Policy.Command == match.Recover {
		if err := r.findOutdated(ctx); err != nil {
			return err
		}
	}
	if err := r.solve(ctx, match.Report); err != nil {
		return err
	}
	if r.planner.IsMisconfigured() {
		return r.graph.Last.Err()
	}
	return b.CheckProgress()
}

// unreachedInstances returns what a failed plan has hidden.
func (r *run) unreachedInstances(b *report.Builder) (out []*graph.Instance) {
	for _, h := range b.Hidden() {
		i, p := &graph.Instance{Name: h.Name, Block: h.Block}, problem.NotReached()
		i.Address, p.Unexpanded = h.Address, h.IsBlock
		r.ledger.LeaveOut(i, p)
		out = append(out, i)
	}
	return out
}

// checkEstate fails if the provider blocks name their estates, and the requested one is not among them.
func (r *run) checkEstate() error {
	var configured []string
	for _, i := range r.graph.Planned {
		if !i.IsInAWS() {
			continue
		}
		config := i.Request.Provider.Config()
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
		problem.List(configured), r.Estate)
}

// markUnfinished tells the wrapper that instances are still lost, so that its plans stop at a create that could
// duplicate one.
func (r *run) markUnfinished(unreached []*graph.Instance) {
	isLost := func(i *graph.Instance) bool { return i.IsInAWS() && i.Problem().IsMissing() && !i.Answer.IsNew() }
	mayBeAWS := func(i *graph.Instance) bool { return i.Address.Type == "" || inventory.IsAWSType(i.Address.Type) } // or a module
	isWhole := !slices.ContainsFunc(r.graph.Planned, isLost) && !slices.ContainsFunc(unreached, mayBeAWS)
	if !r.planner.IsWrapped() || isWhole {
		return
	}
	recovery := &ownership.Recovery{Time: time.Now().Unix(), Count: len(r.graph.ByName) + len(unreached)}
	for _, i := range r.graph.Planned {
		if i.Restored() == nil || !i.IsInAWS() {
			continue
		}
		if private, wrapped, err := ownership.SplitPrivate(i.Restored().Private); err == nil && wrapped.Binding != "" {
			wrapped.Recovery = recovery
			i.Fields().Set("private", wrapped.Join(private))
		}
	}
}

// finalState adds to the scratch state what the CLI worked out in the last plan.
func (r *run) finalState(ctx context.Context) (*tfstate.File, error) {
	s, err := r.scratchState(ctx)
	if err != nil {
		return nil, err
	}
	s.CLIVersion, s.Outputs = r.graph.Last.Prior.CLIVersion, r.graph.Last.Prior.Outputs
	s.Serial, s.Lineage = s.Serial+1, cmp.Or(s.Lineage, uuid.NewString())
	s.Objects = slices.DeleteFunc(s.Objects, func(o tfstate.RawObject) bool { return o.Mode == addrs.Data })
	evaluated := map[string]tfstate.RawObject{}
	for _, o := range r.graph.Last.Prior.Objects {
		if o.Mode == addrs.Data {
			s.Objects = append(s.Objects, o)
		} else if o.Deposed == "" {
			evaluated[o.String()] = o
		}
	}
	for n, o := range s.Objects {
		i, from := r.graph.ByName[o.String()], evaluated[o.String()]
		if i == nil || i.IsKept() || o.Deposed != "" || from.Fields == nil {
			continue
		}
		s.Objects[n].Provider, s.Objects[n].Fields = from.Provider, maps.Clone(from.Fields)
		maps.Copy(s.Objects[n].Fields, o.Fields)
		if i.Resource != nil && i.Resource.CreateBeforeDestroy {
			s.Objects[n].Fields.Set("create_before_destroy", true)
		}
	}
	return s, nil
}
