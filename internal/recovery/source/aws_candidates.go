package source

import (
	"context"
	"errors"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// This file lists and reads the resources that an instance may be, with hashicorp/aws.

// Imported implements Source.
func (s *AWS) Imported(_ context.Context, i *graph.Instance) (*graph.Found, error) {
	state := s.ForUpstream(i.Address.Type, i.Request.Prior)
	f := &discovery.Resource{ARN: state.GetString("arn"), State: state, Private: i.Request.Private, Tags: state.OwnershipTags()}
	return &graph.Found{Resource: f}, nil
}

func (s *AWS) list(ctx context.Context, i *graph.Instance) (*match.Listing, error) {
	q := s.query(ctx, i, i.Known)
	row, err := s.Derive(ctx, q.Type)
	if err != nil {
		return nil, err
	}
	if !s.Provider.Schemas.Taggable(q.Type) && row.HasLookup() {
		if listing, err := s.listByLookup(ctx, i, q, row); !errors.Is(err, discovery.ErrNoIdentity) {
			return listing, err
		}
	}
	listed, err := s.Candidates(ctx, q)
	if err != nil {
		return nil, err
	}
	return listingFor(&s.listings, [2]any{q.Type, listed}, func() *match.Listing {
		out := listingOf(&s.Resolver, q, listed)
		out.IsSetting = s.isOutsideSetting(i, row)
		return out
	}), nil
}

func (s *AWS) listSimilar(ctx context.Context, i *graph.Instance) (*match.Listing, error) {
	return similarListing(ctx, &s.Resolver, &s.listings, s.query(ctx, i, i.Known))
}

// similarListing asks a resolver for the similar resources. listings is for listingFor.
func similarListing(ctx context.Context, r *discovery.Resolver, listings *sync.Map, q discovery.Query) (*match.Listing, error) {
	listed, err := r.Similar(ctx, q)
	if err != nil {
		return nil, err
	}
	return listingFor(listings, [3]any{match.AskSimilar, q.Type, listed}, func() *match.Listing {
		out := listingOf(r, q, listed)
		out.IsConfidential = awstypes.Of(q.Type).Confidential != ""
		return out
	}), nil
}

func listingOf(r *discovery.Resolver, q discovery.Query, listed *discovery.Candidates) *match.Listing {
	out := &match.Listing{IsComplete: listed.Complete, Denied: listed.Denied}
	for _, c := range listed.All {
		out.All = append(out.All, &match.Listed{
			Name: c.Name, IsDefault: c.IsDefault, ImportID: r.CommandID(q.Type, q.Region, c), Obstacle: c.Obstacle, Values: c.Listed, Handle: c,
		})
	}
	return out
}

// listingFor converts a listing once, so that instances share its indexes. key has a pointer to the listing.
func listingFor(all *sync.Map, key any, convert func() *match.Listing) *match.Listing {
	stored, _ := all.LoadOrStore(key, sync.OnceValue(convert))
	get, _ := stored.(func() *match.Listing) // nothing else is stored
	return get()
}

// listByLookup returns the resources that the arguments of an untaggable type lead to.
func (s *AWS) listByLookup(ctx context.Context, i *graph.Instance, q discovery.Query, row awstypes.Type) (*match.Listing, error) {
	if q.Planned == nil {
		return nil, s.Resolve(ctx, q).Reason
	}
	l := s.LookUpUntaggable(ctx, q)
	out := &match.Listing{IsComplete: true, IsSetting: s.isOutsideSetting(i, row)}
	for _, resource := range l.Matches {
		f := &graph.Found{Resource: resource}
		if err := s.checkParent(ctx, i, q, row, f); err != nil {
			return nil, err
		}
		out.All = append(out.All, &match.Listed{Name: f.ID(), Values: f.State, Resource: s.fetcher.Fact(q.Type, f)})
	}
	return out, l.Doubt
}

func (s *AWS) readListed(ctx context.Context, i *graph.Instance, l *match.Listed) (*graph.Found, error) {
	c, _ := l.Handle.(*discovery.Candidate) // list has set it
	q := s.query(ctx, i, i.Known)
	f, err := foundOf(s.ReadCandidate(ctx, q, c))
	if row := s.Describe(q.Type); f != nil && row.HasLookup() && !s.Provider.Schemas.Taggable(q.Type) {
		// An obstacle may have another parent than the configured one, so the query has no arguments.
		err = s.checkParent(ctx, i, discovery.Query{Type: q.Type, Region: q.Region}, row, f)
	}
	return f, err
}

func (s *AWS) readReferenced(ctx context.Context, i *graph.Instance, value string) (*graph.Found, error) {
	q := s.query(ctx, i, i.Known)
	f, err := foundOf(s.ReadReferenced(ctx, q, value))
	if f != nil && !s.Provider.Schemas.Taggable(q.Type) {
		err = s.checkParent(ctx, i, q, s.Describe(q.Type), f)
	}
	return f, err
}

func (s *AWS) allTags(ctx context.Context, i *graph.Instance, all []*discovery.Resource) ([]map[string]string, error) {
	if !s.Provider.Schemas.Taggable(i.Address.Type) {
		return make([]map[string]string, len(all)), nil
	}
	return s.AllTags(ctx, i.Address.Type, s.RegionOf(i.Known), all)
}

func (s *AWS) isManagedByAWS(ctx context.Context, i *graph.Instance, f *graph.Found) (bool, error) {
	return s.IsManagedByAWS(ctx, s.query(ctx, i, i.Known), f.Resource)
}
