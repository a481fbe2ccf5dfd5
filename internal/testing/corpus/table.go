package main

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"
)

// tables returns a Markdown table for each route, with totals. CPU time is that of the commands, without the emulator.
func tables(results []*result) string {
	byRoute := map[string][]*result{}
	for _, r := range results {
		byRoute[r.title()] = append(byRoute[r.title()], r)
	}
	var text strings.Builder
	for _, name := range sortedKeys(byRoute) {
		fmt.Fprintf(&text, "\nRoute %s\n\n%s", name, table(byRoute[name], columns(byRoute[name][0].routeName, byRoute[name][0].seed != "")))
	}
	return text.String()
}

// column is printed for each example. Numbers are summed, and words are counted.
type column struct {
	title string
	value func(*result) any
}

func columns(route string, damaged bool) []column {
	all := []column{
		{"AWS instances", func(r *result) any { return r.instances }},
		{"Same id", func(r *result) any { return r.recovered }},
	}
	switch route {
	case routeImport, routeSibling:
		all = append(all[:1], importColumns(route, damaged)...)
	case routeAccounts:
		all = append(all[:1], answerColumns()...)
	case routeWrite:
		all = append(all, writeColumns()...)
	case routeTruth:
		all = all[:1]
	case routeRoots:
		all = append(all,
			column{"Wrong", func(r *result) any { return r.wrong }},
			column{"Missing", func(r *result) any { return r.missing }},
			column{"Plan", func(r *result) any { return cmp.Or(r.lastPlan, notRun) }},
			column{"Drill", func(r *result) any { return r.drillVerdict() }},
			column{"Left out", func(r *result) any { return r.leftOut }},
		)
	case routeRebuild:
		all = append(all,
			column{"Wrong", func(r *result) any { return r.wrong }},
			column{"Missing", func(r *result) any { return r.missing }},
			column{"Plan differences", func(r *result) any { return r.planDifferences }},
			column{"Drilled", func(r *result) any { return r.drilled }},
			column{"Predicted", func(r *result) any { return r.predicted }},
		)
	default:
		all = append(all,
			column{"Tag writes", func(r *result) any { return r.tagWrites }},
			column{"Drift writes", func(r *result) any { return r.driftWrites }},
		)
	}
	return append(all, column{"CPU seconds", func(r *result) any { return int(r.cpuTime.Seconds()) }})
}

// importColumns give the statuses of the run without -accept-proposals. Wrong instances count under no other title.
func importColumns(route string, damaged bool) []column {
	status := func(title, status string) column {
		return column{title, func(r *result) any { return r.imports.statuses[status] }}
	}
	all := []column{
		{"Identified", func(r *result) any { return r.imports.identified }},
		status("Proposed", statusProposed), status("Ambiguous", statusAmbiguous),
		status("Absent", statusAbsent), status("Unknown", statusUnknown),
		{"With proposals accepted", func(r *result) any { return r.imports.accepted }},
		{"Decisions", func(r *result) any { return r.imports.decisions }},
		{"Wrong", func(r *result) any { return r.imports.wrong }},
	}
	if damaged {
		all = answerColumns()
	}
	if route == routeSibling {
		return append(all,
			column{"Other only: identified", func(r *result) any { return r.imports.taken }},
			column{"Other only: proposed", func(r *result) any { return r.imports.offered }},
			column{"Other only: conflicts", func(r *result) any { return r.imports.conflicting }},
		)
	}
	if damaged {
		return all
	}
	return append(all,
		column{"Plan by state", func(r *result) any { return cmp.Or(r.lastPlan, notRun) }},
		column{"Plan by blocks", func(r *result) any { return cmp.Or(r.imports.blocksPlan, notRun) }},
		column{"Updates", func(r *result) any { return r.imports.updates }},
		column{"Not predicted", func(r *result) any { return r.imports.unpredicted }},
	)
}

func table(results []*result, columns []column) string {
	var text strings.Builder
	aligned := tabwriter.NewWriter(&text, 0, 0, 1, ' ', 0)
	row := func(first, last string, cell func(column) any) {
		for _, c := range columns {
			first += fmt.Sprint("\t| ", cell(c))
		}
		_, _ = fmt.Fprintf(aligned, "| %s\t| %s |\n", first, last) // Writing to a strings.Builder cannot fail.
	}
	row("Example", "Outcome", func(c column) any { return c.title })
	row("---", "---", func(column) any { return "--:" })
	outcomes := map[string]int{}
	for _, r := range results {
		outcome := r.outcome()
		outcomes[outcome]++
		if outcome == failed {
			reason, _, _ := strings.Cut(r.problems[0], "\n")
			outcome += ": " + strings.ReplaceAll(reason, "|", `\|`)
		}
		row(r.exampleName, outcome, func(c column) any { return c.value(r) })
	}
	row("Total", listCounts(outcomes), func(c column) any { return c.total(results) })
	_ = aligned.Flush()
	return text.String()
}

func (c column) total(results []*result) any {
	sum, words, longest := 0, map[string]int{}, seconds(-1)
	for _, r := range results {
		switch value := c.value(r).(type) {
		case int:
			sum += value
		case string:
			words[value]++
		case seconds:
			longest = max(longest, value)
		}
	}
	if longest >= 0 {
		return "at most " + longest.String()
	}
	if len(words) > 0 {
		return listCounts(words)
	}
	return sum
}

func listCounts(counts map[string]int) string {
	var out []string
	for _, word := range sortedKeys(counts) {
		out = append(out, fmt.Sprint(counts[word], " ", word))
	}
	return strings.Join(out, ", ")
}
