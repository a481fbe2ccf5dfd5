package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file excludes the resources that something else manages. Every other evidence says only which resource is meant.

type owners struct {
	inStates otherStates
	// screened has what AWS says about a resource's manager.
	screened map[resourceKey]screening
	// excluded has the instances whose resource is another's, by the names that their children may refer to it with.
	excluded map[string][]*instance
}

type screening struct {
	tags  map[string]string
	byAWS bool
	err   error
}

// suspect is a resource that an instance may be.
type suspect struct {
	instance *instance
	found    *found
}

func (s suspect) key() resourceKey { return keyOf(s.instance.Address.Type, s.found.State) }

func newOwners(m *Matching) owners {
	o := owners{screened: map[resourceKey]screening{}, excluded: map[string][]*instance{}}
	if m != nil {
		o.inStates = newOtherStates(m.OtherStates)
	}
	return o
}

func (o owners) stateWith(s suspect) string {
	if len(o.inStates) == 0 {
		return ""
	}
	var account string
	if session, err := s.instance.request.session.open(); err == nil { // without the account, more is excluded
		account = session.Account
	}
	return o.inStates.holderOf(s.instance.Address.Type, account, s.found.State)
}

// screen asks AWS about the managers of resources, in batches.
func (m *matcher) screen(ctx context.Context, all []suspect) error {
	if m.Matching == nil {
		return nil
	}
	type batchKey struct {
		session          session
		typeName, region string
	}
	batches, leaders := map[*instance][]suspect{}, map[batchKey]*instance{}
	for _, s := range all {
		if _, isScreened := m.screened[s.key()]; isScreened {
			continue
		}
		key := batchKey{s.instance.request.session, s.instance.Address.Type, s.instance.trusted.GetString("region")}
		if m.screened[s.key()] = (screening{}); leaders[key] == nil {
			leaders[key] = s.instance
		}
		batches[leaders[key]] = append(batches[leaders[key]], s)
	}
	var mu sync.Mutex
	_, err := forEach(ctx, m, "Checking who manages resources", slices.Collect(maps.Keys(batches)),
		func(ctx context.Context, leader *instance) (any, error) {
			results, err := screenBatch(ctx, batches[leader])
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(m.screened, results)
			return nil, err
		})
	return err
}

func screenBatch(ctx context.Context, batch []suspect) (map[resourceKey]screening, error) {
	var resources []*discovery.Resource
	for _, s := range batch {
		resources = append(resources, s.found.Resource)
	}
	source, out := batch[0].instance.searcher(), map[resourceKey]screening{}
	tags, err := source.allTags(ctx, batch[0].instance, resources)
	for n, s := range batch {
		one := screening{err: err}
		if err == nil {
			one.tags = tags[n]
			one.byAWS, one.err = source.isManagedByAWS(ctx, s.instance, s.found)
		}
		out[s.key()] = one
	}
	return out, err
}

// otherOwner returns why an instance must not get a resource that has been screened, or nil.
func (m *matcher) otherOwner(s suspect) *problem {
	i, f, seen := s.instance, s.found, m.screened[s.key()]
	if p, ok := errors.AsType[*problem](m.checkOwner(i, "It", f.Tags)); ok {
		return p
	}
	if m.Matching == nil {
		return nil
	}
	live := markers.Observe(f.Tags, false)
	isShared := tagrules.Of(i.Address.Type).Shared // the tags are those of another resource
	switch manager := tagrules.OtherManager(i.Address.Type, seen.tags, i.configured().tags()); {
	case m.stateWith(s) != "":
		return managedOtherwise(m.stateWith(s))
	case manager != "":
		return managedOtherwise("It is managed by " + manager + ".")
	case seen.byAWS:
		return managedOtherwise("AWS manages it.")
	case seen.err != nil:
		return unreadable(i, fmt.Errorf("its tags, which show whether another tool manages it, cannot be read: %w", seen.err))
	case !m.Matching.IgnoreTags && !isShared && live.Decoded && live.Address.Type == i.Address.Type && f.method != ByTag &&
		!m.isAddressOf(i, f.Tags):
		return managedOtherwise("It is tagged as " + live.Address.String() + ". If that block was renamed, add a moved block.")
	}
	return nil
}

