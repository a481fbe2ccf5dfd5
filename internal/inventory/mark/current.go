package mark

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// CheckCurrent accepts a state if the backend has none, or has the same or an earlier version of it.
func CheckCurrent(given, stored *tfstate.State) error {
	const next = "No tags were changed. To use the backend's state, run the command without -state and without a pipe. If the " +
		"given state is the right one, select its backend and workspace, or push it there first."
	switch {
	case given.Lineage == stored.Lineage && given.Serial < stored.Serial:
		return NotCurrent(fmt.Sprintf("The given state is an old copy: its serial is %d, and the backend has %d.",
			given.Serial, stored.Serial), next)
	case given.Lineage != stored.Lineage && len(stored.Objects) > 0:
		return NotCurrent(fmt.Sprintf("The given state is no version of the backend's: its lineage is %q, and the backend "+
			"has %q.", given.Lineage, stored.Lineage), next)
	}
	return nil
}

// NotCurrent is the error about a state that a later one has superseded.
func NotCurrent(paragraphs ...string) error {
	return diagnostics.Error("State is not the current one", paragraphs...)
}
