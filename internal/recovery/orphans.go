package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// probeSuffix completes the name of either provider to one of its resource types.
const probeSuffix = "_vpc"

// providerProbes returns a made-up instance for each of our provider blocks in the root module. The CLI configures a
// provider only if something uses it, and all its resources may be orphans.
func (r *run) providerProbes() (out []tfstate.RawObject) {
	for reference, block := range r.tree.Root.Configurations {
		name, _, _ := strings.Cut(reference, ".")
		source := providerSource(r.tree.Root, name)
		if kind := path.Base(source); r.Orphans && block.ForEach == nil && (kind == awsProvider || kind == nativeProvider) {
			o := tfstate.RawObject{Provider: fmt.Sprintf("provider[%q]%s", source, reference[len(name):]), Fields: tfstate.Fields{}}
			o.Address = markers.Address{Type: kind + probeSuffix, Name: fmt.Sprintf("estate_recover_probe_%d", len(out))}
			o.Fields.Set("attributes", map[string]string{"id": probeID})
			out = append(out, o)
		}
	}
	return out
}

const probeID = "estate-recover-probe"

// searchArea is a region, and a provider configuration that can destroy resources there.
type searchArea struct {
	session  session
	provider string
	// prefix begins the provider's resource types. region is "" for the provider's own.
	prefix, region string
}

// searchAreas returns the providers' own regions first.
func (r *run) searchAreas() []searchArea {
	areas := map[string]searchArea{}
	for _, p := range r.last.instances {
		req := p.request
		if req == nil || len(unknownSettings(req.session.providerConfig())) > 0 || r.hasProviderKey(p.Provider) {
			continue
		}
		prefix, _, _ := strings.Cut(p.Address.Type, "_")
		regions := append([]string{""}, r.Regions...)
		if s, ok := req.session.(*awsSession); ok {
			regions = append(regions, s.RegionOf(req.config))
		} else {
			regions = append(regions, req.config.GetString("region"))
		}
		for _, region := range regions {
			areas[region+" "+p.Provider] = searchArea{req.session, p.Provider, prefix + "_", region}
		}
	}
	var out []searchArea
	for _, key := range slices.Sorted(maps.Keys(areas)) {
		out = append(out, areas[key])
	}
	return out
}

// hasProviderKey reports whether a provider block has for_each. A plan file does not name its instances.
func (r *run) hasProviderKey(provider string) bool {
	for reference, block := range r.tree.Root.Configurations {
		if _, alias, _ := strings.Cut(reference, "."); block.ForEach != nil && strings.HasSuffix(provider, "]."+alias) {
			return true
		}
	}
	return false
}

// findOrphans returns the resources that are tagged for this state with an address that nothing declares.
func (r *run) findOrphans(ctx context.Context) ([]*instance, error) {
	if !r.Orphans {
		return nil, nil
	}
	if len(r.last.errors) > 0 {
		r.warn("Orphans were not included, because a failed plan does not show which instances are declared.")
		return nil, nil
	}
	r.progress(Progress{Step: "Looking for orphans"})
	areas := r.searchAreas()
	if len(areas) == 0 {
		return nil, errors.New("orphans need an aws or estate provider block without for_each in the root module")
	}
	r.updateClaims()
	for _, i := range r.planned {
		if i.Imported && i.request != nil { // its tags may still have an earlier address
			r.claimed[keyOf(i.Address.Type, i.request.prior)] = true
		}
	}
	search := r.newOrphanSearch()
	for _, area := range areas {
		if err := search.list(ctx, area); err != nil {
			return nil, fmt.Errorf("looking for orphans: %w", err)
		}
	}
	search.dropMixedLocations()
	err := r.each(ctx, "Reading orphans", search.orphans, func(ctx context.Context, i *instance) (err error) {
		if i.found, err = i.request.session.find(ctx, i); err != nil {
			return err
		}
		return restoreEntry(ctx, i)
	})
	orphans := slices.DeleteFunc(search.orphans, func(i *instance) bool {
		if i.entry == nil {
			search.skipped[i.name] = i.problem.reason
		}
		return i.entry == nil
	})
	for _, name := range slices.Sorted(maps.Keys(search.skipped)) {
		r.warn("%s was not included as an orphan. %s", name, search.skipped[name])
	}
	for _, i := range orphans {
		i.problem = orphaned(i)
	}
	orderOrphans(orphans)
	return orphans, err
}

type orphanSearch struct {
	*run
	// declared has escaped addresses, and bindings those of the resources in the state.
	declared, bindings map[string]bool
	// locations has the state locations in those bindings.
	locations map[string]bool
	// boundTo has the state location of each orphan whose binding names one.
	boundTo map[*instance]string
	// providers has the provider configuration of each block. A state has one for all instances.
	providers map[string]string
	// seen has the ARNs and the addresses of the orphans.
	seen    map[string]bool
	orphans []*instance
	// skipped has a reason for each resource that may be an orphan, and is not included.
	skipped map[string]string
}

