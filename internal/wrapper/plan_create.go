package wrapper

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// The CLI asks for a create without saying why: the resource may be new, a replacement, or one that a lost state or an
// interrupted run left behind. Every create, taggable or not, is planned here as one of three outcomes: create it, adopt
// a live resource, or stop.

// createRequest is one request for an instance without a prior state.
type createRequest struct {
	*wrapper
	typeName, region string
	taggable         bool
	meta             []byte
	// config and planned are in the upstream schema, without ownership tags. plan is the upstream plan of a new resource.
	config, planned tfvalue.Object
	plan            *tfplugin5.PlanResourceChange_Response
	// arguments are ours; nil for an untaggable type.
	arguments tfvalue.Object
	// address is the one for the resource's tags; zero if there is none.
	address markers.Address
	// matches are the instances of the configuration that the request may be for.
	matches func() *addressing.Matches
	// allowed is set if the plan of this apply was told to create the resource regardless.
	allowed bool
	// inState is set once the instance is known to be in the state, so that it is not lost. The state in a saved plan no
	// longer has an instance whose resource was deleted by others.
	inState bool
	// unfinished is the binding of this request's own create, if that failed after it had made the resource.
	unfinished string
}

// outcome is the decision about a create. The zero value creates the resource.
type outcome struct {
	adopt *discovery.Comparison
	// ifExists makes the adoption conditional: this apply may destroy the resource first.
	ifExists bool
	// deferred leaves the decision to the apply, which knows more arguments.
	deferred   bool
	diagnostic *diagnostics.Diagnostic
}

func (o outcome) stops() bool { return o.diagnostic != nil && !o.diagnostic.Warning }

func (w *wrapper) newCreateRequest(typeName string, config, arguments tfvalue.Object, meta []byte) *createRequest {
	c := &createRequest{
		wrapper: w, typeName: typeName, region: w.resolver.RegionOf(config), taggable: arguments != nil, meta: meta,
		config: config, arguments: arguments,
	}
	c.matches = sync.OnceValue(func() *addressing.Matches {
		written, _ := parseAddress(typeName, arguments) // the caller reports an invalid one
		return w.locator.MatchCreate(typeName, config, written, func() bool { return w.hasLostResources("") })
	})
	return c
}

func (c *createRequest) instances() []*addressing.Instance { return c.matches().Instances }

func (c *createRequest) isLocated() bool { return !addressing.Only(c.instances()).IsZero() }

// addresses returns the addresses that the request may be for.
func (c *createRequest) addresses() []markers.Address { return c.matches().Addresses }

// blockAddresses returns one of the addresses for each resource block.
func (c *createRequest) blockAddresses() (out []markers.Address) {
	for _, instance := range c.matches().Blocks {
		out = append(out, instance.Address)
	}
	return out
}

// blocks returns the resource blocks that the request may be for.
func (c *createRequest) blocks() []*configuration.Resource {
	var out []*configuration.Resource
	for _, instance := range c.matches().Blocks {
		if !slices.Contains(out, instance.Resource) {
			out = append(out, instance.Resource)
		}
	}
	return out
}

func (c *createRequest) subject(id string) diagnostics.Subject {
	return diagnostics.Subject{
		Type: c.typeName, Address: cmp.Or(addressing.Only(c.instances()).String(), c.address.String()), ID: id,
	}
}

// onExisting returns on_existing as the user set it, or "".
func (c *createRequest) onExisting() ownership.OnExisting {
	return cmp.Or(ownership.OnExisting(c.arguments.GetString(ownership.OnExistingArgument)), c.OnExisting)
}

