package addressing

import (
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// MatchCreate returns the instances that a create may be for. written is the address that its block sets, if any. A request
// with unknown values is narrowed by the order of dependencies only if thorough returns true.
func (l *Locator) MatchCreate(typeName string, config tfvalue.Object, written markers.Address, thorough func() bool) *Matches {
	q := createRequest{config: config, written: written.Escaped(), unknowns: config.UnknownAttributes()}
	m := l.matchArguments(typeName, &q)
	// thorough may call AWS and the locator, so the lock is not held.
	if len(m.Instances) < 2 || !l.run.RecordValues || len(q.unknowns) > 0 && !thorough() {
		return m
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if c := l.withDependenciesMet(q.request, m.mayInclude); c != nil {
		return newMatches([]*Instance{c})
	}
	return m
}

// createRequest is the request for a new instance.
type createRequest struct {
	request
	config tfvalue.Object
	// written is the escaped address that its block sets, or "".
	written  string
	unknowns []string
}

func (q *createRequest) hasWrittenAddress(c *Instance) bool { return c.written == q.written }

// mayBeCreated is false for an instance that the saved plan does not create.
func (l *Locator) mayBeCreated(c *Instance) bool {
	return l.run.SavedChanges == nil || c.IsPlaceholder() || l.run.SavedChanges()[c.name].Create
}

// matchArguments decodes the request, and compares it with the current view.
func (l *Locator) matchArguments(typeName string, q *createRequest) *Matches {
	l.mu.Lock()
	defer l.mu.Unlock()
	var ok bool
	q.request, ok = newRequest(l.schemaOf(addrs.Managed, typeName), q.config, false)
	if l.once.Do(l.load); l.tree == nil || !ok {
		return newMatches(nil)
	}
	instances := l.indexFor(q.request)
	isEligible := func(c *Instance) bool { return l.isServed(c) && q.hasWrittenAddress(c) && l.mayBeCreated(c) }
	switch first := firstTwo(instances.matching(q.request, isEligible)); {
	case len(first) == 1:
		return newMatches(first)
	case len(first) == 2 && len(q.unknowns) == 0 && l.run.RecordValues:
		// During an apply, every instance whose parent does not exist yet matches. This avoids visiting them all.
		if c := l.withDependenciesMet(q.request, func(*Instance) bool { return true }); c != nil && isEligible(c) {
			return newMatches([]*Instance{c})
		}
	}
	return instances.share("create "+q.written+string(q.config.Encode()), func() []*Instance {
		matches := slices.Collect(instances.matching(q.request, l.isServed))
		if matches = narrow(narrow(matches, q.hasWrittenAddress), l.mayBeCreated); len(matches) < 2 {
			return matches
		}
		return l.declarations().narrowBySources(q, matches)
	})
}

// narrowBySources rules out instances by where the values of their arguments come from.
func (d *declarations) narrowBySources(q *createRequest, matches []*Instance) []*Instance {
	matches = narrow(matches, func(c *Instance) bool {
		return !slices.ContainsFunc(q.unknowns, func(name string) bool { return d.isKnownInPlan(q.request, c, name) })
	})
	if slices.ContainsFunc(matches, func(c *Instance) bool {
		return !c.IsPlaceholder() && len(q.unevaluatedArguments(c)) == 0
	}) {
		return narrow(matches, func(c *Instance) bool { return !d.matchesByChance(q.request, c) })
	}
	return matches
}

// narrow returns the candidates that pass a test, or all if none does.
func narrow(all []*Instance, keep func(*Instance) bool) []*Instance {
	if kept := slices.DeleteFunc(slices.Clone(all), func(c *Instance) bool { return !keep(c) }); len(kept) > 0 {
		return kept
	}
	return all
}

// isKnownInPlan reports whether the CLI certainly knows an argument of an instance: it uses no managed resource.
func (d *declarations) isKnownInPlan(q request, c *Instance, name string) bool {
	typ, ok := q.attributes[name]
	return ok && c.Resource.Args[name] != nil && c.argument(name, typ).IsWhollyKnown() &&
		!slices.ContainsFunc(d.references.Sources(c.Address, name),
			func(s configuration.Source) bool { return s.Resource.Mode != addrs.Data })
}

// matchesByChance reports whether an instance fits a request only if its name, which comes from another provider,
// happens to equal that of an instance that is known to fit.
func (d *declarations) matchesByChance(q request, c *Instance) bool {
	return slices.ContainsFunc(q.unevaluatedArguments(c), func(name string) bool {
		unique := slices.Contains(discovery.NamingArguments(c.Address.Type), name)
		return slices.ContainsFunc(d.references.Sources(c.Address, name), func(s configuration.Source) bool {
			foreign := !strings.HasPrefix(awstypes.Name(s.Resource.Type), "aws_")
			return foreign && unique || (name == "tags" || strings.Contains(name, "name")) && IsGenerated(s)
		})
	})
}

// withDependenciesMet returns the only match that refers to nothing that has yet to be planned, applied or read, or nil.
// The CLI handles an instance after all that it refers to.
func (l *Locator) withDependenciesMet(q request, keep func(*Instance) bool) *Instance {
	l.soFar.refresh()
	left := firstTwo(l.soFar.index(q.blockSchema).matching(q, keep))
	if len(left) == 1 && len(q.unevaluatedArguments(left[0])) == 0 {
		return left[0]
	}
	return nil
}

// handledSoFar is withPlaceholders for unread data sources too, so that no request matches their users.
func (l *Locator) handledSoFar(r *configuration.Resource, address string) map[string]cty.Value {
	if l.isUnread(r, address) {
		return l.fillPlaceholders(r, address)
	}
	return l.withPlaceholders(r, address)
}
