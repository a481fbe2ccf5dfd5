package codefix

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

const (
	// maxUpdates limits the findings that are shown of those that force no replacement, and maxValue the characters of their values.
	maxUpdates, maxValue = 10, 100
	continuation         = "      "
)

// DescribeReplacements returns every finding that forces a replacement, with its whole values, for a terminal of a width. The text has no
// final line break, and is "" if there is no such finding.
func (p *Proposal) DescribeReplacements(width int) string {
	replacements := slices.DeleteFunc(slices.Clone(p.Findings), func(f Finding) bool { return !f.Replaces })
	if len(replacements) == 0 {
		return ""
	}
	reason := "some values are not known before the apply"
	if slices.ContainsFunc(replacements, func(f Finding) bool { return !f.isUnknown }) {
		reason = "the code differs from " + servicesOf(replacements)
	}
	heading := "An apply would REPLACE " + countResources(replacements) + ", because " + reason + ":"
	return console.Printable(wrap(heading, "", width) + "\n" + rows(replacements, width))
}

// DescribeUpdates is DescribeReplacements for the first few of the other findings. If there are more, tags come last.
func (p *Proposal) DescribeUpdates(width int) string {
	updates := slices.DeleteFunc(slices.Clone(p.Findings), func(f Finding) bool { return f.Replaces })
	if len(updates) == 0 {
		return ""
	}
	heading := "An apply would change " + report.Count(len(updates), "value") + " of " + countResources(updates) + " in place:"
	tagged := slices.DeleteFunc(slices.Clone(updates), func(f Finding) bool { return !f.isAddedByDefault })
	updates = slices.DeleteFunc(updates, func(f Finding) bool { return f.isAddedByDefault })
	if len(updates) > maxUpdates {
		slices.SortStableFunc(updates, func(a, b Finding) int { return trueFirst(a.Argument != tagsArgument, b.Argument != tagsArgument) })
	}
	listed := updates[:min(len(updates), maxUpdates)]
	for n, f := range listed {
		listed[n].Detail, listed[n].Advice = abridge(f.Detail), abridge(f.Advice)
	}
	text := strings.TrimSpace(wrap(heading, "", width) + "\n" + rows(listed, width))
	if rest := (&Proposal{Findings: updates[len(listed):]}); len(rest.Findings) > 0 {
		more := fmt.Sprintf("and %d more, which the diff shows.", len(rest.Findings))
		if rest.Count(All) < len(rest.Findings) {
			more = fmt.Sprintf("and %d more, of which the diff has %d. -json lists them all.", len(rest.Findings), rest.Count(All))
		}
		text += "\n" + wrap(more, "  ", width)
	}
	if len(tagged) > 0 {
		text += "\n" + wrap("It adds the provider's default_tags to "+countResources(tagged)+".", "  ", width)
	}
	return console.Printable(text)
}

// Position returns the file and the line, such as "main.tf:3", or "".
func (f Finding) Position() string {
	if f.File == "" {
		return ""
	}
	return fmt.Sprintf("%s:%d", f.File, f.Line)
}

func countResources(findings []Finding) string {
	addresses := map[string]bool{}
	for _, f := range findings {
		addresses[f.Address] = true
	}
	return report.Count(len(addresses), "resource")
}

// rows aligns the findings in columns if each then fits on a line. Otherwise the values get a line of their own.
func rows(findings []Finding, width int) string {
	cellsOf := func(f Finding) []string { return []string{f.Position(), f.Address, f.Path, f.Detail} }
	widths := make([]int, 4)
	for _, f := range findings {
		for n, cell := range cellsOf(f) {
			widths[n] = max(widths[n], utf8.RuneCountInString(cell))
		}
	}
	var lines []string
	for n, f := range findings {
		cells := cellsOf(f)
		if widths[0]+widths[1]+widths[2]+widths[3]+8 <= width {
			lines = append(lines, fmt.Sprintf("  %-*s  %-*s  %-*s  %s", widths[0], cells[0], widths[1], cells[1], widths[2], cells[2], cells[3]))
		} else {
			if n == 0 || !slices.Equal(cellsOf(findings[n-1])[:2], cells[:2]) {
				lines = append(lines, heading(cells[0], cells[1], width))
			}
			lines = append(lines, hanging(strings.TrimPrefix(f.Path+": "+f.Detail, ": "), width))
		}
		if isRepeated := n+1 < len(findings) && findings[n+1].Advice == f.Advice && findings[n+1].Address == f.Address; f.Advice != "" && !isRepeated {
			lines = append(lines, wrap(f.Advice, continuation, width))
		}
	}
	return strings.Join(lines, "\n")
}

func heading(line, address string, width int) string {
	if text := "  " + strings.TrimSpace(line+"  "+address); utf8.RuneCountInString(text) <= width || line == "" {
		return text
	}
	return "  " + line + "\n  " + address
}

// hanging wraps the values of a finding, and indents the lines after the first further.
func hanging(text string, width int) string { return wrap(text, continuation, width)[2:] }

var (
	quoted = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
	word   = regexp.MustCompile(`(?:` + quoted.String() + `|\S)+`)
)

// wrap breaks a text into indented lines. It never breaks a quoted value, which the user may want to copy.
func wrap(text, margin string, width int) string {
	var lines []string
	for _, w := range word.FindAllString(text, -1) {
		if last := len(lines) - 1; last >= 0 && utf8.RuneCountInString(lines[last]+" "+w) <= width {
			lines[last] += " " + w
		} else {
			lines = append(lines, margin+w)
		}
	}
	return strings.Join(lines, "\n")
}

// abridge shortens the long quoted values in a text.
func abridge(text string) string {
	return quoted.ReplaceAllStringFunc(text, func(value string) string {
		if runes := []rune(value); len(runes) > maxValue {
			return strings.TrimRight(string(runes[:maxValue]), `\`) + `..."`
		}
		return value
	})
}
