package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// This file covers native resources that are in the state.

// ForeignAccount reports a resource that another account owns and shares. owner describes that account.
func ForeignAccount(about Subject, owner, account string) *Diagnostic {
	return Error("Resource owned by another account",
		fmt.Sprintf("%s belongs to %s, and the provider uses %s. It was not modified.",
			about, owner, cmp.Or(account, "the account of its credentials")),
		stopManaging("Use credentials of that account. To stop managing it", about))
}

// Recreated reports that the name in the state now belongs to a different resource.
func Recreated(about Subject) *Diagnostic {
	return Error("Resource recreated outside this state",
		fmt.Sprintf("%s was deleted, and a new resource was created with its name. That was not modified.", about),
		Advice("Choose another name, and run", about.stateRm()),
		Advice("If the new resource is yours, import it", about.stateRm(), about.importAs(about.ID)))
}

// IncompleteState reports a state without the attributes that identify the resource.
func IncompleteState(about Subject) *Diagnostic {
	return Error("Incomplete state", fmt.Sprintf("%s: the state lacks the attributes that identify the resource.", about),
		Advice("Remove it from the state and apply. It is then found by its ownership tags", about.stateRm(), apply))
}

// UnreadableMove reports a moved block whose source state cannot be converted.
func UnreadableMove(from, to string, err error) *Diagnostic {
	return Error("Unreadable state", fmt.Sprintf("%s: the state of the moved %s cannot be read: %s.", to, from, err),
		Advice("Remove the moved block, and import the resource instead", advice.CLI+" state rm OLD_ADDRESS", advice.CLI+" import ADDRESS ID"))
}

// NotFoundAfterMove reports a moved resource that may be deleted, or in another region.
func NotFoundAfterMove(about Subject, region string) *Diagnostic {
	return Error("Resource not found after a move",
		fmt.Sprintf("%s was moved from a state that does not record its region, and does not exist in %s, the "+
			"provider's. Nothing was changed.", about, region),
		"If it is in another region, give the block a provider of that region.",
		Advice("If it no longer exists, run", advice.CLI+" state rm OLD_ADDRESS", apply))
}

// ChangedSincePlan reports drift between plan and apply that an update cannot correct.
func ChangedSincePlan(about Subject, attributes []string) *Diagnostic {
	return Error("Resource changed since the plan",
		fmt.Sprintf("%s differs from the plan in attributes that cannot be updated in place: %s. Nothing was changed.",
			about, strings.Join(attributes, ", ")),
		Advice("Plan again, which may show that it has to be replaced", plan))
}

// ReplacementNeedsName reports create_before_destroy on a resource with a unique name or range. attributes force the
// replacement, and are nil if the user has asked for it.
func ReplacementNeedsName(about Subject, attributes []string) *Diagnostic {
	cause, undo := "must be replaced because of "+strings.Join(attributes, ", "), "Undo the change"
	if attributes == nil {
		cause, undo = "is tainted, or -replace or replace_triggered_by asks to replace it", "Untaint the instance, withdraw the request"
	}
	return Error("Name in use",
		fmt.Sprintf("%s %s. With create_before_destroy, the new resource would need the name or range that the old one still "+
			"has. Nothing was changed.", about, cause),
		undo+", or give the new resource another name or a name prefix.",
		Advice("If the replacement is intended, and the resource may be absent for a moment, set for one apply, in this block and in "+
			"those that depend on it", "create_before_destroy = false"))
}

// NameKept reports a create that needs the name or range of another instance, which the plan leaves as it is.
func NameKept(about, holder Subject) *Diagnostic {
	return Error("Resource has another owner",
		fmt.Sprintf("%s needs the name or range of %s, which keeps it. Nothing was changed.", about, holder),
		"Give one of the two another name or range.")
}

// NameStillHeld reports a create whose name or range another instance of the state has not given up in time.
func NameStillHeld(about, holder Subject) *Diagnostic {
	return Error("Name in use",
		fmt.Sprintf("%s was not created: %s, which is in the same state, still has the name or range that it needs. No resource "+
			"was modified for this instance.", about, holder),
		Advice("If this run has replaced or destroyed that resource since, apply again", apply),
		"Otherwise give one of the two another name or range. Under create_before_destroy, two instances cannot trade names.")
}

// KeptForSuccessor warns that a destroy skipped an untaggable resource that this run has also written.
func KeptForSuccessor(about Subject) *Diagnostic {
	return Forgotten(about, "another instance has created or changed it in this run",
		"No action is needed. Such a resource can be replaced only without create_before_destroy.")
}

// ParentOfOtherEstate reports an untaggable resource whose parent is not tagged with this estate.
func ParentOfOtherEstate(about, parent Subject, tags markers.Observed) *Diagnostic {
	why := fmt.Sprintf("belongs to the estate %q", tags.Estate)
	if tags.Estate == "" {
		why = "has malformed ownership tags: " + tags.Problem
	}
	return Error("Parent of another estate",
		fmt.Sprintf("%s: its parent, the %s %s, %s. Nothing was changed.", about, parent.Type, parent.ID, why),
		"Manage it in that estate, or ask its owner to release the parent.")
}

// ParentRebound reports an untaggable resource whose parent another state has adopted. For a destroy it is a warning.
func ParentRebound(about, parent Subject, binding string, destroying bool) *Diagnostic {
	why := fmt.Sprintf("its parent %s has been adopted by another state, or by a newer version of this one (its "+
		"tofu-binding is now %s)", parent, binding)
	if destroying {
		return Forgotten(about, why, "Manage it from the state that owns the parent.")
	}
	return Error("Parent owned by another state", fmt.Sprintf("%s was not created or changed: %s.", about, why),
		Advice("Make the change from the state that owns the parent. If that state is lost, adopt the parent again",
			parent.stateRm(), apply))
}

// InUse reports a call that AWS rejected because other resources depend on this one.
func InUse(about Subject, doing string, dependents []string, reason string) *Diagnostic {
	return Error("Resource in use",
		fmt.Sprintf("%s: error while %s. These resources depend on it, and were not modified:", about, doing),
		Bullets(dependents), reason,
		"If this run or an AWS service is deleting them, run the command again. Lambda takes up to 45 minutes to release "+
			"its network interfaces. Otherwise ask their owners; CloudTrail shows who created an untagged resource.",
		Advice("To leave "+cmp.Or(about.ID, "it")+" as it is, remove it from the state", about.stateRm()))
}
