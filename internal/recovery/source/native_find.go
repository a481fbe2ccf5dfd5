package source

import (
	"context"
	"errors"
	"maps"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file finds a resource of the native provider.

// Find implements Source.
func (s *Native) Find(ctx context.Context, i *graph.Instance, by Proof) (*graph.Found, error) {
	switch argument := IDArgument(i); {
	case by == TagsOrArguments && tfvalue.IsUnknown(i.Known["region"]):
		return nil, problem.UnknownArguments(i.Address.Type, []string{"region"})
	case i.Resource != nil && i.Known[configuration.AddressArgument] == nil:
		return s.findUntaggable(ctx, i)
	case by == Tags:
		return s.findTagged(ctx, i)
	case i.Known.GetString(argument) != "":
		return s.findNamed(ctx, i, argument)
	}
	if f, err := s.findIfTagged(ctx, i); f != nil || err != nil {
		return f, err
	}
	return findUniqueOfType(ctx, i)
}

// findIfTagged returns neither a resource nor an error if no tags name the instance.
func (s *Native) findIfTagged(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	if s.fetcher.Policy.IgnoresTags {
		return nil, nil
	}
	f, err := s.findTagged(ctx, i)
	if problem.In(err).Has(problem.NotFound) {
		return nil, nil
	}
	return f, err
}

// findNamed reads the name before any tags, because a search by tags reads every resource of these types.
func (s *Native) findNamed(ctx context.Context, i *graph.Instance, argument string) (*graph.Found, error) {
	f, err := s.read(ctx, i, i.Known.GetString(argument))
	switch {
	case err != nil:
		return nil, err
	case f == nil:
		return nil, problem.NoResource(i.Address.Type, "No resource has the configured "+argument+".")
	case f.HasEstateTag() && !s.fetcher.Policy.IgnoresTags:
		if tagged, err := s.findIfTagged(ctx, i); tagged != nil || err != nil {
			return tagged, err
		}
		return nil, problem.ManagedOtherwise(f.ID() + " is tagged with another address. If its block was renamed, add a moved block.")
	}
	f.Match.Method, f.Match.Evidence = match.ByArguments, hasUnique([]string{argument})
	return f, nil
}

func (s *Native) findTagged(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	for _, name := range []string{"region", configuration.AddressArgument, configuration.KeyArgument} {
		if tfvalue.IsUnknown(i.Known[name]) {
			return nil, problem.UnknownArguments(i.Address.Type, []string{name})
		}
	}
	address := i.TaggedAddress()
	f, tags, err := s.importResource(ctx, i, address.String())
	for _, earlier := range s.fetcher.EarlierAddresses(i) {
		if !errors.Is(err, engine.ErrNotFound) {
			break
		}
		// The provider takes aws_T for estate_T in tags, but not in an import ID.
		if address = earlier; awstypes.Name(earlier.Type) == awstypes.Name(i.Address.Type) {
			address.Type = i.Address.Type
			f, tags, err = s.importResource(ctx, i, address.String())
		}
	}
	switch {
	case errors.Is(err, engine.ErrNotFound):
		return nil, s.explainAbsence(ctx, i, err)
	case errors.Is(err, engine.ErrAmbiguous):
		return nil, problem.Undecidable(i.Address.Type, "Several resources are tagged with its address.")
	case errors.Is(err, engine.ErrListing) && discovery.HidesResource(err):
		return nil, listingError{err}
	case err != nil:
		return nil, err
	case s.fetcher.IsClaimed(i.Address.Type, f.State):
		return nil, problem.NoResource(i.Address.Type, "The resource with its address tag is in the state under another address.")
	}
	return foundByTag(i, f, address), s.fetcher.checkOwner(i, f.ID(), tags)
}

// ListTags implements Source.
func (s *Native) ListTags(ctx context.Context, i *graph.Instance) []map[string]string {
	all, _ := s.Provider.OwnershipTags(ctx, i.Address.Type, i.Known.GetString("region"))
	return all
}

// explainAbsence names another estate that has the instance's name, or else a resource whose tags are malformed.
func (s *Native) explainAbsence(ctx context.Context, i *graph.Instance, absence error) *problem.Problem {
	if name := i.Known.GetString(IDArgument(i)); name != "" {
		_, _, err := s.importResource(ctx, i, "id="+name)
		if other, ok := errors.AsType[engine.OtherEstateError](err); ok {
			return otherEstate(i, name, other.Estate)
		}
	}
	if malformed, ok := errors.AsType[engine.MalformedError](absence); ok {
		return malformedTags(i, malformed.ID, malformed.Why)
	}
	return problem.NoResource(i.Address.Type, "No live resource has its address tag.")
}

// IDArgument returns the argument that is also the ID of a native resource, or "".
func IDArgument(i *graph.Instance) string {
	if names := discovery.NamingArguments(i.Address.Type); len(names) == 1 {
		return names[0]
	}
	return ""
}

// findUntaggable takes the ID from the plan of an adoption, which also derives generated names.
func (s *Native) findUntaggable(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	config := maps.Clone(i.Known)
	config[ownership.OnExistingArgument] = tfvalue.EncodeString(string(ownership.ExistingAdopt))
	planned, err := PlanNative(ctx, s.Provider, i.Address.Type, config)
	switch id, unknowns := planned.GetString("id"), config.UnknownAttributes(); {
	case err != nil:
		return nil, err
	case id == "" && len(unknowns) > 0:
		return nil, problem.UnknownArguments(i.Address.Type, unknowns)
	case id == "":
		return nil, problem.NoResource(i.Address.Type, "No live resource has its identifying arguments.")
	}
	f, tags, err := s.importResource(ctx, i, "id="+planned.GetString("id"))
	if err != nil {
		return nil, err
	}
	out := foundBy(match.ByArguments, f)
	out.ParentTags, out.Match.Evidence = tags, determinedBy(i)
	return out, s.fetcher.checkOwner(i, "Its parent", tags)
}

// importResource returns a resource, and the tags that show its owner.
func (s *Native) importResource(
	ctx context.Context, i *graph.Instance, id string,
) (*discovery.Resource, map[string]string, error) {
	if region := i.Known.GetString("region"); region != "" {
		id += "@" + region
	}
	imported, err := s.Provider.Restore(ctx, i.Address.Type, engine.RestoreRequest{ID: id, Argument: i.Known.GetString})
	if err != nil {
		return nil, nil, err
	}
	value, err := s.refresh(ctx, i, NativeObject(imported.State), imported.Private)
	f := &discovery.Resource{
		ImportID: value.ID(), ARN: value.GetString("arn"), State: value, Private: imported.Private, Tags: imported.Tags,
	}
	return f, imported.OwnerTags, err
}

func (s *Native) refresh(
	ctx context.Context, i *graph.Instance, value tfvalue.Object, private []byte,
) (tfvalue.Object, error) {
	out, err := s.Provider.ReadResource(ctx, &tfprotov6.ReadResourceRequest{
		TypeName: i.Address.Type, CurrentState: NativeValue(value), Private: private,
	})
	if err != nil {
		return nil, err
	}
	if value, err = NativeObject(out.NewState), NativeError(out.Diagnostics); value == nil && err == nil {
		return nil, problem.NoResource(i.Address.Type, "It was deleted while it was being read.")
	}
	return value, err
}
