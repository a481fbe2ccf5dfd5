package command

import (
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
)

// rebuiltSections are the outcomes in the order of the report. Those without a heading are only counted.
var rebuiltSections = []struct {
	outcome        recovery.Outcome
	count, heading string
}{
	{recovery.Recovered, "recovered", ""},
	{recovery.Kept, "kept from the remaining state", ""},
	{recovery.Harmless, "left to the next apply", "Left to the next apply, without harm"},
	{recovery.Orphan, "orphaned", "Orphans"},
	{recovery.Partial, "recovered with problems", "Recovered with problems"},
	{recovery.Missing, "not recovered", "Not recovered"},
}

func printRebuilt(in *invocation, result *recovery.Result) {
	byOutcome := map[recovery.Outcome][]recovery.Instance{}
	var changing, counts []string
	for _, i := range result.Instances {
		byOutcome[i.Outcome] = append(byOutcome[i.Outcome], i)
		if i.Outcome == recovery.Recovered && len(i.Changes) > 0 {
			changing = append(changing, fmt.Sprintf("  %s: %s\n", i.Address, strings.Join(i.Changes, ", ")))
		}
	}
	if len(changing) > 0 {
		in.print("Recovered, but the next apply may update or replace them for these arguments:\n\n%s", strings.Join(changing, ""))
	}
	for _, section := range rebuiltSections {
		all := byOutcome[section.outcome]
		if len(all) > 0 || section.outcome == recovery.Recovered {
			counts = append(counts, fmt.Sprintf("%d %s", len(all), section.count))
		}
		if len(all) == 0 || section.heading == "" {
			continue
		}
		in.print("%s:\n", section.heading)
		for _, i := range all {
			in.print("  %s\n    %s\n    %s", strings.TrimSuffix(i.Address+" ("+i.ID+")", " ()"), i.Reason, i.Consequence)
			for _, choice := range i.Choices {
				in.print("    - %s", choice)
			}
			in.print("")
		}
	}
	for _, warning := range result.Warnings {
		in.print("Warning: %s\n", warning)
	}
	in.print("Instances: %s.", strings.Join(counts, ", "))
}
