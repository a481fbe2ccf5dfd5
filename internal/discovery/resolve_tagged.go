package discovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// HasAddress reports whether ownership tags name the estate and an address.
func (r *Resolver) HasAddress(tags map[string]string, a markers.Address) bool {
	question := markers.Query{Estates: r.Estates, Address: a, Type: a.Type, FoldCase: foldsCase(a.Type)}
	return !a.IsZero() && markers.Classify(tags, question).Kind == markers.Ours
}

// foldsCase reports whether a type's service ignores the case of tag keys.
func foldsCase(typeName string) bool { return strings.HasPrefix(awstypes.Name(typeName), "aws_iam_") }

// listedWithAddress returns the sorted names of the listed resources that are tagged with the query's address.
func (r *Resolver) listedWithAddress(q Query, listing Listing) []string {
	return slices.DeleteFunc(listing.withAddress(q.Address), func(name string) bool {
		return !r.HasAddress(listing.Tags[name], q.Address) || q.supersedes(listing.Tags[name])
	})
}

// LookUpTagged finds the live resources that an instance of a taggable type may be. Listings only suggest resources:
// the tags that count are read from the resource itself.
func (r *Resolver) LookUpTagged(ctx context.Context, q Query) Lookup {
	return r.followMoves(ctx, q, r.lookUpAddress)
}

func (r *Resolver) lookUpAddress(ctx context.Context, q Query) Lookup {
	var l Lookup
	if tfvalue.IsUnknown(q.Config["region"]) {
		return Lookup{Doubt: ErrUnknownArgument}
	}
	searchFirst := q.SearchFirst && SlowListing(q.Type) && !r.listingIsCheaper(ctx, q)
	var searchErr error
	if searchFirst {
		if searchErr = r.Search(ctx, q, &l); searchErr == nil {
			return l
		}
	}
	listing, listErr := r.Source.List(ctx, q.Type, q.Region)
	l.Listed, l.listing, l.Extended = listing.Tags, listing, false
	for _, name := range r.listedWithAddress(q, listing) {
		f, err := r.ReadListed(ctx, q, name)
		if l.Unreadable == nil || errors.Is(l.Unreadable, ErrMayBeDeleted) {
			l.Unreadable = cmp.Or(err, l.Unreadable)
		}
		r.collect(q, &l, f)
	}
	named, _ := r.NamedID(q)
	complete := listErr == nil && listing.Complete
	if len(l.Matches) > 0 && !q.AlwaysSearch || complete && named == "" && (len(l.Matches) > 0 || !q.findsUntagged()) {
		return l
	}
	if !searchFirst {
		searchErr = r.Search(ctx, q, &l)
	}
	if searchErr == nil && errors.Is(l.Unreadable, ErrImportID) && errors.Is(l.Unreadable, ErrMayBeDeleted) {
		l.Unreadable = nil // the service does not have it either
	}
	switch {
	// hashicorp/aws takes a proxy's response for an empty result, and a search misses a resource whose arguments have changed.
	case errors.Is(listErr, awsclient.ErrNotFromAWS), listErr != nil && searchErr == nil && named == "" && len(l.Matches) == 0:
		l.Doubt = ListingError{listErr}
	case complete, searchErr == nil:
	case errors.Is(searchErr, ErrUnsupported) && listErr == nil:
		l.Doubt = ErrNotListed
	case listErr != nil && !errors.Is(searchErr, ErrUnknownArgument):
		l.Doubt = ListingError{listErr}
	default:
		l.Doubt = searchErr
	}
	return l
}

// manyCandidates is the number of roles from which reading each takes more calls than listing a typical account.
const manyCandidates = 20

// listingIsCheaper reports whether a role's name is generated from a prefix that many others have.
func (r *Resolver) listingIsCheaper(ctx context.Context, q Query) bool {
	if named, _ := r.NamedID(q); named != "" || r.Describe(q.Type).Listing != awstypes.ListPrincipals {
		return false
	}
	ids, _ := r.Source.Search(ctx, q.Type, q.Region, q.Config.IDPart) // Search reports a failure
	return len(ids) >= manyCandidates
}

// collect adds a resource to the result if it is tagged with the instance's address.
func (r *Resolver) collect(q Query, l *Lookup, f *Resource) {
	if f == nil || !r.HasAddress(f.Tags, q.Address) || q.supersedes(f.Tags) || q.manages(f) {
		return
	}
	if !slices.ContainsFunc(l.Matches, f.IsSame) {
		l.Matches = append(l.Matches, f)
	}
}

// Search asks the service itself for a taggable resource, and adds the results to l. Without an error, they are
// complete.
func (r *Resolver) Search(ctx context.Context, q Query, l *Lookup) error {
	named, known := r.NamedID(q)
	if !known {
		return ErrUnknownArgument
	}
	read := r.ReadFirst
	if named == "" {
		read = r.readCandidate
	}
	candidates, err := r.searchIDs(ctx, q, named)
	for _, ids := range candidates {
		f, readErr := read(ctx, q, ids...)
		if f == nil && readErr == nil && named == "" && !imports.Known(q.Type) && r.Describe(q.Type).Search == "" {
			readErr = fmt.Errorf("a data source finds a resource with its arguments, but %w", ErrImportID)
		}
		if err = cmp.Or(err, readErr); f == nil {
			continue
		}
		r.collect(q, l, f)
		switch {
		case named != "":
			l.Occupant = f
		case len(f.Tags) == 0:
			l.Untagged = append(l.Untagged, f)
		case !r.HasAddress(f.Tags, q.Address): // it may be an orphan that is not listed
			l.extend(cmp.Or(f.ARN, f.ImportID), f.Tags)
		}
	}
	if err == nil && l.Occupant == nil && named != "" {
		err = r.confirmAbsent(ctx, q, named)
	}
	if err == nil && l.Occupant == nil {
		l.FreeName = named
	}
	return err
}

