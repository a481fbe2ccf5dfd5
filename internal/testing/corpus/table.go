package main

import (
	"fmt"
	"strings"
	"text/tabwriter"
)

// tables returns a Markdown table for each route, with totals. CPU time is that of the commands, without the emulator.
func tables(results []*result) string {
	byRoute := map[string][]*result{}
	for _, r := range results {
		byRoute[r.routeName] = append(byRoute[r.routeName], r)
	}
	var text strings.Builder
	for _, name := range sortedKeys(byRoute) {
		fmt.Fprintf(&text, "\nRoute %s\n\n%s", name, table(byRoute[name], columns(name)))
	}
	return text.String()
}

// column is a number that is printed for each example, and summed.
type column struct {
	title string
	value func(*result) int
}

func columns(route string) []column {
	all := []column{
		{"AWS instances", func(r *result) int { return r.instances }},
		{"Same id", func(r *result) int { return r.recovered }},
	}
	if route == routeRebuild {
		all = append(all,
			column{"Wrong", func(r *result) int { return r.wrong }},
			column{"Missing", func(r *result) int { return r.missing }},
			column{"Plan differences", func(r *result) int { return r.planDifferences }},
			column{"Drilled", func(r *result) int { return r.drilled }},
			column{"Predicted", func(r *result) int { return r.predicted }},
		)
	} else {
		all = append(all,
			column{"Tag writes", func(r *result) int { return r.tagWrites }},
			column{"Drift writes", func(r *result) int { return r.driftWrites }},
		)
	}
	return append(all, column{"CPU seconds", func(r *result) int { return int(r.cpuTime.Seconds()) }})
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
	sums, outcomes := map[string]int{}, map[string]int{}
	for _, r := range results {
		outcome := r.outcome()
		outcomes[outcome]++
		if outcome == failed {
			reason, _, _ := strings.Cut(r.problems[0], "\n")
			outcome += ": " + strings.ReplaceAll(reason, "|", `\|`)
		}
		row(r.exampleName, outcome, func(c column) any {
			sums[c.title] += c.value(r)
			return c.value(r)
		})
	}
	var counts []string
	for _, outcome := range sortedKeys(outcomes) {
		counts = append(counts, fmt.Sprint(outcomes[outcome], " ", outcome))
	}
	row("Total", strings.Join(counts, ", "), func(c column) any { return sums[c.title] })
	_ = aligned.Flush()
	return text.String()
}
