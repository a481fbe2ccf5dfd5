package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Forgotten warns that a destroy only removed a resource from the state.
func Forgotten(about Subject, reason, next string) *Diagnostic {
	return Warning("NOT destroyed: "+about.String(),
		fmt.Sprintf("%s was NOT destroyed, only removed from this state: %s.", about, reason), next)
}

// NotDestroyed warns that a destroy kept a resource because its binding is another state's or instance's.
func NotDestroyed(about Subject, c ownership.Check) *Diagnostic {
	next := "Manage it from that state."
	if c.SameLocation() {
		next = "No action is needed, unless you restored an older state. In that case nothing manages the resource now: " +
			"apply its block to adopt it again."
	}
	return Forgotten(about, reboundReason(c), next)
}

// ReturnedByTest warns that a test kept a resource that it had adopted or imported.
func ReturnedByTest(about Subject) *Diagnostic {
	return Forgotten(about, "it existed before this test", "No action is needed: its previous owner manages it again.")
}

// DestroyRefused reports tofu_on_destroy = "refuse".
func DestroyRefused(about Subject) *Diagnostic {
	return Error("Destroy refused", fmt.Sprintf(`%s: tofu_on_destroy is "refuse".`, about),
		Advice("If the destroy is intended, first restore the block as it was, and apply it with", `tofu_on_destroy = "delete"`))
}

// ReplacesKept reports the replacement of a resource that a destroy keeps, because argument has the value keeping.
func ReplacesKept(about Subject, argument, keeping, deleting string) *Diagnostic {
	return Error("Replacement of a kept resource",
		fmt.Sprintf("%s must be replaced, and %s is %s: the old resource would conflict with the new one.",
			about, argument, keeping),
		"Undo the change that forces the replacement.",
		Advice("To keep the old resource and its tags and create another (under another name, if that is fixed), remove "+
			"it from the state and set on_existing", about.stateRm(), onExistingCreate),
		fmt.Sprintf("If the replacement is intended, set %s to %s and apply before you make the change.", argument, deleting))
}
