package discovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Source answers the questions that a Resolver puts to AWS directly. Account and Snapshot implement it.
type Source interface {
	Home(region string) (arn.ARN, error)
	List(ctx context.Context, typeName, region string) (Listing, error)
	Search(ctx context.Context, typeName, region string, argument func(string) (string, bool)) ([]string, error)
	IsNameFree(ctx context.Context, typeName, region, name string) bool

	// ListAll returns the account's own resources of a type, whatever their tags. scope has the values of the arguments
	// that narrow the listing.
	ListAll(ctx context.Context, typeName, region string, scope map[string]string) ([]Item, error)
	// ListTagged returns, by ARN, what the tagging API lists with all these tags. It may include other types.
	ListTagged(ctx context.Context, typeName, region string, tags map[string]string) (map[string]map[string]string, error)
	// ReadTags returns all tags of resources by EC2 ID or ARN. It may omit a resource that has none.
	ReadTags(ctx context.Context, typeName, region string, names []string) (map[string]map[string]string, error)
	// IsManagedByAWS asks the service whether the resource with an id attribute is AWS's own.
	IsManagedByAWS(ctx context.Context, typeName, region, id string) (bool, error)
	// IsDead asks the service whether the resource with an id attribute has failed or is being deleted.
	IsDead(ctx context.Context, typeName, region, id string) (bool, error)
	// OwnsBucket reports whether a bucket that the caller can read belongs to the account.
	OwnsBucket(ctx context.Context, region, name string) (bool, error)
}

// Resolver answers which live resource a resource instance is. Whether a state may adopt that resource is the caller's
// decision. A Resolver only reads, and is safe for concurrent use.
type Resolver struct {
	Source Source
	// Provider is a configured hashicorp/aws. Without one, Resolve answers from listings and the type table, and the
	// methods that read or compare resources must not be called.
	Provider *upstream.Provider
	// Estates are the estate's name and its previous names.
	Estates []string
	// Correct replaces, in a value that was read, ownership tags that the caller has overwritten since. Optional.
	Correct func(typeName string, read tfvalue.Object) (value tfvalue.Object, stale bool)

	// SharesReads is set if the caller changes nothing in AWS, so that lookups can share what they list and read.
	SharesReads bool
	// ListsFurtherTypes lets Candidates use furtherListers, whose calls only the search for untagged resources needs.
	ListsFurtherTypes bool

	// searched is filled by readCandidate.
	searched sync.Map
	// matching has the listings and reads of Candidates, ReadCandidate and ReadReferenced.
	matching memo.Cache
}

// Query describes a resource instance. Only Type is required.
type Query struct {
	Type    string
	Address markers.Address
	// MovedFrom are the instance's earlier addresses, the latest first. They count if no resource has Address.
	MovedFrom []markers.Address
	// Region is the result of RegionOf.
	Region string
	// Config is the configuration, and Planned the provider's plan for a new resource. Both are in the provider's own
	// schema, without ownership tags.
	Config, Planned              tfvalue.Object
	PlannedPrivate, ProviderMeta []byte

	// Name has the known parts of the name of a confidential type, if Config has that name as unknown. Optional.
	Name NamePattern

	// IgnoreChanges applies the block's ignore_changes to a configuration. IgnoreAll is ignore_changes = all.
	IgnoreChanges func(prior, config cty.Value) cty.Value
	IgnoreAll     bool

	// Managed and Superseded exclude resources that the state accounts for, by their values or by their tags.
	Managed    func(*Resource) bool
	Superseded func(tags map[string]string) bool

	// SearchFirst skips a slow listing if a search succeeds. It misses a resource whose name differs from Config.
	SearchFirst bool
	// AlwaysSearch looks for the resource with the configured name even if another has the address.
	AlwaysSearch bool
	// FindUntagged reports whether to search for Lookup.Untagged although a complete listing lacks the address.
	FindUntagged func() bool
	// FreeName is a result of NamedID that need not be read.
	FreeName string
	// ProbablyNew reports whether nothing suggests that the resource exists. A read that times out is then not repeated.
	ProbablyNew func() bool
}

func (q Query) manages(f *Resource) bool { return q.Managed != nil && q.Managed(f) }

func (q Query) findsUntagged() bool { return q.FindUntagged != nil && q.FindUntagged() }

func (q Query) supersedes(tags map[string]string) bool {
	return q.Superseded != nil && q.Superseded(tags)
}

// Status is the answer to a Query.
type Status int

const (
	// Unknown means that the resource may exist, but was not identified.
	Unknown Status = iota
	// Absent means that no resource has the instance's tags or its identifying arguments.
	Absent
	// Found means that exactly one resource has them.
	Found
)

func (s Status) String() string { return [...]string{"unknown", "absent", "found"}[s] }

// Reasons for a status other than Found. Others are ErrUnknownArgument, a ListingError and the errors of reads.
var (
	ErrAbsent     = errors.New("no live resource has its address tag or its identifying arguments")
	ErrAmbiguous  = errors.New("its resource cannot be told from others")
	ErrNameTaken  = errors.New("a resource with its name exists, but is not tagged with its address")
	ErrNoIdentity = errors.New("its type takes no tags, and its arguments do not identify it")
	ErrNotListed  = errors.New("only AWS's tagging API could find it, which does not list it, " +
		"but lags by minutes and omits some types")
)

