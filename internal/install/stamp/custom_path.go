package stamp

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// alreadyCorrect returns the directories of the child modules whose addresses are right with the tofu_module that their
// calls pass now, whatever its form. Neither these modules nor their calls are changed.
func (s *stamper) alreadyCorrect() map[string]bool {
	if len(s.directories) == 1 {
		return nil
	}
	current := *s
	current.directories, current.warnings = map[string]*directory{}, configuration.Findings{}
	current.evaluation = s.evaluation.WithAssumptions(configuration.Assumptions{Instances: true})
	current.survey()
	correct := map[string]bool{}
	for dir, d := range current.directories {
		verdicts := slices.Collect(maps.Values(d.verdicts))
		isPassed := !slices.ContainsFunc(d.callers, func(c caller) bool { return c.call.Lacks(moduleVariable) })
		correct[dir] = !d.root && !d.lacksVariable && isPassed && len(verdicts) > 0 && slices.Max(verdicts) == right
	}
	// A module and its caller must agree on the form, so both change if one does.
	for changed := true; changed; {
		changed = false
		for dir, d := range s.directories {
			for _, c := range d.callers {
				if d.needsPath && !c.from.root && correct[dir] != correct[c.from.dir] {
					correct[dir], correct[c.from.dir], changed = false, false, true
				}
			}
		}
	}
	return correct
}
