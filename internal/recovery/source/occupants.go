package source

import (
	"context"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file reads the resource in the only place that an instance can have, such as the policy of its bucket.

// findOccupant answers match.AskOccupant. It returns nil if the place is free.
func findOccupant(ctx context.Context, i *graph.Instance) (f *graph.Found, err error) {
	switch s, isAWS := Of(i).(*AWS); {
	case !i.HasKnownProvider():
		return nil, errOpen
	case isAWS && awstypes.Of(i.Address.Type).TakesDefault:
		return s.findDefault(ctx, i)
	case isAWS:
		f, err = s.findSetting(ctx, i)
	default:
		f, err = Of(i).Find(ctx, i, TagsOrArguments)
	}
	if problem.In(err).Has(problem.NotFound) {
		return nil, nil
	}
	return f, err
}

// findSetting is findDetermined for any parent.
func (s *AWS) findSetting(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	q := s.query(ctx, i, i.Known)
	row, err := s.Derive(ctx, q.Type)
	if err != nil {
		return nil, err
	} else if !isDetermined(row, q) {
		return nil, errOpen
	}
	f, err := s.findUntaggable(ctx, i, q, TagsOrArguments)
	if err == nil && s.isUnset(q, row, f) {
		return nil, nil
	}
	return f, err
}

// findDefault returns the default resource that a block's create would take over.
func (s *AWS) findDefault(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	switch named, isKnown := s.NamedID(s.query(ctx, i, i.Known)); {
	case !isKnown:
		return nil, errOpen
	case named != "":
		return s.Find(ctx, i, TagsOrArguments)
	}
	listing, err := s.list(ctx, i)
	if err != nil {
		return nil, err
	} else if !listing.IsComplete || len(listing.All) != 1 {
		return nil, errOpen
	}
	return read(ctx, i, listing.All[0])
}

// isUnset reports whether a setting has no content, as the notification configuration that S3 returns for every bucket. A create then
// overwrites nothing. A number is content even if it is 0, and so is every value of a type that has only switches.
func (s *AWS) isUnset(q discovery.Query, row awstypes.Type, f *graph.Found) bool {
	live, err := s.Provider.Schemas.Decode(q.Type, f.State)
	if err != nil || !row.IsSetting() || row.Create != awstypes.CreateIdempotent || f.Seeded { // a seeded read may keep the empty values that it is given
		return false
	}
	hasOnlySwitches := true
	for name, value := range live.AsValueMap() {
		a := s.Provider.Schemas.Attribute(q.Type, name) // nil for a nested block
		switch {
		case name == "id", a != nil && !a.Optional && !a.Required, slices.Contains(row.LookupArguments(), name),
			awstypes.HasRole(q.Type, name, awstypes.RoleIncidental):
		case !upstream.IsZero(value), value.Type() == cty.Number && !value.IsNull():
			return false
		case value.Type() != cty.Bool:
			hasOnlySwitches = false
		}
	}
	return !hasOnlySwitches
}
