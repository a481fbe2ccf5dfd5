package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file traces each problem back to its root cause, and forward to its effects in the next plan.

// isRoot reports whether an instance lacks a value for a reason of its own. Only then can others lack it too.
func (b *Builder) isRoot(i *graph.Instance) bool {
	if i.Fields() != nil {
		return len(b.Values.LostSecrets(i)) > 0
	}
	if i.IsKept() || i.Problem() == nil || i.Problem().Cause == problem.Dependency && !i.Problem().IsOpen {
		return false
	}
	p := b.problemOf(i)
	return p.Outcome == problem.Missing && p.Cause != problem.Dependency
}

// rootsIn returns the roots among the instances of a block, sorted.
func (b *Builder) rootsIn(block string) []*graph.Instance {
	return memo.Value(&b.derived, "roots", func() map[string][]*graph.Instance {
		out := map[string][]*graph.Instance{}
		for _, name := range slices.Sorted(maps.Keys(b.Graph.ByName)) {
			if i := b.Graph.ByName[name]; b.isRoot(i) {
				out[i.Block] = append(out[i.Block], i)
			}
		}
		return out
	})[block]
}

// closestRoot returns a root in the first of some blocks that has one. References name blocks only, so it prefers the
// root with the same keys as the instance, and then one in the same instance of a module.
func (b *Builder) closestRoot(i *graph.Instance, blocks []string, accept func(*graph.Instance) bool) *graph.Instance {
	for _, block := range blocks {
		var best *graph.Instance
		for _, root := range b.rootsIn(block) {
			shared := graph.SharedCalls(block, i.Address)
			if root == i || !accept(root) || graph.UseKey("", shared) != graph.UseKey("", root.Address.Module[:len(shared)]) {
				continue
			}
			if root.Address.Index == i.Address.Index {
				return root
			} else if best == nil {
				best = root
			}
		}
		if best != nil {
			return best
		}
	}
	return nil
}

func isLeftOut(i *graph.Instance) bool { return i.Fields() == nil }

// lostBehind returns a root whose loss may be why a plan fails at something, or nil. A lost secret is null, and so fails
// only what uses it. A data source is not read before its arguments are known, so it fails for a reason of its own.
func (b *Builder) lostBehind(name string) *graph.Instance {
	if name == "" || strings.HasPrefix(name, "data.") || strings.Contains(name, ".data.") {
		return nil
	}
	failed := &graph.Instance{}
	for _, i := range b.Graph.ByName {
		if i.Block == name && i.Request != nil && b.next.failureOf(i) != nil && (failed.Name == "" || i.Name < failed.Name) {
			failed = i
		}
	}
	if failed.Name != "" { // an earlier plan has expanded the block, and a provider accepts unknown arguments
		return b.secretUsedBy(failed)
	}
	return b.closestRoot(failed, slices.Sorted(maps.Keys(b.Graph.Prerequisites(name))), func(*graph.Instance) bool { return true })
}

// secretUsedBy returns a recovered instance whose lost secret flows into an argument of another, or nil.
func (b *Builder) secretUsedBy(i *graph.Instance) *graph.Instance {
	return b.closestRoot(i, i.SourceBlocks(), func(root *graph.Instance) bool {
		lost := b.Values.LostSecrets(root)
		return slices.ContainsFunc(slices.Collect(maps.Keys(i.Request.Config)), func(name string) bool {
			return slices.ContainsFunc((graph.Use{Instance: i, Argument: name}).Sources(), func(s configuration.Source) bool {
				return s.Block == root.Block && root.Fields() != nil && (s.Attribute == "" || slices.Contains(lost, s.Attribute))
			})
		})
	})
}

// traceCause returns what a problem follows from, or "" if it is a root cause. It corrects the texts to match.
func (b *Builder) traceCause(i *graph.Instance, p *problem.Problem) string {
	var root *graph.Instance
	switch {
	case p.Unreached:
		return b.traceFailure(i, p)
	case b.Values.IsRandom(i) && i.Fields() == nil && p.Has(problem.Unsolved, problem.Secret):
		return b.traceUnreadValue(i, p)
	case p.Cause == problem.Dependency && i.Fields() != nil && i.Request != nil:
		root = b.secretUsedBy(i)
	case p.Cause == problem.Dependency && i.IsNamed() && b.unreadPrerequisite(i) != nil:
		root = b.unreadPrerequisite(i)
	case p.Cause == problem.Dependency && b.obstacleToLookup(i) != nil:
		root = b.obstacleToLookup(i)
	case p.Cause == problem.Dependency:
		blocks := slices.Concat(i.SourceBlocks(), slices.Sorted(maps.Keys(b.Graph.Prerequisites(i.Block))))
		root = b.closestRoot(i, blocks, isLeftOut)
	case p.Cause == problem.NotFound && i.Request != nil && i.Request.Config[graph.AllTags] == nil: // with its parent, it was never created
		root = b.closestRoot(i, i.SourceBlocks(), func(root *graph.Instance) bool {
			return isLeftOut(root) && b.problemOf(root).Cause == problem.NotFound
		})
	}
	if root != nil {
		return root.Name
	}
	if at := slices.IndexFunc(p.Choices, problem.OfKind(problem.ToRetry)); at >= 0 { // all that it depends on has come back
		p.Choices = []problem.Choice{problem.ImportChoice()}
	}
	return ""
}