// planNew has the upstream provider plan a new resource.
func (c *createRequest) planNew(
	ctx context.Context, in *tfplugin5.PlanResourceChange_Request, proposed tfvalue.Object,
) error {
	var tags map[string]string
	if c.taggable && !c.leftUntagged() {
		tags = c.ownershipTags(c.address, "")
	}
	in.Config, in.ProposedNewState = upstream.DynamicValue(c.config.PlusTags(tags)), upstream.DynamicValue(proposed.PlusTags(tags))
	c.plan = &tfplugin5.PlanResourceChange_Response{}
	if err := c.upstream.Call(ctx, "PlanResourceChange", in, c.plan); err != nil {
		return err
	}
	if c.planned = upstream.ObjectOf(c.plan.PlannedState); len(tags) > 0 {
		c.planned.StripTags(c.config)
	}
	return nil
}

// planCreate serves the plan of a create, which the CLI requests during the plan and again during the apply.
func (c *createRequest) planCreate(
	ctx context.Context, in *tfplugin5.PlanResourceChange_Request, proposed tfvalue.Object,
) (*tfplugin5.PlanResourceChange_Response, error) {
	if c.taggable && tfvalue.IsNull(c.arguments[ownership.AddressAttribute]) {
		c.address = c.tagAddress(addressing.Only(c.instances()))
	}
	if err := c.planNew(ctx, in, proposed); err != nil || upstream.HasErrors(c.plan.Diagnostics) || c.planned == nil {
		return &tfplugin5.PlanResourceChange_Response{Diagnostics: c.plan.Diagnostics}, err
	}
	// Locating an instance is costly, and untaggable ones need it only in a recovery.
	tracked := c.taggable || c.recoveryPlanned() || c.recoveryUnfinished() || c.location.Saved
	var first plannedCreate
	var replan bool
	if tracked {
		first, replan = c.recorded()
	}
	if problem := c.checkPlannedAccount(first.Intent); problem != nil {
		return &tfplugin5.PlanResourceChange_Response{Diagnostics: toProto(problem)}, nil
	}
	if first.Intent.Adopt != "" && !first.Intent.IfExists && first.Intent.Located {
		// the apply verifies it; live values may have moved on
		return c.respond(tfvalue.AsObject(first.Value), first.Intent), nil
	}
	c.allowed, c.inState = first.Intent.Allowed, first.Intent.InState
	result := c.decideCreate(ctx)
	c.logOutcome(result)
	if !tracked && (result != (outcome{}) || c.recoveryPlanned()) {
		tracked = true
		first, replan = c.recorded()
	}
	replan = replan || c.applying.Load() || c.location.Saved || c.facts.has(factEstateUnknown)
	next, value := ownership.Intent{
		Deferred: result.deferred, Allowed: c.allowed, InState: c.inState, Target: c.address.String(),
		PlannedIn: c.accountID(),
	}, c.planned
	switch m := result.adopt; {
	case result.stops():
		next.Error = []string{result.diagnostic.Summary, result.diagnostic.Detail}
		if c.location.Test { // a test may plan what it may not apply
			result.diagnostic = result.diagnostic.AsWarning()
		}
	case m != nil:
		c.setFact(factAdopted)
		next.Adopt, next.Seeded, next.Holder, next.IfExists = m.Live.ImportID, m.Live.Seeded, m.Live.Binding(),
			result.ifExists
		next.Changes = slices.Concat(m.Changes, m.Unknown)
		next.Located = !c.location.Test && (c.isLocated() || !tfvalue.IsNull(c.arguments[ownership.AddressAttribute]))
		switch {
		case !replan && next.Located && !result.ifExists:
			value = c.adoptedValue(m)
		case replan && first.Value != nil && !result.ifExists:
			value = tfvalue.AsObject(first.Value)
		}
		if first.Intent.Deferred || first.Intent.Adopt != "" {
			next.Changes = first.Intent.Changes
		}
	case result.deferred:
		next.Changes = c.config.UnknownAttributes()
	case tracked || c.allowed:
		c.setFact(factNew)
	}
	c.report(&c.plan.Diagnostics, result.diagnostic)
	if !replan && !upstream.HasErrors(c.plan.Diagnostics) {
		c.report(&c.plan.Diagnostics, c.createWarnings()...)
	}
	out := c.respond(value, next)
	if (tracked || c.allowed) && !replan {
		record := plannedCreate{Intent: next}
		if next.Located {
			record.Value = out.PlannedState.Msgpack
		}
		c.record(record)
	}
	return out, nil
}

