package source

import (
	"cmp"
	"context"
	"maps"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file reads the resource that the user has named in an answer.

// findChosen accepts an import ID, and also the ID or the ARN that a console shows.
func findChosen(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	a, name := i.Answer, cmp.Or(i.Answer.ID, i.Answer.ImportID)
	id := cmp.Or(a.ImportID, a.ID)
	if len(a.Identity) > 0 {
		identity := maps.Clone(a.Identity)
		delete(identity, "region") // the instance has it
		id, name = discovery.IdentityID(identity), cmp.Or(name, "that identity")
	}
	_, region := i.Searched()
	f, failure := Of(i).readImportID(ctx, i, strings.TrimSuffix(id, "@"+region))
	if f == nil && problem.In(failure) == nil && !discovery.HidesResource(failure) {
		f, _ = Of(i).readReferenced(ctx, i, strings.TrimSuffix(name, "@"+region)) // the first failure says more
	}
	switch {
	case f != nil:
		f = &graph.Found{Resource: f.Resource, ParentTags: f.ParentTags}
		f.Match = match.Match{Method: match.ByImport, Evidence: "You named this resource in an answer to import -write.", IsAnswer: true}
		return f, nil
	case failure != nil:
		return nil, failure
	}
	return nil, problem.NoResource(i.Address.Type, "No "+i.Address.Type+" in "+cmp.Or(region, "the account")+" has the ID "+name+".")
}

func (s *AWS) readImportID(ctx context.Context, i *graph.Instance, id string) (*graph.Found, error) {
	q := s.query(ctx, i, i.Known)
	switch {
	case q.Type == DefaultRouteTable && strings.HasPrefix(id, "vpc-"):
		return foundOf(s.Import(ctx, q.Type, id, q.Region))
	case awstypes.Of(q.Type).RejectsImport, strings.HasPrefix(q.Type, "aws_default_"): // an import fails, or accepts any resource of the kind
		return nil, nil
	}
	return foundOf(s.ReadFirst(ctx, q, id))
}

func (s *Native) readImportID(ctx context.Context, i *graph.Instance, id string) (*graph.Found, error) {
	return s.read(ctx, i, strings.TrimPrefix(id, "id="))
}

func (withoutProvider) readImportID(context.Context, *graph.Instance, string) (*graph.Found, error) {
	return nil, discovery.ErrUnsupported
}
