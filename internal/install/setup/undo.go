package setup

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// checkUndo stops if the state is older than some tags. They would stay, and nothing would respect them any more.
// It also stops if the credentials reach none of the tags.
func (s *run) checkUndo() error {
	if inventory.InOtherAccounts(s.session, s.state) && s.isProtected() {
		return diagnostics.Error("Wrong AWS account", fmt.Sprintf("The credentials are of the account %s, which has none of the state's "+
			"resources, so their tags cannot be removed. Nothing was changed.", s.session.Account),
			"Use the credentials and variables of a plan, and run this command again.",
			diagnostics.Advice("If only a pipeline can reach that account, remove estate from the provider blocks, and unset "+
				"TOFU_ESTATE. Then let the wrapper remove the tags there, and remove the wrapper", s.commands().CLI("apply"),
				s.command("-undo -write")))
	}
	var outdated []string
	for _, r := range s.result.Resources {
		if r.Outdated {
			outdated = append(outdated, r.Address+": "+r.Why)
		}
	}
	if len(outdated) == 0 {
		return s.checkOtherOwners()
	}
	return mark.NotCurrent(diagnostics.Listed("The tags of these resources are newer than the state. Nothing was changed.",
		diagnostics.Abridged(outdated)),
		diagnostics.Advice("Restore the current state. If this is the current one, the drill names the repair", s.commands().Drill()))
}

// isProtected reports whether an undo has more to remove than tags. The estate may come from TOFU_ESTATE.
func (s *run) isProtected() bool {
	return s.settings.ConfiguresWrapper() || s.installation.Wrapped || s.settings.IgnoresOwnership()
}

// checkOtherOwners stops an undo that would take away what keeps this state from destroying the resources of another one.
func (s *run) checkOtherOwners() error {
	var left []string
	for _, r := range s.result.Resources {
		if r.Result == retag.Left && r.ARN != "" { // its tags were read
			left = append(left, r.Address+": "+r.Why)
		}
	}
	if len(left) == 0 || !s.isProtected() {
		return nil
	}
	return diagnostics.Error("Resource has another owner",
		diagnostics.Listed("The tags of these resources do not show that this state manages them. "+
			"After the undo, an apply could change or destroy them. Nothing was changed.", diagnostics.Abridged(left)),
		"If this is an old state or a copy, use the current one in its own directory and workspace.",
		diagnostics.Advice("If a resource belongs to another state, remove its block and run", s.commands().State("rm")+" ADDRESS"),
		diagnostics.Advice("If this state was moved here, and the old location is no longer used, run", s.again("-anywhere -undo")))
}
