package recovery

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file traces each problem back to its root cause, and forward to its effects in the next plan.

// isRoot reports whether an instance lacks a value for a reason of its own. Only then can others lack it too.
func (r *run) isRoot(i *instance) bool {
	if i.entry != nil {
		return len(i.lostSecrets()) > 0
	}
	if i.kept || i.problem == nil || i.problem.cause == Dependency && !i.problem.isOpen {
		return false
	}
	p := r.problemOf(i)
	return p.outcome == Missing && p.cause != Dependency
}

// rootsIn returns the roots among the instances of a block, sorted.
func (r *run) rootsIn(block string) []*instance {
	return memo.Value(&r.derived, "roots", func() map[string][]*instance {
		out := map[string][]*instance{}
		for _, name := range slices.Sorted(maps.Keys(r.instances)) {
			if i := r.instances[name]; r.isRoot(i) {
				out[i.block] = append(out[i.block], i)
			}
		}
		return out
	})[block]
}

// sourceBlocks returns the blocks whose values the arguments of an AWS instance use.
func (r *run) sourceBlocks(i *instance) []string {
	if i.request == nil || r.references == nil {
		return nil
	}
	return memo.Value(&r.derived, "sources "+i.block, func() (out []string) {
		for _, name := range slices.Sorted(maps.Keys(i.request.config)) {
			for _, s := range r.sourcesOf(use{i, name}) {
				out = append(out, s.Block)
			}
		}
		return tfvalue.Distinct(out)
	})
}

