package source

import (
	"context"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file reads the resources that the prior state has.

// Reread returns the value that the resource of a kept instance has now. It returns nil if the provider reports that the resource does
// not exist, as it also does in another account or on another server. For a resource in AWS, the value is that of a plan's refresh.
func Reread(ctx context.Context, i *graph.Instance) (*graph.Entry, error) {
	switch s := i.Request.Provider.(type) {
	case *AWS:
		return s.reread(ctx, i)
	case *Native:
		return s.reread(ctx, i)
	case *Named:
		return s.reread(ctx, i)
	}
	return nil, discovery.ErrUnsupported
}

func (s *AWS) reread(ctx context.Context, i *graph.Instance) (*graph.Entry, error) {
	typeName, stored := i.Address.Type, i.Request.Prior
	all, err := s.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	private, _, err := ownership.SplitPrivate(i.Request.Private)
	if err != nil {
		return nil, err
	}
	live, err := s.Reread(ctx, typeName, s.RegionOf(stored), &discovery.Resource{State: s.ForUpstream(typeName, stored), Private: private})
	if live == nil {
		return nil, err
	}
	value := maps.Clone(stored) // it has the wrapper's attributes
	if value.Merge(live.State); s.Wrapped || s.IgnoresOwnership {
		value.StripTags(stored)
	}
	return &graph.Entry{Value: value, SchemaVersion: all.ResourceSchemas[typeName].GetVersion()}, nil
}

func (s *Native) reread(ctx context.Context, i *graph.Instance) (*graph.Entry, error) {
	value, err := s.refresh(ctx, i, i.Request.Prior, i.Request.Private)
	if problem.In(err).Has(problem.NotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return &graph.Entry{Value: value, SchemaVersion: s.schemas[i.Address.Type].Version}, nil
}

// reread looks the stored name up, because some providers also refresh a resource to nothing when a request fails.
func (s *Named) reread(ctx context.Context, i *graph.Instance) (*graph.Entry, error) {
	name := s.Row(i.Address.Type).NameOf(i.Request.Prior, s.config)
	if !name.IsWhole() {
		return nil, discovery.ErrUnsupported
	} else if names := s.placeholderSettings(); len(names) > 0 { // a failed connection would count for every later read
		return nil, unknownProvider(names)
	}
	switch live, err := s.lookUp(ctx, i.Address.Type, name); {
	case err != nil:
		return nil, err
	case live == nil:
		return nil, s.checkServer(ctx, i.Address.Type)
	default:
		return &graph.Entry{Value: live.State}, nil
	}
}

// ShowsSamePlace reports whether the live value of a kept instance shows that its provider reaches the account or the server on which
// the state was written. A name alone does not in AWS, and every account has its settings.
func ShowsSamePlace(i *graph.Instance, live tfvalue.Object) bool {
	if i.IsNamed() {
		return named.Incarnation(live) == named.Incarnation(i.Request.Prior)
	}
	return live.GetString("arn") != "" && live.GetString("arn") == i.Request.Prior.GetString("arn")
}

// PlaceOf returns the account and the region that the attributes of a resource in AWS show. Either may be "".
func PlaceOf(typeName string, value tfvalue.Object) (account, region string) {
	known := identifiersOf(typeName, value)
	return known.account, known.region
}
