package recovery

import (
	"context"
	"maps"
	"regexp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file checks the resources that only occupy an instance's place, such as a range in a VPC or a rule number in a network
// ACL. Where the parent is shared, another team may have taken that place.

// childName matches the further arguments that name an untaggable resource.
var childName = regexp.MustCompile(`^(key|route_key|domain|statement_id|target_id)$`)

// isNamelessChild reports whether an instance is untaggable, and has no name but its parent's.
func (i *instance) isNamelessChild() bool {
	ofParent := awstypes.Placeholders(awstypes.Of(i.Address.Type).ParentID)
	return i.request.config[allTags] == nil && !slices.ContainsFunc(slices.Collect(maps.Keys(scalarsOf(i.trusted))), func(name string) bool {
		return (keyName.MatchString(name) || childName.MatchString(name)) && !slices.Contains(ofParent, name)
	})
}

// checkPlaces leaves out the instances whose place may be another's. It needs the view.
func (m *matcher) checkPlaces(ctx context.Context, all []suspect) error {
	var children []*instance
	for _, s := range all {
		switch i := s.instance; {
		case i.found == nil || s.found.method != ByArguments:
		case s.found.isByPlace:
			if !m.refersToOwn(s) || len(contrastOf(m.traits(i), scalarsOf(s.found.State)).conflicts()) > 0 {
				i.leaveOpen()
			}
		case !i.isNamelessChild() || m.refersToOwn(s):
		case len(i.waitsFor()) > 0:
			i.leaveOpen()
		default:
			children = append(children, i)
		}
	}
	return m.checkContents(ctx, children)
}

// refersToOwn reports whether a resource is inside an identified one, or refers to one, as its instance does.
func (m *matcher) refersToOwn(s suspect) bool {
	return m.referentWhere(s.instance, func(r referent) bool { return !r.isWeak() && m.refersTo(s.found, r.instance) }) != nil
}

// checkContents leaves the instances to the user whose resources differ from the configuration.
func (m *matcher) checkContents(ctx context.Context, all []*instance) error {
	results, err := forEach(ctx, m, "Comparing resources", all, func(ctx context.Context, i *instance) (*compared, error) {
		c, err := m.compare(ctx, i, i.found)
		if err != nil {
			return nil, err
		}
		return &c, nil
	})
	if err != nil {
		return err
	}
	for _, i := range all {
		if c := results[i]; c == nil {
			i.leaveOpen() // the search reports the failure
		} else if differences := m.differences(i, *c); len(differences) > 0 {
			m.leaveTo(suspect{i, i.found}, missing(Ambiguous, "The resource in its place differs from the configuration in "+
				enumerate(differences)+", and refers to nothing that is identified. So it may be another deployment's.", mayDuplicate))
		}
	}
	return nil
}

// leaveOpen leaves an instance to the weaker evidence.
func (i *instance) leaveOpen() {
	i.withhold(undecided(i))
	i.evidence = nil
}
