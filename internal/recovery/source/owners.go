package source

import (
	"context"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file finds out who else manages a resource.

// managers is what AWS says about that.
type managers struct {
	tags  map[string]string
	byAWS bool
	err   error
}

// Screen asks AWS in one batch about the managers of resources that have the provider, the type and the region of an instance.
// Only failed credentials are an error. Owners reports any other failure.
func (s *Fetcher) Screen(ctx context.Context, i *graph.Instance, all []*match.Resource) error {
	if s.Policy.Command != match.Import {
		return nil
	}
	var resources []*discovery.Resource
	all = slices.DeleteFunc(slices.Clone(all), func(r *match.Resource) bool {
		_, isScreened := s.managers.LoadOrStore(r.Key, managers{})
		if !isScreened {
			resources = append(resources, handleOf(r).Resource)
		}
		return isScreened
	})
	if len(all) == 0 {
		return nil
	}
	tags, err := Of(i).allTags(ctx, i, resources)
	for n, r := range all {
		one := managers{err: err}
		if err == nil {
			one.tags = tags[n]
			one.byAWS, one.err = Of(i).isManagedByAWS(ctx, i, handleOf(r))
		}
		s.managers.Store(r.Key, one)
	}
	if err != nil && discovery.CredentialsFailed(err.Error()) {
		return err
	}
	return nil
}

// Owners returns who else manages a resource that an instance may be. It makes no call: Screen has made those.
func (s *Fetcher) Owners(i *graph.Instance, r *match.Resource) *match.Owners {
	f, typeName := handleOf(r), i.Address.Type
	resolver := discovery.Resolver{Estates: s.EstatesOf(i.Request.Provider.Config())}
	out := &match.Owners{Estate: problem.In(s.checkOwner(i, "It", f.Tags)), HasAddress: resolver.HasAddress(f.Tags, i.TaggedAddress())}
	stored, isScreened := s.managers.Load(r.Key)
	if !isScreened {
		return out
	}
	seen, _ := stored.(managers) // Screen stores nothing else
	out.State, out.ByAWS = s.stateWith(i, f), seen.byAWS
	if len(seen.tags) > 0 {
		out.Tool = tagrules.OtherManager(typeName, seen.tags, i.ForMatcher().Configured().Tags())
	}
	if seen.err != nil {
		out.Unreadable = unreadable(i, fmt.Errorf("its tags, which show whether another tool manages it, cannot be read: %w", seen.err))
	}
	isShared := tagrules.Of(typeName).Shared // the tags are those of another resource
	if live := markers.Observe(f.Tags, false); !isShared && live.Decoded && live.Address.Type == typeName && !out.HasAddress {
		out.TaggedAs = live.Address.String()
	}
	return out
}

func (s *Fetcher) stateWith(i *graph.Instance, f *graph.Found) string {
	if len(s.OtherStates) == 0 {
		return ""
	}
	var account string
	if session, err := i.Request.Provider.Open(); err == nil { // without the account, more is excluded
		account = session.Account
	}
	return s.OtherStates.holderOf(i.Address.Type, account, f.State)
}
