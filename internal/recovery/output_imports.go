package recovery

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/planner"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// ImportOptions select what an ImportSearch looks for.
type ImportOptions struct {
	ownership.Owner
	PreviousEstates []string
	// Deployment is that of Options.
	Deployment *Deployment
	Tree       *configuration.Tree
	// Evaluation is that of Tree.
	Evaluation *configuration.Evaluation
	// Prior is what remains of the state. Its instances need no import.
	Prior *tfstate.State
	// List returns the resources of some estates, or of all if none is given, in each account that the configuration uses.
	List func(ctx context.Context, estates []string) ([]inventory.Listed, error)
	// Access returns the session of an instance's provider block. If it is nil, all use that of the first listing.
	Access func(configuration.ResourceInstance) inventory.Access
	// BeforeV6 is set if the configuration is known to use a release of hashicorp/aws before version 6.
	BeforeV6 bool
}

func (o ImportOptions) estates() []string {
	return tfvalue.Distinct(append([]string{o.Estate}, o.PreviousEstates...))
}

// Import is the import ID of an instance, or the reason why it has none.
type Import struct {
	Address string `json:"address"`
	ID      string `json:"id,omitempty"`
	// Derived is set for an untaggable resource. Its ID comes from its arguments, and it may not exist.
	Derived bool   `json:"derived,omitempty"`
	Why     string `json:"why,omitempty"`

	// problem is what Why describes, or nil.
	problem *problem.Problem
}

// Standing returns the result in the words that the user reads first.
func (i Import) Standing() report.Standing {
	if i.ID != "" {
		return report.Found
	}
	if i.problem == nil {
		return report.NotChecked
	}
	isUnlisted := strings.Contains(i.Why, discovery.ErrNotListed.Error())
	return report.Instance{Cause: i.problem.Cause, IsUnlisted: isUnlisted, HasUntagged: i.problem.HasUntagged}.StandingByCause()
}

// ImportSearch is a recovery whose output is import blocks. It starts neither a CLI nor a provider.
type ImportSearch struct {
	run       *run
	evaluator *planner.Builtin
	notices   []report.Notice
}

// NewImportSearch lists the estate's resources. It returns an error if a failed listing could hide one, unless the listing was
// denied: Find then reports the instances that need it.
func NewImportSearch(ctx context.Context, o ImportOptions) (*ImportSearch, error) {
	listed, err := o.List(ctx, o.estates())
	if err != nil {
		return nil, err
	}
	failed := slices.DeleteFunc(slices.Clone(listed), func(l inventory.Listed) bool { return l.IsOnlyDenied })
	if unlisted := inventory.UnlistedTypes(failed); len(unlisted) > 0 {
		return nil, fmt.Errorf("resources of these types could not be listed, so an apply could create them a second time: %s",
			strings.Join(unlisted, ", "))
	}
	prior := &tfstate.File{}
	for _, object := range o.Prior.Objects {
		prior.Objects = append(prior.Objects, tfstate.RawObject{Object: object})
	}
	r := newRun(Options{Owner: o.Owner, Deployment: o.Deployment}, o.Tree, prior)
	r.listEverything = func(ctx context.Context) (all []inventory.Listing) {
		areas, _ := o.List(ctx, nil) // Find reports an interruption
		for _, area := range areas {
			all = append(all, area.Listing)
		}
		return all
	}
	evaluator := planner.NewBuiltin(r.graph, o.Evaluation, listedSources(r.fetcher, o, listed))
	r.evaluate = evaluator.Evaluate
	return &ImportSearch{run: r, evaluator: evaluator}, nil
}

// Find returns the AWS resource instances that are in the configuration but not in the state, in the order of
// `state list`.
func (search *ImportSearch) Find(ctx context.Context) ([]Import, error) {
	r, e := search.run, search.evaluator
	if err := r.settle(ctx); err != nil {
		return nil, err
	}
	b := r.newReport()
	r.warnAboutPreviousEstates(b)
	r.warnAboutBoundSlots(b)
	search.notices = b.Notices
	var out []Import
	inPrior := r.graph.MovePrior()
	for _, declared := range e.Last.Instances {
		switch name := declared.String(); {
		case !planner.IsAWSResource(declared), inPrior[name]:
		case e.Invalid[name] != nil:
			out = append(out, Import{Address: name, Why: e.Invalid[name].Error()})
		default:
			out = append(out, importOf(ctx, r.graph.ByName[name]))
		}
	}
	for _, u := range e.Last.Unexpanded {
		if u.Mode == addrs.Managed {
			out = append(out, Import{Address: u.Block, Why: "only a plan can determine its instances; use -state-out"})
		}
	}
	return out, ctx.Err()
}

// Notices returns the warnings of Find, such as for a resource that another state may manage.
func (search *ImportSearch) Notices() []report.Notice { return search.notices }

// OtherProviders returns the instances of other providers that the state lacks. Find does not look for them.
func (search *ImportSearch) OtherProviders() (addresses []string) {
	inPrior := search.run.graph.MovePrior()
	for _, declared := range search.evaluator.Last.Instances {
		if name := declared.String(); declared.Mode == addrs.Managed && !planner.IsAWSResource(declared) && !inPrior[name] {
			addresses = append(addresses, name)
		}
	}
	return addresses
}

func importOf(ctx context.Context, i *graph.Instance) Import {
	out := Import{Address: i.Name}
	s, _ := i.Request.Provider.(*source.Listed) // listedSources has made it
	var err error
	if out.ID, out.Derived, err = s.ImportID(ctx, i); err != nil {
		out.Why = err.Error()
	}
	if i.Found() == nil {
		out.problem = i.Problem()
	}
	return out
}

// listedSources returns a function that gives an instance the source of its provider block's account and region.
func listedSources(fetcher *source.Fetcher, o ImportOptions, all []inventory.Listed) func(configuration.ResourceInstance) (*source.Listed, error) {
	var sources memo.Cache
	return func(i configuration.ResourceInstance) (*source.Listed, error) {
		access := inventory.Access{Session: all[0].Session}
		if o.Access != nil {
			access = o.Access(i)
		}
		if access.Err != nil {
			return nil, access.Err
		}
		s := access.Session
		n := slices.IndexFunc(all, func(l inventory.Listed) bool { return l.Session.Account == s.Account })
		if n < 0 {
			return nil, fmt.Errorf("the account %s was not listed; use -state-out", s.Account)
		}
		return memo.Value(&sources, s.Account+" "+s.Region, func() *source.Listed {
			return source.NewListed(fetcher, s, all[n].Listing, o.estates(), o.BeforeV6)
		}), nil
	}
}
