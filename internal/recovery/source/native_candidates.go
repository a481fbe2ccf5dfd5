package source

import (
	"cmp"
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
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file lists and reads the resources that an instance may be, with the native provider.

// read returns the resource with an ID, or nil.
func (s *Native) read(ctx context.Context, i *graph.Instance, id string) (*graph.Found, error) {
	resource, err := memo.Get(&s.reads, readKey(i.Address.Type, i.Known.GetString("region"), id), func() (*discovery.Resource, error) {
		f, tags, err := s.importResource(ctx, i, "id="+id)
		if errors.Is(err, engine.ErrNotFound) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		f.Tags = tags
		return f, nil
	})
	if other, ok := errors.AsType[engine.OtherEstateError](err); ok {
		return nil, rejectedByNative(id, other.Estate)
	} else if errors.Is(err, engine.ErrOtherOwner) {
		return nil, problem.ManagedOtherwise(problem.Sentence(err))
	}
	return foundOf(resource, err)
}

// Imported implements Source.
func (s *Native) Imported(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	f, err := s.read(ctx, i, i.Request.Prior.ID())
	if f == nil && err == nil {
		return nil, problem.NoResource(i.Address.Type, "It was deleted while it was being read.")
	}
	return f, err
}

func (s *Native) list(ctx context.Context, i *graph.Instance) (*match.Listing, error) {
	if i.Known[configuration.AddressArgument] == nil {
		return nil, discovery.ErrUnsupported
	}
	listed, err := s.candidates(ctx, i, i.Known)
	if err != nil || len(listed) == 0 {
		return &match.Listing{IsComplete: true}, err
	}
	return listingFor(&s.listings, [2]any{&listed[0], len(listed)}, func() *match.Listing {
		out := &match.Listing{IsComplete: true}
		for _, c := range listed {
			out.All = append(out.All, &match.Listed{Name: c.ID, IsDefault: c.IsDefault, ImportID: nativeImportID(i, c.ID), Values: NativeObject(c.State)})
		}
		return out
	}), nil
}

// listSimilar lists an untaggable type as for hashicorp/aws, whose import IDs the native types accept.
func (s *Native) listSimilar(ctx context.Context, i *graph.Instance) (*match.Listing, error) {
	q := discovery.Query{Type: i.Address.Type, Region: i.Known.GetString("region"), Config: i.Known}
	if i.Known[configuration.AddressArgument] == nil || tfvalue.IsUnknown(i.Known["region"]) {
		return similarListing(ctx, s.resolver(), &s.listings, q)
	}
	listed, err := s.candidates(ctx, i, tfvalue.Object{"vpc_id": i.Known["vpc_id"]})
	if err != nil || len(listed) == 0 {
		return &match.Listing{IsComplete: true}, err
	}
	all := discovery.WithObstacles(q.Type, i.Known, s.inParent(i, listed))
	return listingFor(&s.listings, all, func() *match.Listing {
		out := listingOf(s.resolver(), q, all)
		for _, l := range out.All {
			l.ImportID = nativeImportID(i, l.Name)
		}
		return out
	}), nil
}

// inParent narrows a listing, which is not empty, to the security group or the subnet that contains an instance, if that is known.
func (s *Native) inParent(i *graph.Instance, listed []engine.Candidate) *discovery.Candidates {
	parentOf := func(value tfvalue.Object) string {
		return cmp.Or(value.GetString("security_group_id"), value.GetString("subnet_id"))
	}
	byParent := memo.Value(&s.reads, fmt.Sprintf("parents %p", &listed[0]), func() map[string]*discovery.Candidates {
		out := map[string]*discovery.Candidates{}
		for _, one := range listed {
			c := &discovery.Candidate{Name: one.ID, IsDefault: one.IsDefault, Listed: NativeObject(one.State)}
			for _, parent := range slices.Compact([]string{"", parentOf(c.Listed)}) {
				out[parent] = cmp.Or(out[parent], &discovery.Candidates{Complete: true})
				out[parent].All = append(out[parent].All, c)
			}
		}
		return out
	})
	return cmp.Or(byParent[parentOf(i.Known)], &discovery.Candidates{Complete: true})
}

func (s *Native) readListed(ctx context.Context, i *graph.Instance, l *match.Listed) (*graph.Found, error) {
	f, err := s.read(ctx, i, l.Name)
	if problem.In(err).Has(problem.OtherOwner) {
		return nil, nil
	}
	return s.unlessTagged(f), err
}

// candidates lists the resources of an instance's type, narrowed by the VPC and the name among some arguments.
func (s *Native) candidates(ctx context.Context, i *graph.Instance, arguments tfvalue.Object) ([]engine.Candidate, error) {
	return bounded.Run(ctx, i.Address.Type, bounded.Pages(), func(ctx context.Context) ([]engine.Candidate, error) {
		return s.askForCandidates(ctx, i, maps.Clone(arguments))
	})
}

// askForCandidates may change the arguments, because a security group without a VPC is in the default one.
func (s *Native) askForCandidates(ctx context.Context, i *graph.Instance, arguments tfvalue.Object) ([]engine.Candidate, error) {
	region := i.Known.GetString("region")
	if i.Address.Type == "estate_security_group" && tfvalue.IsNull(arguments["vpc_id"]) {
		vpcs, err := s.Provider.Candidates(ctx, "estate_vpc", engine.CandidatesRequest{Region: region})
		at := slices.IndexFunc(vpcs, func(c engine.Candidate) bool { return c.IsDefault })
		if err != nil || at < 0 {
			return nil, err
		}
		arguments["vpc_id"] = tfvalue.EncodeString(vpcs[at].ID)
	}
	return s.Provider.Candidates(ctx, i.Address.Type, engine.CandidatesRequest{Region: region, Argument: arguments.GetString})
}

func (s *Native) readReferenced(ctx context.Context, i *graph.Instance, value string) (*graph.Found, error) {
	typeName := awstypes.Name(i.Address.Type)
	if match.IsARN(value) {
		value, _ = imports.Of(typeName, value) // "" for the ARN of another type
	}
	if value == "" || imports.OfEC2(typeName) && !imports.CanBe(typeName, value) {
		return nil, nil
	}
	f, err := s.read(ctx, i, value)
	return s.unlessTagged(f), err
}

// unlessTagged drops a resource of the estate. If its tags named the instance, Find would have found it.
func (s *Native) unlessTagged(f *graph.Found) *graph.Found {
	if f != nil && f.HasEstateTag() && !s.fetcher.Policy.IgnoresTags {
		return nil
	}
	return f
}

func (s *Native) allTags(ctx context.Context, i *graph.Instance, all []*discovery.Resource) ([]map[string]string, error) {
	if i.Known[graph.AllTags] == nil {
		return make([]map[string]string, len(all)), nil
	}
	return s.resolver().AllTags(ctx, awstypes.Name(i.Address.Type), i.Known.GetString("region"), all)
}

func (s *Native) isManagedByAWS(ctx context.Context, i *graph.Instance, f *graph.Found) (bool, error) {
	q := discovery.Query{Type: awstypes.Name(i.Address.Type), Region: i.Known.GetString("region")}
	return s.resolver().IsManagedByAWS(ctx, q, f.Resource)
}

// Target implements Source.
func (*Native) Target(i *graph.Instance, f *graph.Found) Target {
	return Target{ImportID: nativeImportID(i, f.State.ID())}
}

// nativeImportID returns what an import block names the resource with an ID by.
func nativeImportID(i *graph.Instance, id string) string {
	if _, err := markers.Parse(id); err == nil || strings.HasPrefix(id, "id=") { // an import would take it for an address
		id = "id=" + id
	}
	if region := i.Known.GetString("region"); region != "" {
		id += "@" + region
	}
	return id
}
