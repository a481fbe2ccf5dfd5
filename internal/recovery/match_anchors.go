package recovery

import (
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file decides how closely an open instance is tied to the identified ones that it refers to.

// parentArgument matches the arguments that put a taggable resource inside another. Others, such as a key or a role, name
// resources that unrelated ones share.
var parentArgument = regexp.MustCompile(`^((vpc|subnet|security_group|parent|api|rest_api|file_system|transit_gateway|user_pool|` +
	`namespace|application|server|instance)_id|(load_balancer|listener|event_source|resource|accelerator)_arn|` +
	`cluster(_name|_identifier)?|function_name|subnet_ids)$`)

// referent is an identified instance that an argument of another refers to.
type referent struct {
	*instance
	argument string
	isParent bool
}

// isWeak reports whether other deployments commonly refer to the same. They share keys, and their policies name our resources.
func (r referent) isWeak() bool {
	return strings.HasSuffix(r.argument, "policy") || !r.isParent && isKey(r.instance)
}

// referents returns what an instance refers to, in the order of its arguments.
func (m *matcher) referents(i *instance) iter.Seq[referent] {
	return func(yield func(referent) bool) {
		for _, argument := range slices.Sorted(maps.Keys(i.trusted)) {
			u := use{i, argument}
			if len(m.sourcesOf(u)) == 0 || i.ignores(argument) {
				continue
			}
			for _, source := range m.namedIn(u) {
				if !yield(referent{source, argument, i.request.config[allTags] == nil || parentArgument.MatchString(argument)}) {
					return
				}
			}
		}
	}
}

// namedIn returns the identified instances whose names an argument has.
func (m *matcher) namedIn(u use) (all []*instance) {
	planned := tfvalue.LeavesOf(u.instance.trusted[u.argument])
	for _, path := range slices.Sorted(maps.Keys(planned)) {
		for _, text := range planned[path] {
			for _, source := range m.view.named[text] {
				// A name may be equal by chance. An ID is not, and may have come through a data source or another resource.
				if (m.mayUse(u, source) || anyEC2ID.MatchString(text) || isARN(text)) && !isSharedByAll(source) {
					all = append(all, source)
				}
			}
		}
	}
	return all
}

// referentWhere returns the first referent that passes a test, or nil.
func (m *matcher) referentWhere(i *instance, passes func(referent) bool) *instance {
	for r := range m.referents(i) {
		if passes(r) {
			return r.instance
		}
	}
	return nil
}

func (m *matcher) mayUse(u use, source *instance) bool {
	return slices.ContainsFunc(m.sourcesOf(u), func(s configuration.Source) bool { return s.Block == source.block })
}

// isSharedByAll reports whether an instance stands for something that every deployment in the account may put resources in.
func isSharedByAll(i *instance) bool {
	return slices.Contains([]string{"aws_default_vpc", "aws_default_subnet", "aws_organizations_organization"}, i.Address.Type)
}

func isKey(i *instance) bool { return strings.HasPrefix(i.Address.Type, "aws_kms_") }

// parentOf returns an identified instance that contains another, or nil.
func (m *matcher) parentOf(i *instance) *instance {
	return m.referentWhere(i, func(r referent) bool { return r.isParent && !r.isWeak() })
}

// anchorOf returns an identified instance that ties another to this deployment, or nil. That is its parent, or anything else
// that it refers to if it also has a name, a label or a place of its own.
func (m *matcher) anchorOf(i *instance) *instance {
	if parent := m.parentOf(i); parent != nil {
		return parent
	}
	other := m.referentWhere(i, func(r referent) bool { return !r.isWeak() })
	if other != nil && (slices.ContainsFunc(m.traits(i), trait.isDistinctive) || i.ownPlace() != nil) {
		return other
	}
	return nil
}

// confirmedAnchor is anchorOf if AWS shows that a resource refers to it. A comparison assumes what AWS does not return.
func (m *matcher) confirmedAnchor(i *instance, f *found) *instance {
	if anchor := m.anchorOf(i); anchor != nil && m.refersTo(f, anchor) {
		return anchor
	}
	return nil
}

func (m *matcher) refersTo(f *found, identified *instance) bool {
	return len(tfvalue.LeavesOf(f.State.Encode()).Containing(discovery.NamesOf(identified.Address.Type, m.liveValue(identified.name))...)) > 0
}

// mayBeConsumers reports whether all that ties an instance to this deployment is the use of a resource that others use too. The
// only subscription to our topic may be another deployment's, and then so is its queue.
func (m *matcher) mayBeConsumers(i *instance) bool {
	shared := awstypes.Of(i.Address.Type).Consumes
	return m.referentWhere(i, func(r referent) bool { return !r.isWeak() && !slices.Contains(shared, r.argument) }) == nil
}
