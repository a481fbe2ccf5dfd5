package engine

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Entries selects the resources of a type for an inventory.
type Entries struct {
	// Estates restricts the listing. If it is empty, all resources are listed, tagged or not.
	Estates []string
	// Parents are the IDs of the parents whose untaggable resources are listed.
	Parents []string
	// Tags returns the tags of the region's resources by ARN, at least for those estates, from an API that covers many
	// services. It is called for types whose own listing omits tags.
	Tags func() (map[string]map[string]string, error)
}

// Entry is one resource of an inventory.
type Entry struct {
	// Type is the full name of the resource type. ID is both the id attribute and the import ID.
	Type, ID string
	// ARN is "" if the type has none.
	ARN string
	// Region is "" for global types. Account is "" with skip_requesting_account_id.
	Region, Account string
	// Created is the creation time, or zero if AWS does not return it.
	Created time.Time
	// State is the status in AWS, and Reason is AWS's explanation of it.
	State  State
	Reason string
	// Foreign is set for a resource that another account shares with this one, and CreatedByAWS for one that AWS
	// created.
	Foreign, CreatedByAWS bool
	// Tags has all tags, and is nil for untaggable types. Marker has the parsed ownership tags.
	Tags   map[string]string
	Marker markers.Observed
	// Parent and ParentType identify the parent of an untaggable resource. They are "" for taggable types.
	Parent, ParentType string
}

// Entries implements Type.
func (k *kind) Entries(ctx context.Context, s *awsclient.Session, q Entries) ([]Entry, error) {
	if k.Tagged() {
		return k.taggedEntries(ctx, s, q)
	}
	return k.untaggedEntries(ctx, s, q.Parents)
}

func (k *kind) taggedEntries(ctx context.Context, s *awsclient.Session, q Entries) ([]Entry, error) {
	filter := markers.Filter{Estates: q.Estates}
	var out []Entry
	for listed, err := range k.List(ctx, s, filter) {
		l := &listed
		if err == nil && l.Tags == nil {
			l, err = k.withTags(ctx, s, l, q.Tags)
		}
		switch {
		case isNotFound(err):
		case err != nil:
			return out, err
		case filter.Matches(l.Tags, k.foldsCase()):
			out = append(out, k.entry(s, l))
		}
	}
	return out, nil
}

// bulkLag is a safe bound on how far the bulk tagging API lags behind. The lag is minutes, but is not documented.
const bulkLag = time.Hour

// withTags adds the tags that the service's listing omits, from the bulk API. It reads the resource itself if that API
// fails, or may not know the resource yet.
func (k *kind) withTags(ctx context.Context, s *awsclient.Session, l *live, all func() (map[string]map[string]string, error)) (*live, error) {
	bulk, err := all()
	tags, known := bulk[strings.TrimSuffix(text(attrsOf(l.Model)["arn"]), ":*")]
	if young := time.Since(l.Created) < bulkLag; err != nil || !known && young {
		return k.completed(ctx, s, l)
	}
	with := *l
	with.Tags = map[string]string{} // not nil, which would mean unread
	maps.Copy(with.Tags, tags)
	return &with, nil
}

func (k *kind) untaggedEntries(ctx context.Context, s *awsclient.Session, parents []string) (out []Entry, _ error) {
	children, err := k.childrenOf(ctx, s, parents)
	for _, l := range children {
		e := k.entry(s, l)
		e.Parent, e.ParentType = k.canonicalKey(s, l.Key)[0], ourPrefix+k.ParentType()
		out = append(out, e)
	}
	return out, err
}

// childrenOf lists the untaggable resources of the parents with these IDs. With an error it returns a partial result.
func (k *kind) childrenOf(ctx context.Context, s *awsclient.Session, parents []string) (out []*live, _ error) {
	var listings []iter.Seq2[live, error]
	if k.List != nil && len(parents) > 0 {
		listings = append(listings, k.List(ctx, s, markers.Filter{}))
	}
	isParent := map[string]bool{}
	for _, parent := range parents {
		isParent[parent] = true
		if k.ListByParent != nil {
			listings = append(listings, k.ListByParent(ctx, s, append(Key{parent}, make(Key, len(k.Identity)-1)...)))
		}
	}
	for _, listing := range listings {
		for l, err := range listing {
			if isNotFound(err) {
				break // the parent and its children were deleted since it was listed
			}
			if err != nil {
				return out, err
			}
			if isParent[k.canonicalKey(s, l.Key)[0]] && !l.IsUnset {
				out = append(out, &l)
			}
		}
	}
	return out, nil
}

// entry converts a listed resource for an inventory.
func (k *kind) entry(s *awsclient.Session, l *live) Entry {
	e := Entry{
		Type: k.fullName(), ID: k.idOf(l.Key), ARN: text(attrsOf(l.Model)["arn"]), Region: k.regionOf(s),
		Account: cmp.Or(l.Owner, s.Account),
		Created: l.Created, State: l.State, Reason: l.Reason, Foreign: foreign(l, s), CreatedByAWS: l.CreatedByAWS, Tags: l.Tags,
	}
	if k.Tagged() {
		e.Marker = markers.Observe(l.Tags, k.foldsCase())
	}
	return e
}
