package drill

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
)

// Page returns the report as an HTML page.
func (r *Report) Page() htmlreport.Page {
	problems := &htmlreport.Group{Name: "Needs attention", Open: true}
	exceptions := &htmlreport.Group{Name: "Accepted exceptions", Open: true}
	rest := &htmlreport.Group{Name: "Would come back, by module", Open: true}
	page := htmlreport.Page{
		Title: "Recovery drill of " + strings.Join(r.Estates, ", "), Heading: r.headline(),
		Classes: shownClasses, Groups: []*htmlreport.Group{problems, exceptions, rest},
	}
	if h := r.Rehearsal; h != nil {
		page.Title, page.Intro = "Import drill", []htmlreport.Note{{Text: h.outlook()}}
		if h.nextStep() != nil {
			page.Intro = append(page.Intro, htmlreport.Note{Text: "To write the tags, choose a name for the estate:", Code: h.setup})
		}
	}
	for _, w := range r.Warnings {
		page.Warnings = append(page.Warnings, w.Summary+". "+w.Detail)
	}
	for _, class := range shownClasses {
		for _, i := range r.Instances {
			if i.shownClass() != class.Name {
				continue
			}
			group := problems
			if i.Accepted {
				group = exceptions
			} else if !i.lost() {
				group = rest.Module(i.address)
			}
			group.Rows = append(group.Rows, htmlreport.Row{
				Class: class, Name: i.Address, ID: i.ids(), Keywords: string(i.Cause), Notes: i.notes(),
			})
		}
	}
	return page
}

func (i Instance) notes() []htmlreport.Note {
	notes := []htmlreport.Note{
		{Text: i.problem()},
		{Label: "The next plan would change", Text: strings.Join(i.Changes, ", ")},
	}
	if i.follows && i.isUnmatched() {
		return append(notes, htmlreport.Note{Label: "Follows from", Text: i.FollowsFrom})
	} else if i.needsTags { // the page names that fix once
		return notes
	}
	for n, fix := range i.Fixes {
		notes = append(notes, htmlreport.Note{Label: fixLabel(n), Text: fix.Text, Code: fix.Command()})
	}
	return notes
}
