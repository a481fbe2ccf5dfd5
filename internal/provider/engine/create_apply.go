package engine

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/hashicorp/terraform-plugin-log/tflog"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// createApply is one call of Create.
type createApply struct {
	lookup
	resp *resource.CreateResponse
	// marker has the ownership tags to write, and tags adds the planned ones. tagsWritten is set once the resource has
	// them.
	marker      markers.Marker
	tags        markers.Tags
	tagsWritten bool
	// seen has the IDs that the lookup found for the address, and concurrent the resources that have appeared since.
	seen       []string
	concurrent []*live
	// heldBy is the resource of another instance in this state that had the name during the last attempt, or nil.
	heldBy *live
	// These go into private state: the creation time, whether no other resource had the address, and the binding from
	// before a test adopted the resource.
	created      int64
	sole         bool
	borrowedFrom *string
}

// Create implements resource.Resource. A first create, a retry after a crash and the create of a replacement all arrive
// without prior state and look the same. So it first looks for an existing resource, and adopts one that this instance
// owns.
func (r *managedResource) Create(ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse) {
	plan := attrsOf(req.Plan.Raw)
	c := &createApply{resp: resp, lookup: lookup{managedResource: r, plan: plan, about: r.subject(plan, "")}}
	resp.State.Raw = nullOf(req.Plan.Raw)
	d := r.needSession(c.about)
	if d == nil {
		d = c.prepare(attrsOf(req.Config.Raw))
		c.want.replacing = c.plannedDecision(req.Plan.Raw.Type()) == isReplaced
	}
	if d == nil {
		d = c.runWhenFree(within(logContext(ctx, c.about), c.timeout(plan, "create")))
		r.record(resp.State.Raw, c.newInstance)
	}
	resp.Diagnostics.Append(d)
}

// prepare resolves the address, region and key, and claims the address for this walk.
func (c *createApply) prepare(config attrMap) diag.Diagnostic {
	c.walk.mutated.Store(true)
	c.s = c.session(c.regionIn(c.plan))
	c.want = desired{model: c.modelPart(c.plan), config: config, applying: true, plannedID: text(c.plan[attrID])}
	c.want.mode, c.want.explicit = c.onExisting(c.plan)
	c.want.key, c.want.uniqueName = c.plannedKey(c.plan)
	claimed := ""
	if c.Tagged() {
		if d := c.setAddress(); d != nil {
			return d
		}
		claimed = c.want.address.String()
		c.marker = markers.Marker{Estate: c.walk.Estate.ValueString(), Address: c.want.address, Binding: markers.NewBinding(c.walk.Location.ID)}
		c.walk.shareNote(boundNote+c.marker.Binding, claimed)
		if c.Finish != nil {
			c.marker.Pending = pendingCreate
		}
	} else if c.want.key != nil {
		id := c.resourceID(c.s, c.want.key)
		claimed = id.id + " " + id.region
	}
	if claimed == "" {
		return nil // the lookup reserves a generated key
	}
	if where, taken := c.walk.claims.put(c.fullName()+" "+markers.Escape(claimed), c.s.Region); taken {
		return Report(diagnostics.AddressClaimed(c.about, where, claimed))
	}
	return nil
}

// pendingCreate is the value of tofu-pending until Finish has run.
const pendingCreate = "create"

// run looks for an existing resource, and then adopts it or creates a new one.
func (c *createApply) run(ctx context.Context) diag.Diagnostic {
	if !c.Tagged() && c.want.key != nil {
		defer c.walk.lock(c.resourceID(c.s, c.want.key))()
	}
	c.want.skipName = c.awsDecides()
	found, d := c.find(ctx, "creating")
	if d != nil {
		return d
	}
	if c.want.key == nil && found.key != nil { // the generated key of an untaggable resource
		defer c.walk.lock(c.resourceID(c.s, found.key))()
		if c.walk.deleted.has(c.resourceID(c.s, found.key)) {
			found = lookupResult{key: found.key} // its previous instance has just deleted it: reuse the name
		}
		c.walk.shareNote(namedNote+stateKey(c.Name(), c.idOf(found.key)), "in use")
		c.want.key = found.key
		c.setName(found.key)
	}
	decided, d := c.decideFound(ctx, found)
	if d == nil {
		d = c.checkPlanned(decided)
	}
	if d != nil {
		return d
	}
	tflog.SubsystemInfo(ctx, logSubsystem, "looked for an existing resource",
		map[string]any{"adopts": decided.adopt != nil, "seen": found.seen})
	if decided.adopt != nil {
		return c.adopt(ctx, decided)
	}
	return c.create(ctx, found)
}

