package datasources

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service/ec2"
)

// query is what a survey looks for.
type query struct {
	// estates are the owners of interest. If empty, all resources of native types are listed, and no others.
	estates []string
	regions []string
	// types are full type names, with either prefix. If empty, all types are listed.
	types []string
	// allOwners lists native types regardless of their owner. Other types are still limited to the estates.
	allOwners bool
	// nativeOnly skips the tagging API, because the services' own listings cover the query.
	nativeOnly bool
}

// listedResource is one resource that a survey found. Its Type has the prefix estate_ if it is native, and otherwise aws_.
// It is "" if the type is not known.
type listedResource struct {
	engine.Entry
	// parent is set for an untaggable resource.
	parent *listedResource
	// verified is set if the service's own listing showed the resource. gone is the reason why it counts as deleted, or
	// "".
	verified bool
	gone     string
	// inherited is set if AWS copied the ownership tags from another resource.
	inherited bool
}

// survey runs a query against the services' listings and the tagging API. Its resources and listings are sorted.
type survey struct {
	query
	nativeTypes
	walk *engine.Walk
	// tags returns the tags that the tagging API lists in a region, by ARN.
	tags func(ctx context.Context, s *awsclient.Session) (map[string]map[string]string, error)
	// instances returns the EC2 instances that exist, and the reason for those that have ended: EC2 lists them for a
	// while.
	instances func(ctx context.Context, s *awsclient.Session, ids []string) (map[string]string, error)
	// deleted returns which of the other listed resources no longer exist.
	deleted func(ctx context.Context, s *awsclient.Session, arns []string) (map[string]bool, error)
}

func newSurvey(q query, types nativeTypes, walk *engine.Walk) *survey {
	tags := func(ctx context.Context, s *awsclient.Session) (map[string]map[string]string, error) {
		return awsclient.Memo(s, "tags of "+strings.Join(q.owners(), " "), func() (map[string]map[string]string, error) {
			return tagging.Resources(ctx, s, q.owners())
		})
	}
	return &survey{query: q, nativeTypes: types, walk: walk, tags: tags, instances: ec2.Instances, deleted: discovery.Deleted}
}

// owners returns the estates to which the listings of native types are limited, or nil for no limit.
func (q query) owners() []string {
	if q.allOwners {
		return nil
	}
	return q.estates
}

func (v *survey) run(ctx context.Context) ([]*listedResource, []coverage) {
	entries, listings := v.listNative(ctx)
	seen := fromEntries(entries)
	if len(v.estates) > 0 && !v.nativeOnly {
		groups, covered := v.scalingGroups(ctx)
		seen, listings = append(seen, groups...), append(listings, covered...)
		others, asked := v.fromTaggingAPI(ctx, seen, listings)
		seen, listings = append(seen, others...), append(listings, asked...)
	}
	tags := map[string]map[string]string{}
	for _, s := range seen {
		tags[s.ARN] = s.Tags
	}
	aliases, failed := discovery.Aliases(ctx, v.walk.Session, tags, nil)
	seen = slices.DeleteFunc(seen, func(s *listedResource) bool { return aliases[s.ARN] != "" })
	copies := tagrules.Copies(tags)
	for _, s := range seen {
		s.inherited = copies[s.ARN]
		if err := failed[s.ARN]; err != nil {
			listings = append(listings, newCoverage(s.Type, s.Region, 0, err))
		}
	}
	// Drop the parents that were listed only to find their untaggable resources.
	seen = slices.DeleteFunc(seen, func(s *listedResource) bool { return s.verified && s.Type != "" && !v.includes(s.Type) })
	slices.SortStableFunc(seen, func(a, b *listedResource) int {
		return cmp.Or(cmp.Compare(a.Type, b.Type), cmp.Compare(a.Region, b.Region), cmp.Compare(a.ID, b.ID), cmp.Compare(a.ARN, b.ARN))
	})
	listings = append(listings, v.unlisted()...)
	slices.SortFunc(listings, func(a, b coverage) int {
		return cmp.Or(cmp.Compare(a.API, b.API), cmp.Compare(a.Type.ValueString(), b.Type.ValueString()),
			cmp.Compare(a.Region.ValueString(), b.Region.ValueString()))
	})
	return seen, listings
}

