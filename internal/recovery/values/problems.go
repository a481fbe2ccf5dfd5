package values

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the problems of the instances of other providers.

// lostForGood returns the problem of a value that the next apply generates again.
func lostForGood(cause problem.Cause, reason, consequence string, keep problem.Choice) *problem.Problem {
	return problem.LeftOut(cause, reason, consequence, keep, problem.IgnoreChoice(), problem.Say("Accept a new value, after reviewing the plan."))
}

// stateOnlyValue is for a resource that is otherwise safe to create again.
func stateOnlyValue(reason string) *problem.Problem {
	p := lostForGood(problem.Secret, reason, "The next apply creates it again, and may store another value.",
		problem.Say("Restore it from a backup of the state, or set the argument to the earlier value for one apply."))
	p.OutlastsImport = true
	return p
}

// keepValueChoice returns the advice for a user who knows a generated value.
func keepValueChoice(i *graph.Instance) problem.Choice {
	const condition = "If you know the value, "
	text, command := diagnostics.KeepValue(diagnostics.Subject{Type: i.Address.Type, Address: i.Name})
	if command == "" {
		return problem.Say(condition + text + ". Then " + problem.Again)
	}
	text += ". After this command, run " + advice.ThisCommand + " again"
	return problem.Choice{Step: advice.Do(condition+"push the state, "+text, command), WithoutPush: condition + text}
}

func unsolved(v *randomValue, planFailed bool) *problem.Problem {
	i := v.owner
	p := lostForGood(problem.Unsolved, "No attribute that was read shows its whole value.", "The next apply generates a new value.",
		keepValueChoice(i))
	if len(v.conflicts) > 0 {
		p.Reason = "Its uses do not agree on one value: " + problem.List(v.conflicts) + "."
		return p
	}
	if IsSecret(i.Address.Type) {
		p.Cause = problem.Secret
	}
	if planFailed {
		p.Reason = "No attribute that was read shows its whole value, but the plan failed, and may not have reached every use."
	}
	return p
}

func regenerated(unknown []string) *problem.Problem {
	return problem.Incomplete(problem.Dependency,
		"Its value was recovered, but it depends on values that are not known: "+problem.List(unknown)+".",
		"The next apply generates a new value, and changes or replaces what uses it.",
		problem.Say("First resolve the other instances in this list, with -target if that takes an apply."))
}

func fileDiffers() *problem.Problem {
	return problem.LeftOut(problem.OtherProvider, "The file exists, and its content is not known to be the configured one.",
		"The next apply overwrites the file.", problem.Say("Copy the file before you apply."))
}

func ofOtherProvider(i *graph.Instance) *problem.Problem {
	switch prefix, _, _ := strings.Cut(i.Address.Type, "_"); prefix {
	case "tls":
		return lostForGood(problem.Secret, "Its key or certificate existed only in the state.", "The next apply generates a new one.",
			keepValueChoice(i))
	case "random", "time":
		return lostForGood(problem.Unsolved, "Its value existed only in the state.", "The next apply generates a new value.",
			keepValueChoice(i))
	}
	choice := problem.ImportChoice()
	if named.LacksImport(i.Address.Type) {
		choice = problem.Say("Its type has no import. Check in the plan that its create is safe to repeat, and let the next apply do that.")
	}
	return problem.LeftOut(problem.OtherProvider, "It belongs to another provider, whose resources cannot be looked up.", problem.MayDuplicate, choice)
}
