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
	// estates are whose objects are asked for; none stands for all objects of the served types, and for no others.
	estates []string
	regions []string
	// types are the types asked for, by full name, aws_ and estate_ alike; none stands for all.
	types []string
	// allOwners asks for the objects of the served types whoever's they are, and of the estates for the others.
	allOwners bool
	// nativeOnly leaves the tagging API out: the listings of the types' own services settle what is asked.
	nativeOnly bool
}

// listedResource is one object that a survey saw. Its Type has the prefix estate_ where it is served and else aws_; "" where the survey cannot tell.
type listedResource struct {
	engine.Entry
	// parent is the object that one without tags belongs to.
	parent *listedResource
	// verified says that the service's own listing showed the object, gone that it is on its way out, with the reason.
	verified bool
	gone     string
	// inherited says that AWS copied the ownership tags from another resource.
	inherited bool
}

// survey sees what is asked for, in the services' listings and in the tagging API. Sightings and listings are sorted.
type survey struct {
	query
	nativeTypes
	walk *engine.Walk
	// tags are those of a region's objects by ARN, as the tagging API has them.
	tags func(ctx context.Context, s *awsclient.Session) (map[string]map[string]string, error)
	// instances tells which instances there are and, of those that have ended, why they still show: AWS shows them for a while.
	instances func(ctx context.Context, s *awsclient.Session, ids []string) (map[string]string, error)
	// deleted tells which of the other listed resources no longer exist.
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

// owners are the estates whose objects of served types are asked for; none stands for everybody.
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
	// What was listed for the sake of what belongs to it alone was not asked for.
	seen = slices.DeleteFunc(seen, func(s *listedResource) bool { return s.verified && s.Type != "" && !v.includes(s.Type) })
	slices.SortStableFunc(seen, func(a, b *listedResource) int {
		return cmp.Or(cmp.Compare(a.Type, b.Type), cmp.Compare(a.Region, b.Region), cmp.Compare(a.ID, b.ID), cmp.Compare(a.ARN, b.ARN))
	})
	listings = append(listings, v.unlisted()...)
	slices.SortFunc(listings, func(a, b coverage) int {
		return cmp.Or(cmp.Compare(a.API, b.API), cmp.Compare(a.Type.ValueString(), b.Type.ValueString()), cmp.Compare(a.Region.ValueString(), b.Region.ValueString()))
	})
	return seen, listings
}

// listingsAtOnce is how many listings run at a time.
const listingsAtOnce = 8

// listNative asks the services for their own listings, one for each type and region. Objects of types without tags are listed under the listed
// objects that they belong to. Every listing that failed is told: an inventory with a silent gap would be taken for the truth.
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
			if t.Tagged() != tagged || !tagged && t.Under() == "" {
				continue
			}
			for _, region := range regions {
				g.Go(func() error {
					s := v.walk.Session.In(region)
					found, err := t.Entries(ctx, s, engine.Entries{
						Estates: v.owners(), Parents: parents[[2]string{"estate_" + t.Under(), region}], Tags: sync.OnceValues(func() (map[string]map[string]string, error) { return v.tags(ctx, s) }),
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

// wantedTypes are the served types that are asked for, and those that asked ones without tags belong to.
func (v *survey) wantedTypes() []engine.Type {
	under := map[string]bool{}
	for _, t := range v.nativeTypes {
		if v.includes("estate_" + t.Name()) {
			under[t.Name()], under[t.Under()] = true, true
		}
	}
	return slices.DeleteFunc(slices.Clone(v.nativeTypes), func(t engine.Type) bool { return !under[t.Name()] })
}

// unlisted are the types that are asked for and that nothing lists, so that no answer is not taken for none.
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

// notInTaggingAPI are types with tags whose objects its GetResources leaves out:
// https://docs.aws.amazon.com/resourcegroupstagging/latest/APIReference/supported-services.html
var notInTaggingAPI = []string{"iam_user", "iam_role", "autoscaling_group"}

// notShown is what is said of types that are not known to be in the tagging API.
const notShown = "the tagging API is not known to show objects of its type"

// inTaggingAPI tells whether the tagging API is known to show objects of a type.
func inTaggingAPI(kind string) bool {
	return imports.Known("aws_"+baseType(kind)) && !slices.Contains(notInTaggingAPI, baseType(kind))
}

// includes tells whether the query wants a type.
func (q query) includes(kind string) bool {
	return len(q.types) == 0 || slices.ContainsFunc(q.types, func(t string) bool { return baseType(t) == baseType(kind) })
}

// fromEntries are what the engine listed. Objects without tags find the one that they belong to.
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
