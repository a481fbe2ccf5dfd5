package planner

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Options are what a Planner needs.
type Options struct {
	// CLI is in the root module, which must be initialized.
	CLI tfcli.CLI
	// Graph has the configuration and the prior state.
	Graph   *graph.Graph
	Fetcher *source.Fetcher
	// Progress is called with the name of the running plan and the number of instances that it has reached, by one goroutine at a time.
	Progress func(step string, planned int)
}

// Planner runs plans, one at a time.
type Planner struct {
	server  *server
	scratch *tfcli.Scratch
	// schemaVersions is nil until it is needed.
	schemaVersions map[string]int64
}

// New returns a planner that has not been started.
func New(o Options) *Planner { return &Planner{server: &server{Options: o}} }

// Start serves our providers, and prepares a directory for the scratch state. ctx is the lifetime of the sources.
func (p *Planner) Start(ctx context.Context, dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	reattach, err := p.server.start(ctx, filepath.Join(dir, "socket"))
	if err != nil {
		return err
	}
	p.scratch, err = tfcli.NewScratch(p.server.CLI, dir, reattach)
	return err
}

// Stop ends the providers, also after Start has failed.
func (p *Planner) Stop() { p.server.stop() }

// StartOver prepares the plans of another run over the same prior state. The providers keep what they have listed and read.
func (p *Planner) StartOver(o Options) error {
	s := p.server
	s.mu.Lock()
	s.Options, s.earlierPlans = o, s.plans
	s.mu.Unlock()
	types, _ := s.declaredTypes()
	for _, other := range s.others {
		other.serveTypes(types)
	}
	if s.aws == nil {
		return nil
	}
	return s.aws.serveTypes(types)
}

// Target limits the later plans to some addresses.
func (p *Planner) Target(addresses []string) { p.scratch = p.scratch.Targeting(addresses) }

// IsMisconfigured reports whether a provider has rejected a fully known block in the last plan, or its credentials have failed.
func (p *Planner) IsMisconfigured() bool { return p.server.misconfigured.Load() }

// IsWrapped reports whether the user's plans run hashicorp/aws inside the wrapper.
func (p *Planner) IsWrapped() bool { return p.server.aws != nil && p.server.aws.wrapped }

// SchemaVersion returns that of a resource type of any provider.
func (p *Planner) SchemaVersion(ctx context.Context, typeName string) (_ int64, err error) {
	if p.schemaVersions == nil {
		p.schemaVersions, err = p.scratch.SchemaVersions(ctx)
	}
	return p.schemaVersions[typeName], err
}

// Evaluate plans against a scratch state. If that fails before it has planned anything, it returns both the plan and an error.
func (p *Planner) Evaluate(ctx context.Context, s *tfstate.File) (*graph.Plan, error) {
	return p.plan(ctx, evaluating, s)
}

// Check is Evaluate for a finished state, whose orphans may have types that no block has.
func (p *Planner) Check(ctx context.Context, s *tfstate.File) (*graph.Plan, error) {
	if aws := p.server.aws; aws != nil {
		types, _ := p.server.declaredTypes()
		for _, o := range s.Objects {
			types[o.Address.Type] = true
		}
		_ = aws.serveTypes(types) // the schemas are loaded
	}
	return p.plan(ctx, checking, s)
}

// Trace plans with tokens. What fails with a token only lacks links, so such a failure is no error.
func (p *Planner) Trace(ctx context.Context, s *tfstate.File) (*match.Trace, error) {
	defer p.server.misconfigured.Store(p.server.misconfigured.Load())
	defer func() { p.server.traced = nil }()
	plan, err := p.plan(ctx, tracing, s)
	if plan == nil {
		return nil, err
	}
	t, addresses := &match.Trace{}, map[*graph.Request]string{}
	for _, c := range plan.Instances {
		if addresses[c.Request] = c.Address.String(); c.Request.IsInAWS() && hasToken(c.Request.Config) {
			t.Referrers = append(t.Referrers, match.Referrer{Address: c.Address.String(), Config: c.Request.Config})
		}
	}
	slices.SortFunc(t.Referrers, func(a, b match.Referrer) int { return strings.Compare(a.Address, b.Address) }) // a plan has no fixed order
	for _, a := range p.server.traced {
		t.Origins = append(t.Origins, match.Origin{Address: addresses[a.request], Attribute: a.name})
	}
	return t, nil
}

func (p *Planner) plan(ctx context.Context, m mode, s *tfstate.File) (*graph.Plan, error) {
	p.server.beginPlan(m)
	text, err := s.EncodeCompact()
	if err != nil {
		return nil, err
	}
	path, failures, err := p.scratch.Plan(ctx, text)
	if err != nil {
		return nil, err
	}
	out := &graph.Plan{Errors: failures}
	file, err := tfplan.ReadFile(path)
	if errors.Is(err, tfplan.ErrNoPlan) && len(failures) > 0 {
		return out, out.Err()
	}
	var changes []tfplan.Change
	if err == nil {
		changes, err = file.Changes()
	}
	if err == nil {
		text, err = file.PriorState()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("reading the plan of %s: %w", p.server.CLI.Path, err), out.Err())
	}
	for _, c := range changes {
		out.Instances = append(out.Instances, p.server.detach(c))
	}
	if out.Prior, err = tfstate.ParseFile(text); err != nil {
		return nil, err
	}
	for n := range out.Prior.Objects {
		if o := &out.Prior.Objects[n]; o.Mode == addrs.Managed { // these are copies of the scratch state
			o.Attributes, o.Private = nil, nil
			delete(o.Fields, "attributes")
			delete(o.Fields, "private")
		}
	}
	return out, nil
}

// detach pairs a change with its request. It keeps only the values that are read later, so that the plan file can be freed.
func (s *server) detach(c tfplan.Change) graph.Planned {
	request := s.requestOf(c.Private)
	if c.Private = nil; request != nil && (c.Unchanged || !s.is(checking)) {
		c.Before, c.After = nil, nil
	}
	c.Before, c.After = slices.Clone(c.Before), slices.Clone(c.After)
	return graph.Planned{Change: c, Request: request}
}
