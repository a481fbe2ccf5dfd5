package source

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// unaddressed are the unclaimed resources of one type and region that have this state's tags, but no address.
type unaddressed struct {
	all []*discovery.Resource
	// byReference groups them by each attribute in which they all have an EC2 ID, such as that of their parent.
	byReference map[string]map[string][]*discovery.Resource
	// choice is the advice to import one of them.
	choice problem.Choice
}

// ec2ID matches IDs that have only one spelling, so that two different ones are never equivalent.
var ec2ID = regexp.MustCompile(`^(vpc|subnet|sg|rtb|eni|i)-([0-9a-f]{8}|[0-9a-f]{17})$`)

func newUnaddressed(all []*discovery.Resource) *unaddressed {
	c := &unaddressed{all: all, byReference: map[string]map[string][]*discovery.Resource{}}
	if len(all) == 0 {
		return c
	}
	for name := range all[0].State {
		if slices.ContainsFunc(all, func(f *discovery.Resource) bool { return !ec2ID.MatchString(f.State.GetString(name)) }) {
			continue
		}
		byID := map[string][]*discovery.Resource{}
		for _, f := range all {
			id := f.State.GetString(name)
			byID[id] = append(byID[id], f)
		}
		c.byReference[name] = byID
	}
	return c
}

// possibleFor omits candidates that refer to another resource than the instance does. Comparing one costs a read.
func (c *unaddressed) possibleFor(i *graph.Instance) []*discovery.Resource {
	possible := c.all
	for name, byID := range c.byReference {
		if id := i.Known.GetString(name); ec2ID.MatchString(id) && !i.Ignores(name) && len(byID[id]) < len(possible) {
			possible = byID[id]
		}
	}
	return possible
}

// candidatesFor reads the candidates once for all instances that have the same listing and claims.
func (s *AWS) candidatesFor(ctx context.Context, i *graph.Instance, q discovery.Query, l discovery.Lookup) (*unaddressed, error) {
	key := fmt.Sprintln(q.Type, q.Region, s.fetcher.claims)
	if l.Extended { // a search has added resources to the listing
		key += fmt.Sprint(slices.Sorted(maps.Keys(l.Unaddressed())))
	}
	return memo.Get(&s.unaddressed, key, func() (*unaddressed, error) {
		var all []*discovery.Resource
		copies := tagrules.Copies(l.Listed)
		for _, name := range slices.Sorted(maps.Keys(l.Unaddressed())) {
			if copies[name] {
				continue
			}
			f, err := memo.Get(&s.reads, readKey(q.Type, q.Region, name), func() (*discovery.Resource, error) {
				return s.ReadListed(ctx, q, name)
			})
			// The listing of a type without an ARN format includes resources of other types.
			if err != nil && !errors.Is(err, discovery.ErrMayBeDeleted) {
				return nil, err
			}
			if f != nil && !q.Managed(f) && tagrules.Unaddressed(f.Tags) && s.fetcher.checkOwner(i, f.ID(), f.Tags) == nil {
				all = append(all, f)
			}
		}
		c := newUnaddressed(all)
		c.choice = problem.ImportChoice(s.importIDs(q, all...)...)
		return c, nil
	})
}

// findUnaddressed looks among the estate's resources without an address tag for the one that fits the configuration.
// It returns neither a resource nor an error if there are none.
func (s *AWS) findUnaddressed(ctx context.Context, i *graph.Instance, q discovery.Query, l discovery.Lookup) (*graph.Found, error) {
	if len(l.Unaddressed()) == 0 {
		return nil, nil
	}
	c, err := s.candidatesFor(ctx, i, q, l)
	if err != nil || len(c.all) == 0 {
		return nil, err
	}
	if i.UsesPlaceholder {
		for _, f := range c.all {
			i.Evidence = append(i.Evidence, f.State)
		}
	}
	if names := q.Config.UnknownAttributes(); len(names) > 0 {
		return nil, problem.UnknownArguments(i.Address.Type, names)
	}
	var matching []*discovery.Resource
	for _, f := range c.possibleFor(i) {
		if m, err := s.Compare(ctx, q, f); err != nil {
			return nil, err
		} else if m.Matches() {
			matching = append(matching, f)
		}
		if len(matching) > 1 {
			break
		}
	}
	if len(matching) == 1 {
		return foundBy(match.ByArguments, matching[0]), nil
	}
	return nil, problem.LeftOut(problem.Ambiguous, "Resources of its type have no address tag, and their arguments do not tell which one it is.",
		problem.CreatedAgain(i.Address.Type), c.choice)
}
