package report

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the problems of the instances whose resources are in the rebuilt state.

// shortcoming returns what is wrong with the entry of a recovered instance, or nil.
func (b *Builder) shortcoming(i *graph.Instance) *problem.Problem {
	e, row := i.Restored(), awstypes.Of(i.Address.Type)
	remove := problem.RunAfterPush("If it is the wrong resource", "remove it from there", "state rm "+problem.ThisInstance)
	review := problem.Say("Review it in the plan.")
	s, checked := b.stepOf(i)
	consequence := func(otherwise string) string {
		if checked {
			return s.consequence()
		}
		return otherwise
	}
	var lost, arguments []string
	var uses []graph.Use
	for argument, from := range i.Lost {
		lost, arguments = append(lost, from+" in "+argument), append(arguments, argument)
		uses = append(uses, graph.Use{Instance: i, Argument: argument})
	}
	switch {
	case s.action == Fail && b.secretUsedBy(i) != nil:
		return problem.Incomplete(problem.Dependency, "It uses a secret that existed only in the state, and is now null.", s.consequence(),
			problem.Say("Resolve "+b.secretUsedBy(i).Name+" first."))
	case e.Failure != nil:
		stored := "The state has only what an import reads. "
		if e.IsRebuilt {
			stored = "The state has what was read, and the configured values of what cannot be read. "
		}
		p := problem.Incomplete(problem.Unreadable,
			"It could not be compared with the configuration. "+b.redactFailure(problem.Sentence(e.Failure)),
			stored+consequence("The next apply may change or replace it."), review)
		p.ReadFailed = discovery.HidesResource(e.Failure)
		return p
	case len(b.Overlooked[i.Name].Lacking) > 0:
		return b.failsFirstApply(i, b.Overlooked[i.Name].Lacking)
	case len(e.Replaces) > 0:
		return problem.Incomplete(problem.Mismatch,
			"It differs from the configuration in "+problem.List(asConfigured(i, e.Replaces))+", which cannot change in place.",
			consequence("The next apply replaces it."), b.avoidReplacement(asConfigured(i, e.Replaces)), remove)
	case i.Replace:
		return problem.Incomplete(problem.Dependency, "Something in its replace_triggered_by changes.", "The next apply replaces it.",
			problem.Say("To keep it, comment replace_triggered_by out for one apply."))
	case (row.Secret || row.GeneratedSecrets) && (!b.Values.HasSecrets(i) || len(b.Values.LostSecrets(i)) > 0):
		return b.lostSecret(i)
	case len(lost) > 0:
		choice := b.keepLiveValues(arguments, uses, listAll(slices.Collect(maps.Values(i.Lost))))
		if s.action != Update && s.action != Replace {
			choice = review
		}
		// Once that resource is found, the argument gives its secret back, but not under ignore_changes.
		isUnsettled := func(root *graph.Instance) bool {
			return root.IsInAWS() && isLeftOut(root) && b.problemOf(root).Cause != problem.NotFound
		}
		if root := b.closestRoot(i, i.SourceBlocks(), isUnsettled); root != nil {
			choice = problem.Say("Resolve " + root.Name + " first, because that may bring the value back.")
		}
		return problem.Incomplete(problem.Dependency, "It uses a value that existed only in the state: "+problem.List(lost)+".",
			consequence("The next apply may change or replace it."), choice)
	case len(e.Changes) > 0 && !i.Found().HasEstateTag() && !b.isImport() && i.Method() != match.ByImport:
		doubt := "No tags show its owner"
		if isNamed(i) {
			doubt = "A name does not show its owner"
		}
		return problem.Incomplete(problem.Mismatch, doubt+", and it differs from the configuration in "+problem.List(asConfigured(i, e.Changes))+".",
			consequence("The next apply changes it."), problem.Say("Check that no other configuration manages it."), remove)
	}
	return nil
}

// lostSecret is for a resource whose create alone has returned a secret.
func (b *Builder) lostSecret(i *graph.Instance) *problem.Problem {
	p := problem.Incomplete(problem.Secret, "AWS returns its secret only once, and no resource that was read stores it.",
		"The secret stays valid, but is null in the state and wherever the configuration uses it.")
	var conflicts, ignored []string
	for _, name := range b.Values.LostSecrets(i) {
		conflicts = append(conflicts, b.Values.Conflicts(i, name)...)
		for _, u := range b.Values.UsesOfSecret(i, name) {
			if u.Instance.Ignores(u.Argument) && len(u.Live()) > 0 {
				ignored = append(ignored, u.String())
			}
		}
	}
	switch {
	case len(conflicts) > 0:
		p.Reason = "AWS returns its secret only once, and the stored one may be another's. These disagree with it: " + problem.List(conflicts) + "."
	case len(ignored) > 0:
		p.Reason = "AWS returns its secret only once, and ignore_changes may have kept an earlier one in " + problem.List(ignored) + "."
		p.Choices = []problem.Choice{problem.Say("If that is the current secret, take the argument out of ignore_changes and " + problem.Again)}
	case len(b.Values.Secrets(i)) > 0:
		p.Reason = "AWS returns its secret only once, and no resource that was read stores its " + problem.List(b.Values.LostSecrets(i)) + "."
	}
	p.Choices = append(p.Choices, problem.IgnoreChoice(),
		problem.RunAfterPush("To get a new secret and revoke the old one", "run", "apply -replace="+problem.ThisInstance))
	return p
}

// avoidReplacement is the choice for a resource that differs in arguments which cannot change in place. A resource that import has
// found may never have been applied.
func (b *Builder) avoidReplacement(arguments []string) problem.Choice {
	if b.isImport() {
		return problem.Say("To keep the resource, give " + problem.Enumerate(arguments) + " the live value in the configuration, or use " +
			"ignore_changes. Then " + problem.Again)
	}
	return problem.Say("Check that the configuration and variables are those of the last apply.")
}

func (b *Builder) failsFirstApply(i *graph.Instance, arguments []string) *problem.Problem {
	value := "the value of the last apply"
	if b.isImport() {
		value = "the value that the resource was last given"
	}
	return problem.Incomplete(problem.Dependency,
		Capitalized(Service(i.Address.Type))+" does not return its "+problem.Enumerate(arguments)+", and the configured value is known only during the apply.",
		`The next apply can fail at it with "Provider produced inconsistent final plan".`,
		problem.Say("Set "+problem.Enumerate(arguments)+" to a constant with "+value+", run "+advice.ThisCommand+
			" again, and then restore the expression."))
}
