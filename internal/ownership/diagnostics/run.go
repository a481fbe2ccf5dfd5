package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// UnknownRun reports a resource that is not adopted, because the subcommand or the state location is not known.
func UnknownRun(about Subject, estate string, run location.Location) *Diagnostic {
	risk, next := "Another state may manage the resource.", Advice("If this state was lost, and no other state "+
		"manages these resources, adopt them once", applyAdopting)
	if run.UnknownCommand {
		risk = "The run may be a test, which would destroy the resource when it ends."
		next = Advice("Start the CLI directly, with the subcommand as its first argument", plan) + "\n\n" +
			Advice("If that is not possible, and the state was lost, rebuild it without a plan",
				"terraform-provider-estate recover -estate "+estate+" -state-out recovered.tfstate")
	}
	return Error("Unknown subcommand or state location",
		fmt.Sprintf("%s exists, and was neither adopted nor created again, because %s. %s", about, run.Unknown, risk),
		next).in(GroupOtherState)
}

const wrongAccountSummary = "Wrong AWS account"

// WrongAccount reports a resource that the state manages in another account than that of the provider's credentials.
func WrongAccount(about Subject, want, have string) *Diagnostic {
	return Error(wrongAccountSummary,
		fmt.Sprintf("%s is in the account %s, and the provider is configured for the account %s. Nothing was changed.",
			about, want, have),
		"Use credentials of the account "+want+", or assume a role in it.",
		"To deploy to the account "+have+" as well, use another workspace or backend, with an estate of its own.",
		Advice("If this resource was deleted or is to be managed from the account "+have+", remove it from the state. "+
			"It is not destroyed, and you can import it again", about.stateRm()),
	).in(GroupWrongAccount)
}

// PlannedInOtherAccount reports a create whose plan was made with credentials of another account.
func PlannedInOtherAccount(about Subject, planned, have string) *Diagnostic {
	return Error(wrongAccountSummary,
		fmt.Sprintf("%s was planned in the account %s, and the provider is now configured for the account %s. "+
			"It was not created.", about, planned, have),
		Advice("Use credentials of the account "+planned+", and plan again", plan))
}

// ReadHidden reports a resource in the state that exists, although hashicorp/aws reports it as deleted.
func ReadHidden(about Subject, err error) *Diagnostic {
	return Error("Unable to verify ownership",
		fmt.Sprintf("%s stays in the state, and was not changed: %s.", about, err),
		"Check that the credentials may read it. If it was deleted a moment ago, run the command again.",
		Advice("To stop managing it without destroying it, run", about.stateRm()))
}

// CreateNotRecorded warns that the data directory does not take the record of a create in progress.
func CreateNotRecorded(about Subject, err error) *Diagnostic {
	return Warning("Recovery checks are limited",
		fmt.Sprintf("The start of the create of %s could not be recorded: %s. If a run is killed, and the next one starts "+
			"before AWS lists the new resources, it can create them again.", about, err),
		"Make that directory writable. Until then, wait some minutes after a killed apply.")
}
