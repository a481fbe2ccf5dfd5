package wrapper

import (
	"context"
	"errors"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// adoptedValue returns the planned value of an adoption: the live values, so that dependents are planned with real ids,
// and unknown wherever the configuration is.
func (c *createRequest) adoptedValue(m *discovery.Comparison) tfvalue.Object {
	value := upstream.ObjectOf(m.Plan.PlannedState)
	if m.Matches() {
		for _, name := range value.UnknownAttributes() {
			value[name] = m.Live.State[name]
		}
	}
	for _, name := range m.Unknown {
		if value[name] = c.planned[name]; name == "tags" && value["tags_all"] != nil {
			value["tags_all"] = tfvalue.Unknown
		}
	}
	if c.taggable {
		value.StripTags(c.config)
	}
	return value
}

// comparePlanned reads the resource that the plan adopts and compares it again. It returns nil if the resource is gone.
func (c *createRequest) comparePlanned(ctx context.Context, planned ownership.Intent) (*discovery.Comparison, error) {
	// The CLI's planned value is that of the adoption. The comparison starts from the plan of a new resource.
	in := &tfplugin5.PlanResourceChange_Request{
		TypeName: c.typeName, PriorState: upstream.DynamicValue(tfvalue.Object(nil)), ProviderMeta: c.meta,
	}
	if err := c.planNew(ctx, in, c.config); err != nil {
		return nil, err
	}
	if upstream.HasErrors(c.plan.Diagnostics) {
		return nil, errors.New(upstream.ErrorText(c.plan.Diagnostics))
	}
	var f *discovery.Resource
	var err error
	if planned.Seeded {
		f, err = c.resolver.ReadSeeded(ctx, c.query(), planned.Adopt)
	} else {
		f, err = c.resolver.ReadFirst(ctx, c.query(), planned.Adopt)
	}
	if f == nil {
		return nil, err
	}
	return c.compare(ctx, f)
}

// adoptPlanned carries out a planned adoption. It returns nil if the resource is to be created after all.
func (a *applyRequest) adoptPlanned(ctx context.Context, c *createRequest) *tfplugin5.ApplyResourceChange_Response {
	planned := a.private.Intent
	m, err := c.comparePlanned(ctx, planned)
	about := c.subject(discovery.DisplayID(planned.Adopt))
	switch {
	case err != nil:
		return a.fail(diagnostics.AdoptionFailed(about, err.Error()))
	case m == nil && planned.IfExists:
		return nil
	case m == nil || !c.stillOwned(ctx, m.Live, planned.Holder):
		return a.fail(diagnostics.PlannedGone(c.subject(""), about.ID))
	}
	unplanned := slices.DeleteFunc(slices.Clone(m.Changes),
		func(name string) bool { return slices.Contains(planned.Changes, name) })
	if len(m.Replaces)+len(unplanned) > 0 {
		return a.fail(diagnostics.UnplannedChange(about, tfvalue.Distinct(slices.Concat(m.Replaces, unplanned))))
	}
	binding := m.Live.Binding()
	if !tagsAreFixed(c.typeName) && c.taggable && !c.leftUntagged() {
		binding = c.newBinding(binding)
	}
	if a.location.Test {
		before := m.Live.Binding()
		a.private.Lent = &before
	} else if !planned.IfExists && !c.locator.OutlivesDestroy(c.address) {
		a.private.Recovery = c.newRecovery()
	}
	return a.adopt(ctx, c, m, binding)
}

// stillOwned reports whether no other owner has claimed a resource since the plan.
func (c *createRequest) stillOwned(ctx context.Context, live *discovery.Resource, plannedBinding string) bool {
	if !c.taggable {
		p, err := c.parentOf(ctx, c.derivedRow(c.typeName), live.State)
		_, final := c.whyNotOwned(p)
		return err == nil && !final
	}
	if estate := live.Tags[markers.EstateKey]; tagrules.Of(c.typeName).Shared || estate == "" && plannedBinding == "" {
		return true
	} else if !slices.Contains(c.Estates(), estate) {
		return false
	}
	// An interrupted apply of the same saved plan has replaced the binding.
	return live.Binding() == plannedBinding || ownership.MayAdopt(c.location, live.Binding()) && c.resolver.HasAddress(live.Tags, c.address)
}

// adopt applies the update that the comparison planned, if any, and then binds the resource to this state. A failure
// returns no state: the CLI would taint it, and the next apply would destroy the resource.
func (a *applyRequest) adopt(
	ctx context.Context, c *createRequest, m *discovery.Comparison, binding string,
) *tfplugin5.ApplyResourceChange_Response {
	about, live := c.subject(m.Live.ID()), *m.Live
	var err error
	if m.Matches() {
		live.State, err = c.resolver.AdoptedState(c.typeName, m)
	} else {
		out := &tfplugin5.ApplyResourceChange_Response{}
		err = c.upstream.Call(ctx, "ApplyResourceChange", &tfplugin5.ApplyResourceChange_Request{
			TypeName: c.typeName, PriorState: upstream.DynamicValue(live.State), PlannedState: m.Plan.PlannedState,
			Config:         upstream.DynamicValue(m.Config),
			PlannedPrivate: m.Plan.PlannedPrivate, ProviderMeta: c.meta, PlannedIdentity: m.Plan.PlannedIdentity,
		}, out)
		if err == nil && (upstream.HasErrors(out.Diagnostics) || upstream.ObjectOf(out.NewState) == nil) {
			err = errors.New(upstream.ErrorText(out.Diagnostics))
		}
		live.State, live.Private, live.Identity = upstream.ObjectOf(out.NewState), out.Private, out.NewIdentity
	}
	if err == nil && binding != live.Binding() {
		slot := c.slotFor(ctx, binding, live.Tags[markers.SlotKey])
		tags := withSlot(c.ownershipTags(c.address, binding), slot, c.typeName, live.State)
		err = c.writeTags(ctx, c.typeName, &live, tags)
		live.State = live.State.WithTags(tags)
	}
	if err != nil {
		return a.fail(diagnostics.AdoptionFailed(about, err.Error()))
	}
	if c.interrupted() != "" {
		c.location.Memory.Done(c.journalKey())
	}
	if tagrules.Of(c.typeName).Shared {
		binding = ""
	}
	a.logDecision("Adopted resource", about, "binding", binding, "changes", m.Changes)
	a.private.Adopt, a.like = live.ImportID, tfvalue.Object{"tags": c.config["tags"]}
	a.bind(binding)
	return a.respond(&tfplugin5.ApplyResourceChange_Response{
		NewState: upstream.DynamicValue(live.State), Private: live.Private, NewIdentity: live.Identity, LegacyTypeSystem: true,
	})
}