func (c *createRequest) decideCreate(ctx context.Context) outcome {
	if !c.taggable || c.leftUntagged() {
		if p, fenced := c.fencedParent(ctx, c.typeName, c.planned, ""); fenced {
			return outcome{diagnostic: diagnostics.ParentLost(c.subject(""), p.owner(), "created")}
		}
	}
	var result outcome
	if c.taggable {
		result = c.decideTaggable(ctx)
	} else {
		result = c.decideUntaggable(ctx)
	}
	if result.adopt != nil {
		if problem := c.checkRun(result.adopt.Live); problem != nil {
			return outcome{diagnostic: problem}
		}
		if problem := c.checkAdoption(result.adopt); problem != nil {
			return outcome{diagnostic: problem}
		}
		result.diagnostic = adoptionPlanned(c.subject(result.adopt.Live.ID()), result.adopt)
	}
	return result
}

// setFact records a fact about the blocks that the request may be for.
func (c *createRequest) setFact(kind fact) {
	for _, instance := range c.matches().Blocks {
		c.facts.set(kind, configuration.BlockOf(instance.Address))
	}
}

// respond completes the plan for the CLI.
func (c *createRequest) respond(value tfvalue.Object, next ownership.Intent) *tfplugin5.PlanResourceChange_Response {
	value = maps.Clone(value)
	if c.taggable {
		value.Merge(c.arguments)
		if value[ownership.BindingAttribute] = tfvalue.Unknown; tfvalue.IsNull(c.arguments[ownership.AddressAttribute]) {
			value[ownership.AddressAttribute] = tfvalue.Unknown
		}
		c.recordParent(c.typeName, value, nil, parent{
			ours: true, fresh: next.Adopt == "" && !next.Deferred, adopted: next.Adopt != "",
		})
	}
	if c.taggable || next.Adopt != "" {
		c.locator.RecordCreate(c.typeName, c.instances(), value)
	}
	// An adopted value keeps what ignore_changes names. The CLI accepts a create that differs from its configuration
	// only with this flag.
	c.plan.LegacyTypeSystem = c.plan.LegacyTypeSystem || next.Adopt != ""
	c.plan.PlannedState, c.plan.PlannedPrivate = upstream.DynamicValue(value),
		ownership.WrappedState{Intent: next}.Join(c.plan.PlannedPrivate)
	return c.plan
}

// createWarnings returns what limits the protection of a new resource.
func (c *createRequest) createWarnings() []*diagnostics.Diagnostic {
	var out []*diagnostics.Diagnostic
	if c.resolver.Describe(c.typeName).Exclusive {
		out = append(out, diagnostics.ExclusiveAttachment(c.typeName))
	}
	if c.taggable && !c.isExcluded(c.typeName, c.addresses()...) {
		if reason := c.tagRefusal(c.typeName, c.planned, c.address); reason != "" {
			out = append(out, diagnostics.LeftUntagged(c.subject(""), reason))
		} else if c.address.IsZero() && c.FindAddresses && !c.location.Test && c.facts.once("twins") {
			if identical := slices.DeleteFunc(c.locator.Identical(), c.state().Has); len(identical) > 0 {
				out = append(out, diagnostics.IdenticalInstances(identical, c.Estate))
			}
		}
	}
	if err := errors.Join(c.state().Err, c.location.Memory.Err()); err != nil && !c.location.Test && c.facts.once("limited") {
		out = append(out, diagnostics.LimitedChecks(err))
	}
	return out
}

// leftUntagged reports whether the new resource gets no ownership tags.
func (c *createRequest) leftUntagged() bool {
	value := c.planned
	if value == nil {
		value = c.config
	}
	return c.isExcluded(c.typeName, c.addresses()...) || c.tagRefusal(c.typeName, value, c.address) != ""
}
