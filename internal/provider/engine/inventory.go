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

// Entries says which objects of a type are listed.
type Entries struct {
	// Estates are those whose objects are asked for; none stands for every object, marked or not.
	Estates []string
	// Parents are the ids of what objects without tags belong to.
	Parents []string
	// Tags returns the tags of the region's objects by ARN, as an API knows them that serves many services at once; those of the estates
	// at least. It is asked for objects whose own listing leaves their tags out.
	Tags func() (map[string]map[string]string, error)
}

// Entry is one object of an inventory.
type Entry struct {
	// Type is the resource type's full name, ID the string that its import takes, and its id.
	Type, ID string
	// ARN is "" where the type has none.
	ARN string
	// Region is "" for global types. Account is "" where the provider was told not to ask for it.
	Region, Account string
	// Created is when the object came to be, zero where AWS does not tell.
	Created time.Time
	// State and Reason are AWS's.
	State  State
	Reason string
	// Foreign says that the object belongs to another account, which lets this one see it; MadeByAWS that AWS made it by itself.
	Foreign, MadeByAWS bool
	// Tags are all tags, nil for types without tags. Marker is what they say.
	Tags   map[string]string
	Marker markers.Observed
	// Parent is the id of the object that an untagged object belongs to, ParentType its type; "" for types with tags.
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
			l, err = k.told(ctx, s, l, q.Tags)
		}
		switch {
		case isGone(err):
		case err != nil:
			return out, err
		case filter.Matches(l.Tags, k.foldsCase()):
			out = append(out, k.entry(s, l))
		}
	}
	return out, nil
}

// bulkLag is how far the bulk API is taken to lag behind. It is minutes; nobody says how many.
const bulkLag = time.Hour

// told returns a listed object with its tags, which the service's listing leaves out. The bulk API tells those of all; an object
// that it may not know yet, and every one where it cannot be asked, is read by itself.
func (k *kind) told(ctx context.Context, s *awsclient.Session, l *live, all func() (map[string]map[string]string, error)) (*live, error) {
	bulk, err := all()
	tags, known := bulk[strings.TrimSuffix(text(objectOf(l.Model)["arn"]), ":*")]
	if young := time.Since(l.Created) < bulkLag; err != nil || !known && young {
		return k.completed(ctx, s, l)
	}
	with := *l
	with.Tags = map[string]string{} // known, even where it has none
	maps.Copy(with.Tags, tags)
	return &with, nil
}

func (k *kind) untaggedEntries(ctx context.Context, s *awsclient.Session, parents []string) (out []Entry, _ error) {
	children, err := k.childrenOf(ctx, s, parents)
	for _, l := range children {
		e := k.entry(s, l)
		e.Parent, e.ParentType = k.canonicalKey(s, l.Key)[0], ourPrefix+k.Under()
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
		if k.ListUnder != nil {
			listings = append(listings, k.ListUnder(ctx, s, append(Key{parent}, make(Key, len(k.Identity)-1)...)))
		}
	}
	for _, listing := range listings {
		for l, err := range listing {
			if isGone(err) {
				break // the parent was deleted since it was listed, and all that belonged to it
			}
			if err != nil {
				return out, err
			}
			if isParent[k.canonicalKey(s, l.Key)[0]] {
				out = append(out, &l)
			}
		}
	}
	return out, nil
}

// entry is a listed object as an inventory shows it.
func (k *kind) entry(s *awsclient.Session, l *live) Entry {
	e := Entry{
		Type: k.fullName(), ID: k.idOf(l.Key), ARN: text(objectOf(l.Model)["arn"]), Region: k.regionOf(s), Account: cmp.Or(l.Owner, s.Account),
		Created: l.Created, State: l.State, Reason: l.Reason, Foreign: foreign(l, s), MadeByAWS: l.MadeByAWS, Tags: l.Tags,
	}
	if k.Tagged() {
		e.Marker = markers.Observe(l.Tags, k.foldsCase())
	}
	return e
}
