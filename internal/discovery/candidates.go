package discovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// Candidate is a live resource that an instance may be, whatever its tags.
type Candidate struct {
	// Name is its ID, name or ARN, and is unique within its type and region.
	Name string
	// Listed has the attributes that the listing gives, in the resource's schema. One that is null is known to be unset,
	// and one that is missing is not known. It may be nil.
	Listed tfvalue.Object
	// IsDefault is set if AWS made the resource by itself, like the main route table of a VPC.
	IsDefault bool
	// Obstacle is a sentence that says why AWS would refuse to create the instance beside this resource. Only WithObstacles sets it.
	Obstacle string

	// importID is "" if Name is an ARN from which the ID has to be derived.
	importID string
	// attributes are those of the Item, including any that the schema lacks.
	attributes map[string]string
}

// Candidates is the result of a listing. Callers share it and must not modify it.
type Candidates struct {
	All []*Candidate
	// Complete is set if the listing cannot have missed a resource that has the parent and the name of the query.
	Complete bool
	// Denied counts the resources that exist and are not in All, because the caller may not read them.
	Denied int

	// deleted are the resources that are scheduled for deletion. They are not in All.
	deleted []Item
}

// Candidates lists the resources that an instance may be. It narrows the listing only by the known arguments that give
// the parent or the name, because any other may have drifted. Queries that lead to the same listing get the same result.
// The error is ErrUnsupported if the type has no listing, and ErrUnknownArgument if each needs a value that is not known.
func (r *Resolver) Candidates(ctx context.Context, q Query) (*Candidates, error) {
	if tfvalue.IsUnknown(q.Config["region"]) {
		return nil, fmt.Errorf("%w: region", ErrUnknownArgument)
	}
	if _, err := r.Provider.Schemas.Load(); err != nil {
		return nil, err
	}
	if _, err := q.possibleNames(); err != nil {
		return nil, err
	}
	all, err := firstListing(ctx, q,
		r.fromService, r.fromCompleteList, r.fromTable, r.fromArguments, r.fromUniqueKey, r.fromSearch, r.fromListResource, r.fromTaggingAPI)
	if err != nil {
		return nil, err
	}
	return r.withPossibleNames(q, r.withPrefix(q, all))
}

// listFunc is one way to list candidates. Its error is ErrUnsupported or ErrUnknownArgument if it does not apply to a query.
type listFunc func(context.Context, Query) (*Candidates, error)

// firstListing returns the result of the first way that applies.
func firstListing(ctx context.Context, q Query, ways ...listFunc) (*Candidates, error) {
	reason := fmt.Errorf("%w: %s", ErrUnsupported, q.Type)
	for _, list := range ways {
		switch all, err := list(ctx, q); {
		case errors.Is(err, ErrUnknownArgument):
			reason = err
		case err == nil:
			return all, nil
		case !errors.Is(err, ErrUnsupported):
			return nil, err
		}
	}
	return nil, reason
}

// remember returns what load returned for a query's type and region and a key.
func remember[T any](ctx context.Context, r *Resolver, q Query, key string, load func() (T, error)) (T, error) {
	return memo.GetContext(ctx, &r.matching, q.Type+"\x00"+q.Region+"\x00"+key, load)
}

// nameArguments are the arguments for which hashicorp/aws generates a value from NAME_prefix.
var nameArguments = []string{"name", "bucket", "key_name", "identifier", "cluster_identifier", "node_group_name"}

// withPrefix leaves out the candidates whose names are known not to begin with the configured prefix.
func (r *Resolver) withPrefix(q Query, all *Candidates) *Candidates {
	for _, argument := range nameArguments {
		prefix := strings.ToLower(q.Config.GetString(argument + "_prefix"))
		if prefix == "" || !tfvalue.IsNull(q.Config[argument]) && q.Config.GetString(argument) != "" {
			continue
		}
		key := fmt.Sprintf("%p %s", all, argument)
		names := memo.Value(&r.matching, key, func() (names []string) {
			for _, c := range all.All {
				names = append(names, strings.ToLower(c.Listed.GetString(argument)))
			}
			return names
		})
		return memo.Value(&r.matching, key+" "+prefix, func() *Candidates {
			out := &Candidates{Complete: all.Complete, Denied: all.Denied}
			for i, name := range names {
				if name == "" || strings.HasPrefix(name, prefix) {
					out.All = append(out.All, all.All[i])
				}
			}
			return out
		})
	}
	return all
}