// extend adds a resource to Listed without modifying the shared listing.
func (l *Lookup) extend(name string, tags map[string]string) {
	if l.Listed[name] != nil {
		return
	}
	if !l.Extended {
		shared := l.Listed
		l.Listed, l.Extended = tagsByName{}, true
		maps.Copy(l.Listed, shared)
	}
	l.Listed[name] = tags
}

// readCandidate is ReadFirst for a search whose results many instances share, such as all names with one prefix. A
// resource that is tagged for another instance is read only once, and after that is returned without its state.
func (r *Resolver) readCandidate(ctx context.Context, q Query, ids ...string) (*Resource, error) {
	key := [3]string{q.Type, q.Region, strings.Join(ids, " ")}
	stored, _ := r.searched.Load(key)
	if f, ok := stored.(*Resource); ok && !r.HasAddress(f.Tags, q.Address) {
		return f, nil
	}
	f, err := r.ReadFirst(ctx, q, ids...)
	if f != nil && f.Tags[markers.AddressKeys[0]] != "" {
		r.searched.Store(key, &Resource{ImportID: f.ImportID, ARN: f.ARN, Tags: f.Tags})
	}
	return f, err
}

// searchIDs returns, for each resource that the configuration may describe, the import IDs to try.
func (r *Resolver) searchIDs(ctx context.Context, q Query, named string) ([][]string, error) {
	if named != "" && (named == q.FreeName || r.Source.IsNameFree(ctx, q.Type, q.Region, named)) {
		return nil, nil
	}
	if named == "" || r.Describe(q.Type).SearchFirst {
		ids, err := r.Source.Search(ctx, q.Type, q.Region, q.Config.IDPart)
		if !errors.Is(err, ErrUnsupported) {
			return slices.Collect(slices.Chunk(ids, 1)), err
		}
	}
	if named == "" {
		return r.searchDataSources(ctx, q, q.Type, q.Type+"s")
	}
	// A data source reports absence at once, where some imports wait.
	if !r.Describe(q.Type).ImportFirst && !imports.OfEC2(q.Type) {
		if candidates, err := r.searchDataSources(ctx, q, q.Type); err == nil && len(candidates) == 0 {
			return nil, nil
		}
	}
	return [][]string{{named}}, nil
}

// searchDataSources queries the first data source that takes the resource's arguments.
func (r *Resolver) searchDataSources(ctx context.Context, q Query, sources ...string) ([][]string, error) {
	all, err := r.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	arguments := maps.Clone(q.Config)
	if prefix := tfvalue.AsString(arguments["name_prefix"]); prefix != "" {
		arguments["name_regex"] = tfvalue.EncodeString("^" + regexp.QuoteMeta(prefix))
	}
	for _, source := range sources {
		query, err := dataSourceQuery(all.DataSourceSchemas[source].GetBlock(), arguments)
		if errors.Is(err, ErrUnsupported) {
			continue
		} else if err != nil {
			return nil, err
		}
		result, err := r.readDataSource(ctx, q, source, query)
		if result == nil {
			return nil, err
		}
		if source == q.Type {
			return [][]string{
				append(importIDs(q.Type, tfvalue.AsString(result["arn"]), q.Config), tfvalue.AsString(result["id"])),
			}, nil
		}
		if result["ids"] == nil && result["arns"] == nil {
			continue
		}
		ids := tfvalue.AsStrings(result["ids"])
		if len(ids) == 0 {
			ids = tfvalue.AsStrings(result["arns"])
		}
		var candidates [][]string
		for _, id := range ids {
			candidates = append(candidates, importIDs(q.Type, id, q.Config))
		}
		return candidates, nil
	}
	return nil, ErrUnsupported
}

// dataSourceQuery configures a data source with the arguments that it shares with a resource.
func dataSourceQuery(source *tfplugin5.Schema_Block, arguments tfvalue.Object) (tfvalue.Object, error) {
	query, selects := upstream.EmptyConfig(source), false
	for _, a := range source.GetAttributes() {
		// A resource with name = "" gets a generated name, so finding none by "" would prove nothing.
		switch v := arguments[a.Name]; {
		case !tfvalue.IsNull(v) && !isEmptyString(v) && (a.Required || a.Optional) && a.Name != "tags" && a.Name != "tags_all":
			query[a.Name], selects = v, selects || a.Name != "region"
		case a.Required:
			return nil, ErrUnsupported
		}
	}
	switch {
	case !selects:
		return nil, ErrUnsupported
	case len(query.UnknownAttributes()) > 0:
		return nil, ErrUnknownArgument
	}
	return query, nil
}

func isEmptyString(raw []byte) bool {
	var s *string
	return msgpack.Unmarshal(raw, &s) == nil && s != nil && *s == ""
}
