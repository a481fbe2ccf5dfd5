package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file picks the orphans out of the listings of an estate.

type orphanSearch struct {
	*run
	report *report.Builder
	// declared has escaped addresses, and bindings those of the resources in the state.
	declared, bindings map[string]bool
	// locations has the state locations in those bindings.
	locations map[string]bool
	// boundTo has the state location of each orphan whose binding names one.
	boundTo map[*graph.Instance]string
	// listedAs has the ARN of each orphan.
	listedAs map[*graph.Instance]string
	// providers has the provider configuration of each block. A state has one for all instances.
	providers map[string]string
	// seen has the ARNs and the addresses of the orphans, and the denials that have been reported.
	seen    map[string]bool
	orphans []*graph.Instance
	// skipped has a reason for each resource that may be an orphan, and is not included.
	skipped map[string]string
}

func (r *run) newOrphanSearch(b *report.Builder) *orphanSearch {
	s := &orphanSearch{
		run: r, report: b, declared: map[string]bool{}, bindings: map[string]bool{}, providers: map[string]string{},
		locations: map[string]bool{}, boundTo: map[*graph.Instance]string{}, seen: map[string]bool{}, skipped: map[string]string{},
		listedAs: map[*graph.Instance]string{},
	}
	for _, p := range r.graph.Last.Instances {
		s.declared[addressKey(p.Address)], s.providers[p.Address.Block().String()] = true, p.Provider
	}
	for _, o := range r.graph.Prior.Objects {
		s.bindings[stringAttributes(o.Object).GetString(ownership.BindingAttribute)] = true
	}
	for _, i := range r.graph.Planned {
		if s.declared[addressKey(i.TaggedAddress())] = true; i.Found() != nil {
			s.bindings[i.Found().Binding()] = true
		}
	}
	delete(s.bindings, "")
	for binding := range s.bindings {
		s.locations[markers.BindingLocation(binding)] = true
	}
	return s
}

// addressKey is the same for addresses that tags do not tell apart.
func addressKey(a markers.Address) string {
	a.Type = awstypes.Name(a.Type)
	return a.Escaped()
}

func (s *orphanSearch) list(ctx context.Context, area searchArea) error {
	account, err := area.source.Open()
	if err != nil {
		return err
	}
	names := s.fetcher.EstatesOf(area.source.Config())
	if len(names) == 0 {
		return errors.New("the estate has no name")
	}
	scope := inventory.Scope{Regions: []string{account.In(area.region).Region}, Estate: names[0], Only: names}
	listing := s.fetcher.Environment.List(ctx, account, scope)
	if len(listing.Problems) > 0 && !listing.IsOnlyDenied {
		return errors.New(strings.Join(listing.Problems, "; "))
	}
	for _, denial := range listing.Problems {
		if !s.seen[denial] {
			s.seen[denial] = true
			s.report.WarnLeftOut("A denied call may hide resources that are tagged for this state, and that no block declares. If you renamed a "+
				"block, add a moved block and %s %s", problem.Again, denial)
		}
	}
	copies := tagrules.Copies(listing.Tags)
	for _, name := range slices.Sorted(maps.Keys(listing.Tags)) {
		live := markers.Observe(listing.Tags[name], false)
		if slices.Contains(names, live.Estate) && !copies[name] && !s.seen[name] && !s.bindings[live.Binding] {
			s.consider(area, name, live)
		}
	}
	return nil
}

// consider adds a listed resource to the orphans, or notes why an area's provider cannot take it.
func (s *orphanSearch) consider(area searchArea, name string, live markers.Observed) {
	if !live.Decoded {
		s.skipped[name] = "It has no valid address tag." + importIfOurs
		return
	}
	a := live.Address
	moved := s.graph.Tree.Moved(&tfstate.State{Objects: []tfstate.Object{{Address: a}}}).Objects[0].Address
	provider := s.providers[a.Block().String()]
	switch _, invalid := markers.Parse(a.String()); {
	case s.declared[addressKey(a)], s.declared[addressKey(moved)]:
	case invalid != nil:
		s.skipped[name] = "It has no valid address tag." + importIfOurs
	case s.fetcher.MayBelongToPreviousEstate(area.source, live):
		s.skipped[name] = fmt.Sprintf("It is tagged with the previous estate %q, and another state may manage it.", live.Estate) +
			checkOther
	case s.isOfUnrelatedState(live.Binding):
		s.skipped[name] = fmt.Sprintf("It is bound to the state at %s, which managed none of the declared resources.",
			markers.BindingLocation(live.Binding)) + checkOther
	case !strings.HasPrefix(a.Type, area.prefix), provider != "" && provider != area.provider:
		s.skipped[name] = "No provider configuration fits " + a.String() + ". Add a provider block for it to the root module " +
			"and run recover again, or declare it in a resource block and import it."
	case s.seen[a.String()]:
		s.skipped[name] = "Another resource is also tagged as " + a.String() + "." + importIfOurs
	default:
		i := graph.New(a)
		i.Provider, i.Request = area.provider, &graph.Request{Provider: area.source}
		i.Trust(tfvalue.Object{"region": tfvalue.EncodeString(area.region)})
		s.orphans, s.seen[name], s.providers[a.Block().String()] = append(s.orphans, i), true, area.provider
		s.seen[i.Name], s.listedAs[i] = true, name
		delete(s.skipped, name)
		if at := markers.BindingLocation(live.Binding); at != "" {
			s.boundTo[i] = at
		}
	}
}

// isOfUnrelatedState reports whether a binding names a location that no resource of this state was bound to. -anywhere
// accepts every location, but two states can share an estate. Without any such resource, dropMixedLocations decides.
func (s *orphanSearch) isOfUnrelatedState(binding string) bool {
	at := markers.BindingLocation(binding)
	return s.Anywhere && at != "" && !s.IsHere(binding) && len(s.locations) > 0 && !s.locations[at]
}

// dropMixedLocations skips the orphans of other locations if they come from several states, and no declared resource
// shows which of those was lost.
func (s *orphanSearch) dropMixedLocations() {
	all := tfvalue.Distinct(slices.Collect(maps.Values(s.boundTo)))
	if !s.Anywhere || len(s.locations) > 0 || len(all) < 2 {
		return
	}
	s.orphans = slices.DeleteFunc(s.orphans, func(i *graph.Instance) bool {
		at, bound := s.boundTo[i]
		if !bound || s.Location.Is(at) {
			return false
		}
		s.skipped[i.Name] = fmt.Sprintf("It is bound to the state at %s, and several states use this estate. If that is the "+
			"lost one, declare one of its resources and run recover again.", at)
		return true
	})
}
