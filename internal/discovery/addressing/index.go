package addressing

import (
	"iter"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// index has the instances of a type by their arguments, so that a request is compared with only a few.
type index struct {
	schema *blockSchema
	// listed is false if the set of instances may have changed. outdated has those whose arguments may have.
	listed   bool
	outdated []*Instance

	all       []*Instance
	positions map[*Instance]int
	byName    map[string]*Instance
	// buckets have sorted positions in all.
	buckets map[bucket][]int
	// shared caches the results of ambiguous requests until an instance changes.
	shared map[string]*Matches
}

// bucket groups the instances with one value of an argument or nested block. The zero bucket has all instances.
type bucket struct {
	name string
	hash int
	// anyValue is set for the instances that may match whatever value a request has.
	anyValue bool
}

// update evaluates the instances that are new or outdated.
func (s *index) update(e *configuration.Evaluation) {
	if s.listed && len(s.outdated) == 0 {
		return
	}
	if s.listed {
		for _, c := range s.outdated {
			if at, ok := s.positions[c]; ok {
				s.remove(at)
				s.insert(at, s.evaluate(c.ResourceInstance))
			}
		}
	} else {
		s.list(e)
	}
	s.outdated, s.shared = nil, map[string]*Matches{}
}

// list expands the blocks again, and keeps the instances that are still current.
func (s *index) list(e *configuration.Evaluation) {
	type identity struct {
		module *configuration.Instance
		block  *configuration.Resource
		key    markers.Index
	}
	for _, c := range s.outdated {
		delete(s.positions, c)
	}
	current := map[identity]*Instance{}
	for c := range s.positions {
		current[identity{c.Module, c.Resource, c.Index}] = c
	}
	var all []configuration.ResourceInstance
	e.Watch(func() { all = e.Candidates(s.schema.mode, s.schema.name) }, func() { s.listed = false })
	s.listed, s.all, s.positions, s.buckets = true, make([]*Instance, len(all)), map[*Instance]int{}, map[bucket][]int{}
	s.byName = map[string]*Instance{}
	for at, r := range all {
		c := current[identity{r.Module, r.Resource, r.Index}]
		if c == nil {
			c = s.evaluate(r)
		}
		s.insert(at, c)
	}
}

// evaluate computes everything that a request is compared with, so that the instance does not change afterwards.
func (s *index) evaluate(r configuration.ResourceInstance) (c *Instance) {
	r.Watch(func() {
		c = newInstance(r)
		c.provider, _ = r.ProviderInstance()
		c.buckets = []bucket{{}}
		for name := range s.schema.typ.AttributeTypes() {
			switch v := c.comparedValue(s.schema, name); {
			case c.ignores(name) || !v.IsWhollyKnown():
				c.buckets = append(c.buckets, bucket{name: name, anyValue: true})
			case isIndexed(v):
				c.buckets = append(c.buckets, bucket{name: name, hash: v.Hash()})
			}
		}
	}, func() { s.outdated = append(s.outdated, c) })
	return c
}

// isIndexed leaves out the values of unset arguments and blocks, which most instances share.
func isIndexed(v cty.Value) bool {
	return v.IsWhollyKnown() && !v.IsNull() && (!v.Type().IsCollectionType() || v.LengthInt() > 0)
}

func (s *index) insert(at int, c *Instance) {
	s.all[at], s.positions[c], s.byName[c.name] = c, at, c
	for _, b := range c.buckets {
		n, _ := slices.BinarySearch(s.buckets[b], at)
		s.buckets[b] = slices.Insert(s.buckets[b], n, at)
	}
}

func (s *index) remove(at int) {
	delete(s.positions, s.all[at])
	for _, b := range s.all[at].buckets {
		n, _ := slices.BinarySearch(s.buckets[b], at)
		s.buckets[b] = slices.Delete(s.buckets[b], n, n+1)
	}
}

// candidates returns the positions of the instances that a request has to be compared with, in two parts.
func (s *index) candidates(q request) [2][]int {
	out := [2][]int{s.buckets[bucket{}]}
	for name, v := range q.values {
		if isIndexed(v) {
			same, open := s.buckets[bucket{name: name, hash: v.Hash()}], s.buckets[bucket{name: name, anyValue: true}]
			if len(same)+len(open) < len(out[0])+len(out[1]) {
				out = [2][]int{same, open}
			}
		}
	}
	return out
}

// matching yields the instances that pass a test and that a request may be for.
func (s *index) matching(q request, keep func(*Instance) bool) iter.Seq[*Instance] {
	return func(yield func(*Instance) bool) {
		for _, part := range s.candidates(q) {
			for _, at := range part {
				if c := s.all[at]; keep(c) && q.matches(c) && !yield(c) {
					return
				}
			}
		}
	}
}

// share returns the same Matches for equal ambiguous requests. Otherwise N identical instances would take N*N comparisons.
func (s *index) share(key string, find func() []*Instance) *Matches {
	m := s.shared[key]
	if m == nil {
		if m = newMatches(find()); len(m.Instances) > 1 {
			s.shared[key] = m
		}
	}
	return m
}

// firstTwo is enough to tell no match from one, and one from several.
func firstTwo(all iter.Seq[*Instance]) (out []*Instance) {
	for c := range all {
		if out = append(out, c); len(out) == 2 {
			break
		}
	}
	return out
}
