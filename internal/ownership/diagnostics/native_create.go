package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// Adoption is a decision of the native provider to adopt a resource.
type Adoption struct {
	Resource ownership.Candidate
	// Tied and Beside are those of ownership.Decision.
	Tied, Beside      []ownership.Candidate
	Tagged, FixedName bool
	// MayBeReplacement is set if the apply cannot learn from its plan whether a create is that of a replacement.
	MayBeReplacement bool
}

// WillAdopt announces an adoption. Its advice for a replacement does not suggest TOFU_ON_EXISTING, which would duplicate every
// lost resource.
func WillAdopt(about Subject, a Adoption) *Diagnostic {
	evidence := "has no ownership tags"
	if a.Tagged {
		evidence = "is tagged with this address"
	}
	var replace string
	switch notDone := "If you asked to replace it, that does not happen. "; {
	case a.MayBeReplacement && a.FixedName:
		replace = notDone + "A resource with a fixed name can be replaced only without create_before_destroy."
	case a.MayBeReplacement:
		replace = notDone + Advice("To force the replacement, set in its block for one apply", onExistingCreate)
	}
	return Warning("Existing "+about.Type+" will be adopted",
		fmt.Sprintf("%s already exists and %s. It is adopted, not created (%s).", about, evidence, a.Resource.Description), replace,
		Listed("These have the same address and another slot:", descriptions(a.Tied)),
		Listed("These have the same address, and differ in attributes that cannot be updated in place:", descriptions(a.Beside)))
}

// MayAdoptFromState warns that a create adopts a resource of this state unless the apply destroys it first.
func MayAdoptFromState(about Subject) *Diagnostic {
	return Warning("Existing "+about.Type+" may be adopted",
		fmt.Sprintf("%s is in the state already. If it still exists when this instance is created, it is adopted.", about),
		Advice("To have it replaced under create_before_destroy, set in its block for one apply", onExistingCreate))
}

// MayAdoptLater warns that unknown arguments leave an adoption undecided.
func MayAdoptLater(about Subject) *Diagnostic {
	return Warning("Existing "+about.Type+" may be adopted",
		fmt.Sprintf("%s is tagged with this address, but the configuration is not fully known. Whether it is adopted or "+
			"another is created is decided at apply.", about), applyDependencies())
}

// AdoptionChanges lists the attributes that an adoption updates.
func AdoptionChanges(about Subject, attributes []string) *Diagnostic {
	return Warning("Adoption changes "+about.String(),
		Listed(fmt.Sprintf("Adopting %s sets these attributes to their configured values:", about), attributes),
		"To keep a current value, put it in the configuration or add the attribute to ignore_changes before you apply.")
}

// BindingNotRestored warns that a failed adoption left its binding on the resource.
func BindingNotRestored(about Subject, previous, reason string) *Diagnostic {
	return Warning("Binding not restored",
		fmt.Sprintf("%s has the tofu-binding of the failed adoption instead of %s. If it is still in the state, as under "+
			"create_before_destroy, updates will fail.", about, previous),
		reason, Advice("In that case, adopt it again", about.stateRm(), apply))
}

// CreateResponseLost reports a create call of unknown outcome. lookup is why the search for its resource failed, or "".
func CreateResponseLost(about Subject, reason, lookup string) *Diagnostic {
	if lookup != "" {
		lookup = "The search for the resource failed too. " + lookup
	}
	return Error("Create response lost",
		fmt.Sprintf("%s: the create call got no response, and the resource is not listed yet. The call was not retried, "+
			"which could create a duplicate.", about),
		reason, lookup, Advice("Apply again. If the resource was created, it is found by its ownership tags", apply))
}

// CreateReturnedExisting reports a create call that responded with somebody else's resource.
func CreateReturnedExisting(about Subject, why string) *Diagnostic {
	return Error("Resource has another owner",
		fmt.Sprintf("%s: the create call returned a resource that already existed: %s. It was not modified, and is not "+
			"in the state.", about, why),
		"If another run of this configuration has just created it, apply again to adopt it. Otherwise choose another name.")
}

// CreateNotFinished reports a failure after the create call.
func CreateNotFinished(about Subject, reason string) *Diagnostic {
	return Error("Create not finished",
		fmt.Sprintf("%s was created and is in the state, but does not match the plan yet.", about), reason,
		Advice("It is tainted, so the next apply replaces it. If AWS was only slow, or a permission was missing, keep it",
			advice.CLI+" untaint "+about.Target(), apply))
}
