package discovery

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
)

// Snapshot is a Source that answers from a listing made earlier, without calling AWS. It does not separate regions.
type Snapshot struct {
	home     arn.ARN
	tags     tagsByName
	unlisted map[string]string

	mu     sync.Mutex
	byType map[string]Listing
}

// NewSnapshot returns a Source over tags by ARN, without the resources whose tags AWS copied from another. unlisted has
// the reason for each type whose listing failed.
func NewSnapshot(home arn.ARN, tags map[string]map[string]string, unlisted map[string]string) *Snapshot {
	s := &Snapshot{home: home, tags: maps.Clone(tags), unlisted: unlisted, byType: map[string]Listing{}}
	for name := range tagrules.Copies(tags) {
		delete(s.tags, name)
	}
	return s
}

// Home implements Source.
func (s *Snapshot) Home(region string) (arn.ARN, error) {
	home := s.home
	home.Region = cmp.Or(region, home.Region)
	return home, nil
}

// List implements Source. With an error it still returns what was listed.
func (s *Snapshot) List(_ context.Context, typeName, _ string) (Listing, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	problem := s.unlisted[typeName]
	if s.byType[typeName].Tags == nil {
		ofType := tagsByName{}
		for name, tags := range s.tags {
			if tagrules.Fits(typeName, name) {
				ofType[name] = tags
			}
		}
		api := awstypes.Of(typeName).Listing
		complete := imports.OfEC2(typeName) || api == awstypes.ListAutoScaling || api == awstypes.ListPrincipals
		s.byType[typeName] = NewListing(typeName, ofType, complete && problem == "")
	}
	if problem != "" {
		return s.byType[typeName], errors.New(problem)
	}
	return s.byType[typeName], nil
}

// IsNameFree implements Source. It supports no type.
func (*Snapshot) IsNameFree(context.Context, string, string, string) bool { return false }

// Search implements Source. It supports no type.
func (*Snapshot) Search(context.Context, string, string, func(string) (string, bool)) ([]string, error) {
	return nil, ErrUnsupported
}

// ListAll implements Source. It supports no type.
func (*Snapshot) ListAll(context.Context, string, string, map[string]string) ([]Item, error) {
	return nil, ErrUnsupported
}

// ListTagged implements Source. It supports no type, because a snapshot may have only the resources of some estates.
func (*Snapshot) ListTagged(context.Context, string, string, map[string]string) (map[string]map[string]string, error) {
	return nil, ErrUnsupported
}

// ReadTags implements Source. It supports no type.
func (*Snapshot) ReadTags(context.Context, string, string, []string) (map[string]map[string]string, error) {
	return nil, ErrUnsupported
}

// IsManagedByAWS implements Source. It supports no type.
func (*Snapshot) IsManagedByAWS(context.Context, string, string, string) (bool, error) {
	return false, ErrUnsupported
}

// IsDead implements Source. It supports no type, because a snapshot has no dead resources.
func (*Snapshot) IsDead(context.Context, string, string, string) (bool, error) {
	return false, ErrUnsupported
}

// OwnsBucket implements Source. It supports no bucket.
func (*Snapshot) OwnsBucket(context.Context, string, string) (bool, error) {
	return false, ErrUnsupported
}
