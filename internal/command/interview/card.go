package interview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file lays out a question.

// card is a question as it is shown.
type card struct {
	importreport.Question
	number int
	// hasRest is set if more questions may come.
	hasRest bool
	// shown is the index of the offer that is compared with the code.
	shown int
	// place is a file and a line, refusal says why the last answer was not taken, and reliesOn is a skipped proposal.
	place, refusal, reliesOn string
}

// counter has no total, because each answer can raise or settle other questions.
func (c *card) counter() string { return fmt.Sprintf("Q%d.  ", c.number) }

// offer returns the zero Offer if there is none.
func (c *card) offer() (o importreport.Offer) {
	if len(c.Offers) > 0 {
		o = c.Offers[c.shown]
	}
	return o
}

// following returns the instances that the answer settles, or may settle.
func (c *card) following() []report.Instance { return slices.Concat(c.offer().Followers, c.Waiting) }

// title is the question itself. id is the ID of the offer, as it is shown.
func (c *card) title(id string) string {
	switch o := c.offer(); {
	case len(c.Offers) == 0 && c.Standing() == report.NotChecked:
		return "This instance was not checked. Does it have a resource?"
	case len(c.Offers) == 0:
		return "Which resource is it?"
	case !o.CanBeChosen():
		return id + " is similar, but cannot be chosen."
	case len(c.Offers) == 1:
		return "Is it " + id + "?"
	default:
		return fmt.Sprintf("Is it %s? (candidate %d of %d)", id, c.shown+1, len(c.Offers)+c.Match.MoreCandidates)
	}
}

// reasons says why the question is asked, and why the candidate is offered.
func (c *card) reasons() string {
	all := c.offer().Reasons
	if c.Match.Round == 0 || c.shown == 0 { // the evidence for a proposal says nothing about its rivals
		all = slices.DeleteFunc(slices.Clone(all), func(reason string) bool { return strings.Contains(c.Match.Evidence, reason) })
		all = append(all, c.Match.Evidence)
	}
	if c.PlanRemedy != "" {
		all = append(slices.Clip(all), c.PlanRemedy+".")
	}
	return strings.Join(all, " ")
}

// warnings are never left out for lack of room.
func (c *card) warnings() (all []string) {
	o := c.offer()
	add := func(holds bool, text string) {
		if holds {
			all = append(all, text)
		}
	}
	forces := slices.ContainsFunc(o.Rows(), func(r importreport.Row) bool { return r.Replaces })
	replaced, detaching := o.Harm()
	add(o.Owner != "" && o.Releasable, o.Owner+" If you adopt it, that owner can still change or delete it until you remove it there.")
	add(!o.CanBeChosen(), o.Owner)
	add(o.CanBeChosen() && forces, "An apply would REPLACE it, unless you change the values marked with !.")
	add(o.Replaces && !forces, "An apply would REPLACE it.")
	add(c.Twins(o) > 0, "The evidence is the same for "+report.Count(c.Twins(o), "other candidate")+". Compare them before you choose.")
	add(o.Detachment != "", o.Detachment)
	add(replaced > 0, fmt.Sprintf("An apply would REPLACE %d of the resources that follow.", replaced))
	add(detaching > 0, fmt.Sprintf("An apply would DETACH members from %d of the resources that follow.", detaching))
	add(c.reliesOn != "", "This proposal may rest on the one for "+c.reliesOn+", which you skipped.")
	return all
}

// stake counts what follows, and names the first instances, up to a number.
func (c *card) stake(maxNamed int) string {
	all := c.following()
	var counts, names []string
	count := func(n int, one, many string) {
		if n == 1 {
			counts = append(counts, "1 more instance "+one)
		} else if n > 1 {
			counts = append(counts, fmt.Sprintf("%d more instances %s", n, many))
		}
	}
	count(len(c.offer().Followers), "follows", "follow")
	count(len(c.Waiting), "waits for the answer", "wait for the answer")
	for _, i := range all[:min(len(all), maxNamed)] {
		names = append(names, i.Address)
	}
	switch text := strings.Join(counts, ", and ") + ": " + strings.Join(names, ", "); {
	case len(all) == 0:
		return ""
	case len(names) == 0:
		return strings.Join(counts, ", and ") + "."
	case len(all) > maxNamed:
		return text + " and others."
	default:
		return text + "."
	}
}

// heading has the number, the address and the place of a question.
func (c canvas) heading(q *card) []string {
	text := q.Address
	if q.place != "" {
		text += " (" + q.place + ")"
	}
	return append([]string{""}, c.paint(bold, c.wrap(q.counter(), text)...)...)
}

// card returns the lines of a question. It shortens the table and the explanations to fit a height, and reports whether nothing is missing.
func (c canvas) card(q *card, height int) (lines []string, isWhole bool) {
	const minRows, maxNamed = 3, 3
	top, title := slices.Concat(c.heading(q), c.paint(red, c.wrap(margin, q.refusal)...)), c.wrap(margin, q.title(q.offer().ID))
	var warnings []string
	for _, text := range q.warnings() {
		warnings = append(warnings, c.paint(yellow, c.wrap(margin, text)...)...)
	}
	rows, reasons := q.offer().Rows(), c.wrap(margin, q.reasons())
	shown, named := len(rows), maxNamed
	for isWhole = true; ; isWhole = false {
		table, isTableWhole := c.table(rows, shown)
		stake := c.wrap(margin, q.stake(named))
		lines = slices.Concat(top, c.paint(bold, slices.Clone(title)...), table, warnings, reasons, stake)
		switch {
		case len(lines) <= height:
			return lines, isWhole && isTableWhole
		case len(stake) > 2 && named > 0:
			named--
		case len(reasons) > 3:
			reasons = c.dropLine(reasons)
		case shown > minRows:
			shown--
		case len(stake) > 1 && named > 0:
			named--
		case len(reasons) > 1:
			reasons = c.dropLine(reasons)
		case len(title) > 1:
			title = c.wrap(margin, q.title(abbreviate(printable(q.offer().ID), c.width-len(margin+q.title("")))))[:1]
		case len(reasons) > 0:
			reasons = nil
		case shown > 1:
			shown--
		default:
			return lines, false
		}
	}
}

