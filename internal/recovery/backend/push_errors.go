package backend

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file has the errors of Store. Each says whether the backend was written.

func (s *Stored) nothingPushed() string { return "Nothing was written to " + s.Location + "." }

func (s *Stored) changed() error {
	return diagnostics.Error("State has changed",
		"Another run has written the state since this command read it. "+s.nothingPushed(),
		"Let that run finish, and run this command again. It goes on from the state as it is then.")
}

func (s *Stored) reselected() error {
	return diagnostics.Error("State has changed",
		"Another workspace or backend was selected in this directory since this command read the state. "+s.nothingPushed(),
		"Check which one is selected, and run this command again.")
}

// locked describes a lock. unlock is the command that removes it, or "" if the next run prints the steps for that.
func (s *Stored) locked(holder, unlock string) error {
	next := "Let the run that took the lock finish, and run this command again."
	if _, isLocal := s.store.(localStore); isLocal {
		next += " The lock ends with the process that took it."
	} else if unlock == "" {
		next += " If the lock is still there, this command then prints the steps that remove it."
	} else {
		next = advice.Do(next+" Only if that run has ended and left its lock behind, remove the lock first", unlock).Paragraph()
	}
	return diagnostics.Error("State is locked", holder+" "+s.nothingPushed(), next)
}

// lockedForCLI describes a lock that only the CLI has seen.
func (s *Stored) lockedForCLI(cli tfcli.CLI, held *tfcli.LockError) error {
	holder := fmt.Sprintf("%q took the lock at %s for %q, with the ID %s.", held.Who, held.Created, held.Operation, held.ID)
	if !lockID.MatchString(held.ID) {
		return s.notPushed(held)
	}
	return s.locked(holder, advice.NewCommands(cli, "", cli.Variables).Backend("force-unlock")+" "+held.ID)
}

func (s *Stored) notSaved(err error) error {
	return diagnostics.Error("State was not pushed", s.nothingPushed()+" Saving a copy of the present state failed: "+err.Error(),
		"Resolve the error, and run this command again.")
}

func (s *Stored) notCompared(err error) error {
	return diagnostics.Error("State was not pushed", s.nothingPushed()+" Checking that the state is unchanged failed: "+err.Error(),
		"Check that the credentials have not expired, and run this command again.")
}

func (s *Stored) notPushed(err error) error {
	return diagnostics.Error("State was not pushed", s.nothingPushed()+" The push failed: "+err.Error(),
		"Resolve the error, and run this command again. The push needs permission to lock and to write the state, and credentials "+
			"that need no prompt. To push the state yourself, use -state-out FILE in place of -write.")
}

// unconfirmed describes a push that has written the backend, or may have. err is nil if only the comparison has failed.
func (s *Stored) unconfirmed(cli tfcli.CLI, err error, isStored bool, backup string) error {
	var what, earlier string
	switch {
	case isStored:
		what = "The new state is in " + s.Location + ", but the CLI failed afterwards, and may have left its lock: " + err.Error()
	case err != nil:
		what = "It is not known whether the new state is in " + s.Location + ": " + err.Error()
	default:
		what = "The CLI pushed the new state, but " + s.Location + " now has another one. Another run may have written it since."
	}
	if backup != "" {
		earlier = "The state from before the push is in " + backup + "."
	}
	return diagnostics.Error("Push is not confirmed", what, earlier, "Run this command again before any `"+cli.Name()+" apply`. It "+
		"goes on from what the backend holds, and prints steps if that needs a repair.")
}