// listingsAtOnce is how many listings run at a time.
const listingsAtOnce = 8

// listNative runs one listing for each native type and region. Untaggable resources are listed under their listed parents.
// Every failed listing is reported, because an inventory with a silent gap would be taken for complete.
func (v *survey) listNative(ctx context.Context) (entries []engine.Entry, covered []coverage) {
	var mu sync.Mutex
	for _, tagged := range []bool{true, false} {
		parents := map[[2]string][]string{} // by type and region
		for _, e := range entries {
			if of := [2]string{e.Type, e.Region}; !e.Foreign && e.State != engine.Gone {
				parents[of] = append(parents[of], e.ID)
			}
		}
		var g errgroup.Group
		g.SetLimit(listingsAtOnce)
		for _, t := range v.wantedTypes() {
			regions := v.regions
			if !t.Regional() {
				regions = []string{""} // the provider's region serves it
			}
			if t.Tagged() != tagged || !tagged && t.ParentType() == "" {
				continue
			}
			for _, region := range regions {
				g.Go(func() error {
					s := v.walk.Session.In(region)
					found, err := t.Entries(ctx, s, engine.Entries{
						Estates: v.owners(), Parents: parents[[2]string{"estate_" + t.ParentType(), region}], Tags: sync.OnceValues(func() (map[string]map[string]string, error) { return v.tags(ctx, s) }),
					})
					mu.Lock()
					defer mu.Unlock()
					entries = append(entries, found...)
					covered = append(covered, newCoverage("estate_"+t.Name(), region, len(found), err))
					return nil
				})
			}
		}
		_ = g.Wait() // every error is in its listing
	}
	return entries, covered
}

// wantedTypes returns the requested native types, and the parent types of the untaggable ones.
func (v *survey) wantedTypes() []engine.Type {
	under := map[string]bool{}
	for _, t := range v.nativeTypes {
		if v.includes("estate_" + t.Name()) {
			under[t.Name()], under[t.ParentType()] = true, true
		}
	}
	return slices.DeleteFunc(slices.Clone(v.nativeTypes), func(t engine.Type) bool { return !under[t.Name()] })
}

// unlisted returns the requested types that no listing covers, so that an empty result is not taken for absence.
func (v *survey) unlisted() []coverage {
	var out []coverage
	for _, kind := range v.types {
		why := notShown
		switch {
		case v.nativeType(kind) != nil, len(v.estates) > 0 && (inTaggingAPI(kind) || baseType(kind) == baseType(scalingGroup)):
			continue
		case len(v.estates) == 0:
			why = "unmarked objects are listed of types that this provider serves alone"
		}
		out = append(out, coverage{Type: stringOrNull(kind), API: "tagging", Problem: stringOrNull(why)})
	}
	return out
}

// notInTaggingAPI are the taggable types that GetResources omits:
// https://docs.aws.amazon.com/resourcegroupstagging/latest/APIReference/supported-services.html
var notInTaggingAPI = []string{"iam_user", "iam_role", "autoscaling_group"}

// notShown is the reason for types that are not known to be in the tagging API.
const notShown = "the tagging API is not known to show objects of its type"

// inTaggingAPI reports whether the tagging API is known to list resources of a type.
func inTaggingAPI(kind string) bool {
	return imports.Known("aws_"+baseType(kind)) && !slices.Contains(notInTaggingAPI, baseType(kind))
}

// includes reports whether the query covers a type.
func (q query) includes(kind string) bool {
	return len(q.types) == 0 || slices.ContainsFunc(q.types, func(t string) bool { return baseType(t) == baseType(kind) })
}

// fromEntries converts what the engine listed, and links untaggable resources to their parents.
func fromEntries(entries []engine.Entry) []*listedResource {
	var out []*listedResource
	byID := map[[3]string]*listedResource{}
	for _, e := range entries {
		e.ARN = strings.TrimSuffix(e.ARN, ":*")
		s := &listedResource{Entry: e, verified: true}
		if e.State == engine.Gone {
			s.gone = cmp.Or(e.Reason, "it is being deleted")
		}
		byID[[3]string{e.Type, e.Region, e.ID}] = s
		out = append(out, s)
	}
	for _, s := range out {
		s.parent = byID[[3]string{s.ParentType, s.Region, s.Parent}]
	}
	return out
}
