package command

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// headline returns the counts of the four standings, and below them those of the other instances.
func headline(counts string, instances []report.Instance) string {
	return strings.Join(append([]string{counts}, importreport.Uncounted(instances)...), "\n")
}

// searchedTypes returns the types of the instances whose resources were looked for.
func searchedTypes(result *report.Result) (types []string) {
	for _, i := range result.Instances {
		if !isKept(i) && (i.IsNamed || inventory.IsAWSType(i.Type)) {
			types = append(types, i.Type)
		}
	}
	return types
}

const awsPlaces = "the AWS account, the region"

// whereSearched lists the settings that select where resources were looked for. inAWS are the words for those of AWS.
func whereSearched(result *report.Result, inAWS string) string {
	switch types := searchedTypes(result); {
	case !slices.ContainsFunc(types, func(name string) bool { return !inventory.IsAWSType(name) }):
		return inAWS
	case slices.ContainsFunc(types, inventory.IsAWSType):
		return inAWS + ", the other providers' servers"
	}
	return "the providers' servers"
}

// rebuiltReport has the counts, then each root cause once, and then the next plan. The caller fills in advice.ThisCommand.
func rebuiltReport(result *report.Result, lines advice.Commands) string {
	followers, folded := report.Followers(result.Instances)
	parts := []string{headline(report.Tally(result.Instances).Headline(), result.Instances)}
	for _, standing := range report.Standings()[1:] {
		explain := func(heading string, isByTags bool) []string {
			includes := func(i report.Instance) bool {
				return hasStanding(standing)(i) && isByTags == (standing == report.Absent && !i.IsNamed)
			}
			return underHeading(heading, explainInstances(result.Instances, includes, followers, folded, lines))
		}
		parts = slices.Concat(parts, explain("Absent, unless a resource exists without its ownership tags:", true),
			explain(importreport.Heading(standing), false))
	}
	parts = append(parts, explainRest(result.Instances, followers, folded, lines)...)
	if result.NextPlan != nil {
		parts = append(parts, result.NextPlan.Describe("The next plan"))
	}
	if changed := changedInstances(result.Instances); len(changed) > 0 {
		parts = append(parts, "These are in the state, and the next apply changes them:\n\n"+strings.Join(abridge(changed, 2), "\n"))
	}
	parts = slices.Concat(parts, importreport.Detachments(result.Instances), report.DescribeAssumed(result.Instances), describeWarnings(result))
	return strings.Join(parts, "\n\n")
}

// hasStanding selects the instances that are left out of the state, with a standing.
func hasStanding(standing report.Standing) func(report.Instance) bool {
	return func(i report.Instance) bool { return i.Outcome == problem.Missing && i.Standing() == standing }
}

// explainRest returns the sections about those of some instances that hasStanding does not select, and that are not simply found.
func explainRest(instances []report.Instance, followers map[string][]string, folded map[string]bool, lines advice.Commands) (parts []string) {
	harmless := "Left to the next apply, without harm:"
	if slices.ContainsFunc(instances, func(i report.Instance) bool {
		return i.Outcome == problem.Harmless && (i.Overwrites || i.MembersNotCompared)
	}) {
		harmless = "Left to the next apply:"
	}
	for _, section := range []struct {
		outcome problem.Outcome
		heading string
	}{{problem.Partial, "Found, but check these:"}, {problem.Orphan, "Orphans:"}, {problem.Harmless, harmless}} {
		includes := func(i report.Instance) bool { return i.Outcome == section.outcome }
		parts = append(parts, underHeading(section.heading, explainInstances(instances, includes, followers, folded, lines))...)
	}
	return parts
}

// explainInstances returns an entry for each root cause among the included instances.
func explainInstances(
	instances []report.Instance, includes func(report.Instance) bool, followers map[string][]string, folded map[string]bool,
	lines advice.Commands,
) (entries []string) {
	roots := slices.DeleteFunc(slices.Clone(instances), func(i report.Instance) bool { return !includes(i) || folded[i.Address] })
	for _, group := range byExplanation(roots) {
		entries = append(entries, explainGroup(group, followers, lines))
	}
	return entries
}

