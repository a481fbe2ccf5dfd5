package discovery

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// lookUpListed looks for a resource without a provider. It trusts the listing, and cannot check that an untaggable
// resource exists.
func (r *Resolver) lookUpListed(ctx context.Context, q Query) Lookup {
	row := r.Describe(q.Type)
	if !row.Untaggable() {
		return r.followMoves(ctx, q, r.matchListed)
	}
	if len(row.ARNs) > 0 { // the type takes tags in later versions of the provider
		if l := r.followMoves(ctx, q, r.matchListed); len(l.Matches) > 0 || l.Unreadable != nil || errors.As(l.Doubt, &ListingError{}) {
			return l
		}
	}
	return deriveFromArguments(row, r.values(row, q.Region, q.Config))
}

func (r *Resolver) matchListed(ctx context.Context, q Query) Lookup {
	home, err := r.Source.Home(q.Region)
	if err != nil {
		return Lookup{Doubt: ListingError{err}}
	}
	listing, err := r.Source.List(ctx, q.Type, q.Region)
	l := Lookup{Listed: listing.Tags, listing: listing}
	if err != nil {
		l.Doubt = ListingError{err}
	} else if !listing.Complete {
		l.Doubt = ErrNotListed
	}
	for _, name := range r.listedWithAddress(q, listing) {
		id, err := ImportID(q.Type, name, home.AccountID, q.Config)
		if named, _ := r.NamedID(q); err == nil && tagrules.ByResourceID(name) && id != named {
			err = fmt.Errorf("AWS lists it as %s, and not yet by the identifier that an import needs; try again in a "+
				"few minutes, or use -state-out", name)
		}
		if err != nil {
			return Lookup{Listed: l.Listed, Unreadable: fmt.Errorf("%s is tagged with its address, but %w", name, err)}
		}
		if f := listedResource(q, name, id, l.Listed[name]); !q.manages(f) {
			l.Matches = append(l.Matches, f)
		}
	}
	return l
}

func listedResource(q Query, name, id string, tags map[string]string) *Resource {
	f := &Resource{ImportID: id, State: tfvalue.Object{"id": tfvalue.EncodeString(id)}, Tags: map[string]string{}}
	f.State["tags_all"] = tfvalue.Null // a listing has only taggable resources
	a, err := arn.Parse(name)
	if err == nil {
		f.ARN, f.State["arn"] = name, tfvalue.EncodeString(name)
	}
	for attribute, value := range imports.Parts(q.Type, name) {
		if tfvalue.IsNull(q.Config[attribute]) {
			f.State[attribute] = tfvalue.EncodeString(value)
		}
	}
	if alias := awstypes.Of(q.Type).IDAlias; alias != "" {
		f.State[alias] = f.State["id"]
	}
	for key, value := range tags {
		if markers.IsKey(key, a.Service == "iam") {
			f.Tags[strings.ToLower(key)] = value
		}
	}
	return f
}

func deriveFromArguments(row awstypes.Type, values awstypes.Values) Lookup {
	if row.ImportID == "" && row.Recreated != "" {
		return Lookup{Doubt: fmt.Errorf("%w. If it is created again, %s", ErrNoIdentity, row.Recreated)}
	}
	if row.ImportID == "" {
		return Lookup{Doubt: ErrNoIdentity}
	}
	id, missing := awstypes.Expand(row.ImportID, values)
	if missing == "" {
		state := tfvalue.Object{"id": tfvalue.EncodeString(id)}
		return Lookup{Matches: []*Resource{{ImportID: id, Derived: true, State: state}}}
	}
	reason := ErrNoIdentity
	if _, known := values(missing); !known {
		reason = ErrUnknownArgument
	}
	return Lookup{Doubt: fmt.Errorf("%w: its import ID is %s, and needs %s", reason, row.ImportID, strings.TrimSuffix(missing, "="))}
}
