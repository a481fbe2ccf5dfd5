package drill

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// ByType returns a Markdown report that is safe to publish. It uses only resource types and fixed words: no names,
// addresses, IDs or error messages. versions are the programs involved, one in each string.
func (r *Report) ByType(versions []string) string {
	counts := map[string]int{}
	for _, i := range r.Instances {
		outcome := string(i.Outcome)
		if i.Replace {
			outcome += ", then replaced"
		} else if len(i.Changes) > 0 {
			outcome += ", then updated"
		}
		row := fmt.Sprintf("| %s | %s | %s | %s |", i.Type, outcome, cmp.Or(i.Method, "-"), cmp.Or(i.Cause, "-"))
		if r.Rehearsal != nil {
			row += " " + i.status() + " |"
		}
		counts[row]++
	}
	lines := []string{"## " + r.headline(), ""}
	for _, version := range versions {
		lines = append(lines, "- "+version)
	}
	if h := r.Rehearsal; h != nil {
		lines = append(lines, "", h.outlook(), "", "| Type | Outcome | Method | Cause | Status | Instances |", "|---|---|---|---|---|--:|")
	} else {
		lines = append(lines, "", "| Type | Outcome | Method | Cause | Instances |", "|---|---|---|---|--:|")
	}
	for _, row := range slices.Sorted(maps.Keys(counts)) {
		lines = append(lines, fmt.Sprintf("%s %d |", row, counts[row]))
	}
	return strings.Join(lines, "\n") + "\n"
}
