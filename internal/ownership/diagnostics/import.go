package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// ImportAddressNotFound reports an import by an address, about.ID, that no resource is tagged with.
func ImportAddressNotFound(about Subject, estate, region string) *Diagnostic {
	return Error("Resource not found",
		fmt.Sprintf("No %s of the estate %q in %s is tagged with the address %q.", about.Type, estate, region, about.ID),
		Advice("Import it by its ID", advice.CLI+" import ADDRESS ID"))
}

// ImportRejected reports an import of a resource that belongs to another estate or has malformed tags.
func ImportRejected(about Subject, class markers.Classification) *Diagnostic {
	if class.Kind == markers.OtherEstate {
		return Error(otherEstateSummary,
			fmt.Sprintf("%s was not imported: it belongs to the estate %q.", about, class.Observed.Estate),
			transferByImport(class.Observed.Estate, "import it again and apply"))
	}
	return Error(malformedSummary,
		fmt.Sprintf("%s was not imported: its ownership tags are malformed: %s.", about, class.Why),
		"Repair its tags or remove its tofu-estate tag, and import it again.")
}
