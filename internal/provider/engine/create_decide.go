package engine

import (
	"context"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// decision is what a create does about the result of its lookup.
type decision struct {
	// adopt is the resource to adopt, or nil to create one.
	adopt *match
	// tied have the same address but another slot. beside are predecessors that remain. similar are resources without
	// ownership tags that look like the desired one, and are left alone.
	tied, beside, similar []match
}

// decide handles the cases that only native types have, and leaves the rest to ownership.Create.Decide.
func (a *lookup) decide(ctx context.Context, f lookupResult) (decision, diag.Diagnostic) {
	switch {
	case len(f.unclaimed) > 0:
		return decision{}, Report(diagnostics.GeneratedNameUnmatched(a.about, f.unclaimed))
	case f.failed != nil && !f.hasAdoptable() && (a.want.mode != ownership.ExistingCreate || a.want.uniqueName):
		return decision{}, Report(diagnostics.ExistingFailed(a.about, a.idOf(f.failed.Key), f.failed.Reason, a.want.uniqueName))
	case f.blocking != nil && (a.want.mode != ownership.ExistingCreate || a.want.uniqueName):
		return a.decideBlocking(ctx, f)
	case a.Tier == Untaggable && len(f.owned) > 0:
		return a.decideUntaggable(ctx, f.owned[0])
	case len(f.owned) == 0 && len(f.similar) > 0:
		return a.decideSimilar(f.similar)
	}
	others := slices.DeleteFunc(slices.Clone(f.owned), func(m match) bool { return m.isPredecessor })
	if at := slices.IndexFunc(f.owned, func(m match) bool { return m.isPredecessor }); at >= 0 && a.want.uniqueName {
		var changed []string
		for _, d := range f.owned[at].Differences {
			changed = append(changed, d.Attr)
		}
		return decision{}, Report(diagnostics.ReplacementNeedsName(a.about, changed))
	}
	result := a.ownershipRequest().Decide(candidates(others))
	d := decision{tied: pick(others, result.Tied), beside: pick(others, result.Beside)}
	if result.Adopt >= 0 {
		d.adopt = &others[result.Adopt]
	}
	return d, Report(diagnostics.Conflict(a.about, result.Conflict))
}

// ownershipRequest describes this create to package ownership.
func (a *lookup) ownershipRequest() ownership.Create {
	return ownership.Create{
		Estate: a.walk.Estate.ValueString(), Address: a.want.address, Location: a.walk.Location,
		OnExisting: a.want.mode, FixedName: a.want.uniqueName,
		Explicit: a.want.mode == ownership.ExistingAdopt && (a.want.explicit || a.walk.OnExisting == ownership.ExistingAdopt),
	}
}

func pick(all []match, indexes []int) (out []match) {
	for _, i := range indexes {
		out = append(out, all[i])
	}
	return out
}

// decideBlocking handles a resource that has the desired name or range but that this instance does not own.
func (a *lookup) decideBlocking(ctx context.Context, f lookupResult) (decision, diag.Diagnostic) {
	m := a.newMatch(ctx, f.blocking)
	switch {
	case f.class.Kind != markers.Untagged, !flag(a.plan[attrAdoptUnmarked]):
		return decision{}, Report(diagnostics.NameOccupied(a.about, m.ID, f.class))
	case len(m.Differences) > 0:
		return decision{}, Report(diagnostics.NeedsReplacement(a.about, m.Candidate))
	}
	return decision{adopt: &m}, nil
}

// decideUntaggable adopts a resource with equivalent values. It adopts one that differs only if the block asks for
// that.
func (a *lookup) decideUntaggable(ctx context.Context, m match) (decision, diag.Diagnostic) {
	differs := a.differences(ctx, a.want.model, m.live.Model)
	if a.want.parentBinding != "" { // without a parent of this estate, equal values are the only evidence of ownership
		differs = a.differences(ctx, a.target(m.live), m.live.Model)
	}
	switch {
	case a.want.mode == ownership.ExistingError:
		return decision{}, Report(diagnostics.Conflict(a.about, a.ownershipRequest().Decide(candidates([]match{m})).Conflict))
	case len(differs) == 0, a.want.explicit && a.want.mode == ownership.ExistingAdopt && len(m.Differences) == 0:
		return decision{adopt: &m}, nil
	}
	return decision{}, Report(diagnostics.UntaggableDiffers(a.about, a.describeDifferences(ctx, m.live, differs)))
}

// decideSimilar leaves similar resources alone, unless adopt_unmarked is set and exactly one fits.
func (a *lookup) decideSimilar(similar []match) (decision, diag.Diagnostic) {
	switch {
	case !flag(a.plan[attrAdoptUnmarked]):
		return decision{similar: similar}, nil
	case len(similar) > 1:
		return decision{}, Report(diagnostics.SeveralUntagged(a.about, candidates(similar)))
	case len(similar[0].Differences) > 0:
		return decision{}, Report(diagnostics.UntaggedDiffers(a.about, similar[0].Candidate))
	}
	return decision{adopt: &similar[0]}, nil
}

// newMatch describes a resource as a candidate for adoption.
func (a *lookup) newMatch(ctx context.Context, l *live) match {
	id := a.resourceID(a.s, l.Key)
	model := a.want.model
	if !a.want.replacing && !a.walk.inState.has(id) { // ignore_changes does not apply to a replacement
		model = a.target(l)
	}
	m := match{live: l, Candidate: ownership.Candidate{
		ID: id.id, Description: a.describe(a.s, l)[0], Binding: a.want.parentBinding, InState: a.walk.inState.has(id),
		Differences: a.describeDifferences(ctx, l, a.immutableDifferences(ctx, a.want.config, model, l)),
	}}
	if a.Tagged() {
		m.Class = markers.Classify(l.Tags, a.tagQuery(a.want.address))
		m.Binding = m.Class.Observed.Binding
		m.isPredecessor = a.want.replacing && a.isBoundToState(l)
		if m.interrupted = a.isInterruptedCreate(l); m.interrupted {
			m.Description += ", not tagged: its client token shows an interrupted create of this address"
		}
	}
	return m
}

// isBoundToState reports whether this state manages a resource and no other has adopted it, so that a destroy deletes it.
func (a *lookup) isBoundToState(l *live) bool {
	if a.walk.bindings() == nil { // the state cannot be read
		return ownership.MayAdopt(a.walk.Location, a.bindingOn(l))
	}
	return a.hasStoredBinding(l) || a.bindingOn(l) == "" && a.isInState(l)
}

// hasStoredBinding reports whether the state manages a resource. A listing can still show its address from before a move.
func (a *lookup) hasStoredBinding(l *live) bool {
	binding := markers.Observe(l.Tags, a.foldsCase()).Binding
	return slices.ContainsFunc(a.walk.bindings()[stateKey(a.Name(), a.idOf(l.Key))], func(b stateBinding) bool { return b.binding == binding })
}

// candidates converts matches for package ownership.
func candidates(found []match) (out []ownership.Candidate) {
	for _, m := range found {
		out = append(out, m.Candidate)
	}
	return out
}

// describe lists resources for a diagnostic, with their ID, region, creation time and binding time.
func (r *managedResource) describe(s *awsclient.Session, lives ...*live) (out []string) {
	const layout = "2006-01-02 15:04:05 UTC"
	for _, l := range lives {
		line := r.idOf(l.Key)
		if !r.Global {
			line += " in " + s.Region
		}
		if !l.Created.IsZero() {
			line += ", created " + l.Created.UTC().Format(layout)
		}
		if at, ok := markers.BindingTime(markers.Observe(l.Tags, r.foldsCase()).Binding); ok {
			line += ", bound " + at.UTC().Format(layout)
		}
		out = append(out, line)
	}
	return out
}

// describeDifferences returns the live and the desired value of each attribute that differs.
func (a *lookup) describeDifferences(ctx context.Context, l *live, differs []string) (out []ownership.Difference) {
	types, is := attributeTypes(a.modelType()), attrsOf(l.Model)
	planned := attrsOf(complete(ctx, a.modelType(), a.want.model, l.Model))
	for _, name := range differs {
		out = append(out, ownership.Difference{
			ID: a.idOf(l.Key), Attr: name, Live: showValue(ctx, types[name], is[name]),
			Want: showValue(ctx, types[name], planned[name]),
		})
	}
	return out
}
