package markers

import (
	"fmt"
	"slices"
)

// Query describes the resource instance that tags are compared with.
type Query struct {
	Estates  []string // the current estate, then the previous ones
	Address  Address  // the wanted instance; zero when listing all instances of the type
	Type     string   // the full type name, such as estate_vpc; empty accepts every type
	FoldCase bool     // whether the service ignores the case of keys
}

// Kind is the owner of a resource, relative to a Query.
type Kind int

// The kinds of owner.
const (
	Untagged     Kind = iota // no owner: reported, but never changed or deleted
	OtherEstate              // another estate; the address is ignored
	Malformed                // reported as an error; the owner is never guessed, nor assumed to be absent
	OtherAddress             // another instance in our estate
	Ours                     // the wanted instance
)

// Classification is the result of comparing tags with a Query.
type Classification struct {
	Kind     Kind
	Observed Observed
	Older    bool // the tags use an older escaping, the other prefix or a previous estate; the next apply rewrites them
	// OtherPrefix is set if the tagged address has aws_T where the query has estate_T, or the reverse.
	OtherPrefix bool
	Why         string // the reason, as a clause for a diagnostic; empty for an exact match
}

// Classify determines the owner of a resource from its tags. It applies the same checks in the same order to all resource
// types. The reference implementation has two orders.
func Classify(tags map[string]string, q Query) Classification {
	return q.classify(Observe(tags, q.FoldCase), q.Address.String())
}

// classify checks, in this order: no estate, an unreadable estate, another estate, no address, a match with one of
// addresses, a malformed address or one of the wrong type. Anything else belongs to another instance.
func (q Query) classify(o Observed, addresses ...string) Classification {
	c := Classification{Observed: o}
	switch {
	case o.Status == StatusUntagged:
		c.Why = "it has no tofu-estate tag"
		return c
	case o.Estate == "": // a key appears in two spellings
		c.Kind, c.Why = Malformed, o.Problem
		return c
	case !slices.Contains(q.Estates, o.Estate):
		c.Kind, c.Why = OtherEstate, fmt.Sprintf("it belongs to the estate %q", o.Estate)
		return c
	case o.Value == "":
		c.Kind, c.Why = Malformed, o.Problem
		return c
	}
	for _, address := range addresses {
		if m := Matches(o.Value, address); m != NoMatch {
			c.Kind, c.OtherPrefix = Ours, m == OtherPrefix
			c.Older, c.Why = outdated(m, o.Estate, q.Estates[0])
			return c
		}
	}
	switch {
	case o.Status == StatusMalformed:
		c.Kind, c.Why = Malformed, o.Problem
	case !q.acceptsType(valueType(o.Value)):
		c.Kind, c.Why = Malformed, fmt.Sprintf("its address %q names the type %s, and it is of the type %s", o.Value, valueType(o.Value), q.Type)
	default:
		shown := o.Value
		if o.Decoded {
			shown = o.Address.String()
		}
		c.Kind, c.Why = OtherAddress, "it belongs to "+shown
	}
	return c
}

// acceptsType reports whether a resource of the queried type may be tagged with an address of the type typ.
func (q Query) acceptsType(typ string) bool {
	return q.Type == "" || sameType(q.Type, typ)
}

// outdated reports whether matching tags need to be rewritten, and why.
func outdated(m Match, estate, current string) (bool, string) {
	switch {
	case estate != current:
		return true, fmt.Sprintf("it is tagged with the previous estate %q", estate)
	case m == Older:
		return true, "its address is in an older escaping"
	case m == OtherPrefix:
		return true, "its address names the type with the other prefix, aws_ or estate_"
	}
	return false, ""
}
