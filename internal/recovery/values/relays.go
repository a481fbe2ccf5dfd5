package values

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file follows a value through the arguments of other resources. In
//
//	password      = random_password.db.result      # of aws_db_instance.x
//	secret_string = aws_db_instance.x.password
//
// the first argument is a relay: AWS does not return it, so the second gets whatever the scratch state has for the random value. An
// argument that AWS does return, such as a name, is no relay. It passes the live value on, and nothing behind it has to wait.

// concealed matches what a read returns in place of a secret: asterisks, or PostgreSQL's hashes of a password.
var concealed = regexp.MustCompile(`^(?:\*+$|md5[0-9a-f]{32}$|SCRAM-SHA-256\$)`)

// returned is Use.Live without concealed values.
func returned(u graph.Use) tfvalue.Leaves {
	live := u.Live()
	maps.DeleteFunc(live, func(_ string, texts []string) bool {
		return !slices.ContainsFunc(texts, func(text string) bool { return !concealed.MatchString(text) })
	})
	return live
}

// hasSecret reports whether the plan marks any part of an argument as sensitive, or a generated secret may flow into it.
func hasSecret(u graph.Use) bool {
	return slices.ContainsFunc(u.Instance.Sensitive, func(path cty.Path) bool { return path.HasPrefix(cty.GetAttrPath(u.Argument)) }) ||
		slices.ContainsFunc(u.Sources(), func(from configuration.Source) bool { return IsSecret(from.Resource.Type) })
}

// IsUnread reports whether a read does not return an argument, or a secret inside it. Without a resource, only a secret counts as unread.
func IsUnread(u graph.Use) bool {
	if !u.Instance.IsIdentified() {
		return hasSecret(u)
	}
	live := returned(u)
	if len(live) == 0 {
		return len(u.Planned()) > 0 || u.Instance.Ignores(u.Argument) || hasSecret(u)
	}
	return hasSecret(u) && slices.ContainsFunc(slices.Collect(maps.Keys(u.Planned())), func(path string) bool { return len(live[path]) == 0 })
}

// usesOfAttribute returns those of some uses that refer to an attribute of a block, or to all of it.
func usesOfAttribute(uses []graph.Use, block, attribute string) []graph.Use {
	return slices.DeleteFunc(uses, func(u graph.Use) bool {
		return !slices.ContainsFunc(u.Sources(), func(from configuration.Source) bool { return from.Includes(block, attribute) })
	})
}

// referrersOf returns the arguments that may refer to another.
func (s *Solver) referrersOf(u graph.Use) []graph.Use {
	all, isKnown := s.referrers[u]
	if !isKnown {
		all = slices.Clone(usesOfAttribute(s.graph.UsesOf(u.Instance), u.Instance.Block, u.Argument))
		s.referrers[u] = all
	}
	return all
}

// isRelay is false for a write-only argument, which is null wherever it is referred to.
func (s *Solver) isRelay(u graph.Use) bool {
	isWriteOnly := func(path string) bool { return strings.HasSuffix(path, "_wo") }
	return len(s.referrersOf(u)) > 0 && IsUnread(u) &&
		!isWriteOnly(u.Argument) && !slices.ContainsFunc(slices.Collect(maps.Keys(u.Planned())), isWriteOnly)
}

// withUsesBehind adds to some uses those that get the value from them, through any number of the arguments that pass a test.
func (s *Solver) withUsesBehind(uses []graph.Use, passes func(graph.Use) bool) []graph.Use {
	var has map[graph.Use]bool
	followed := map[[2]string]bool{}
	for n := 0; n < len(uses); n++ {
		u := uses[n]
		if len(s.referrersOf(u)) == 0 {
			continue
		}
		key := [2]string{graph.UseKey(u.Instance.Block, u.Instance.Address.Module), u.Argument} // references name blocks only
		if followed[key] || !passes(u) {
			continue
		}
		if followed[key] = true; has == nil {
			has = map[graph.Use]bool{}
			for _, direct := range uses {
				has[direct] = true
			}
		}
		for _, behind := range s.referrersOf(u) {
			if !has[behind] {
				has[behind], uses = true, append(uses, behind)
			}
		}
	}
	return uses
}

// Relays returns the relays of all that exists only in the state. A plan that takes their values from the configuration carries a
// placeholder, a candidate or the unknown of a lost value to the end of a chain at once.
func (s *Solver) Relays() graph.Relays {
	out, blocks, seen := graph.Relays{}, map[string]bool{}, map[graph.Use]bool{}
	for _, i := range s.graph.Planned {
		key := graph.UseKey(i.Block, i.Address.Module)
		if i.IsKept() || i.Request != nil && !s.HasSecrets(i) || blocks[key] {
			continue
		}
		blocks[key] = true
		var uses []graph.Use
		if i.Request == nil {
			uses = s.UsesOf(i)
		}
		for _, v := range s.of(i).stored {
			uses = append(uses, s.usesOfValue(v)...)
		}
		for _, u := range uses {
			if !seen[u] && s.isRelay(u) {
				out.Add(u, returned(u))
			}
			seen[u] = true
		}
	}
	return out
}

// holding has the relays of one instance whose values in the scratch state come from placeholders, and the searches for those.
type holding struct {
	arguments tfvalue.Object
	of        map[*randomValue]bool
}

// HoldPlaceholders writes the relays that have a placeholder into the scratch state. A plan can pass a placeholder on without that,
// but only as an update, which defers data sources and which ignore_changes discards.
func (s *Solver) HoldPlaceholders() {
	wanted := map[*graph.Instance]holding{}
	for _, v := range s.valuesAt(searching) {
		for _, u := range s.witnesses(v) {
			i := u.Instance
			if i.Restored() == nil || !s.isRelay(u) || len(u.Planned().Containing(tfvalue.UnknownLeaf)) > 0 ||
				!slices.Contains(i.Masked, u.Argument) {
				continue
			}
			if wanted[i].of == nil {
				wanted[i] = holding{tfvalue.Object{}, map[*randomValue]bool{}}
			}
			wanted[i].arguments[u.Argument], wanted[i].of[v] = i.Request.Config[u.Argument], true
		}
	}
	before := s.held
	s.held = wanted
	for i := range wanted {
		if !wanted[i].arguments.Identical(before[i].arguments) {
			s.ledger.Rewrite(i)
		}
		delete(before, i)
	}
	for i := range before {
		s.ledger.Rewrite(i)
	}
}

// release takes a value's placeholder out of the relays that hold it.
func (s *Solver) release(v *randomValue) {
	for i, h := range s.held {
		if h.of[v] {
			delete(s.held, i)
			s.ledger.Rewrite(i)
		}
	}
}

// Held returns the arguments that the scratch state has for an instance apart from its entry. It is safe for concurrent use.
func (s *Solver) Held(i *graph.Instance) tfvalue.Object { return s.held[i].arguments }
