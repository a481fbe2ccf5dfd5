package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// SecondResource warns that on_existing = "create" leaves existing resources beside the new one.
func SecondResource(about Subject, existing []ownership.Candidate) *Diagnostic {
	return Warning("Second "+about.Type+" will be created",
		fmt.Sprintf(`%s: on_existing is "create", so a new resource will be created. These already have its address, `+
			"and remain unless this run replaces them:", about),
		Bullets(descriptions(existing)), "To adopt instead, remove on_existing and unset TOFU_ON_EXISTING.")
}

// PlannedGone reports that an apply cannot adopt the resource that its plan named.
func PlannedGone(about Subject, id string) *Diagnostic {
	return Error("Planned adoption no longer possible",
		fmt.Sprintf("%s: the plan adopts %s, which no longer exists or no longer matches. Nothing was changed.", about, id),
		Advice("Plan and apply again", apply))
}

// AdoptionFailed reports an adoption that failed part of the way.
func AdoptionFailed(about Subject, reason string) *Diagnostic {
	return Error("Adoption not finished",
		fmt.Sprintf("%s could not be updated to match the plan. It still exists, and is not in the state.", about), reason,
		"Fix the cause and apply again. The resource is then found by its ownership tags.")
}