// dropLine shortens a paragraph by its last line.
func (c canvas) dropLine(lines []string) []string {
	last := len(lines) - 2
	return append(lines[:last], ansi.Truncate(lines[last], c.width-len(ellipsis)-1, "")+" "+ellipsis)
}

// table puts the first rows side by side, and reports whether it has each value at full length.
func (c canvas) table(rows []importreport.Row, shown int) (lines []string, isWhole bool) {
	if len(rows) == 0 {
		return []string{""}, true
	}
	const gap, code = "  ", "Your code"
	nameWidth, codeWidth, liveWidth := 0, len(code), 0
	for _, r := range rows[:shown] {
		nameWidth = max(nameWidth, ansi.StringWidth(printable(r.Name)))
		codeWidth = max(codeWidth, ansi.StringWidth(printable(r.Configured)))
		liveWidth = max(liveWidth, ansi.StringWidth(printable(r.Live)))
	}
	room := c.width - len(margin+"! "+gap+gap)
	nameWidth = min(nameWidth, max(room/3, room-codeWidth-liveWidth))
	room -= nameWidth
	codeWidth = min(codeWidth, max(room/2, room-liveWidth))
	liveWidth = room - codeWidth
	line := func(mark, name, configured, live string) string {
		return strings.TrimRight(margin+mark+" "+pad(name, nameWidth)+gap+pad(configured, codeWidth)+gap+live, " ")
	}
	lines, isWhole = c.paint(faint, line(" ", "", code, "AWS")), shown == len(rows)
	for _, r := range rows[:shown] {
		name, configured, live := printable(r.Name), printable(r.Configured), printable(r.Live)
		if ansi.StringWidth(configured) > codeWidth || ansi.StringWidth(live) > liveWidth {
			configured, live = contrast(configured, live, min(codeWidth, liveWidth))
			if r.Configured == "" || r.Configured == "not set" {
				live = abbreviate(printable(r.Live), liveWidth)
			}
			isWhole = false
		}
		isWhole = isWhole && ansi.StringWidth(name) <= nameWidth
		mark, style := markOf(r)
		lines = append(lines, c.paint(style, line(mark, abbreviate(name, nameWidth), configured, live))...)
	}
	if more := len(rows) - shown; more > 0 {
		lines = append(lines, c.paint(faint, margin+"  and "+report.Count(more, "more value"))...)
	}
	return append(lines, ""), isWhole
}

func markOf(r importreport.Row) (mark, style string) {
	switch {
	case r.Replaces:
		return "!", red
	case r.Differs:
		return "~", yellow
	case r.Configured != "":
		return "=", green
	}
	return " ", ""
}

// details has all values and reasons of the shown candidate at full length.
func (c canvas) details(q *card) []string {
	lines := slices.Concat(c.paint(bold, c.wrap(margin, q.title(q.offer().ID))...), c.wrap(margin, q.reasons()))
	for _, r := range q.offer().Rows() {
		mark, style := markOf(r)
		if r.Replaces {
			r.Name += " (forces replacement)"
		}
		lines = slices.Concat(lines, c.paint(style, c.wrap(margin+mark+" ", r.Name)...),
			c.wrap(margin+"    Your code  ", r.Configured), c.wrap(margin+"    AWS        ", r.Live))
	}
	return lines
}

// followers lists all that the answer settles, or may settle.
func (c canvas) followers(q *card) (lines []string) {
	list := func(heading string, all []report.Instance) {
		if len(all) > 0 {
			lines = append(lines, c.wrap(margin, heading)...)
		}
		for _, i := range all {
			lines = append(lines, c.wrap(margin+"- ", importreport.DescribeFollower(i))...)
		}
	}
	list("If it is "+q.offer().ID+", these instances get their resources too:", q.offer().Followers)
	list("These instances wait for the answer, which may settle them:", q.Waiting)
	return lines
}

// summary is the option for a candidate: its ID, and below it what sets the candidate apart.
func (c canvas) summary(o importreport.Offer) string {
	about := strings.Join(o.Traits, ", ")
	if o.Owner != "" {
		about = strings.TrimSuffix("has another owner, "+about, ", ")
	}
	if about == "" {
		return c.option(o.ID)
	}
	return c.option(o.ID) + "\n" + ansi.Truncate(margin+printable(about), c.width-len(margin), ellipsis)
}

// outcome is what stays on the screen of an answer. It takes more than one line only if the address and the ID are long.
func (c canvas) outcome(prefix string, s step) []string {
	switch {
	case s.skipsRest:
		return c.wrap(prefix, "Skipped "+s.Address+" and all the rest.")
	case s.isSkip:
		return c.wrap(prefix, "Skipped "+s.Address+".")
	case s.IsNew:
		return c.wrap(prefix, s.Address+" is new.")
	}
	return c.wrap(prefix, s.Address+" is "+cmp.Or(s.ID, "the chosen resource")+".")
}
