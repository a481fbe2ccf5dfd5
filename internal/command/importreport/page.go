package importreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// Page returns the report as an HTML page.
func (r *Report) Page() htmlreport.Page {
	replaced := &htmlreport.Group{Name: "Replaced by the next apply", Open: true}
	decisions := &htmlreport.Group{Name: "Proposed, by decision", Open: true}
	problems := &htmlreport.Group{Name: "Needs attention", Open: true}
	found := &htmlreport.Group{Name: "Found, by module", Open: true}
	rest := &htmlreport.Group{Name: "Other instances"}
	page := htmlreport.Page{
		Title: "Import", Heading: r.result(), Classes: classes, Groups: []*htmlreport.Group{replaced, decisions, problems, found, rest},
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
	for _, d := range r.Decisions {
		group := &htmlreport.Group{Name: d.question(), Open: true, Uncounted: true, Rows: []htmlreport.Row{d.row()}}
		for _, i := range d.Followers {
			group.Rows = append(group.Rows, row(i))
		}
		decisions.Groups = append(decisions.Groups, group)
	}
	for _, i := range r.Instances {
		group := rest
		switch {
		case isProposal(i):
			continue
		case isReplaced(i):
			group = replaced
		case i.IsOpen(), i.NeedsAttention(), detachment(i) != "":
			group = problems
		case i.Match != nil && i.Match.IsSettled():
			_, address, _ := addrs.ParseInstance(i.Address) // one that tags cannot store is listed at the top
			group = found.Module(address)
		}
		group.Rows = append(group.Rows, row(i))
	}
	return page
}

func row(i report.Instance) htmlreport.Row {
	class := classes[slices.IndexFunc(classes, func(c htmlreport.Class) bool { return c.Name == classOf(i) })]
	out := htmlreport.Row{Class: class, Name: i.Address, ID: i.ID, Keywords: string(i.Method)}
	m := i.Match
	if m != nil {
		out.Notes = []htmlreport.Note{{Text: m.Evidence}, {Label: "No import block", Text: m.NoBlock}}
		if isProposal(i) && m.Decision != i.Address {
			out.Notes[0].Label = "If the decision is right"
		} else if m.Status == match.StatusUnknown {
			out.Notes = append(out.Notes, htmlreport.Note{Label: "Waits for", Text: i.FollowsFrom})
		}
	}
	out.Notes = append(out.Notes, htmlreport.Note{Label: "Change", Text: drift(i)})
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
		for _, c := range m.Candidates {
			out.Notes = append(out.Notes, htmlreport.Note{Label: "Candidate", Text: sentences(c.ID+".", describe(c)), Code: code(i, c.Target)})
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
	}
	out.Notes = append(out.Notes, moreCandidates(d.Match))
	if block := code(d.Instance, d.Match.Target); block != "" {
		out.Notes = append(out.Notes, htmlreport.Note{Text: "If it is the right one, add this block and run import again:", Code: block})
	}
	return out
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
