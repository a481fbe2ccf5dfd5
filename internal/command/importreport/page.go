package importreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// otherClasses are for the instances that have no standing.
var otherClasses = []htmlreport.Class{
	{Name: "already in the state", Help: "kept as it is"},
	{Name: "left to the next apply", Help: "nothing has to be found for it", Tone: htmlreport.Good},
	{Name: "orphaned", Help: "tagged, and no block declares it", Tone: htmlreport.Caution},
}

var classes = append([]htmlreport.Class{
	{Name: string(report.Found), Help: "its resource or its value is known", Tone: htmlreport.Good},
	{Name: string(report.NeedsDecision), Help: "a resource may be the right one, and you decide", Tone: htmlreport.Caution},
	{Name: string(report.Absent), Help: "a complete search found nothing plausible, so an apply can create it", Tone: htmlreport.Caution},
	{Name: string(report.NotChecked), Help: "it may exist, but could not be searched for", Tone: htmlreport.Bad},
}, otherClasses...)

func classOf(i report.Instance) htmlreport.Class {
	name := string(i.Standing())
	if name == "" {
		return otherClasses[max(slices.Index([]problem.Outcome{problem.Kept, problem.Harmless, problem.Orphan}, i.Outcome), 0)]
	}
	return classes[slices.IndexFunc(classes, func(c htmlreport.Class) bool { return c.Name == name })]
}

// Page returns the report as an HTML page.
func (r *Report) Page() htmlreport.Page {
	replaced := &htmlreport.Group{Name: "Replaced by the next apply", Open: true}
	decisions := &htmlreport.Group{Name: "Needs a decision: proposals", Open: true}
	questions := &htmlreport.Group{Name: "Needs a decision: questions, in the order in which to answer them", Open: true}
	open := map[report.Standing]*htmlreport.Group{
		report.NeedsDecision: {Name: "Needs a decision: other instances", Open: true},
		report.Absent:        {Name: "Absent", Open: true},
		report.NotChecked:    {Name: "Not checked", Open: true},
	}
	problems := &htmlreport.Group{Name: "Found, but check these", Open: true}
	found := &htmlreport.Group{Name: "Found, by module", Open: true}
	rest := &htmlreport.Group{Name: "Other instances"}
	page := htmlreport.Page{
		Title: "Import", Heading: strings.TrimSuffix(r.Headline(), "."), Classes: classes,
		Groups: []*htmlreport.Group{
			replaced, decisions, questions, open[report.NeedsDecision], open[report.Absent], open[report.NotChecked], problems, found, rest,
		},
	}
	for _, text := range r.Scope() {
		page.Intro = append(page.Intro, htmlreport.Note{Text: text})
	}
	if r.HasMatches() {
		page.Warnings = []string{"A name does not prove ownership. Check the variables, and name the states of other " +
			"configurations with -exclude-state."}
	}
	page.Warnings = append(page.Warnings, r.Warnings...)
	if r.NextPlan != nil {
		next := r.NextPlan.Describe("After the import, the next plan")
		if r.NextPlan.Actions[report.Replace]+r.NextPlan.Actions[report.Destroy]+len(r.NextPlan.Errors) > 0 {
			page.Warnings = append(page.Warnings, next)
		} else {
			page.Intro = append(page.Intro, htmlreport.Note{Text: next})
		}
	}
	isPlaced := map[string]bool{}
	addWaiting := func(group *htmlreport.Group, address string) {
		for _, i := range filter(r.waiting[address], func(i report.Instance) bool { return i.Match.OnlyWaits() }) {
			group.Rows, isPlaced[i.Address] = append(group.Rows, row(i)), true
		}
	}
	for n, i := range r.questions {
		name := sentences(fmt.Sprintf("%d. %s", n+1, ask(i)), r.stake(i))
		group := &htmlreport.Group{Name: name, Open: i.Match.WaitsFor == "", Uncounted: true, Rows: []htmlreport.Row{row(i)}}
		addWaiting(group, i.Address)
		questions.Groups, isPlaced[i.Address] = append(questions.Groups, group), true
	}
	for _, d := range r.Decisions {
		group := &htmlreport.Group{Name: d.question(), Open: true, Uncounted: true, Rows: []htmlreport.Row{d.row()}}
		for _, i := range d.Followers {
			group.Rows = append(group.Rows, row(i))
		}
		addWaiting(group, d.Address)
		decisions.Groups = append(decisions.Groups, group)
	}
	for _, i := range r.Instances {
		group := rest
		switch {
		case isProposal(i), isPlaced[i.Address]:
			continue
		case isReplaced(i):
			group = replaced
		case open[i.Standing()] != nil:
			group = open[i.Standing()]
		case i.IsOpen(), i.NeedsAttention(), detachment(i) != "":
			group = problems
		case i.Standing() == report.Found:
			_, address, _ := addrs.ParseInstance(i.Address) // one that tags cannot store is listed at the top
			group = found.Module(address)
		}
		group.Rows = append(group.Rows, row(i))
	}
	return page
}

