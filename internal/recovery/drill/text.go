package drill

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"
)

const textWidth = 100

// Summary returns the report for a terminal. Instances that fail in the same way are listed together.
func (r *Report) Summary() string {
	var lines, counts []string
	for _, class := range classes {
		if n := r.Counts[class.Name]; n > 0 {
			counts = append(counts, fmt.Sprintf("%6d %-9s  %s", n, class.Name, class.Help))
		}
		var explanations []string
		names := map[string][]string{}
		for _, i := range r.Instances {
			if !i.fails() || i.class() != class.Name {
				continue
			}
			text := i.explanation()
			if names[text] == nil {
				explanations = append(explanations, text)
			}
			names[text] = append(names[text], strings.TrimSpace(fmt.Sprintf("%-7s  %s  %s", class.Name, i.Address, i.ids())))
		}
		for _, text := range explanations {
			lines = append(lines, names[text][:min(len(names[text]), maxListed)]...)
			if more := len(names[text]) - maxListed; more > 0 {
				lines = append(lines, fmt.Sprintf("%-7s  and %d more (see -json or -html)", class.Name, more))
			}
			lines = append(lines, text)
		}
	}
	return strings.Join(slices.Concat(lines, []string{r.headline() + "."}, counts), "\n")
}

func (i Instance) ids() string {
	if i.RecoveredID != "" && i.RecoveredID != i.ID {
		return i.ID + ", recovered as " + i.RecoveredID
	}
	return i.ID
}

// problem makes clear that the consequence is not about today's next apply.
func (i Instance) problem() string {
	if i.Consequence == "" {
		return i.Reason
	}
	return i.Reason + " After a recovery, " + strings.ToLower(i.Consequence[:1]) + i.Consequence[1:]
}

func fixLabel(n int) string {
	if n > 0 {
		return "Or"
	}
	return "Fix"
}

func (i Instance) explanation() string {
	paragraph := func(text string) string {
		return "  " + strings.ReplaceAll(wordwrap.WrapString(strings.TrimSpace(text), textWidth-2), "\n", "\n  ") + "\n"
	}
	out := paragraph(i.problem())
	for n, fix := range i.Fixes {
		out += paragraph(fixLabel(n) + ": " + fix.Text)
		if fix.Command != "" {
			out += "    " + fix.Command + "\n"
		}
	}
	return out
}
