package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// figure is a number from one or more results, or the reason why there is none.
type figure struct {
	value   float64
	setup   setup
	missing string
}

const notMeasured = "not measured"

func (all results) figure(of subject, step string, metric func(result) float64) figure {
	i := slices.IndexFunc(all, func(r result) bool { return r.subject == of && r.Step == step })
	switch {
	case i < 0:
		return figure{missing: notMeasured}
	case all[i].Error != "":
		return figure{missing: "failed"}
	}
	return figure{value: metric(all[i]), setup: all[i].Setup}
}

func (f figure) over(base figure) figure {
	missing := cmp.Or(f.missing, base.missing)
	if missing == "" && f.setup != base.setup {
		missing = "setups differ"
	}
	return figure{value: f.value / base.value, missing: missing}
}

func row(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

// number formats a whole number with thousands separators.
func number[T int | float64](n T) string {
	text := fmt.Sprintf("%.0f", float64(n))
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// summary compares the results with each other.
func (all results) summary() string {
	table := "| At 1,001 resources, unless stated | Measured |\n|---|--:|\n"
	add := func(title string, f figure, decimals int) {
		table += row(title, cmp.Or(f.missing, fmt.Sprintf("%.*f", decimals, f.value)))
	}
	small, large, mixed := subject{modules, wrapped, 1000}, subject{modules, wrapped, 10000}, subject{types, native, typesSize}
	ratio := func(of subject, step, bareStep string, metric func(result) float64) figure {
		return all.figure(of, step, metric).over(all.figure(subject{of.Workload, bare, of.Size}, bareStep, metric))
	}
	add("Wrapped plan without changes: CPU, against bare", ratio(small, planStep, planStep, result.cpu), 2)
	add("Wrapped plan without changes: calls, against bare", ratio(small, planStep, planStep, result.calls), 3)
	add("Wrapped first apply: CPU, against bare", ratio(small, applyStep, applyStep, result.cpu), 2)
	add("Wrapped first apply: calls, against bare", ratio(small, applyStep, applyStep, result.calls), 3)
	add("Wrapped plan from a lost state: CPU, against a bare plan without changes", ratio(small, lostStep, planStep, result.cpu), 2)
	add("Wrapper's peak memory in plans and the apply, MB", all.peakMemory(small, applyStep, planStep, lostStep), 0)
	add("Wrapper's peak memory in plans at 10,001, MB", all.peakMemory(large, planStep, lostStep), 0)
	growth := func(step string) figure {
		return all.figure(large, step, result.ownCPU).over(all.figure(small, step, result.ownCPU))
	}
	add("Wrapper's own CPU at 10,001 against 1,001: plan without changes", growth(planStep), 1)
	add("Wrapper's own CPU at 10,001 against 1,001: plan from a lost state", growth(lostStep), 1)
	add("Native refresh of 172 resources: calls", all.figure(mixed, planStep, result.calls), 0)
	add("Native first apply of 172 resources: calls, against bare", ratio(mixed, applyStep, applyStep, result.calls), 3)
	untagged := subject{modules, bare, 1000}
	for _, run := range []struct{ step, title string }{{importStep, "with no answer"}, {answeredStep, "with the VPC given"}} {
		title := "`import` " + run.title
		add(title+": calls, against a bare plan", ratio(untagged, run.step, planStep, result.calls), 2)
		add(title+": wall time, against a bare plan", ratio(untagged, run.step, planStep, result.wall), 2)
		tenfold := func(metric func(result) float64) figure {
			return all.figure(subject{modules, bare, 10000}, run.step, metric).over(all.figure(untagged, run.step, metric))
		}
		add(title+": calls at 10,001 against 1,001", tenfold(result.calls), 1)
		add(title+": wall time at 10,001 against 1,001", tenfold(result.wall), 1)
	}
	return table
}

func (all results) peakMemory(of subject, steps ...string) (peak figure) {
	for _, step := range steps {
		f := all.figure(of, step, result.ownMemory)
		peak = figure{value: max(peak.value, f.value), missing: cmp.Or(peak.missing, f.missing)}
	}
	return peak
}

// markdown returns the summary, and then a table of all steps for each setup.
func (all results) markdown() string {
	position := func(r result) int { return slices.IndexFunc(allSteps, func(s step) bool { return s.name == r.Step }) }
	sorted := slices.SortedFunc(slices.Values(all), func(a, b result) int {
		return cmp.Or(strings.Compare(a.Workload, b.Workload), position(a)-position(b), a.Size-b.Size,
			slices.Index(allModes, a.Mode)-slices.Index(allModes, b.Mode))
	})
	var headings []string
	rows := map[string]string{}
	for _, r := range sorted {
		heading, title := r.tableHeading(), r.Step
		if rows[heading] == "" {
			headings = append(headings, heading)
		}
		if i := position(r); i >= 0 {
			title = allSteps[i].title
		}
		rows[heading] += r.tableRows(title)
	}
	text := all.summary()
	for _, heading := range headings {
		text += "\n" + heading + rows[heading]
	}
	return text
}

func (r result) tableHeading() string {
	s := r.Setup
	if r.Workload == types {
		return fmt.Sprintf("The `types` workload, with %s and %s:\n\n| Step | Resources | Provider | Calls |\n|---|--:|---|--:|\n", s.CLI, s.AWS)
	}
	return fmt.Sprintf("The `modules` workload, with %s and %s, on %s.\nOptions: `-rate %v -latency %v -lag %v -others %d -per-call %d`.\n\n",
		s.CLI, s.AWS, s.Hardware, s.Rate, s.Latency, s.Lag, s.Others, s.PerCall) +
		row("Step", "Resources", "Provider", "Calls", "Throttled", "Wall s", "CPU s", "CLI s / MB", "hashicorp/aws s / MB", "estate s / MB") +
		"|---|--:|---|--:|--:|--:|--:|--:|--:|--:|\n"
}

// tableRows has two rows for a sample: its mean, and that times the number of resources.
func (r result) tableRows(title string) string {
	if r.Sample == 0 {
		return r.tableRow(title, 1)
	}
	mean := 1 / float64(r.Sample)
	return r.tableRow(fmt.Sprintf("%s, once (mean of %d)", title, r.Sample), mean) +
		r.tableRow(title+", for each resource (**extrapolated**)", mean*float64(r.resources()))
}

// tableRow multiplies all costs but memory by scale.
func (r result) tableRow(title string, scale float64) string {
	if r.Error != "" {
		title += " (**failed**)"
	}
	cells := []string{title, number(r.resources()), r.Mode, number(scale * r.calls())}
	if r.Workload == types {
		return row(cells...)
	}
	cells = append(cells, number(scale*sum(r.Throttled)), number(scale*r.Wall), fmt.Sprintf("%.1f", scale*r.cpu()))
	for _, program := range []string{cliProgram, awsProgram, ownProgram} {
		cell := ""
		if u, ok := r.Programs[program]; ok {
			cell = fmt.Sprintf("%.1f / %s", scale*u.CPU, number(u.PeakMB))
		}
		cells = append(cells, cell)
	}
	return row(cells...)
}

const (
	beginResults = "<!-- Start of the results that make bench writes. -->\n"
	endResults   = "<!-- End of the results. -->\n"
	plotFile     = ".github/performance.svg" // docs/ may contain only pages.
)

var guideFiles = []string{"templates/guides/performance.md.tmpl", "docs/guides/performance.md"}

// writeGuide replaces the tables and the plot of the performance guide in a repository.
func (all results) writeGuide(root string) error {
	if len(all) == 0 {
		return errors.New("there are no results for the guide")
	}
	for _, name := range guideFiles {
		path := filepath.Join(root, name)
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		before, rest, _ := strings.Cut(string(text), beginResults)
		_, after, ok := strings.Cut(rest, endResults)
		if !ok {
			return fmt.Errorf("%s lacks the comments around its results", name)
		}
		if err := writeFile(path, []byte(before+beginResults+"\n"+all.markdown()+"\n"+endResults+after)); err != nil {
			return err
		}
	}
	return writeFile(filepath.Join(root, plotFile), []byte(all.plot()))
}
