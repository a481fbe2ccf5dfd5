package discovery

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Comparison is the update that an apply with the lost state would have planned for a live resource.
type Comparison struct {
	// Live is the resource with its rebuilt state.
	Live *Resource
	// Config and Plan are those of the update. Both have the ownership tags that the resource has now.
	Config tfvalue.Object
	Plan   *tfplugin5.PlanResourceChange_Response
	// Changes are the arguments that the update changes, and Replaces those that cannot change in place.
	Changes, Replaces []string
	// Unknown are the arguments that are Compared during the apply. Assumed are those that AWS does not return.
	Unknown, Assumed []string
}

// Matches reports whether the update changes nothing.
func (m *Comparison) Matches() bool { return len(m.Changes)+len(m.Replaces) == 0 }

// Compare rebuilds the state of a live resource, and plans the update from there to the configuration.
func (r *Resolver) Compare(ctx context.Context, q Query, imported *Resource) (*Comparison, error) {
	q, err := r.withPlan(ctx, q)
	if err != nil {
		return nil, err
	}
	if q.Planned == nil {
		return nil, fmt.Errorf("comparing %s: there is no configuration", imported.ID())
	}
	live, err := r.rebuildState(ctx, q, imported)
	if err != nil {
		return nil, err
	}
	return r.CompareRebuilt(ctx, q, live, imported)
}

// CompareRebuilt is Compare for a resource whose state has been rebuilt already.
func (r *Resolver) CompareRebuilt(ctx context.Context, q Query, live, imported *Resource) (_ *Comparison, err error) {
	m := &Comparison{
		Live: live, Plan: &tfplugin5.PlanResourceChange_Response{
			PlannedState: upstream.DynamicValue(live.State), PlannedPrivate: live.Private, PlannedIdentity: live.Identity,
		},
	}
	config, prior := maps.Clone(q.Config), live.State.WithTags(nil)
	if q.IgnoreAll {
		return m, nil
	}
	if q.IgnoreChanges != nil { // the CLI applies ignore_changes only where there is a prior state
		if config, err = r.Provider.Schemas.Combine(q.Type, prior, config, q.IgnoreChanges); err != nil {
			return nil, err
		}
	}
	for _, name := range config.UnknownAttributes() {
		if !r.Provider.Schemas.Attribute(q.Type, name).GetWriteOnly() {
			m.Unknown, config[name] = append(m.Unknown, name), prior[name]
		}
	}
	m.Config = config.WithTags(live.Tags)
	if m.Plan, err = r.PlanUpdate(ctx, q, live, m.Config); err != nil {
		return nil, err
	}
	return m, r.classifyChanges(q, m, imported)
}

// PlanUpdate has the provider plan the update from the state of a resource to a configuration.
func (r *Resolver) PlanUpdate(
	ctx context.Context, q Query, live *Resource, config tfvalue.Object,
) (*tfplugin5.PlanResourceChange_Response, error) {
	proposed, err := r.Provider.Schemas.Combine(q.Type, config, live.State,
		upstream.ProposedNewState(r.Provider.Schemas.Block(q.Type)))
	if err != nil {
		return nil, err
	}
	plan := &tfplugin5.PlanResourceChange_Response{}
	err = r.Provider.Call(ctx, "PlanResourceChange", &tfplugin5.PlanResourceChange_Request{
		TypeName: q.Type, PriorState: upstream.DynamicValue(live.State), Config: upstream.DynamicValue(config),
		ProposedNewState: upstream.DynamicValue(proposed),
		PriorPrivate:     live.Private, PriorIdentity: live.Identity, ProviderMeta: q.ProviderMeta,
	}, plan)
	if err != nil {
		return nil, err
	}
	if upstream.HasErrors(plan.Diagnostics) {
		return nil, fmt.Errorf("comparing %s with the configuration: %s", live.ID(), upstream.ErrorText(plan.Diagnostics))
	}
	return plan, nil
}

// AdoptedState returns the state to store for a compared resource without updating it. It has the ownership tags.
func (r *Resolver) AdoptedState(typeName string, m *Comparison) (tfvalue.Object, error) {
	if !m.Matches() {
		return m.Live.State, nil
	}
	return r.Provider.Schemas.Combine(typeName, upstream.ObjectOf(m.Plan.PlannedState), m.Live.State,
		upstream.ResolveCreated)
}