// closestRoot returns a root in the first of some blocks that has one. References name blocks only, so it prefers the
// root with the same keys as the instance, and then one in the same instance of a module.
func (r *run) closestRoot(i *instance, blocks []string, accept func(*instance) bool) *instance {
	for _, block := range blocks {
		var best *instance
		for _, root := range r.rootsIn(block) {
			shared := sharedCalls(block, i.Address)
			if root == i || !accept(root) || useKey("", shared) != useKey("", root.Address.Module[:len(shared)]) {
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

func isLeftOut(i *instance) bool { return i.entry == nil }

// lostBehind returns a root whose loss may be why a plan fails at something, or nil. A lost secret is null, and so fails
// only what uses it. A data source is not read before its arguments are known, so it fails for a reason of its own.
func (r *run) lostBehind(name string) *instance {
	if name == "" || strings.HasPrefix(name, "data.") || strings.Contains(name, ".data.") {
		return nil
	}
	failed := &instance{}
	for _, i := range r.instances {
		if i.block == name && i.request != nil && r.next.failureOf(i) != nil && (failed.name == "" || i.name < failed.name) {
			failed = i
		}
	}
	if failed.name != "" { // an earlier plan has expanded the block, and a provider accepts unknown arguments
		return r.secretUsedBy(failed)
	}
	return r.closestRoot(failed, slices.Sorted(maps.Keys(r.prerequisites(name))), func(*instance) bool { return true })
}

// secretUsedBy returns a recovered instance whose lost secret flows into an argument of another, or nil.
func (r *run) secretUsedBy(i *instance) *instance {
	return r.closestRoot(i, r.sourceBlocks(i), func(root *instance) bool {
		lost := root.lostSecrets()
		return slices.ContainsFunc(slices.Collect(maps.Keys(i.request.config)), func(name string) bool {
			return slices.ContainsFunc(r.sourcesOf(use{i, name}), func(s configuration.Source) bool {
				return s.Block == root.block && root.entry != nil && (s.Attribute == "" || slices.Contains(lost, s.Attribute))
			})
		})
	})
}

// traceCause returns what a problem follows from, or "" if it is a root cause. It corrects the texts to match.
func (r *run) traceCause(i *instance, p *problem) string {
	var root *instance
	switch {
	case p.unreached:
		return r.traceFailure(i, p)
	case p.cause == Dependency && i.entry != nil && i.request != nil:
		root = r.secretUsedBy(i)
	case p.cause == Dependency:
		blocks := slices.Concat(r.sourceBlocks(i), slices.Sorted(maps.Keys(r.prerequisites(i.block))))
		root = r.closestRoot(i, blocks, isLeftOut)
	case p.cause == NotFound && i.request != nil && i.request.config[allTags] == nil: // with its parent, it was never created
		root = r.closestRoot(i, r.sourceBlocks(i), func(root *instance) bool { return isLeftOut(root) && r.problemOf(root).cause == NotFound })
	}
	if root != nil {
		return root.name
	}
	if at := slices.Index(p.choices, retryChoice); at >= 0 { // all that it depends on has come back
		p.choices = []string{importChoice(i)}
	}
	return ""
}

func (r *run) traceFailure(i *instance, p *problem) string {
	failures := memo.Value(&r.derived, "failures", func() []failure { return r.locate(r.last.errors) })
	f, name := r.blocking(failures, i.block)
	if f == nil {
		return ""
	}
	if root := r.causeOfFailure(name); root != nil {
		return root.name
	}
	if name != "" && name != i.block {
		p.reason = "It depends on " + name + ", at which the plan fails."
	}
	if p.unexpanded {
		p.reason += " Its instances are not known, and count as one."
	}
	p.consequence = "The first apply that gets past the failure tries to create it."
	p.planRemedy = f.remedy(name)
	p.choices = []string{p.planRemedy + ". Then run recover again."}
	return name
}

// causeOfFailure is lostBehind, once for each name.
func (r *run) causeOfFailure(name string) *instance {
	return memo.Value(&r.derived, "cause "+name, func() *instance { return r.lostBehind(name) })
}

// effects is what the next plan does to existing resources because a value is lost. Each list has arguments.
type effects struct {
	updated, replaced []string
	// unchecked are the uses that the plan has not reached, and failed names what it fails at.
	unchecked, failed []string
}

// effectsOf returns the same for all instances of a block in a module, which references do not tell apart.
func (r *run) effectsOf(source *instance) effects {
	return memo.Value(&r.derived, "effects "+useKey(source.block, source.Address.Module), func() (e effects) {
		uses := r.usesOf(source)
		if source.entry != nil {
			uses = nil
			for _, name := range source.lostSecrets() {
				uses = append(uses, r.usesOfSecret(source, name)...)
			}
		}
		for _, u := range uses {
			i := u.instance
			s, checked := r.stepOf(i)
			isLacking := source.entry != nil || slices.Contains(i.request.config.UnknownAttributes(), u.argument)
			switch {
			case !i.kept && i.entry == nil, !isLacking, s.action == Fail:
			case !checked:
				e.unchecked = append(e.unchecked, u.String())
			case slices.Contains(s.replaces, u.argument):
				e.replaced = append(e.replaced, u.String())
			case slices.Contains(s.changes, u.argument):
				e.updated = append(e.updated, u.String())
			}
		}
		for _, f := range r.next.failures {
			name := r.failedIn(f)
			if root := r.causeOfFailure(name); root != nil && root.block == source.block {
				e.failed = append(e.failed, name)
			}
		}
		return e
	})
}

// addEffects completes a problem with what the next plan does about the lost value, and returns the worst of that.
func (r *run) addEffects(i *instance, p *problem) (worst Action) {
	var e effects
	if i.entry == nil && !i.kept || len(i.lostSecrets()) > 0 {
		e = r.effectsOf(i)
	}
	if len(e.updated) > 0 {
		worst, p.consequence = Update, p.consequence+" That updates "+list(e.updated)+" in place."
	}
	if len(e.replaced) > 0 {
		worst, p.consequence = Replace, p.consequence+" That changes "+list(e.replaced)+", which replaces the resource."
	}
	if len(e.unchecked) > 0 {
		worst, p.consequence = "", p.consequence+" That may change "+list(e.unchecked)+", in place or by replacing the resource."
	}
	if len(e.failed) > 0 {
		worst, p.consequence = Fail, p.consequence+" Without the value, the next plan fails at "+list(e.failed)+"."
	}
	if worst == Update {
		p.consequence += " No resource is replaced for it."
	}
	// ignore_changes applies to a valid configuration, and so does not repair a plan that fails.
	if at := slices.Index(p.choices, ignoreChoice); at >= 0 && (worst == Update || worst == Replace) {
		advice := "To keep the live values, add these arguments to ignore_changes: " + list(slices.Concat(e.updated, e.replaced)) + "."
		p.choices = slices.Replace(slices.Clone(p.choices), at, at+1, advice)
	} else if at >= 0 {
		p.choices = slices.Delete(slices.Clone(p.choices), at, at+1)
	}
	return worst
}
