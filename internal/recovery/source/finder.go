package source

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the rules for tagged resources and for parents, which are the same for hashicorp/aws and for a listing.

// finder looks resources up through a resolver, which may have a provider or only a listing.
type finder struct {
	discovery.Resolver
	block
}

// resolveTagged looks for the instance's address, or else an earlier one, among the resources that are not in the state.
// The query that it returns has the address that it found.
func (s *finder) resolveTagged(ctx context.Context, i *graph.Instance, q discovery.Query) (discovery.Query, discovery.Result) {
	q.Managed, q.MovedFrom = s.isClaimed(q.Type), s.fetcher.EarlierAddresses(i)
	result := s.Resolve(ctx, q)
	if len(result.Matches) > 0 && !result.Address.IsZero() {
		q.Address = result.Address
	}
	return q, result
}

// ListTags implements Source.
func (s *finder) ListTags(ctx context.Context, i *graph.Instance) []map[string]string {
	if s.Provider != nil && !s.Provider.Schemas.Taggable(i.Address.Type) {
		return nil
	}
	listing, _ := s.Source.List(ctx, i.Address.Type, s.RegionOf(i.Known))
	return slices.Collect(maps.Values(listing.Tags))
}

func (s *finder) isClaimed(typeName string) func(*discovery.Resource) bool {
	return func(f *discovery.Resource) bool { return s.fetcher.IsClaimed(typeName, f.State) }
}

// chooseTagged picks among the resources that have the instance's address.
func (s *finder) chooseTagged(i *graph.Instance, q discovery.Query, tagged []*discovery.Resource) (*graph.Found, error) {
	check := func(f *discovery.Resource) error { return s.fetcher.checkOwner(i, s.describe(f), f.Tags) }
	ours := slices.DeleteFunc(slices.Clone(tagged), func(f *discovery.Resource) bool { return check(f) != nil })
	switch len(ours) {
	case 0:
		return nil, check(tagged[0])
	case 1:
		return foundByTag(i, ours[0], q.Address), nil
	}
	if s.Describe(q.Type).KeepsRevisions { // the newest binding is that of the current revision
		byAge := func(a, b *discovery.Resource) int { return strings.Compare(a.Binding(), b.Binding()) }
		return foundByTag(i, slices.MaxFunc(ours, byAge), q.Address), nil
	}
	p := problem.Undecidable(i.Address.Type, "Several resources are tagged with its address.", s.importIDs(q, ours...)...)
	p.Brief = s.Conclude(q, discovery.Lookup{Matches: ours}).Reason.Error()
	return nil, p
}

func (s *finder) importIDs(q discovery.Query, all ...*discovery.Resource) (ids []string) {
	for _, f := range all {
		if id := f.CommandID(); id != "" {
			ids = append(ids, s.RegionalID(q.Type, id, q.Region))
		}
	}
	return ids
}

// describe names a resource in a message. Without a provider, its ID is only a guess at the one that a state would have.
func (s *finder) describe(f *discovery.Resource) string {
	if s.Provider == nil && f.ARN != "" {
		return f.ARN
	}
	return f.ID()
}

// judgeByParent notes the tags of a resource's parent, and rejects the resource if they name another owner. If that
// owner can release the resource, the matcher decides instead.
func (s *finder) judgeByParent(i *graph.Instance, f *graph.Found, parentID string, tags map[string]string) error {
	if f.ParentTags = tags; s.fetcher.canTakeOver(i, tags) {
		return nil
	}
	err := s.fetcher.checkOwner(i, "Its parent "+parentID, tags)
	if p := problem.In(err); p.Has(problem.OtherOwner) {
		p.OfSharedParent = true
	}
	return err
}