// classifyChanges fills in what the planned update changes.
func (r *Resolver) classifyChanges(q Query, m *Comparison, imported *Resource) error {
	prior, planned, err := r.Provider.Schemas.DecodePair(q.Type, m.Live.State, upstream.ObjectOf(m.Plan.PlannedState))
	if err != nil {
		return err
	}
	config, asImported, err := r.Provider.Schemas.DecodePair(q.Type, m.Config, imported.State)
	if err != nil {
		return err
	}
	m.Replaces = upstream.ReplacingAttributes(m.Plan.RequiresReplace, prior, planned)
	if len(m.Replaces) > 1 { // a replacement makes computed attributes unknown; they are not its cause
		causes := slices.DeleteFunc(slices.Clone(m.Replaces),
			func(name string) bool { return !planned.GetAttr(name).IsKnown() })
		if len(causes) > 0 {
			m.Replaces = causes
		}
	}
	planned = upstream.FillUnknowns(planned, prior)
	for _, name := range slices.Sorted(maps.Keys(m.Config)) {
		switch a := r.Provider.Schemas.Attribute(q.Type, name); {
		case name == "timeouts", a != nil && !a.Optional && !a.Required && name != "tags_all":
		case !upstream.Equivalent(prior.GetAttr(name), planned.GetAttr(name)):
			m.Changes = tfvalue.Distinct(append(m.Changes, strings.Replace(name, "tags_all", "tags", 1)))
		case !upstream.IsZero(config.GetAttr(name)) && upstream.IsZero(asImported.GetAttr(name)):
			m.Assumed = append(m.Assumed, name)
		}
	}
	return nil
}

// rebuildState returns the state that a refresh of the lost instance would give. An import lacks or invents passwords,
// file names and create-only arguments. So the planned values are laid over it and refreshed: the provider overwrites
// what it can read, and keeps the rest.
func (r *Resolver) rebuildState(ctx context.Context, q Query, imported *Resource) (*Resource, error) {
	planned := q.Planned.WithTags(imported.Tags)
	for _, name := range q.Config.UnknownAttributes() {
		planned[name] = imported.State[name]
	}
	for name, v := range q.Config {
		if tfvalue.IsNull(v) || !r.Provider.Schemas.Attribute(q.Type, name).GetWriteOnly() {
			continue
		}
		// An import reads a write-only secret into the ordinary attribute, and so into the state.
		if _, ok := planned[strings.TrimSuffix(name, "_wo")]; ok {
			planned[strings.TrimSuffix(name, "_wo")] = tfvalue.Null
		}
		if _, ok := planned["has_"+name]; ok {
			planned["has_"+name] = tfvalue.True
		}
	}
	seed, err := r.Provider.Schemas.Combine(q.Type, planned, imported.State, upstream.ResolveUnknowns)
	if err != nil {
		return nil, err
	}
	private := WithTimeouts(imported.Private, q.PlannedPrivate)
	if state := r.predictRefresh(q, seed, imported); state != nil {
		live := *imported
		live.State, live.Private, live.preset = state, private, nil
		return &live, nil
	}
	// No identity is sent: it is derived from arguments that an import may spell differently.
	live, err := r.Refresh(ctx, q.Type, &Resource{State: seed, Private: private})
	if err != nil {
		return nil, err
	}
	same := live != nil && live.Binding() == imported.Binding() &&
		slices.ContainsFunc(append(Identifiers(q.Type, live.State), live.State.ID()), func(id string) bool {
			return id == imported.State.ID() || slices.Contains(Identifiers(q.Type, imported.State), id)
		})
	if !same {
		return imported, nil // the configuration names another resource, which the plan will show
	}
	live.ImportID, live.Seeded = imported.ImportID, imported.Seeded
	return live, nil
}

// predictRefresh returns the result of refreshing a seed that tells the provider nothing new about an imported
// resource. It returns nil if only a read can tell.
func (r *Resolver) predictRefresh(q Query, seed tfvalue.Object, imported *Resource) tfvalue.Object {
	sent, read, err := r.Provider.Schemas.DecodePair(q.Type, seed, imported.State)
	if err != nil || imported.preset == nil {
		return nil
	}
	state := maps.Clone(imported.State)
	// A read that has returned tags would overwrite any others. With default tags, only a read can tell which of them are the block's.
	hasNoDefaultTags := func(v cty.Value) bool { return v.GetAttr("tags").RawEquals(v.GetAttr("tags_all")) }
	readsTags := state["tags"] != nil && state["tags_all"] != nil && !upstream.IsZero(read.GetAttr("tags")) &&
		hasNoDefaultTags(read) && hasNoDefaultTags(sent)
	for name := range seed {
		switch s, v := sent.GetAttr(name), read.GetAttr(name); {
		case bytes.Equal(seed[name], state[name]), s.RawEquals(v), readsTags && (name == "tags" || name == "tags_all"):
		case !upstream.IsZero(s), !upstream.IsZero(v), !tfvalue.IsNull(q.Config[name]), slices.Contains(imported.preset, name):
			return nil
		case v.IsNull(): // a default that the read does not set
			state[name] = seed[name]
		} // otherwise the first read has already turned this null into an empty value
	}
	return state
}

// sdkTimeoutsKey is where the plugin SDK keeps a resource's timeouts block in private state.
const sdkTimeoutsKey = "e2bfb730-ecaa-11e6-8f88-34363bc7c4c0"

// WithTimeouts copies the configured timeouts into imported private state, which has the defaults.
func WithTimeouts(imported, planned []byte) []byte {
	var to, from map[string]json.RawMessage
	if json.Unmarshal(imported, &to) != nil || json.Unmarshal(planned, &from) != nil || to == nil ||
		from[sdkTimeoutsKey] == nil {
		return imported
	}
	to[sdkTimeoutsKey] = from[sdkTimeoutsKey]
	out, err := json.Marshal(to)
	if err != nil {
		return imported
	}
	return out
}
