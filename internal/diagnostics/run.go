package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/place"
)

// UnknownRun reports a resource that is not adopted, because the subcommand or the state location is not known.
func UnknownRun(about Subject, estate string, run place.Place) *Diagnostic {
	risk, next := "Another state may manage the resource.", Advice("If this state was lost, and no other state "+
		"manages these resources, adopt them once", applyAdopting)
	if run.UnknownCommand {
		risk = "The run may be a test, which would destroy the resource when it ends."
		next = Advice("Start the CLI directly, with the subcommand as its first argument", "tofu plan") + "\n\n" +
			Advice("If that is not possible, and the state was lost, rebuild it without a plan",
				"terraform-provider-estate recover -estate "+estate+" -state-out recovered.tfstate")
	}
	return Error("Unknown subcommand or state location",
		fmt.Sprintf("%s exists, and was neither adopted nor created again, because %s. %s", about, run.Unknown, risk),
		next).in(GroupOtherState)
}