func (b *Builder) traceFailure(i *graph.Instance, p *problem.Problem) string {
	failures := memo.Value(&b.derived, "failures", func() []failure { return b.locate(b.Graph.Last.Errors) })
	f, name := b.blocking(failures, i.Block)
	if f == nil {
		return ""
	}
	if root := b.causeOfFailure(name); root != nil {
		return root.Name
	}
	if name != "" && name != i.Block {
		p.Reason = "It depends on " + name + ", at which the plan fails."
	}
	if p.Unexpanded {
		p.Reason += " Its instances are not known, and count as one."
	}
	p.Consequence = "The first apply that gets past the failure tries to create it."
	p.PlanRemedy = f.remedy(name)
	p.Choices = []problem.Choice{problem.Say(p.PlanRemedy + ". Then " + problem.Again)}
	return name
}

// causeOfFailure is lostBehind, once for each name.
func (b *Builder) causeOfFailure(name string) *graph.Instance {
	return memo.Value(&b.derived, "cause "+name, func() *graph.Instance { return b.lostBehind(name) })
}

// effects is what the next plan does to existing resources because a value is lost. Each list has arguments.
type effects struct {
	updated, replaced []string
	// unchecked are the uses that the plan has not reached, and failed names what it fails at.
	unchecked, failed []string
	// uses are all arguments that the value reaches, and beside the instances that are replaced by other means.
	uses   []graph.Use
	beside []string
}

// effectsOf returns the same for all instances of a block in a module, which references do not tell apart.
func (b *Builder) effectsOf(source *graph.Instance) effects {
	return memo.Value(&b.derived, "effects "+graph.UseKey(source.Block, source.Address.Module), func() (e effects) {
		uses := b.Values.UsesOf(source)
		if source.Fields() != nil {
			uses = nil
			for _, name := range b.Values.LostSecrets(source) {
				uses = append(uses, b.Values.UsesOfSecret(source, name)...)
			}
		}
		if e.uses = uses; source.Request == nil {
			e.beside = b.replacedBeside(source.Block, uses)
		}
		for _, u := range uses {
			i := u.Instance
			s, checked := b.stepOf(i)
			isLacking := source.Fields() != nil || slices.Contains(i.Request.Config.UnknownAttributes(), u.Argument)
			switch {
			case !i.IsKept() && i.Fields() == nil, !isLacking, s.action == Fail:
			case !checked:
				e.unchecked = append(e.unchecked, u.String())
			case slices.Contains(s.replaces, u.Argument), slices.Contains(s.changes, u.Argument) && replacesOnceKnown(u):
				e.replaced = append(e.replaced, u.String())
			case slices.Contains(s.changes, u.Argument):
				e.updated = append(e.updated, u.String())
			}
		}
		for _, f := range b.next.failures {
			name := b.failedIn(f)
			if root := b.causeOfFailure(name); root != nil && root.Block == source.Block {
				e.failed = append(e.failed, name)
			}
		}
		return e
	})
}

// addEffects completes a problem with what the next plan does about the lost value, and returns the worst of that.
func (b *Builder) addEffects(i *graph.Instance, p *problem.Problem) (worst Action) {
	var e effects
	if i.Fields() == nil && !i.IsKept() || len(b.Values.LostSecrets(i)) > 0 {
		e = b.effectsOf(i)
	}
	if len(e.updated) > 0 {
		worst, p.Consequence = Update, p.Consequence+" That updates "+listAll(e.updated)+" in place."
	}
	if len(e.replaced) > 0 {
		worst, p.Consequence = Replace, p.Consequence+" That changes "+listAll(e.replaced)+", which replaces the resource."
	}
	if len(e.beside) > 0 {
		worst, p.Consequence = Replace, p.Consequence+" That may also be why the next plan replaces "+listAll(e.beside)+
			", through replace_triggered_by or a data source that waits for the apply."
	}
	if len(e.unchecked) > 0 {
		worst, p.Consequence = "", p.Consequence+" That may change "+listAll(e.unchecked)+", in place or by replacing the resource."
	}
	if len(e.failed) > 0 {
		worst, p.Consequence = Fail, p.Consequence+" Without the value, the next plan fails at "+problem.List(e.failed)+"."
	}
	if worst == Update {
		p.Consequence += " No resource is replaced for it."
	}
	// ignore_changes applies to a valid configuration, and so does not repair a plan that fails.
	canIgnore := (worst == Update || worst == Replace) && len(e.beside) == 0
	if at := slices.IndexFunc(p.Choices, problem.OfKind(problem.ToIgnoreChanges)); at >= 0 && canIgnore {
		p.Choices = slices.Replace(slices.Clone(p.Choices), at, at+1, b.keepLiveValues(slices.Concat(e.updated, e.replaced), e.uses, i.Block))
	} else if at >= 0 {
		p.Choices = slices.Delete(slices.Clone(p.Choices), at, at+1)
	}
	return worst
}
