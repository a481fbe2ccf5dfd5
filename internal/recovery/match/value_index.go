package match

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// The keys of a valueIndex that are no attributes: wordKey has the words of names, and identityKey what others refer to a resource by.
const wordKey, identityKey = "\x00word", "\x00identity"

// maxLookedAt limits the listed resources that one instance is scored against.
const maxLookedAt = 60

// valueIndex finds the resources of a listing by any of their values, so that an instance is not compared with thousands.
type valueIndex struct {
	all  []*Listed
	with map[AttributeValue][]*Listed
}

// valueIndex indexes a listing, once. i is any instance of its type.
func (l *Listing) valueIndex(i *Instance) *valueIndex {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byValue != nil {
		return l.byValue
	}
	l.byValue = &valueIndex{all: l.All, with: map[AttributeValue][]*Listed{}}
	for _, one := range l.All {
		c := Candidate{Listed: one, Resource: one.Resource}
		add := func(attribute string, texts ...string) {
			for _, text := range texts {
				key := AttributeValue{attribute, canonicalName(text)}
				l.byValue.with[key] = append(l.byValue.with[key], one)
			}
		}
		for attribute, text := range c.scalars() {
			add(attribute, text)
		}
		add(wordKey, tfvalue.Distinct(slices.Concat(i.nameWords(c.scalars())...))...)
		add(identityKey, c.names()...)
	}
	return l.byValue
}

func (x *valueIndex) find(attribute, text string) []*Listed {
	return x.with[AttributeValue{attribute, canonicalName(text)}]
}

func (x *valueIndex) count(attribute, text string) int { return len(x.find(attribute, text)) }

// closeTo returns the resources that share the rarest values and words of an instance, and that pass a test.
func (x *valueIndex) closeTo(p *profile, passes func(*Listed) bool) (out []*Listed) {
	var lists [][]*Listed
	for _, name := range slices.Sorted(maps.Keys(p.values)) {
		lists = append(lists, x.find(name, p.values[name]))
	}
	for _, one := range slices.Concat(append(slices.Clip(p.names), p.address)...) {
		lists = append(lists, x.find(wordKey, one))
	}
	slices.SortStableFunc(lists, func(a, b []*Listed) int { return len(a) - len(b) })
	seen := map[*Listed]bool{}
	for _, list := range append(lists, x.all) {
		for _, one := range list {
			if len(out) == maxLookedAt {
				return out
			} else if !seen[one] && passes(one) {
				seen[one], out = true, append(out, one)
			}
		}
	}
	return out
}

// names returns the values by which other resources may refer to a candidate.
func (c Candidate) names() []string {
	if c.Resource != nil {
		return c.Resource.Names
	}
	values := c.Listed.Scalars()
	return tfvalue.Distinct([]string{c.Listed.Name, values["id"], values["arn"], values["name"]})
}