func underHeading(heading string, entries []string) []string {
	if len(entries) == 0 {
		return nil
	}
	return append([]string{heading}, entries...)
}

func describeWarnings(result *report.Result) (parts []string) {
	for _, warning := range result.Warnings {
		parts = append(parts, wrapProse("Warning: "+warning))
	}
	return parts
}

// shownSteps returns one fix for each situation: the choices up to the first that has no condition.
func shownSteps(i report.Instance) []advice.Step {
	isConditional := func(s advice.Step) bool {
		return strings.HasPrefix(s.Text, "If ") || strings.HasPrefix(s.Text, "Only if ")
	}
	for n, step := range i.Steps {
		if !isConditional(step) {
			return i.Steps[:n+1]
		}
	}
	return i.Steps
}

// byExplanation groups the instances that differ only in their commands.
func byExplanation(all []report.Instance) (groups [][]report.Instance) {
	position := map[string]int{}
	for _, i := range all {
		key := i.Reason + i.Consequence
		for _, step := range shownSteps(i) {
			key += "\n" + step.Text
		}
		if _, ok := position[key]; !ok {
			position[key], groups = len(groups), append(groups, nil)
		}
		groups[position[key]] = append(groups[position[key]], i)
	}
	return groups
}

func explainGroup(group []report.Instance, followers map[string][]string, lines advice.Commands) string {
	var names, following []string
	for _, i := range group {
		names = append(names, report.Paragraph(2, strings.TrimSuffix(i.Address+" ("+i.ID+")", " ()")))
		following = append(following, followers[i.Address]...)
	}
	out := append(abridge(names, 2), report.Paragraph(4, group[0].Reason+" "+group[0].Consequence))
	if len(following) > 0 {
		out = append(out, report.Paragraph(4, report.DescribeFollowers(following)))
	}
	for n, step := range shownSteps(group[0]) {
		label := "Fix: "
		if n > 0 {
			label = "Or: "
		}
		if len(step.Commands) == 0 {
			out = append(out, report.Paragraph(4, label+step.Text))
			continue
		}
		var commands []string
		for _, i := range group {
			commands = append(commands, "      "+commandLine(lines, i.Steps[n].Command()))
		}
		out = append(append(out, report.Paragraph(4, label+step.Text+":")), abridge(commands, 6)...)
	}
	if len(following) > 0 && group[0].Outcome == problem.Missing {
		out = append(out, report.Paragraph(4, "Once it is in the state, run "+advice.ThisCommand+" again for what follows from it."))
	}
	return strings.Join(out, "\n")
}

// commandLine completes the arguments of the CLI with the directory and the variable files.
func commandLine(lines advice.Commands, command string) string {
	subcommand, rest, _ := strings.Cut(strings.TrimPrefix(command, advice.CLI+" "), " ")
	if subcommand == "state" {
		subcommand, rest, _ = strings.Cut(rest, " ")
		return lines.State(subcommand) + " " + rest
	}
	return lines.CLI(subcommand) + " " + rest
}

// changedInstances lists the replacements, and then the updates.
func changedInstances(all []report.Instance) []string {
	var replaced, updated []string
	for _, i := range all {
		name := strings.TrimSuffix(i.Address+": "+strings.Join(i.Changes, ", "), ": ")
		switch {
		case i.Action == report.Replace || i.Replace:
			replaced = append(replaced, report.Paragraph(2, "replace "+name))
		case i.Action == report.Update || i.Action == "" && len(i.Changes) > 0:
			updated = append(updated, report.Paragraph(2, "update  "+name))
		}
	}
	return append(replaced, updated...)
}

func abridge(lines []string, indent int) []string {
	if len(lines) <= maxListed {
		return lines
	}
	return append(lines[:maxListed:maxListed], report.Paragraph(indent, fmt.Sprintf("and %d more (see -json)", len(lines)-maxListed)))
}
