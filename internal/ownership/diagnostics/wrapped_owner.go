package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

const otherOwner = "Resource has another owner"

// ImportOfOtherEstate reports an imported resource that is tagged for another estate.
func ImportOfOtherEstate(about Subject, owner, estate string) *Diagnostic {
	return Error("Resource owned by another estate",
		fmt.Sprintf("%s belongs to the estate %q, not to %q. It was not changed.", about, owner, estate),
		Advice("If that estate still manages it, remove its blocks here and, if it is in this state already", about.stateRm()),
		transferByImport(owner, "apply"),
		Advice("If you moved it with state mv, run this in place of the apply", markCommand(estate, " -anywhere")))
}

// NameOwned reports a create whose name another owner's resource has.
func NameOwned(about Subject, why string) *Diagnostic {
	return Error(otherOwner,
		fmt.Sprintf("%s was not created: a resource with its name exists, and %s.", about, why),
		"Choose another name. To manage that resource here instead, have its owner remove it from their state, "+
			"then:\n  "+ImportCommand(about, about.ID))
}

// ExistedBeforeTest reports a create in a test whose resource already exists.
func ExistedBeforeTest(about Subject) *Diagnostic {
	return Error(otherOwner,
		fmt.Sprintf("%s existed before this test, which could overwrite it and would destroy it at its end. It "+
			"was not changed.", about),
		"Give the test's resources names of their own, for example through a variables block in the test file.")
}

// ParentLost reports a change to an untaggable resource whose parent has another owner now.
func ParentLost(about Subject, owner, verb string) *Diagnostic {
	return Error(otherOwner, fmt.Sprintf("%s was not %s: %s.", about, verb, owner),
		Advice("Check that the estate and the backend are the right ones, and that the state is the latest. A plan "+
			"shows the parent's own diagnostic, with the ways on", plan),
		Advice("If the parent was handed over and this resource stays here, import it again", about.stateRm(), ImportCommand(about, "")))
}

// AdoptionBlocker is why a create does not adopt the resource that it found.
type AdoptionBlocker struct {
	Owner, Differences string
	// Final is set if on_existing cannot overrule it.
	Final bool
}

func (a AdoptionBlocker) String() string {
	if a.Owner == "" || a.Differences == "" {
		return a.Owner + a.Differences
	}
	return a.Owner + "; " + a.Differences
}

func (a AdoptionBlocker) advice(about Subject) string {
	if a.Final {
		return Advice("If this block should manage it, import it", ImportCommand(about, about.ID))
	}
	return Advice("If this block should manage it, adopt it and update it to match the configuration", applyAdopting)
}

// NotAdopted warns of a planned create whose resource exists. consequence is what the create then does, if known.
func NotAdopted(about Subject, why AdoptionBlocker, consequence string) *Diagnostic {
	return Warning("Existing "+about.Type+" is in the way",
		fmt.Sprintf("%s already exists, and is not adopted: %s. When an apply creates it, %s.",
			about, why, cmp.Or(consequence, "AWS is likely to reject that")), why.advice(about))
}

// PlaceTaken warns of a planned create of a setting, such as the account's alias, that already has another value.
func PlaceTaken(about Subject, other error) *Diagnostic {
	return Warning("Existing "+about.Type+" is in the way",
		fmt.Sprintf("%s does not exist, but %s. That resource is not adopted, and an apply may overwrite it.", about, other),
		Advice("If this block should manage that resource, give the block the same values, and import it", ImportCommand(about, "")))
}

// CreateCollided explains a create that failed because its resource exists.
func CreateCollided(about Subject, why AdoptionBlocker) *Diagnostic {
	return Error("Resource already exists",
		fmt.Sprintf("%s already exists, and was neither changed nor adopted: %s.", about, why), why.advice(about))
}

// WouldOverwrite reports a create that would overwrite another owner's untaggable resource.
func WouldOverwrite(about Subject, why AdoptionBlocker) *Diagnostic {
	return Error(otherOwner,
		fmt.Sprintf("%s already exists, and a create would overwrite it: %s.", about, why), why.advice(about))
}

// KeptForOtherInstance warns that a destroy kept a resource that another instance manages now.
func KeptForOtherInstance(about Subject) *Diagnostic {
	return Forgotten(about, "another instance has created or adopted it in this run", "")
}

// OwnershipUnverified reports that the read before an update or a destroy failed.
func OwnershipUnverified(about Subject, err error) *Diagnostic {
	return Error("Unable to verify ownership",
		fmt.Sprintf("%s was not changed, because reading its ownership tags failed: %s", about, err),
		"Remove the cause and run the command again.")
}

// CreateRepeated warns that a retry within one create has left further resources.
func CreateRepeated(about Subject, others []string) *Diagnostic {
	return Warning("Resource created twice",
		fmt.Sprintf("The create of %s also created %s: a response from AWS was lost, and hashicorp/aws repeated "+
			"the call. No state manages the duplicate, and it has the same ownership tags.", about,
			strings.Join(others, ", ")),
		Advice("To review the resources that are not in the state, run",
			advice.CLI+" state pull | terraform-provider-estate audit"))
}
