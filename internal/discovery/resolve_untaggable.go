package discovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// Arguments returns the planned values without those that the provider will choose.
func (q Query) Arguments() tfvalue.Object { return q.Planned.WithoutComputed(q.Config) }

// LookUpUntaggable finds the live resources that an instance of an untaggable type may be. It needs Query.Planned.
func (r *Resolver) LookUpUntaggable(ctx context.Context, q Query) Lookup {
	row, err := r.Derive(ctx, q.Type)
	if err != nil {
		return Lookup{Doubt: err}
	}
	ids, searched, err := r.untaggableIDs(ctx, q, row)
	if err != nil {
		return Lookup{Searched: searched, Doubt: err}
	}
	l, unfiltered := Lookup{Searched: searched}, searched && row.Search == ""
	all, err := r.readUntaggable(ctx, q, row, ids, searched)
	if err != nil {
		return Lookup{Searched: searched, Doubt: err}
	}
	for _, f := range all {
		if f != nil && !q.manages(f) && (!unfiltered || r.hasSameNames(q, f)) {
			l.Matches = append(l.Matches, f)
		}
	}
	return l
}

// maxChildren limits the resources that are read for a block whose arguments do not tell them apart.
const maxChildren = 1000

// readUntaggable reads the results of untaggableIDs. A resource that does not exist is nil.
func (r *Resolver) readUntaggable(ctx context.Context, q Query, row awstypes.Type, ids []string, searched bool) ([]*Resource, error) {
	if len(ids) > maxChildren {
		return nil, fmt.Errorf("%w: the block may be any of %d resources, and at most %d are read", bounded.ErrIncomplete, len(ids), maxChildren)
	}
	limit := bounded.Limit{Count: maxChildren, Unit: "resources", Time: 15 * time.Minute}
	return bounded.Run(ctx, q.Type, limit, func(ctx context.Context) (_ []*Resource, err error) {
		all, count := make([]*Resource, len(ids)), bounded.Counter(ctx)
		for n := 0; n < len(ids) && err == nil; n++ {
			switch err = count(); {
			case err != nil:
			case row.StateID != "" && !searched:
				all[n], err = r.ReadSeeded(ctx, q, ids[n])
			case searched && r.SharesReads:
				all[n], err = r.readOnce(ctx, q, ids[n])
			default:
				all[n], err = r.ReadFirst(ctx, q, ids[n])
			}
		}
		return all, err
	})
}

// shared is remember for a Resolver that shares its reads. Any other calls load each time.
func shared[T any](ctx context.Context, r *Resolver, q Query, key string, load func() (T, error)) (T, error) {
	if !r.SharesReads {
		return load()
	}
	return remember(ctx, r, q, key, load)
}

// untaggableIDs returns the IDs to read. searched is set if they are candidates, and not the one ID that the arguments
// determine.
func (r *Resolver) untaggableIDs(ctx context.Context, q Query, row awstypes.Type) (ids []string, searched bool, err error) {
	arguments := q.Arguments()
	isUnknown := func(name string) bool { _, known := arguments.IDPart(name); return !known }
	values := r.values(row, q.Region, arguments)
	switch stateID, importID := awstypes.Fill(row.StateID, values), awstypes.Fill(row.ImportID, values); {
	case isUnknown("region"), slices.ContainsFunc(row.LookupArguments(), isUnknown),
		stateID != "" && len(arguments.UnknownAttributes()) > 0 && (!r.SharesReads || !row.IsSetting()):
		return nil, false, ErrUnknownArgument
	case stateID != "", importID != "":
		return []string{cmp.Or(stateID, importID)}, false, nil
	case row.DataSource != nil:
		ids, err = r.dataSourceIDs(ctx, q, row.DataSource)
		return ids, row.DataSource.IsSearch(), err
	case row.ByIdentity, row.ByList:
		ids, err = r.derivedIDs(ctx, q, row)
		return ids, row.ByList, err
	}
	if ids, err = r.Source.Search(ctx, q.Type, q.Region, arguments.IDPart); errors.Is(err, ErrUnsupported) {
		err = ErrNoIdentity
		if row.Idempotent() && row.Key != "" && fillID(row.Key, arguments) == "" {
			err = errors.New("its name is generated, and its parent cannot be asked for it")
		}
	}
	return ids, true, err
}

// values returns what fills the formats of an untaggable type: its arguments, the row's defaults for them, and the
// provider's partition, account and region.
func (r *Resolver) values(row awstypes.Type, region string, arguments tfvalue.Object) awstypes.Values {
	scope := func(name string) (string, bool) { //nolint:unparam // It is an awstypes.Values.
		if name != "partition" && name != "account" && name != "region" {
			return "", true
		}
		home, _ := r.Source.Home(region) // without it the ID is incomplete
		return map[string]string{"partition": home.Partition, "account": home.AccountID, "region": home.Region}[name], true
	}
	return func(name string) (string, bool) {
		if value, known := arguments.IDPart(name); value != "" || !known {
			return value, known
		}
		if format, ok := row.Defaults[name]; ok {
			return awstypes.Fill(format, scope), true
		}
		return scope(name)
	}
}

// hasSameNames reports whether a candidate has the required name and IDs of the configuration. If not, it is the
// resource of another block, and not this one with drift.
func (r *Resolver) hasSameNames(q Query, f *Resource) bool {
	for name, required := range argumentsOf(r.Provider.Schemas.Block(q.Type)) {
		want, have := q.Config.GetString(name), f.State.GetString(name)
		differs := want != "" && have != "" && arn.IsARN(want) == arn.IsARN(have) && !strings.EqualFold(want, have)
		if required && differs && (name == "name" || strings.HasSuffix(name, "_id")) {
			return false
		}
	}
	return true
}

// ErrNoMatchingChild means that a parent has children with generated names, all of which differ from the configuration.
var ErrNoMatchingChild = errors.New("its name is generated, and none of those that exist matches the configuration")

// matchingChildren returns the children of a parent that match the configuration.
func (r *Resolver) matchingChildren(ctx context.Context, q Query, children []*Resource) ([]*Resource, error) {
	if len(q.Config.UnknownAttributes()) > 0 {
		return nil, ErrUnknownArgument
	}
	var matching []*Resource
	for _, f := range children {
		m, err := r.Compare(ctx, q, f)
		if err != nil {
			return nil, err
		}
		if m.Matches() {
			matching = append(matching, f)
		}
	}
	if len(matching) == 0 {
		return nil, ErrNoMatchingChild
	}
	return matching, nil
}
