package problem

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// This file has the problems of AWS instances that have no resource.

// MayDuplicate is the consequence for an instance whose resource may exist.
const MayDuplicate = "The next apply tries to create it. If it exists, that fails, overwrites it or creates a duplicate."

// CreatedAgain returns the consequence of a second create of a type.
func CreatedAgain(typeName string) string {
	if effect := awstypes.Of(typeName).Recreated; effect != "" {
		return "The next apply creates it again: " + effect + "."
	}
	return MayDuplicate
}

// Repeatable is for an instance that cannot be looked up, of a type whose create succeeds if the resource exists.
func Repeatable(typeName string) *Problem {
	if awstypes.Of(typeName).Create == awstypes.CreateHarmless {
		return SafeToCreate("It cannot be looked up, and creating it again changes nothing in AWS.")
	}
	p := SafeToCreate("It cannot be looked up, so it was not compared with the configuration.")
	p.Consequence, p.Overwrites = "The next apply creates it, which overwrites any live settings that differ.", true
	return p
}

// NoResource is for a lookup that has found nothing. untagged are the import IDs of resources that fit the arguments.
func NoResource(typeName, reason string, untagged ...string) *Problem {
	if len(untagged) > 0 {
		reason = "No resource is tagged with its address. One or more without ownership tags fit its arguments, which does not " +
			"show whose they are."
	}
	p := LeftOut(NotFound, reason, CreatedAgain(typeName), ImportChoice(untagged...), CreateChoice())
	p.HasUntagged = len(untagged) > 0
	return p
}

// Undecidable is for an instance that may be any of some resources.
func Undecidable(typeName, reason string, ids ...string) *Problem {
	return LeftOut(Ambiguous, reason, CreatedAgain(typeName), ImportChoice(ids...))
}

// ManagedOtherwise is for a resource that another state, another tool or AWS manages.
func ManagedOtherwise(reason string) *Problem { return LeftOut(OtherOwner, reason, MayDuplicate) }

// UnknownArguments is for an instance that cannot be looked up before some of its arguments are known.
func UnknownArguments(typeName string, names []string) *Problem {
	return LeftOut(Dependency, "It depends on values that are not known: "+List(names)+".", CreatedAgain(typeName),
		RetryChoice(), ImportChoice())
}

// Open is for an instance that no lookup can decide. The report shows this problem only if the matcher has no verdict.
func Open(typeName string, unknown []string) *Problem {
	p := UnknownArguments(typeName, unknown)
	p.IsOpen = true
	return p
}

// NotReached is for an instance that a failed plan has hidden.
func NotReached() *Problem {
	p := LeftOut(Dependency, "The plan failed before it reached this resource.", MayDuplicate, RetryChoice())
	p.Unreached = true
	return p
}

// ImportedByPlan is for an instance that an import block of the configuration takes care of.
func ImportedByPlan() *Problem {
	return &Problem{Outcome: Harmless, Reason: "An import block names it.", Consequence: "The next apply imports it, so keep the block until then."}
}

// ProvisionerWouldRun is for an instance with a provisioner that only the lost state recorded as done.
func ProvisionerWouldRun() *Problem {
	return LeftOut(Provisioner, "It has a provisioner, and only the lost state showed whether that has run.",
		"The next apply runs the provisioner again.",
		Say("To record it as done, comment the provisioner out, run "+advice.ThisCommand+" again, and restore the provisioner."),
		Say("If the provisioner is safe to repeat, apply."))
}
