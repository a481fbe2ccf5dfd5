package wrapper

import (
	"cmp"
	"context"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// planRequest is one PlanResourceChange of a taggable instance that has a prior state.
type planRequest struct {
	*wrapper
	in *tfplugin5.PlanResourceChange_Request
	// config, prior and proposed are in the upstream schema, without ownership tags.
	config, prior, proposed tfvalue.Object
	// priorAdded and added are the added attributes in the prior state and in the plan.
	priorAdded, added tfvalue.Object
	private           ownership.WrappedState
	// written is the address that the block sets, if any.
	written markers.Address
}

// PlanResourceChange plans a create, an update or a destroy, and rejects one that ownership forbids.
func (w *wrapper) PlanResourceChange(
	ctx context.Context, in *tfplugin5.PlanResourceChange_Request,
) (*tfplugin5.PlanResourceChange_Response, error) {
	out, err := w.planChange(ctx, in)
	if err != nil {
		return nil, err
	}
	if w.Estate != "" && !w.location.Test && w.locator.Err() != nil && w.facts.once("configuration") {
		w.report(&out.Diagnostics, diagnostics.AddressesNotInferred(w.locator.Err()))
	}
	if len(w.Variables) > 0 {
		rest, n, err := ownership.SplitPrivate(out.PlannedPrivate)
		if err != nil {
			return nil, err
		}
		n.Variables = w.Variables
		out.PlannedPrivate = n.Join(rest)
	}
	return out, nil
}

func (w *wrapper) planChange(
	ctx context.Context, in *tfplugin5.PlanResourceChange_Request,
) (*tfplugin5.PlanResourceChange_Response, error) {
	taggable := w.upstream.Schemas.Taggable(in.TypeName)
	p := &planRequest{
		wrapper: w, in: in, config: upstream.ObjectOf(in.Config), prior: upstream.ObjectOf(in.PriorState),
		proposed: upstream.ObjectOf(in.ProposedNewState),
	}
	var invalid []*tfplugin5.Diagnostic
	if p.private, invalid = takePrivate(in.TypeName, &in.PriorPrivate); invalid != nil {
		return &tfplugin5.PlanResourceChange_Response{Diagnostics: invalid}, nil
	}
	p.private.Intent = ownership.Intent{}
	if taggable {
		p.priorAdded, p.added = extractAdded(p.prior), extractAdded(p.config)
		extractAdded(p.proposed)
		var err error
		if p.written, err = parseAddress(in.TypeName, p.added); err != nil {
			return &tfplugin5.PlanResourceChange_Response{
				Diagnostics: toProto(diagnostics.InvalidWrappedAddress(in.TypeName, err)),
			}, nil
		}
	}
	if p.prior == nil {
		p.private = ownership.WrappedState{} // a replacement is given the private state of the resource that it replaces
	} else if problem := w.checkAccount(ctx, in.TypeName, &p.private, p.stored()); problem != nil {
		// without a refresh, as with -refresh=false
		out := &tfplugin5.PlanResourceChange_Response{PlannedState: in.ProposedNewState, PlannedIdentity: in.PriorIdentity}
		w.report(&out.Diagnostics, problem)
		return out, nil
	} else if taggable {
		p.rereadConflict(ctx)
	}
	switch {
	case p.prior == nil && p.proposed != nil && w.Estate != "":
		w.syncFacts()
		c := w.newCreateRequest(in.TypeName, p.config, p.added, in.ProviderMeta)
		c.address = p.written
		return c.planCreate(ctx, in, p.proposed)
	case !taggable:
		return p.planUntaggable(ctx)
	case p.proposed == nil:
		return p.planDestroy(ctx)
	}
	out, err := p.planUpstream(ctx)
	if err != nil || upstream.HasErrors(out.Diagnostics) || upstream.ObjectOf(out.PlannedState) == nil {
		return &tfplugin5.PlanResourceChange_Response{Diagnostics: out.Diagnostics}, err
	}
	if p.prior != nil {
		return p.planUpdate(out)
	}
	if w.EstateUnknown {
		p.planUnknownOwnership()
		w.facts.set(factEstateUnknown)
		if w.facts.once("unknown estate") {
			w.report(&out.Diagnostics, diagnostics.EstateUnknownInPlan())
		}
	}
	return p.respond(out, upstream.ObjectOf(out.PlannedState)), nil
}

// stored returns the prior state as the upstream provider reads it.
func (p *planRequest) stored() discovery.Resource {
	return discovery.Resource{State: p.prior.PlusTags(p.private.Seen), Private: p.in.PriorPrivate, Identity: p.in.PriorIdentity}
}

// rereadConflict reads the tags again if the recorded ones would stop the plan, and no refresh has just read them. With
// -refresh=false, or Terraform's -minimal-refresh, the conflict may have been repaired since.
func (p *planRequest) rereadConflict(ctx context.Context) {
	typeName := p.in.TypeName
	if _, refreshed := p.refreshed.Load(typeName + " " + p.prior.ID()); refreshed || !p.protected(typeName, p.binding()) {
		return
	}
	check := p.verify(p.private, p.priorAdded, markers.Query{Address: p.written, Type: typeName})
	if check.OnUpdate() != markers.Reject && check.OnDelete() != markers.Reject {
		return
	}
	stored := p.stored()
	if now, err := p.resolver.RefreshWithTimeout(ctx, typeName, &stored); err == nil && now != nil { // else the conflict stands
		p.recordSeen(typeName, p.prior, p.priorAdded, &p.private, now.Tags)
		p.acceptTags(typeName, p.prior, &p.private, maps.Clone(p.priorAdded))
	}
}

// planUpstream has the upstream provider plan, with the resource's present ownership tags on both sides.
func (p *planRequest) planUpstream(ctx context.Context) (*tfplugin5.PlanResourceChange_Response, error) {
	tags := p.private.Seen
	p.in.PriorState = upstream.DynamicValue(p.prior.PlusTags(tags))
	p.in.Config = upstream.DynamicValue(p.config.PlusTags(tags))
	p.in.ProposedNewState = upstream.DynamicValue(p.proposed.PlusTags(tags))
	out := &tfplugin5.PlanResourceChange_Response{}
	return out, p.upstream.Call(ctx, "PlanResourceChange", p.in, out)
}

func (p *planRequest) respond(
	out *tfplugin5.PlanResourceChange_Response, planned tfvalue.Object,
) *tfplugin5.PlanResourceChange_Response {
	planned = maps.Clone(planned)
	planned.Merge(p.added)
	out.PlannedState, out.PlannedPrivate = upstream.DynamicValue(planned), p.private.Join(out.PlannedPrivate)
	return out
}

func (p *planRequest) binding() string {
	return cmp.Or(p.private.Binding, p.priorAdded.GetString(ownership.BindingAttribute))
}

func (p *planRequest) subject() diagnostics.Subject {
	return diagnostics.Subject{
		Type: p.in.TypeName, Address: cmp.Or(p.private.Address, configuredAddress(p.in.TypeName, p.priorAdded)),
		ID: p.prior.ID(),
	}
}

func (p *planRequest) planUntaggable(ctx context.Context) (*tfplugin5.PlanResourceChange_Response, error) {
	out := &tfplugin5.PlanResourceChange_Response{}
	if err := p.upstream.Call(ctx, "PlanResourceChange", p.in, out); err != nil {
		return nil, err
	}
	if p.Estate != "" && p.resolver.Describe(p.in.TypeName).Exclusive && !upstream.HasErrors(out.Diagnostics) {
		// The CLI reports an invalid value.
		same, _ := p.upstream.Schemas.Equal(p.in.TypeName, p.prior, upstream.ObjectOf(out.PlannedState))
		if !same {
			p.report(&out.Diagnostics, diagnostics.ExclusiveAttachment(p.in.TypeName))
		}
	}
	out.PlannedPrivate = p.private.Join(out.PlannedPrivate)
	return out, nil
}
