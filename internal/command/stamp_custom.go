package command

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// alreadyCorrect returns the directories of the child modules whose addresses are right with the tofu_module that their
// calls pass now, whatever its form. stamp changes neither these modules nor their calls.
func (s *stamper) alreadyCorrect() map[string]bool {
	if len(s.folders) == 1 {
		return nil
	}
	current := *s
	current.folders, current.warnings = map[string]*folder{}, configuration.Findings{}
	current.evaluation = s.evaluation.Supposing(configuration.Supposed{Instances: true})
	current.survey()
	correct := map[string]bool{}
	for dir, f := range current.folders {
		verdicts := slices.Collect(maps.Values(f.verdicts))
		isPassed := !slices.ContainsFunc(f.callers, func(c caller) bool { return c.call.Lacks(moduleVariable) })
		correct[dir] = !f.root && !f.lacks && isPassed && len(verdicts) > 0 && slices.Max(verdicts) == right
	}
	// A module and its caller must agree on the form, so both change if one does.
	for changed := true; changed; {
		changed = false
		for dir, f := range s.folders {
			for _, c := range f.callers {
				if f.needs && !c.from.root && correct[dir] != correct[c.from.dir] {
					correct[dir], correct[c.from.dir], changed = false, false, true
				}
			}
		}
	}
	return correct
}