// decideFound is decide, followed by the check that this run may adopt the resource.
func (c *createApply) decideFound(ctx context.Context, f lookupResult) (decision, diag.Diagnostic) {
	c.seen, c.sole = f.seen, f.count() == 0
	d, problem := c.decide(ctx, f)
	if problem != nil {
		c.heldBy = c.holder(f)
	}
	if problem == nil && d.adopt != nil {
		c.sole = f.count() <= 1 && f.ofSiblings == 0
		problem = Report(diagnostics.Conflict(c.about, c.ownershipRequest().CheckAdoption(d.adopt.Candidate)))
	}
	return d, problem
}

// checkPlanned fails if the decision is not the adoption that the plan showed. The exception is an untaggable resource
// that this walk has deleted for its previous instance. It can be created again, because it has the same key and the
// plan has all its values.
func (c *createApply) checkPlanned(d decision) diag.Diagnostic {
	planned := text(c.plan[attrID])
	switch {
	case planned == "" || d.adopt != nil && c.idOf(d.adopt.live.Key) == planned:
		return nil
	case !c.Tagged() && c.want.key != nil && d.adopt == nil && c.walk.deleted.has(c.resourceID(c.s, c.want.key)):
		return nil
	}
	return Report(diagnostics.PlannedGone(c.about, planned))
}

// setName puts the generated key of an untaggable resource into the plan.
func (c *createApply) setName(key Key) {
	for i, p := range c.Identity {
		c.plan[p.Attr] = str(key[i])
	}
	c.want.model = c.modelPart(c.plan)
}

// saveFinal saves a resource that now matches the plan.
func (c *createApply) saveFinal(ctx context.Context, l *live) {
	c.walk.indexOf(c.kind, c.s, l.Key).put(l)
	c.created = max(l.Created.Unix(), 0)
	c.saveState(ctx, l.Key, c.completedModel(ctx, c.want.model, l.Model))
}

// saveState sets the state, identity and private state of the response.
func (c *createApply) saveState(ctx context.Context, key Key, model tftypes.Value) {
	binding := c.marker.Binding
	if c.Tagged() && !c.tagsWritten {
		binding = unwritten + binding
	}
	whole := attrMap{}
	for name, v := range c.plan {
		whole[name] = withoutUnknown(v)
	}
	whole.put(model)
	whole[attrID] = str(c.idOf(key))
	if !c.Global {
		whole[attrRegion] = str(c.s.Region)
	}
	if c.Tagged() {
		whole[attrEstate] = str(c.marker.Estate)
		whole[attrBinding] = str(binding)
		whole[attrSlot] = rawSlot(c.marker.Slot)
	}
	c.resp.State.Raw = whole.value(c.resp.State.Raw.Type())
	c.setIdentity(c.resp.Identity, c.s.Region, key)
	e := c.privateState(c.marker, c.s)
	e.Created, e.Unwritten, e.Sole, e.Lent = c.created, c.Tagged() && !c.tagsWritten, c.sole, c.borrowedFrom
	c.resp.Diagnostics.Append(writePrivate(ctx, c.resp.Private, e)...)
}

// completedModel fills the unknown values of a plan from a live resource. ConfigOnly attributes come only from the
// plan, and are null if not set.
func (k *kind) completedModel(ctx context.Context, plan, live tftypes.Value) tftypes.Value {
	known := attrsOf(plan)
	for _, name := range k.ConfigOnly {
		known[name] = withoutUnknown(known[name])
	}
	return complete(ctx, k.modelType(), known.value(plan.Type()), live)
}
