package importreport

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
)

// This file prints a verdict. It names every change, and shortens only the values of tags, because status 0 says that the user has seen all.

const (
	// maxTagsShown limits the instances whose differing tags are printed with their values.
	maxTagsShown = 10
	// maxValueOfHarm limits the characters of a value in a harmful change.
	maxValueOfHarm = 1000
)

// VerdictText prints the verdicts of one run, and does not repeat a change that it has printed.
type VerdictText struct {
	// Hint, if set, returns the file and line of an argument, or of the block for "", and advice about the code. Either may be "".
	Hint func(address, argument string) (position, advice string)

	printed map[string]bool
}

// Sections returns the changes that are new to the user, worst first. An open question is left out, because it has its own section.
func (t *VerdictText) Sections(v *verdict.Verdict) (sections []string) {
	var harmful, updates, tagged []string
	named := map[verdict.Kind][]string{}
	for _, c := range v.Changes {
		kind, entry := c.Effects[0].Kind, t.Describe(c)
		if kind == verdict.OpenQuestion || !t.isNew(c, entry) {
			continue
		}
		switch {
		case c.Harmful:
			harmful = append(harmful, entry)
		case kind == verdict.ChangesValue:
			updates = append(updates, entry)
		case kind == verdict.ChangesTags && len(tagged) < maxTagsShown:
			tagged = append(tagged, entry)
		case kind == verdict.Moves:
			named[kind] = append(named[kind], strings.TrimPrefix(c.Effects[0].Text, "moves "))
		default:
			named[kind] = append(named[kind], c.Address)
		}
	}
	if len(harmful) > 0 {
		sections = append(sections, "These changes are HARMFUL. The worst come first:\n\n"+strings.Join(harmful, "\n\n"))
	}
	if inPlace := slices.Concat(updates, tagged); len(inPlace) > 0 {
		sections = append(sections, "An apply would change these values in place:\n"+strings.Join(inPlace, "\n"))
	}
	for _, list := range []struct {
		kind verdict.Kind
		verb string
	}{
		{verdict.ChangesTags, "also change the tags of"}, {verdict.ChangesState, "change only what the state records about"},
		{verdict.Creates, "create"}, {verdict.Imports, "import"}, {verdict.Moves, "move"},
	} {
		if names := named[list.kind]; len(names) > 0 {
			sections = append(sections, narrow(0, "An apply would "+list.verb+" "+oneLine(strings.Join(names, ", "))+"."))
		}
	}
	for n, text := range sections {
		sections[n] = console.Printable(text)
	}
	return sections
}

// isNew reports whether a change has not been printed in this form, and notes that it now is.
func (t *VerdictText) isNew(c verdict.Change, entry string) bool {
	if t.printed == nil {
		t.printed = map[string]bool{}
	}
	key := string(c.Effects[0].Kind) + entry
	was := t.printed[key]
	t.printed[key] = true
	return !was
}

// Describe returns the indented lines about one change: what happens, the values, and how to prevent harm.
func (t *VerdictText) Describe(c verdict.Change) string {
	var lines []string
	if !c.Harmful {
		lines = append(lines, narrow(2, oneLine(c.Address+t.position(c.Address, ""))))
	}
	for n, e := range c.Effects {
		limit, advice := maxValueInText, ""
		if t.Hint != nil && e.Kind != verdict.ChangesTags && e.Difference != nil && e.Difference.Kind == report.OtherValue {
			_, advice = t.Hint(c.Address, e.Argument)
		}
		if e.Kind.IsHarmful() {
			limit = maxValueOfHarm
			lines = append(lines, narrow(2, oneLine("The apply "+e.Text+t.position(c.Address, e.Argument)+".")))
		} else if c.Harmful && c.Effects[n-1].Kind.IsHarmful() && e.Difference != nil {
			lines = append(lines, narrow(2, oneLine("The apply also changes these values of "+c.Address+":")))
		}
		lines = append(lines, differenceLines(e.Difference, limit)...)
		if text := preventionOf(e, advice); text != "" {
			lines = append(lines, narrow(6, oneLine(text)))
		}
	}
	return strings.Join(lines, "\n")
}

// preventionOf joins an effect's prevention with the advice about the code, unless one repeats the other.
func preventionOf(e verdict.Effect, advice string) string {
	switch {
	case advice == "" || e.Difference.Masked:
		return e.Prevention
	case !e.Kind.IsHarmful():
		return "If you do not want this change: " + advice
	case e.Kind == verdict.RemovesMembers:
		return advice
	}
	return sentences(e.Prevention, advice)
}

func (t *VerdictText) position(address, argument string) string {
	if t.Hint == nil {
		return ""
	}
	if position, _ := t.Hint(address, argument); position != "" {
		return " (" + position + ")"
	}
	return ""
}

// differenceLines returns the lines for all parts of a difference, which may be nil.
func differenceLines(d *report.Difference, limit int) (lines []string) {
	if d == nil {
		return nil
	}
	differing, apart := entriesOf([]report.Difference{*d}, limit)
	for _, e := range append(differing, apart...) {
		lines = append(lines, e.lines("    ", summaryWidth)...)
	}
	return lines
}
