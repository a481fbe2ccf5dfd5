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

func row(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

// number formats a whole number with thousands separators.
func number[T int | float64](n T) string {
	text := fmt.Sprintf("%.0f", float64(n))
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// markdown returns the summary, and then the steps.
func (all results) markdown() string { return all.summary() + all.steps() }

func (r result) position() int {
	return slices.IndexFunc(allSteps, func(s step) bool { return s.name == r.Step })
}

func (r result) title() string {
	if i := r.position(); i >= 0 {
		return allSteps[i].title
	}
	return r.Step
}

// steps returns a table of all steps for each setup, and then a table of the waits for prompts.
func (all results) steps() (text string) {
	sorted := slices.SortedFunc(slices.Values(all), func(a, b result) int {
		return cmp.Or(strings.Compare(a.Workload, b.Workload), a.position()-b.position(), a.Size-b.Size,
			slices.Index(allModes, a.Mode)-slices.Index(allModes, b.Mode))
	})
	var headings []string
	rows := map[string]string{}
	for _, r := range sorted {
		if r.Waits != nil {
			continue
		}
		heading := r.tableHeading()
		if rows[heading] == "" {
			headings = append(headings, heading)
		}
		rows[heading] += r.tableRows(r.title())
	}
	for _, heading := range headings {
		text += "\n" + heading + rows[heading]
	}
	return text + results(sorted).questions()
}

func (r result) tableHeading() string {
	s := r.Setup
	if r.Workload == types {
		return fmt.Sprintf("The `types` workload, with %s and %s:\n\n| Step | Resources | Provider | Calls |\n|---|--:|---|--:|\n", s.CLI, s.AWS)
	}
	provider := "hashicorp/aws"
	text := fmt.Sprintf("The `modules` workload, with %s and %s, on %s.\nOptions: `-rate %v -latency %v -lag %v -others %d -per-call %d`.\n\n",
		s.CLI, s.AWS, s.Hardware, s.Rate, s.Latency, s.Lag, s.Others, s.PerCall)
	if r.Workload == kubernetes {
		provider, text = "hashicorp/kubernetes", fmt.Sprintf("The `kubernetes` workload, with %s, on %s.\n\n", s.CLI, s.Hardware)
	}
	return text +
		row("Step", "Resources", "Provider", "Calls", "Throttled", "Wall s", "CPU s", "CLI s / MB", provider+" s / MB", "estate s / MB",
			"Runs") +
		"|---|--:|---|--:|--:|--:|--:|--:|--:|--:|--:|\n"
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
	return row(append(cells, number(max(r.runs, 1)))...)
}

const (
	beginResults = "<!-- Start of the results that make bench writes. -->\n"
	endResults   = "<!-- End of the results. -->\n"
	plotFile     = ".github/performance.svg" // docs/ may contain only pages.
)

var guideFiles = []string{"templates/guides/performance.md.tmpl", "docs/guides/performance.md"}

// writeGuide replaces the tables and the plot of the performance guide in a repository. Of further rates than the first, the guide
// has only the summary.
func (all results) writeGuide(root string) error {
	if len(all) == 0 {
		return errors.New("there are no results for the guide")
	}
	first := all.byRate()[0]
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
		if err := writeFile(path, []byte(before+beginResults+"\n"+all.summary()+first.steps()+"\n"+endResults+after)); err != nil {
			return err
		}
	}
	return writeFile(filepath.Join(root, plotFile), []byte(first.plot()))
}
