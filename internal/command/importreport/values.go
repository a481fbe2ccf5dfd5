package importreport

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file words the configured and the live values of differences. Only the JSON has them all, and at full length.

const (
	// maxValuesInSummary and maxValuesInFile limit the differing values of one resource.
	maxValuesInSummary, maxValuesInFile = 6, 30
	// maxValueInText and maxValueOnPage limit the characters of one value.
	maxValueInText, maxValueOnPage = 160, 2000
	summaryWidth                   = 80
)

// entry is what is said about one differing value.
type entry struct {
	subject string
	clauses []string
}

// entriesOf returns the real differences, and apart from them the arguments that change for another reason. limit shortens the values.
func entriesOf(all []report.Difference, limit int) (differing, apart []entry) {
	var unreturned entry
	for _, d := range all {
		var mark string
		if d.Replaces {
			mark = " (FORCES REPLACEMENT)"
		}
		switch {
		case d.Kind == report.NotReturned:
			unreturned.subject = "set by the apply, but not stored or returned by " + d.Service
			wanted := d.Configured
			if wanted == nil {
				wanted = d.Default
			}
			unreturned.clauses = append(unreturned.clauses, d.Argument+" = "+shorten(literal(wanted), 0, limit)+mark)
		case d.Kind == report.NotKnown:
			apart = append(apart, entry{d.Argument + mark, []string{whyUnknown(d), "live " + shorten(literal(d.Live), 0, limit)}})
		case len(d.Parts) == 0:
			differing = append(differing, entry{d.Argument + mark, clauses(d.Argument, report.Part{Values: d.Values}, limit)})
		default:
			for _, p := range d.Parts {
				differing = append(differing, entry{p.Path + mark, clauses(d.Argument, p, limit)})
			}
		}
	}
	if len(unreturned.clauses) > 0 {
		apart = append(apart, unreturned)
	}
	return differing, apart
}

func whyUnknown(d report.Difference) string {
	if len(d.DependsOn) == 0 {
		return "not known before the apply"
	}
	return "not known only because the apply creates or replaces " + strings.Join(d.DependsOn, " and ")
}

// clauses returns the two sides of a value, or the one side that has a member of a list.
func clauses(argument string, p report.Part, limit int) []string {
	configured, live := literal(p.Configured), literal(p.Live)
	common := 0
	for a, b := []rune(configured), []rune(live); common < min(len(a), len(b)) && a[common] == b[common]; {
		common++
	}
	configured, live = shorten(configured, common, limit), shorten(live, common, limit)
	switch {
	case p.Member && p.Live == nil:
		return []string{"only the configuration has " + configured}
	case p.Member:
		return []string{"only the live resource has " + live}
	case p.Default != nil && argument == "tags":
		configured = shorten(literal(p.Default), 0, limit) + " (default_tags)"
	case p.Default != nil:
		configured += " (default " + shorten(literal(p.Default), 0, limit) + ")"
	}
	return []string{"configured " + configured, "live " + live}
}

// literal writes a value much as the configuration would, on one line. A block leaves out its empty arguments.
func literal(value any) string {
	var parts []string
	switch v := value.(type) {
	case nil:
		return "not set"
	case string:
		return strconv.Quote(v)
	case []any:
		for _, element := range v {
			parts = append(parts, literal(element))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			if text := literal(v[name]); v[name] != nil && !slices.Contains([]string{`""`, "[]", "{}", "false"}, text) {
				parts = append(parts, name+" = "+text)
			}
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return fmt.Sprint(value)
}

// shorten cuts a text to a limit. It keeps the character at a position, which is where the text differs from another.
func shorten(text string, position, limit int) string {
	const context = 20
	runes := []rune(text)
	if len(runes) > limit && position > limit-context {
		runes = append([]rune("..."), runes[position-context:]...)
	}
	if len(runes) > limit {
		return string(runes[:limit]) + "..."
	}
	return string(runes)
}

// valueLines returns indented lines for some differences. count limits the real ones.
func valueLines(all []report.Difference, indent, width, count int) (lines []string) {
	differing, apart := entriesOf(all, maxValueInText)
	margin := strings.Repeat(" ", indent)
	for _, e := range differing[:min(len(differing), count)] {
		lines = append(lines, e.lines(margin, width)...)
	}
	if more := len(differing) - count; more > 0 {
		lines = append(lines, fmt.Sprintf("%sand %d more (see -json or -html)", margin, more))
	}
	for _, e := range apart {
		lines = append(lines, e.lines(margin, width)...)
	}
	return lines
}

// lines gives each clause its own line if the entry is too wide for one, so that no value is broken.
func (e entry) lines(margin string, width int) []string {
	if line := margin + oneLine(e.subject+": "+strings.Join(e.clauses, ", ")); len(line) <= width {
		return []string{line}
	}
	lines := []string{margin + oneLine(e.subject) + ":"}
	for _, clause := range e.clauses {
		lines = append(lines, margin+"  "+oneLine(clause))
	}
	return lines
}

// withValues returns a paragraph of the summary, followed by the lines for some differences.
func withValues(paragraph string, all []report.Difference, indent int) string {
	return strings.Join(append([]string{paragraph}, valueLines(all, indent, summaryWidth, maxValuesInSummary)...), "\n")
}

// withoutValues returns those of some arguments and tags that no difference gives values for.
func withoutValues(names []string, all []report.Difference) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		argument, _, _ := strings.Cut(name, ".")
		return slices.ContainsFunc(all, func(d report.Difference) bool { return d.Argument == argument })
	})
}
