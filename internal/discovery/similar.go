package discovery

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// Similar lists the resources of an instance's type in its parent, if that is known, and otherwise in its region, whatever their
// names. It reads no resource. Queries that lead to the same listing get the same result, unless WithObstacles marks a resource.
// The errors are those of Candidates. A Resolver without a provider can list the types that have a lister.
func (r *Resolver) Similar(ctx context.Context, q Query) (*Candidates, error) {
	if tfvalue.IsUnknown(q.Config["region"]) {
		return nil, fmt.Errorf("%w: region", ErrUnknownArgument)
	}
	ways := []listFunc{r.similarFromService}
	if r.Provider != nil {
		if _, err := r.Provider.Schemas.Load(); err != nil {
			return nil, err
		}
		ways = append(ways, r.fromCompleteList, r.fromTable, r.similarFromTaggingAPI)
	}
	all, err := firstListing(ctx, withoutNames(q), ways...)
	if err != nil {
		return nil, err
	}
	return WithObstacles(q.Type, q.Config, all), nil
}

// withoutNames returns a query without the arguments that narrow a listing by the resource's own name or tags.
func withoutNames(q Query) Query {
	q.Config, q.Planned, q.Name = maps.Clone(q.Config), nil, NamePattern{}
	maps.DeleteFunc(q.Config, func(argument string, _ msgpack.RawMessage) bool {
		return slices.Contains(nameArguments, strings.TrimSuffix(argument, "_prefix")) && !isParent(q.Type, argument) || argument == "family"
	})
	return q
}

// isParent reports whether an argument names the resource that contains those of a type, as the bucket of an object does.
func isParent(typeName, argument string) bool {
	how, _ := listerOf(typeName)
	return slices.Contains(strings.Fields(how.needs), argument) || awstypes.HasRole(typeName, argument, awstypes.RoleParent)
}

func (r *Resolver) similarFromService(ctx context.Context, q Query) (*Candidates, error) {
	how, ok := listerOf(q.Type)
	if !ok {
		return nil, ErrUnsupported
	}
	scope, err := how.scopeOf(q.Config)
	if err != nil {
		return nil, err
	}
	return remember(ctx, r, q, fmt.Sprintf("similar %q", scope), func() (*Candidates, error) {
		items, err := r.itemsIn(ctx, q, scope)
		if err != nil {
			return nil, err
		}
		items = slices.DeleteFunc(slices.Clone(items), func(item Item) bool { return item.OnlyByName || isMarkedByAWS(q.Type, item) })
		return r.candidatesOf(q, items, omitsNothing(items)), nil
	})
}

// isMarkedByAWS reports whether a listing shows that a resource is AWS's own. A default resource may still be the instance's.
func isMarkedByAWS(typeName string, item Item) bool {
	m, ok := marksOfAWS[awstypes.Name(typeName)]
	return ok && !item.IsDefault && m.pattern.MatchString(item.Attributes[m.attribute])
}

// similarFromTaggingAPI is fromTaggingAPI for the types that the API can select without the configured tags.
func (r *Resolver) similarFromTaggingAPI(ctx context.Context, q Query) (*Candidates, error) {
	if taggingFilter(q.Type) == "" {
		return nil, ErrUnsupported
	}
	return r.fromTaggingAPI(ctx, q)
}

// CommandID returns the ID with which an import block names a candidate in a region, or "" if only a read can tell.
func (r *Resolver) CommandID(typeName, region string, c *Candidate) string {
	id := (&Resource{ImportID: c.importID}).CommandID()
	switch {
	case typeName == "aws_default_route_table":
		id = c.Listed.GetString("vpc_id")
	case awstypes.Of(typeName).LacksImport():
		return ""
	case c.importID == "":
		id, _ = imports.Of(typeName, c.Name) // "" if the ARN does not give the ID
	}
	if id == "" {
		return ""
	}
	return r.RegionalID(typeName, id, region)
}
