package inventory

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

type tagsByARN = map[string]map[string]string

// Scope describes what List lists, and what the caller is looking for.
type Scope struct {
	Regions []string
	// Estate is "" if Known comes from states.
	Estate string
	// Known are the resources of the states or the configuration.
	Known []StateResource
	// Only, if set, are the estates of interest. APIs that can filter by tag then omit all other resources.
	Only []string
}

// estates returns the estates that the scope names.
func (s Scope) estates() []string {
	if s.Estate == "" || slices.Contains(s.Only, s.Estate) {
		return s.Only
	}
	return append([]string{s.Estate}, s.Only...)
}

// Listing is what exists in AWS.
type Listing struct {
	// Tags has each resource once, by ARN. Aliases has the second ARNs and the replicas that were listed for it.
	Tags    map[string]map[string]string
	Aliases map[string][]string
	// Problems describes every call that failed.
	Problems []string
	// IsOnlyDenied is set if there are problems, and each is a denial. Another attempt would then give the same result.
	IsOnlyDenied bool
	// Unlisted has the types of Scope.Known whose resources may be missing from Tags, each with the problem.
	Unlisted map[string]string
}

// source is one listing call, and the types that depend on it.
type source struct {
	region string
	list   func(context.Context, *awsclient.Session) (tagsByARN, error)
	covers func(typeName string) bool
}

func sources(s *awsclient.Session, regions, only []string) []source {
	regional := func(ctx context.Context, s *awsclient.Session) (tagsByARN, error) {
		return tagging.All(ctx, s, only...)
	}
	global := func(ctx context.Context, s *awsclient.Session) (tagsByARN, error) {
		return globalResources(ctx, s, only)
	}
	groups := func(ctx context.Context, s *awsclient.Session) (tagsByARN, error) {
		return tagging.ScalingGroups(ctx, s)
	}
	isGroup := func(t string) bool { return awstypes.Of(t).Listing == awstypes.ListAutoScaling }
	isPrincipal := func(t string) bool { return awstypes.Of(t).Listing == awstypes.ListPrincipals }
	out := []source{{s.Region, tagging.Principals, isPrincipal}}
	for _, region := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(regions, tagging.HomeRegions(s.Partition))))) {
		asked := slices.Contains(regions, region)
		covers := func(t string) bool {
			home := tagging.HomeRegionOfType(s.Partition, t)
			return !isGroup(t) && !isPrincipal(t) && (home == region || home == "" && asked)
		}
		if asked {
			out = append(out, source{region, regional, covers}, source{region, groups, isGroup})
		} else {
			out = append(out, source{region, global, covers})
		}
	}
	return out
}

// globalResources lists a home region. It does not call EC2, which region-deny policies block there.
func globalResources(ctx context.Context, s *awsclient.Session, only []string) (tagsByARN, error) {
	found, err := tagging.Resources(ctx, s, only)
	maps.DeleteFunc(found, func(name string, _ map[string]string) bool {
		a, _ := arn.Parse(name)
		return !tagging.IsGlobal(a)
	})
	return found, err
}

// List lists the resources of the scope's regions and of global services. step counts them as they arrive.
func List(ctx context.Context, s *awsclient.Session, scope Scope, step func(int)) Listing {
	l := Listing{Tags: tagsByARN{}, Unlisted: map[string]string{}}
	var mu sync.Mutex
	var work sync.WaitGroup
	for _, from := range sources(s, scope.Regions, scope.Only) {
		work.Go(func() {
			var found tagsByARN // an incomplete listing keeps what it has found
			_, err := bounded.Run(ctx, from.region, bounded.Pages(), func(ctx context.Context) (_ struct{}, err error) {
				found, err = from.list(tagging.WithProgress(ctx, step), s.In(from.region))
				return struct{}{}, err
			})
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(l.Tags, found)
			if err == nil {
				return
			}
			problem := fmt.Sprintf("%s is not listed in full: %s", from.region, awsclient.Message(err))
			l.addProblem(problem, err)
			for _, res := range scope.Known {
				if res.Taggable && from.covers(awstypes.Name(res.Address.Type)) {
					l.Unlisted[res.Address.Type] = problem
				}
			}
		})
	}
	work.Wait()
	if ctx.Err() != nil {
		l.Problems, l.IsOnlyDenied = []string{interrupted}, false
		return l
	}
	l.listThroughServices(ctx, s, scope.estates())
	l.foldAliases(ctx, s, scope.Known)
	l.dropDeleted(ctx, s, scope)
	slices.Sort(l.Problems)
	return l
}

func (l *Listing) addProblem(text string, err error) {
	l.IsOnlyDenied = awsclient.IsDenied(err) && (l.IsOnlyDenied || len(l.Problems) == 0)
	l.Problems = append(l.Problems, text)
}

// listThroughServices lists global types through IAM, Route 53 and CloudFront if their home region failed. Region-deny policies
// exempt those services.
func (l *Listing) listThroughServices(ctx context.Context, s *awsclient.Session, estates []string) {
	account := discovery.New(func() (*awsclient.Session, error) { return s, nil }, estates)
	for typeName := range l.Unlisted {
		if len(estates) == 0 || !discovery.ListsWithoutTaggingAPI(typeName) {
			continue
		}
		if found, err := account.List(ctx, typeName, ""); err == nil { // otherwise the type stays unlisted
			maps.Copy(l.Tags, found.Tags)
			delete(l.Unlisted, typeName)
		}
	}
}

// dropDeleted removes deleted resources that AWS still lists. A check costs a call, so it covers only those that would
// be reported or imported: tagged with an estate of the scope, and in no state.
func (l *Listing) dropDeleted(ctx context.Context, s *awsclient.Session, scope Scope) {
	inState, estates := map[string]bool{}, map[string]bool{}
	for _, name := range scope.estates() {
		estates[name] = true
	}
	for _, res := range scope.Known {
		_, name := res.Session(s)
		inState[Key(name)] = true
	}
	copies := tagrules.Copies(l.Tags)
	var names []string
	for name, tags := range l.Tags {
		if a, _ := arn.Parse(name); inState[Key(a)] {
			estates[tags[markers.EstateKey]] = true
		} else if !copies[name] {
			names = append(names, name)
		}
	}
	delete(estates, "")
	names = slices.DeleteFunc(names, func(name string) bool { return !estates[l.Tags[name][markers.EstateKey]] })
	deleted, err := discovery.Deleted(ctx, s, names)
	if err != nil {
		l.addProblem("Deleted resources may be shown as existing: "+awsclient.Message(err), err)
	}
	maps.DeleteFunc(l.Tags, func(name string, _ map[string]string) bool { return deleted[name] })
}

// interrupted is the problem of a listing whose context has ended.
const interrupted = "interrupted"
