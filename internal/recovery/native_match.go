package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file makes the native provider a searcher.

func (s *nativeSession) lookUp(ctx context.Context, i *instance) (*found, error) {
	if tfvalue.IsUnknown(i.trusted["region"]) {
		return nil, unknownArguments(i, []string{"region"})
	}
	if i.trusted[configuration.AddressArgument] == nil {
		f, err := s.findUntaggable(ctx, i)
		if f != nil {
			f.evidence = determinedBy(i)
		}
		return f, err
	}
	if argument := idArgument(i); i.trusted.GetString(argument) != "" {
		return s.findNamed(ctx, i, argument)
	}
	if f, err := s.findTagged(ctx, i); f != nil || err != nil {
		return f, err
	}
	return findUniqueOfType(ctx, i)
}

// findTagged returns neither a resource nor an error if no tags name the instance.
func (s *nativeSession) findTagged(ctx context.Context, i *instance) (*found, error) {
	if s.parent.run.Matching.IgnoreTags {
		return nil, nil
	}
	f, err := s.find(ctx, i)
	if p, ok := errors.AsType[*problem](err); ok && p.cause == NotFound {
		return nil, nil
	}
	return f, err
}

// findNamed reads the name before any tags, because a search by tags reads every resource of these types.
func (s *nativeSession) findNamed(ctx context.Context, i *instance, argument string) (*found, error) {
	f, err := s.read(ctx, i, i.trusted.GetString(argument))
	switch {
	case err != nil:
		return nil, err
	case f == nil:
		return nil, notFound(i, "No resource has its "+argument+".")
	case f.hasOwner() && !s.parent.run.Matching.IgnoreTags:
		if tagged, err := s.findTagged(ctx, i); tagged != nil || err != nil {
			return tagged, err
		}
		return nil, managedOtherwise(f.ID() + " is tagged with another address. If its block was renamed, add a moved block.")
	}
	f.method, f.evidence = ByArguments, hasUnique([]string{argument})
	return f, nil
}

// read returns the resource with an ID, or nil.
func (s *nativeSession) read(ctx context.Context, i *instance, id string) (*found, error) {
	resource, err := memo.Get(&s.reads, readKey(i.Address.Type, i.trusted.GetString("region"), id), func() (*discovery.Resource, error) {
		f, tags, err := s.importResource(ctx, i, "id="+id)
		if errors.Is(err, engine.ErrNotFound) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		f.Tags = tags
		return f, nil
	})
	if errors.Is(err, engine.ErrOtherOwner) {
		return nil, managedOtherwise(sentence(err))
	}
	return foundOf(resource, err)
}

func (s *nativeSession) declared(ctx context.Context, i *instance) (*found, error) {
	f, err := s.read(ctx, i, i.request.prior.ID())
	if f == nil && err == nil {
		return nil, notFound(i, "It was deleted while it was being read.")
	}
	return f, err
}

func (s *nativeSession) pool(ctx context.Context, i *instance) (*pool, error) {
	if i.trusted[configuration.AddressArgument] == nil {
		return nil, discovery.ErrUnsupported
	}
	listed, err := bounded.Run(ctx, i.Address.Type, bounded.Pages(), func(ctx context.Context) ([]engine.Candidate, error) {
		return s.candidates(ctx, i)
	})
	if err != nil || len(listed) == 0 {
		return &pool{isComplete: true}, err
	}
	return memo.Value(&s.pools, fmt.Sprintf("%p %d", listed, len(listed)), func() *pool {
		p := &pool{isComplete: true}
		for _, c := range listed {
			read := func(ctx context.Context, i *instance) (*found, error) {
				f, err := s.read(ctx, i, c.ID)
				if p, ok := errors.AsType[*problem](err); ok && p.cause == OtherOwner {
					return nil, nil
				}
				return s.unlessTagged(f), err
			}
			p.options = append(p.options, &option{name: c.ID, isDefault: c.IsDefault, listed: lazyScalars(nativeObject(c.State)), read: read})
		}
		return p
	}), nil
}

// candidates lists the resources of an instance's type. A security group without a VPC is in the default one.
func (s *nativeSession) candidates(ctx context.Context, i *instance) ([]engine.Candidate, error) {
	arguments, region := maps.Clone(i.trusted), i.trusted.GetString("region")
	if i.Address.Type == "estate_security_group" && tfvalue.IsNull(arguments["vpc_id"]) {
		vpcs, err := s.provider.Candidates(ctx, "estate_vpc", engine.CandidatesRequest{Region: region})
		at := slices.IndexFunc(vpcs, func(c engine.Candidate) bool { return c.IsDefault })
		if err != nil || at < 0 {
			return nil, err
		}
		arguments["vpc_id"] = tfvalue.EncodeString(vpcs[at].ID)
	}
	return s.provider.Candidates(ctx, i.Address.Type, engine.CandidatesRequest{Region: region, Argument: arguments.GetString})
}

func (s *nativeSession) readReferenced(ctx context.Context, i *instance, value string) (*found, error) {
	typeName := awstypes.Name(i.Address.Type)
	if isARN(value) {
		value, _ = imports.Of(typeName, value) // "" for the ARN of another type
	}
	if value == "" || imports.OfEC2(typeName) && !imports.CanBe(typeName, value) {
		return nil, nil
	}
	f, err := s.read(ctx, i, value)
	return s.unlessTagged(f), err
}

// unlessTagged drops a resource of the estate. If its tags named the instance, lookUp would have found it.
func (s *nativeSession) unlessTagged(f *found) *found {
	if f != nil && f.hasOwner() && !s.parent.run.Matching.IgnoreTags {
		return nil
	}
	return f
}

func (s *nativeSession) allTags(ctx context.Context, i *instance, all []*discovery.Resource) ([]map[string]string, error) {
	if i.trusted[allTags] == nil {
		return make([]map[string]string, len(all)), nil
	}
	return s.resolver().AllTags(ctx, awstypes.Name(i.Address.Type), i.trusted.GetString("region"), all)
}

func (s *nativeSession) isManagedByAWS(ctx context.Context, i *instance, f *found) (bool, error) {
	q := discovery.Query{Type: awstypes.Name(i.Address.Type), Region: i.trusted.GetString("region")}
	return s.resolver().IsManagedByAWS(ctx, q, f.Resource)
}

// resolver has no provider, and serves only the calls that go to AWS directly.
func (s *nativeSession) resolver() *discovery.Resolver {
	return memo.Value(&s.pools, "resolver", func() *discovery.Resolver {
		return &discovery.Resolver{Source: s.parent.run.aws.Source(s.connect, nil)}
	})
}

func (*nativeSession) target(i *instance, f *found) Target {
	id := f.State.ID()
	if _, err := markers.Parse(id); err == nil || strings.HasPrefix(id, "id=") { // an import would take it for an address
		id = "id=" + id
	}
	if region := i.trusted.GetString("region"); region != "" {
		id += "@" + region
	}
	return Target{ImportID: id}
}