func (r *run) newOrphanSearch() *orphanSearch {
	s := &orphanSearch{
		run: r, declared: map[string]bool{}, bindings: map[string]bool{}, providers: map[string]string{},
		locations: map[string]bool{}, boundTo: map[*instance]string{}, seen: map[string]bool{}, skipped: map[string]string{},
	}
	for _, p := range r.last.instances {
		s.declared[addressKey(p.Address)], s.providers[p.Address.Block().String()] = true, p.Provider
	}
	for _, o := range r.prior.Objects {
		s.bindings[stringAttributes(o.Object).GetString(ownership.BindingAttribute)] = true
	}
	for _, i := range r.planned {
		if s.declared[addressKey(i.taggedAddress())] = true; i.found != nil {
			s.bindings[i.found.Binding()] = true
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
	account, err := area.session.open()
	if err != nil {
		return err
	}
	names := s.estatesOf(area.session.providerConfig())
	if len(names) == 0 {
		return errors.New("the estate has no name")
	}
	scope := inventory.Scope{Regions: []string{account.In(area.region).Region}, Estate: names[0], Only: names}
	listing := s.aws.List(ctx, account, scope)
	if len(listing.Problems) > 0 {
		return errors.New(strings.Join(listing.Problems, "; "))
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
		s.skipped[name] = "It has no valid address tag."
		return
	}
	a := live.Address
	moved := s.tree.Moved(&tfstate.State{Objects: []tfstate.Object{{Address: a}}}).Objects[0].Address
	provider := s.providers[a.Block().String()]
	switch _, invalid := markers.Parse(a.String()); {
	case s.declared[addressKey(a)], s.declared[addressKey(moved)]:
	case invalid != nil:
		s.skipped[name] = "It has no valid address tag."
	case s.mayBelongToPreviousEstate(area.session, live):
		s.skipped[name] = fmt.Sprintf("It is tagged with the previous estate %q, and another state may manage it.", live.Estate)
	case s.isOfUnrelatedState(live.Binding):
		s.skipped[name] = fmt.Sprintf("It is bound to the state at %s, which managed none of the declared resources.",
			markers.BindingLocation(live.Binding))
	case !strings.HasPrefix(a.Type, area.prefix), provider != "" && provider != area.provider:
		s.skipped[name] = "No provider configuration fits " + a.String() + "."
	case s.seen[a.String()]:
		s.skipped[name] = "Another resource is also tagged as " + a.String() + "."
	default:
		i := &instance{name: a.String(), block: configuration.BlockOf(a)}
		i.Address, i.Provider, i.request = a, area.provider, &request{session: area.session}
		i.trusted = upstream.Object{"region": upstream.EncodeString(area.region)}
		s.orphans, s.seen[name], s.providers[a.Block().String()] = append(s.orphans, i), true, area.provider
		s.seen[i.name] = true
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
	all := upstream.Distinct(slices.Collect(maps.Values(s.boundTo)))
	if !s.Anywhere || len(s.locations) > 0 || len(all) < 2 {
		return
	}
	s.orphans = slices.DeleteFunc(s.orphans, func(i *instance) bool {
		at, bound := s.boundTo[i]
		if !bound || s.Location.Is(at) {
			return false
		}
		s.skipped[i.name] = fmt.Sprintf("It is bound to the state at %s, and several states use this estate. If that is the "+
			"lost one, declare one of its resources and run recover again.", at)
		return true
	})
}

// orderOrphans makes each orphan depend on those whose ID or ARN it contains, so that it is destroyed before them.
func orderOrphans(orphans []*instance) {
	named, dependencies := map[string]string{}, map[string][]string{}
	for _, i := range orphans {
		named[i.found.ID()], named[i.found.ARN] = i.block, i.block
	}
	var reaches func(from, to string, visited map[string]bool) bool
	reaches = func(from, to string, visited map[string]bool) bool {
		if from == to || visited[from] {
			return from == to
		}
		visited[from] = true
		return slices.ContainsFunc(dependencies[from], func(next string) bool { return reaches(next, to, visited) })
	}
	for _, i := range orphans {
		value := i.found.State
		if s, ok := i.request.session.(*awsSession); ok { // computed attributes also name dependents
			value, _ = s.Provider.Schemas.AsConfig(i.Address.Type, value) // the schemas are loaded
		}
		texts := slices.Concat(slices.Collect(maps.Values(leavesOf(value.Encode())))...)
		for _, text := range slices.Sorted(slices.Values(texts)) {
			if other := named[text]; other != "" && !reaches(other, i.block, map[string]bool{}) {
				dependencies[i.block] = upstream.Distinct(append(dependencies[i.block], other))
			}
		}
		i.entry.Set("dependencies", dependencies[i.block])
	}
}
