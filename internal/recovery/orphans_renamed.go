package recovery

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file names the resources that are tagged with an address that nothing declares, when instances are missing and
// -orphans is not set. Their blocks may have been renamed, and the next apply would then create them a second time.

// warnAboutOldAddresses adds nothing to the state, so a failure costs only the warning.
func (r *run) warnAboutOldAddresses(ctx context.Context) {
	lost := slices.DeleteFunc(slices.Clone(r.planned), func(i *instance) bool {
		return i.request == nil || i.kept || i.Imported || i.problem == nil || i.problem.outcome != Missing ||
			!slices.Contains([]Cause{NotFound, Mismatch, NoIdentity, Ambiguous}, i.problem.cause)
	})
	if len(lost) == 0 {
		return
	}
	search, err := r.listOrphans(ctx, r.searchAreas())
	if err != nil {
		r.warn("Resources under old addresses were not looked for. If you renamed a block since the last apply, add a moved "+
			"block and run recover again. %s", sentence(err))
		return
	}
	all := slices.DeleteFunc(search.orphans, func(i *instance) bool {
		at := search.boundTo[i]
		mayBeDeclared := len(r.last.errors) > 0 && r.tree.Mentions(i.Address) // a failed plan lacks instances
		return mayBeDeclared || at != "" && !r.Anywhere && !r.Location.Is(at)
	})
	var renamed, others []*instance
	for _, i := range all {
		if slices.ContainsFunc(lost, i.hasTypeOf) {
			renamed = append(renamed, i)
		} else {
			others = append(others, i)
		}
	}
	shown := slices.Concat(renamed, others)[:min(len(all), maxListed)]
	_ = r.each(ctx, "Reading orphans", shown, func(ctx context.Context, i *instance) (err error) { // the ARN will do
		i.found, err = i.request.session.find(ctx, i)
		return err
	})
	for _, i := range shown {
		id := search.listedAs[i]
		if i.found != nil {
			id = i.found.ID()
		} else if i.problem != nil && i.problem.cause == NotFound { // AWS lists deleted resources for a while
			continue
		}
		r.warn("%s (%s) is tagged for this state, but no block declares it. %s", i.name, id, renameAdvice(i, renamed, lost))
	}
	for _, i := range lost {
		if slices.ContainsFunc(renamed, i.hasTypeOf) {
			p := *i.problem // instances may share it
			p.choices = slices.Concat([]string{renamedChoice}, slices.DeleteFunc(slices.Clone(p.choices), mentionsMoved))
			i.problem = &p
		}
	}
	if more := len(all) - len(shown); more > 0 {
		r.warn("%d more resources are tagged for this state with an address that no block declares. The audit command lists "+
			"them. If a module was renamed, one moved block for the module covers all of its resources.", more)
	}
}

const renamedChoice = "If its block was renamed, add a moved block and run recover again. A warning names the resources of its " +
	"type that no block declares."

func mentionsMoved(choice string) bool { return strings.Contains(choice, "moved block") }

func (i *instance) hasTypeOf(other *instance) bool {
	return awstypes.Name(i.Address.Type) == awstypes.Name(other.Address.Type)
}

// renameAdvice names the new address only if nothing else fits as well, because a wrong move changes or replaces the resource.
func renameAdvice(old *instance, all, lost []*instance) string {
	const removed = "If its block was removed, -orphans includes it, so that the next apply destroys it."
	matching := func(list []*instance, fits func(*instance) bool) []*instance {
		return slices.DeleteFunc(slices.Clone(list), func(i *instance) bool { return !old.hasTypeOf(i) || !fits(i) })
	}
	anyOfType := func(*instance) bool { return true }
	sameKey := func(i *instance) bool { return i.Address.Index == old.Address.Index }
	sameName := func(i *instance) bool { return sameKey(i) && i.Address.Name == old.Address.Name }
	var names []string
	for _, i := range matching(lost, anyOfType) {
		names = append(names, i.name)
	}
	if len(names) == 0 {
		return removed
	}
	to, candidates := "NEW_ADDRESS", "one of "+list(names)
	for _, fits := range []func(*instance) bool{anyOfType, sameKey, sameName} {
		if only := matching(lost, fits); len(only) == 1 && len(matching(all, fits)) == 1 {
			to, candidates = only[0].name, only[0].name
			break
		}
	}
	return strings.Join([]string{
		fmt.Sprintf("%s If it was renamed to %s, an apply would create it a second time. Then add this to the root module, and "+
			"run recover again:", removed, candidates),
		"  moved {", "    from = " + old.name, "    to   = " + to, "  }",
	}, "\n")
}