// isAddressOf reports whether ownership tags name an instance.
func (m *matcher) isAddressOf(i *instance, tags map[string]string) bool {
	resolver := discovery.Resolver{Estates: m.estatesOf(i.request.session.providerConfig())}
	return resolver.HasAddress(tags, i.taggedAddress())
}

// exclude leaves out the newly found instances whose resource is another's, or is a part of such a one. An import block is
// the user's answer to that, as for a resource whose CloudFormation stack has been deleted.
func (m *matcher) exclude(ctx context.Context, all []*instance) error {
	if m == nil || m.Matching == nil {
		return nil
	}
	suspects, declared := []suspect(nil), map[resourceKey]bool{}
	for _, i := range all {
		if s := (suspect{i, i.found}); i.found != nil && i.found.method != ByTag {
			suspects, declared[s.key()] = append(suspects, s), declared[s.key()] || i.found.method == ByImport
		}
	}
	if err := m.screen(ctx, suspects); err != nil || len(suspects) == 0 {
		return err
	}
	for _, s := range suspects {
		switch p := m.otherOwner(s); {
		case p != nil && s.found.method == ByImport:
			s.found.evidence += " " + p.reason
		case p != nil:
			m.leaveTo(s, p)
		case (m.claimed[s.key()] || declared[s.key()]) && !s.found.shareable:
			m.leaveTo(s, managedOtherwise("Another instance of this configuration has it."))
		}
	}
	m.survey()
	if err := m.checkPlaces(ctx, suspects); err != nil {
		return err
	}
	for _, s := range suspects {
		if s.instance.found != nil && s.found.method == ByArguments {
			m.checkLabels(s)
		}
	}
	for _, s := range suspects {
		if parent := m.excludedParent(s.instance); parent != nil && s.instance.found != nil && s.found.method != ByImport {
			m.leaveTo(s, managedOtherwise("It is a part of the resource that "+parent.name+" names, which is left out."))
		}
	}
	return nil
}

// deploymentTag matches the tags that commonly name a deployment.
var deploymentTag = regexp.MustCompile(`(?i)^tags\.(.*[:/_-])?(env|environment|stage|workspace)([_-]?name)?$`)

// checkLabels shows the tags that have other values on a resource with the instance's name. If one names another deployment,
// the configuration probably has a name that the two cannot share, and the user decides.
func (m *matcher) checkLabels(s suspect) {
	live := scalarsOf(s.found.State)
	names := slices.DeleteFunc(contrastOf(m.traits(s.instance), live).relabeled, func(name string) bool {
		return !strings.HasPrefix(name, tagPrefix)
	})
	if len(names) == 0 {
		return
	}
	shown := m.describeTraits(live, names)
	text := "It has " + enumerate(shown[:min(len(shown), len(names))]) + ", unlike the configuration."
	if s.found.evidence += " " + text; slices.ContainsFunc(names, deploymentTag.MatchString) {
		m.leaveTo(s, missing(Ambiguous, text+" So it may be another deployment's.", mayDuplicate))
	}
}

func (m *matcher) leaveTo(s suspect, p *problem) {
	i, explained := s.instance, *p
	l := lookalike{option: optionOf(s.found), found: s.found}
	if p.status() == StatusAbsent {
		l.owner, explained.reason = p.reason, "The resource that it names, "+s.found.ID()+", is excluded. "+p.reason
	}
	explained.candidates = []Candidate{m.candidate(i, l)}
	for _, name := range discovery.NamesOf(i.Address.Type, s.found.State) {
		m.excluded[name] = append(m.excluded[name], i)
	}
	i.withhold(&explained)
	i.evidence = nil
}

// excludedParent returns an excluded instance that one without tags of its own names. A configured name is known although
// its resource is not in the state.
func (m *matcher) excludedParent(i *instance) *instance {
	if len(m.excluded) == 0 || i.request.config[allTags] != nil && !awstypes.Of(i.Address.Type).S3Object {
		return nil
	}
	for _, argument := range slices.Sorted(maps.Keys(i.trusted)) {
		for _, parent := range m.excluded[i.trusted.GetString(argument)] {
			if m.mayUse(use{i, argument}, parent) && !parent.isIdentified() {
				return parent
			}
		}
	}
	return nil
}
