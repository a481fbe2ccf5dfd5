package inventory

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
)

// WritePage writes the result of an audit as an HTML report.
func WritePage(path string, all []Entry) error {
	problems := &htmlreport.Group{Name: "Needs attention", Open: true}
	managed := &htmlreport.Group{Name: "Managed here, by module", Open: true}
	others := &htmlreport.Group{Name: "Other resources", Open: true}
	page := htmlreport.Page{Title: "Ownership audit", Groups: []*htmlreport.Group{problems, managed, others}}
	for _, class := range Classes {
		shown := htmlreport.Class{Name: class.Name, Help: class.Description, Tone: class.tone()}
		page.Classes = append(page.Classes, shown)
		for _, entry := range all {
			if entry.Class != class.Name {
				continue
			}
			var group *htmlreport.Group
			switch {
			case entry.NeedsAttention():
				group = problems.Child(entry.Class)
				group.Help, group.Open = class.Description, true
			case class.Known && !entry.unrelated:
				group = managed.Module(entry.address)
			case entry.Estate != "":
				group = others.Child("estate " + entry.Estate)
			default:
				group = others.Child("unowned " + entry.Kind())
			}
			group.Rows = append(group.Rows, entry.row(shown))
		}
	}
	page.Heading = fmt.Sprintf("Resources that need attention: %d of %d", problems.Size(), len(all))
	return page.WriteFile(path)
}

func (c Class) tone() htmlreport.Tone {
	switch {
	case c.NeedsAttention:
		return htmlreport.Bad
	case c.Name == InState:
		return htmlreport.Good
	case c.Name == Nobody:
		return htmlreport.Caution
	}
	return ""
}

func (entry Entry) row(class htmlreport.Class) htmlreport.Row {
	row := htmlreport.Row{
		Class: class, Name: cmp.Or(entry.Address, entry.Kind()), ID: entry.ID, Tooltip: entry.ARN,
		Keywords: strings.Join(append([]string{entry.ARN}, entry.Aliases...), " "),
		Notes:    []htmlreport.Note{{Text: entry.Why}},
	}
	if entry.Address == "" {
		row.ID = entry.ARN
	}
	for _, key := range slices.Sorted(maps.Keys(entry.Tags)) {
		row.Keywords += " " + key + "=" + entry.Tags[key]
	}
	return row
}
