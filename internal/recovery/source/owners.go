package source

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// This file finds out who else manages a resource.

// managers is what AWS says about that.
type managers struct {
	tags  map[string]string
	stack stackAnswer
	// member is the stack that has the resource although no tag says so, or nil.
	member *tagrules.Stack
	byAWS  bool
	err    error
}

// Screen asks AWS in one batch about the managers of resources that have the provider, the type and the region of an instance.
// Only failed credentials are an error. Owners reports any other failure.
func (s *Fetcher) Screen(ctx context.Context, i *graph.Instance, all []*match.Resource) error {
	if s.Policy.Command != match.Import || !i.IsInAWS() {
		return nil
	}
	var resources []*discovery.Resource
	all = slices.DeleteFunc(slices.Clone(all), func(r *match.Resource) bool {
		_, isScreened := s.managers.LoadOrStore(r.Key, managers{})
		if !isScreened {
			resource := *handleOf(r).Resource
			resource.ARN = cmp.Or(resource.ARN, r.Key.ARN) // one from the prior state has only its attributes
			resources = append(resources, &resource)
		}
		return isScreened
	})
	if len(all) == 0 {
		return nil
	}
	tags, err := Of(i).allTags(ctx, i, resources)
	var members []*tagrules.Stack
	if err == nil {
		members = s.untaggedMembers(ctx, i, resources, tags)
	}
	for n, r := range all {
		one := managers{err: err}
		if err == nil {
			one.tags, one.stack, one.member = tags[n], s.askAboutStack(ctx, i, tags[n]), members[n]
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
	if !i.IsInAWS() {
		return &match.Owners{Tool: f.Manager, State: s.OtherStates.holderOfNamed(typeName, f.State), Workspace: s.inWorkspace(i, f)}
	}
	resolver := discovery.Resolver{Estates: s.EstatesOf(i.Request.Provider.Config())}
	isShared, tags := tagrules.Of(typeName).Shared, f.Tags // shared tags are those of another resource
	if i.IsKept() {
		tags = f.State.OwnershipTags()
	}
	out := &match.Owners{Estate: s.estateProblem(i, tags, isShared), HasAddress: resolver.HasAddress(tags, i.TaggedAddress())}
	if out.Estate == nil && s.canTakeOver(i, f.ParentTags) { // judgeByParent has rejected the children of other owners
		out.Estate = s.estateProblem(i, f.ParentTags, true)
	}
	stored, isScreened := s.managers.Load(r.Key)
	if !isScreened {
		return out
	}
	seen, _ := stored.(managers) // Screen stores nothing else
	out.State, out.Workspace, out.ByAWS = s.stateWith(i, f), s.inWorkspace(i, f), seen.byAWS
	if len(seen.tags) > 0 {
		out.Tool = tagrules.OtherManager(typeName, seen.tags, i.ForMatcher().Configured().Tags())
	}
	if stack := cmp.Or(tagrules.StackOf(seen.tags), seen.member); stack != nil && out.Tool == "" {
		if out.Stack, out.Former = judgeStack(i, stack, seen.stack); out.Stack != nil {
			out.Stack.Holder.IsOfParent = isShared || i.Known[graph.AllTags] == nil // the matcher lets only a taggable resource release others
		}
	}
	if seen.err != nil {
		out.Unreadable = unreadable(i, fmt.Errorf("its tags, which show whether another tool manages it, cannot be read: %w", seen.err))
	}
	// The address in another estate's tags says nothing about this configuration.
	if live := markers.Observe(tags, false); !isShared && out.Estate == nil && live.Decoded && live.Address.Type == typeName && !out.HasAddress {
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