// fromService lists a type through its service's own API.
func (r *Resolver) fromService(ctx context.Context, q Query) (*Candidates, error) {
	how, ok := listers[awstypes.Name(q.Type)]
	if !ok && r.ListsFurtherTypes {
		how, ok = furtherListers[awstypes.Name(q.Type)]
	}
	if !ok || how.place != "" {
		return nil, ErrUnsupported
	}
	scope, err := how.scopeOf(q.Config)
	if err != nil {
		return nil, err
	}
	if r.Describe(q.Type).S3Object {
		possible, _ := q.possibleNames() // Candidates has reported a failure
		scope["key_prefix"] = possible.Prefix
	}
	return remember(ctx, r, q, fmt.Sprintf("service %q", scope), func() (*Candidates, error) {
		items, err := r.itemsIn(ctx, q, scope)
		if err != nil {
			return nil, err
		}
		return r.candidatesOf(q, items, omitsNothing(items)), nil
	})
}

// itemsIn runs a type's lister, once for Candidates and Similar.
func (r *Resolver) itemsIn(ctx context.Context, q Query, scope map[string]string) ([]Item, error) {
	return remember(ctx, r, q, fmt.Sprintf("items %q", scope), func() ([]Item, error) { return r.Source.ListAll(ctx, q.Type, q.Region, scope) })
}

func omitsNothing(items []Item) bool {
	return !slices.ContainsFunc(items, func(item Item) bool { return item.Omitted })
}

// fromSearch runs a type's search with only the arguments that it needs.
func (r *Resolver) fromSearch(ctx context.Context, q Query) (*Candidates, error) {
	how, ok := searches[r.Describe(q.Type).Search]
	if !ok {
		return nil, ErrUnsupported
	}
	needs, given := strings.Fields(how.needs), map[string]string{}
	for _, name := range needs {
		value, known := q.Config.IDPart(name)
		_, prefixKnown := q.Config.IDPart(name + "_prefix")
		switch {
		case slices.Contains(needs, name+"_prefix") && (!known || !prefixKnown):
			value = AnyName
		case !known && !strings.HasSuffix(name, "_prefix"):
			return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, name)
		}
		given[name] = value
	}
	return remember(ctx, r, q, fmt.Sprintf("search %q", given), func() (*Candidates, error) {
		ids, err := r.Source.Search(ctx, q.Type, q.Region, func(name string) (string, bool) { return given[name], true })
		if err != nil {
			return nil, err
		}
		items := make([]Item, len(ids))
		for i, id := range ids {
			items[i].ImportID = id
		}
		return r.candidatesOf(q, items, true), nil
	})
}

// fromTaggingAPI lists the resources that have or had any tag. For a type whose ARNs are not known, only the configured
// tags can narrow that.
func (r *Resolver) fromTaggingAPI(ctx context.Context, q Query) (*Candidates, error) {
	row := r.Describe(q.Type)
	if !r.Provider.Schemas.Taggable(q.Type) || row.NoARN || row.S3Object {
		return nil, ErrUnsupported
	}
	var tags map[string]string
	if taggingFilter(q.Type) == "" {
		tags = TagsOf(q.Planned)
		maps.Copy(tags, TagsOf(q.Config))
		if len(tags) == 0 && slices.Contains(q.Config.UnknownAttributes(), "tags") {
			return nil, fmt.Errorf("%w: tags", ErrUnknownArgument)
		} else if len(tags) == 0 {
			return nil, ErrUnsupported
		}
	}
	return remember(ctx, r, q, fmt.Sprintf("tags %q", tags), func() (*Candidates, error) {
		all, err := r.Source.ListTagged(ctx, q.Type, q.Region, tags)
		if err != nil {
			return nil, err
		}
		var items []Item
		aliases := tagrules.SecondARNs(all)
		for _, name := range slices.Sorted(maps.Keys(all)) {
			if _, isAlias := aliases[name]; !isAlias && canHaveARN(q.Type, name) {
				items = append(items, Item{ARN: name, Tags: all[name]})
			}
		}
		return r.candidatesOf(q, items, false), nil
	})
}

// TagsOf returns the known tags of a resource value or a configuration, from its maps and its tag blocks. It is never nil.
func TagsOf(o tfvalue.Object) map[string]string {
	out := map[string]string{}
	for _, attribute := range []string{"tags_all", "tags"} {
		for key, value := range tfvalue.AsObject(o[attribute]) {
			if !tfvalue.IsUnknown(value) && !tfvalue.IsNull(value) {
				out[key] = tfvalue.AsString(value)
			}
		}
	}
	for _, raw := range tfvalue.AsList(o["tag"]) {
		if block := tfvalue.AsObject(raw); block.GetString("key") != "" && !tfvalue.IsUnknown(block["value"]) {
			out[block.GetString("key")] = block.GetString("value")
		}
	}
	return out
}
