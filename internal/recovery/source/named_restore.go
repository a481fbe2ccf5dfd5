package source

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
)

// This file rebuilds the state entries of a Named source.

// Restore implements Source.
func (s *Named) Restore(ctx context.Context, i *graph.Instance, f *graph.Found) (*graph.Entry, error) {
	all, err := s.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	e := &graph.Entry{Value: f.State, Private: f.Private, SchemaVersion: all.ResourceSchemas[i.Address.Type].GetVersion()}
	if i.Resource != nil {
		ctx, cancel := context.WithTimeout(ctx, namedTimeout)
		defer cancel()
		e.Failure = s.compare(ctx, i, f, e)
	}
	return e, nil
}

// compare completes an entry with the configured values that a read does not return, and notes the differences.
func (s *Named) compare(ctx context.Context, i *graph.Instance, f *graph.Found, e *graph.Entry) error {
	typeName := i.Address.Type
	q := discovery.Query{Type: typeName, Config: i.Known, IgnoreChanges: i.Resource.IgnoreChanges, IgnoreAll: slices.Contains(i.Resource.Ignored, "all")}
	if err := s.Connect(); err != nil {
		return err
	}
	live, err := s.rebuild(ctx, i, f)
	if live != nil {
		e.Value, e.Private, e.IsRebuilt = live.State, live.Private, live != f.Resource
	}
	if err != nil {
		return err
	}
	m, err := s.resolver().CompareRebuilt(ctx, q, live, f.Resource)
	if err != nil {
		return err
	} else if m.Matches() {
		if m.Changes, err = s.computedChanges(typeName, m); err != nil {
			return err
		}
	}
	state, err := s.resolver().AdoptedState(typeName, m)
	if err == nil {
		e.Value, e.Private, e.Changes, e.Replaces, e.Unknown = state, m.Live.Private, m.Changes, m.Replaces, m.Unknown
	}
	return err
}

// rebuild returns the state that a refresh of the lost instance would give. If that refresh fails, it returns the error and the
// state from before the refresh, because an import may have secrets in attributes that are not sensitive.
func (s *Named) rebuild(ctx context.Context, i *graph.Instance, f *graph.Found) (*discovery.Resource, error) {
	typeName, row := i.Address.Type, s.Row(i.Address.Type)
	planned, private, err := s.Provider.PlanCreate(ctx, typeName, i.Known)
	if err != nil { // as if a chart's repository is down, or a dry run finds the name in use; the import has the defaults
		planned = s.plannedWithoutProvider(typeName, i.Known)
	}
	for _, name := range i.Known.UnknownAttributes() {
		planned[name] = f.State[name]
	}
	seed, err := s.Provider.Schemas.Combine(typeName, planned, f.State, upstream.ResolveUnknowns)
	if err != nil {
		return nil, err
	}
	if !row.MarksImports {
		private = discovery.WithTimeouts(f.Private, private)
	}
	seed = row.Restore(seed, f.State, s.configured(i))
	from := &discovery.Resource{State: seed, Private: private, Identity: f.Identity}
	live, err := s.refresh(ctx, typeName, from)
	if err != nil {
		live = from
	}
	if live == nil || named.ObjectOf(typeName, live.State) != named.ObjectOf(typeName, f.State) {
		return f.Resource, nil // the configuration names another resource, which the plan will show
	}
	return live, err
}

func (s *Named) configured(i *graph.Instance) named.Configured {
	return named.Configured{Arguments: i.Request.Config, Ignores: i.Ignores, IsEphemeral: i.IsEphemeral, ReadFile: s.readFile}
}

// readFile reads a file from where the provider runs.
func (s *Named) readFile(path string) ([]byte, error) {
	if !filepath.IsAbs(path) {
		path = filepath.Join(s.Dir, path)
	}
	return os.ReadFile(filepath.Clean(path))
}

// computedChanges returns the attributes apart from arguments to which the planned update gives other values. The provider updates a
// Helm release whose status is not "deployed", although no argument differs.
func (s *Named) computedChanges(typeName string, m *discovery.Comparison) (names []string, err error) {
	prior, planned, err := s.Provider.Schemas.DecodePair(typeName, m.Live.State, upstream.ObjectOf(m.Plan.PlannedState))
	if err != nil {
		return nil, err
	}
	planned = upstream.FillUnknowns(planned, prior)
	for _, a := range s.Provider.Schemas.Block(typeName).GetAttributes() {
		if !a.Optional && !a.Required && !upstream.Equivalent(prior.GetAttr(a.Name), planned.GetAttr(a.Name)) {
			names = append(names, a.Name)
		}
	}
	return names, nil
}

// PlanCreate returns the planned value of a new resource. It does not fail, because a failure would hide the instance and all that
// depend on it. The provider is not asked if it would send the arguments to a server.
func (s *Named) PlanCreate(ctx context.Context, typeName string, config tfvalue.Object) tfvalue.Object {
	if row := s.Row(typeName); (row == nil || !row.PlanReads) && s.Connect() == nil {
		if planned, _, err := s.Provider.PlanCreate(ctx, typeName, config); err == nil {
			return planned
		}
	}
	return s.plannedWithoutProvider(typeName, config)
}

// plannedWithoutProvider returns the planned value of a new resource as far as the schema shows it.
func (s *Named) plannedWithoutProvider(typeName string, config tfvalue.Object) tfvalue.Object {
	planned := maps.Clone(config)
	for _, a := range s.Provider.Schemas.Block(typeName).GetAttributes() {
		if a.WriteOnly {
			planned[a.Name] = tfvalue.Null
		} else if a.Computed && tfvalue.IsNull(config[a.Name]) {
			planned[a.Name] = tfvalue.Unknown
		}
	}
	return planned
}
