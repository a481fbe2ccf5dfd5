package recovery

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file names the resources that are tagged with an address that nothing declares, when instances are missing and
// -orphans is not set. Their blocks may have been renamed, and the next apply would then create them a second time.

// warnAboutOldAddresses adds nothing to the state, so a failure costs only the warning.
func (r *run) warnAboutOldAddresses(ctx context.Context, b *report.Builder) {
	lost := slices.DeleteFunc(slices.Clone(r.graph.Planned), func(i *graph.Instance) bool {
		return !i.IsInAWS() || i.IsKept() || i.Imported || i.Problem() == nil || i.Problem().Outcome != problem.Missing ||
			!slices.Contains([]problem.Cause{problem.NotFound, problem.Mismatch, problem.NoIdentity, problem.Ambiguous}, i.Problem().Cause)
	})
	if len(lost) == 0 {
		return
	}
	search, err := r.listOrphans(ctx, r.searchAreas(), b)
	if err != nil {
		b.WarnLeftOut("Resources under old addresses were not looked for. If you renamed a block since the last apply, add a moved "+
			"block and run recover again. %s", problem.Sentence(err))
		return
	}
	all := slices.DeleteFunc(search.orphans, func(i *graph.Instance) bool {
		at := search.boundTo[i]
		mayBeDeclared := len(r.graph.Last.Errors) > 0 && r.graph.Tree.Mentions(i.Address) // a failed plan lacks instances
		return mayBeDeclared || at != "" && !r.Anywhere && !r.Location.Is(at)
	})
	var renamed, others []*graph.Instance
	for _, i := range all {
		if slices.ContainsFunc(lost, hasTypeOf(i)) {
			renamed = append(renamed, i)
		} else {
			others = append(others, i)
		}
	}
	shown := slices.Concat(renamed, others)[:min(len(all), problem.MaxListed)]
	_ = r.each(ctx, "Reading orphans", shown, r.findOrphan) // the ARN will do
	for _, i := range shown {
		id := search.listedAs[i]
		if i.Found() != nil {
			id = i.Found().ID()
		} else if i.Problem() != nil && i.Problem().Cause == problem.NotFound { // AWS lists deleted resources for a while
			continue
		}
		b.WarnLeftOut("%s (%s) is tagged for this state, but no block declares it. %s", i.Name, id, renameAdvice(i, renamed, lost))
	}
	for _, i := range lost {
		if slices.ContainsFunc(renamed, hasTypeOf(i)) {
			p := *i.Problem() // instances may share it
			others := slices.DeleteFunc(slices.Clone(p.Choices), problem.OfKind(problem.ToAddMovedBlock))
			p.Choices = slices.Insert(others, 0, problem.Say(renamedChoice))
			r.ledger.Flag(i, &p)
		}
	}
	if more := len(all) - len(shown); more > 0 {
		b.WarnLeftOut("%d more resources are tagged for this state with an address that no block declares. The audit command lists "+
			"them. If a module was renamed, one moved block for the module covers all of its resources.", more)
	}
}

const renamedChoice = "If its block was renamed, add a moved block and run recover again. A warning names the resources of its " +
	"type that no block declares."

// hasTypeOf returns a test for the instances whose type is that of one, in either provider.
func hasTypeOf(i *graph.Instance) func(*graph.Instance) bool {
	return func(other *graph.Instance) bool {
		return awstypes.Name(i.Address.Type) == awstypes.Name(other.Address.Type)
	}
}

// renameAdvice names the new address only if nothing else fits as well, because a wrong move changes or replaces the resource.
func renameAdvice(old *graph.Instance, all, lost []*graph.Instance) string {
	const removed = "If its block was removed, -orphans includes it, so that the next apply destroys it."
	matching := func(among []*graph.Instance, fits func(*graph.Instance) bool) []*graph.Instance {
		return slices.DeleteFunc(slices.Clone(among), func(i *graph.Instance) bool { return !hasTypeOf(old)(i) || !fits(i) })
	}
	anyOfType := func(*graph.Instance) bool { return true }
	sameKey := func(i *graph.Instance) bool { return i.Address.Index == old.Address.Index }
	sameName := func(i *graph.Instance) bool { return sameKey(i) && i.Address.Name == old.Address.Name }
	var names []string
	for _, i := range matching(lost, anyOfType) {
		names = append(names, i.Name)
	}
	if len(names) == 0 {
		return removed
	}
	to, candidates := "NEW_ADDRESS", "one of "+problem.List(names)
	for _, fits := range []func(*graph.Instance) bool{anyOfType, sameKey, sameName} {
		if only := matching(lost, fits); len(only) == 1 && len(matching(all, fits)) == 1 {
			to, candidates = only[0].Name, only[0].Name
			break
		}
	}
	return strings.Join([]string{
		fmt.Sprintf("%s If it was renamed to %s, an apply would create it a second time. Then add this to the root module, and "+
			"run recover again:", removed, candidates),
		"  moved {", "    from = " + old.Name, "    to   = " + to, "  }",
	}, "\n")
}