func row(i report.Instance) htmlreport.Row {
	out := htmlreport.Row{Class: classOf(i), Name: i.Address, ID: i.ID, Keywords: string(i.Method)}
	m := i.Match
	if m != nil {
		out.Notes = []htmlreport.Note{{Text: m.Evidence}, {Label: "No import block", Text: m.NoBlock}}
		switch {
		case isProposal(i) && m.Decision != i.Address:
			out.Notes[0].Label = "If the decision is right"
		case m.OnlyWaits():
			out.Notes[0].Text = waitsFor(m.WaitsFor)
		case m.WaitsFor != "":
			out.Notes = append(out.Notes, htmlreport.Note{Text: answerFirst(i)})
		case m.Status == match.StatusUnknown:
			out.Notes = append(out.Notes, htmlreport.Note{Label: "Waits for", Text: i.FollowsFrom})
		}
	}
	out.Notes = slices.Concat(out.Notes, []htmlreport.Note{{Label: "Change", Text: drift(i)}}, valueNotes(i.Values))
	switch {
	case m == nil || m.IsSettled() && m.NoBlock == "":
		out.Notes = append(out.Notes, htmlreport.Note{Text: sentences(i.Reason, i.Consequence)})
		for _, choice := range i.Choices {
			out.Notes = append(out.Notes, htmlreport.Note{Label: "Choice", Text: choice})
		}
	case !m.IsSettled() && !isProposal(i):
		if len(m.Candidates) > 0 {
			out.Notes = append(out.Notes, htmlreport.Note{Text: "A candidate may be another's. Add at most one block, and only if you are sure."})
		}
		if m.Status == match.StatusAmbiguous {
			out.Notes = append(out.Notes, htmlreport.Note{Text: ifNoneIsRight})
		}
		for _, c := range m.Candidates {
			note := htmlreport.Note{Label: "Candidate", Text: sentences(c.ID+".", describe(c), withoutBlock(c)), Code: code(i, c.Target)}
			out.Notes = append(append(out.Notes, note), valueNotes(c.Values)...)
		}
		out.Notes = append(out.Notes, moreCandidates(m))
	}
	return out
}

func (d Decision) row() htmlreport.Row {
	out := row(d.Instance)
	traits, rivals := d.traits()
	out.Notes = append(out.Notes, htmlreport.Note{Label: "It has", Text: traits})
	for _, c := range rivals {
		out.Notes = append(out.Notes, htmlreport.Note{Label: "Preferred to", Text: sentences(c.ID+".", describe(c))})
		out.Notes = append(out.Notes, valueNotes(c.Values)...)
	}
	out.Notes = append(out.Notes, moreCandidates(d.Match))
	if block := code(d.Instance, d.Match.Target); block != "" {
		out.Notes = append(out.Notes, htmlreport.Note{Text: "If it is the right one, add this block and run import again:", Code: block})
	}
	return out
}

func valueNotes(all []report.Difference) (notes []htmlreport.Note) {
	for _, e := range slices.Concat(entriesOf(all, maxValueOnPage)) {
		notes = append(notes, htmlreport.Note{Label: e.subject, Text: strings.Join(e.clauses, ", ")})
	}
	return notes
}

func moreCandidates(m *report.Match) htmlreport.Note {
	if m.MoreCandidates == 0 {
		return htmlreport.Note{}
	}
	return htmlreport.Note{Label: "Not listed", Text: fmt.Sprintf("%d more.", m.MoreCandidates)}
}

func code(i report.Instance, target source.Target) string {
	if !isSet(target) {
		return ""
	}
	return strings.TrimSuffix(Block(i.Address, target), "\n")
}
