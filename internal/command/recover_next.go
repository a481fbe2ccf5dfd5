package command

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the one step that ends the text of a run. The JSON has the separate steps of recover_steps.go.

// write returns the step that repeats the user's command line as import -write.
func (n recoverySteps) write(text string) []advice.Step {
	return n.list(nil, advice.Do(text, n.lines.Again(importWrite(n.typed))))
}

// needsRepair reports whether the user has to check or repair the backend before a push. Those steps are never shortened.
func (n recoverySteps) needsRepair() bool { return len(n.repair()) > 0 }

// pushAtOnce returns the steps of push as one, for a backend that needs no repair.
func (n recoverySteps) pushAtOnce(out *rebuilt, complete bool) []advice.Step {
	return n.list(nil, joinSteps(n.push(out.state, out.Result, complete)))
}

func joinSteps(steps []advice.Step) (joined advice.Step) {
	for _, s := range steps {
		joined.Text, joined.Commands = strings.TrimSpace(joined.Text+" "+s.Text), append(joined.Commands, s.Commands...)
	}
	return joined
}

// shownAfterRecovery returns the steps that the text of recover -state-out has for those of the result.
func (n recoverySteps) shownAfterRecovery(out *rebuilt) []advice.Step {
	switch last := len(out.Steps) - 1; {
	case out.File != "" && n.needsRepair(), last == 0:
		return out.Steps
	case out.File != "", hasCause(out.Result, problem.OtherLocation):
		return []advice.Step{joinSteps(out.Steps)}
	case hasCause(out.Result, problem.Unconfirmed):
		return n.list(nil, advice.Do(checkDeployment(out.Result)+" "+neverTagged+" Otherwise, and only if the variables are those of this state's "+
			"last apply:", n.confirmed()))
	}
	return n.write(checkDeployment(out.Result) + " If the resources were never tagged, this command finds them by their names and references:")
}
