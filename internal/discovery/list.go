package discovery

import (
	"context"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
)

// SlowListing reports whether List scans the whole account for a type, so that a name or Search is cheaper.
func SlowListing(typeName string) bool { return iamListings[awstypes.Of(typeName).Listing] != nil }

// List returns the estates' tagged resources that can be of a type, with or without an address tag. It asks only the
// API that the type needs, and only once.
func (a *Account) List(ctx context.Context, typeName, region string) (Listing, error) {
	s, err := a.session(region)
	if err != nil || len(a.estates) == 0 {
		return Listing{}, err
	}
	typeName = awstypes.Name(typeName)
	if service := awstypes.ServiceOf(typeName).Global; service != "" {
		s = s.In(tagging.HomeRegion(s.Partition, service))
	}
	return once(ctx, a, s.Region, typeName, func() (Listing, error) {
		var all tagsByName
		var complete bool
		err := listWithin(ctx, typeName, 0, func(ctx context.Context) (err error) {
			all, complete, err = a.tagged(ctx, s, typeName)
			return err
		})
		if err != nil {
			return Listing{}, err
		}
		out := tagsByName{}
		for name, tags := range all {
			if a.owns(tags) && imports.CanBe(typeName, name) {
				out[name] = tags
			}
		}
		for alias := range tagrules.SecondARNs(out) { // one region has no replicas
			delete(out, alias)
		}
		if awstypes.Of(typeName).SearchFirst {
			deleted, err := Deleted(ctx, s, slices.Sorted(maps.Keys(out)))
			if err != nil {
				return Listing{}, err
			}
			maps.DeleteFunc(out, func(name string, _ map[string]string) bool { return deleted[name] })
		}
		return NewListing(typeName, out, complete), nil
	})
}

// tagged asks the API that lists a type. The result may include other types and other estates.
func (a *Account) tagged(ctx context.Context, s *awsclient.Session, typeName string) (all tagsByName, complete bool, err error) {
	switch {
	case imports.OfEC2(typeName):
		all, err = a.ec2Tags(ctx, s, typeName)
	case awstypes.Of(typeName).Listing == awstypes.ListAutoScaling:
		all, err = tagging.ScalingGroups(ctx, s, a.estates...)
	case SlowListing(typeName):
		all, err = iamListings[awstypes.Of(typeName).Listing](ctx, a, s)
	default:
		all, err = once(ctx, a, s.Region, "tagging API", func() (tagsByName, error) {
			return tagging.Resources(ctx, s, a.estates)
		})
		if _, isGlobal := globalKinds[typeName]; !isGlobal || !awsclient.IsDenied(err) {
			return all, false, err
		}
		all, err = a.globalTags(ctx, s, typeName)
	}
	return all, true, err
}

// ec2Tags lists the estates' ids and then reads the tags of one type. DescribeTags filters tags, not resources, so a
// single listing would return the ownership tags of every estate and every snapshot.
func (a *Account) ec2Tags(ctx context.Context, s *awsclient.Session, typeName string) (tagsByName, error) {
	ids, err := once(ctx, a, s.Region, "EC2 ids", func() ([]string, error) { return tagging.EC2IDs(ctx, s, a.estates) })
	if err != nil {
		return nil, err
	}
	ids = slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return !imports.CanBe(typeName, id) })
	return tagging.EC2Tags(ctx, s, ids)
}