// ListingError is the failure of a listing, which also hides the evidence of a lost state.
type ListingError struct{ error }

func (e ListingError) Unwrap() error { return e.error }

// Lookup is the evidence for a Result.
type Lookup struct {
	// Matches are the resources outside the state that are tagged with the instance's estate and address or,
	// for an untaggable type, that its arguments lead to.
	Matches []*Resource
	// Searched is set if Matches are all children of a parent, because the name of an untaggable resource is generated.
	Searched bool
	// Occupant is the resource that has the configured name, whoever owns it.
	Occupant *Resource
	// Untagged are the resources without ownership tags that a search by other arguments than a unique name found.
	Untagged []*Resource
	// Listed are the estate's resources of the type; nil if they were not listed.
	Listed map[string]map[string]string
	// Extended is set if Listed also has the results of a search. Otherwise all lookups of a type and region share it.
	Extended bool
	// FreeName is the result of NamedID, if no resource has that name.
	FreeName string
	// Unreadable is why a resource that is listed with the address could not be read.
	Unreadable error
	// Doubt is why finding nothing does not prove absence.
	Doubt error

	// Address is the one that tagged Matches have: that of the query, or an earlier one.
	Address markers.Address

	// listing is the shared one, if the type was listed.
	listing Listing
}

// Unaddressed returns those of Listed that have no address tag. Callers must not modify it.
func (l Lookup) Unaddressed() map[string]map[string]string {
	if l.listing.unaddressed == nil || l.Extended {
		return unaddressed(l.Listed)
	}
	return l.listing.unaddressed
}

// Result is what a Resolver found out about an instance.
type Result struct {
	Status Status
	// Resource is set if the status is Found, and Reason if it is not.
	Resource *Resource
	Reason   error
	Lookup
}

// Describe returns the row of a resource type. Derive adds what the provider's schemas imply.
func (r *Resolver) Describe(typeName string) awstypes.Type { return awstypes.Of(typeName) }

// Resolve finds the live resource of an instance.
func (r *Resolver) Resolve(ctx context.Context, q Query) Result {
	if r.Provider == nil {
		return r.Conclude(q, r.lookUpListed(ctx, q))
	}
	if _, err := r.Provider.Schemas.Load(); err != nil {
		return Result{Reason: err}
	}
	if r.Provider.Schemas.Block(q.Type) == nil {
		return Result{Reason: fmt.Errorf("the installed provider has no resource type %s", q.Type)}
	}
	q, err := r.withPlan(ctx, q)
	if r.Provider.Schemas.Taggable(q.Type) { // tags identify it without a plan
		return r.Conclude(q, r.LookUpTagged(ctx, q))
	}
	if err != nil {
		return Result{Reason: err}
	}
	l := r.LookUpUntaggable(ctx, q)
	if l.Doubt == nil && l.Searched && len(l.Matches) > 0 && KeyOf(r.Describe(q.Type), q.Arguments()) == "" {
		matching, err := r.matchingChildren(ctx, q, l.Matches)
		if err != nil {
			return Result{Reason: err, Lookup: l}
		}
		l.Matches = matching
	}
	return r.Conclude(q, l)
}

// withPlan completes a query that has a configuration and no planned value.
func (r *Resolver) withPlan(ctx context.Context, q Query) (_ Query, err error) {
	if q.Planned == nil && len(q.Config) > 0 {
		q.Planned, q.PlannedPrivate, err = r.Provider.PlanCreate(ctx, q.Type, q.Config)
	}
	return q, err
}

// Conclude returns the result of a query from its lookup.
func (r *Resolver) Conclude(q Query, l Lookup) Result {
	out := Result{Lookup: l}
	switch {
	case len(l.Matches) == 1:
		out.Status, out.Resource = Found, l.Matches[0]
	case len(l.Matches) > 1:
		var names []string
		for _, f := range l.Matches {
			names = append(names, cmp.Or(f.ARN, f.ID()))
		}
		out.Reason = fmt.Errorf("%w: it may be %s", ErrAmbiguous, strings.Join(names, " or "))
	case l.Occupant != nil && !q.manages(l.Occupant):
		out.Reason = ErrNameTaken
	case l.Unreadable != nil || l.Doubt != nil:
		out.Reason = cmp.Or(l.Unreadable, l.Doubt)
	case r.hasUnaddressed(q, l):
		out.Reason = fmt.Errorf("%w: the estate has resources of its type without an address tag", ErrAmbiguous)
	default:
		out.Status, out.Reason = Absent, ErrAbsent
	}
	return out
}

func (r *Resolver) hasUnaddressed(q Query, l Lookup) bool {
	for _, tags := range l.Unaddressed() {
		if slices.Contains(r.Estates, tags[markers.EstateKey]) && !q.supersedes(tags) {
			return true
		}
	}
	return false
}
