// Package htmlreport writes a list of resources as one self-contained HTML page, with search and filters.
package htmlreport

import (
	"bytes"
	_ "embed" // for the template
	"html/template"
	"os"
	"slices"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

//go:embed page.html
var source string

// Tone is the color of a class. The zero value is neutral.
type Tone string

// The tones.
const (
	Good    Tone = "good"
	Caution Tone = "caution"
	Bad     Tone = "bad"
)

// Class is a kind of row. The page has a filter button for each class that occurs.
type Class struct {
	// Name is a few words at most.
	Name, Help string
	Tone       Tone
}

// Row is one resource.
type Row struct {
	Class             Class
	Name, ID, Tooltip string
	// Keywords are searched, but not shown.
	Keywords string
	Notes    []Note
}

// Note is a line below a row, with an optional label and command. It is omitted if it has no text.
type Note struct{ Label, Text, Code string }

// Group is a section that can be collapsed. It is omitted if it is empty.
type Group struct {
	Name, Help string
	Open       bool
	// Uncounted leaves the number of rows out of the heading, for a name that has a number itself.
	Uncounted bool
	Groups    []*Group
	Rows      []Row
}

// Child returns the subgroup of that name, and adds it if needed.
func (g *Group) Child(name string) *Group {
	if i := slices.IndexFunc(g.Groups, func(child *Group) bool { return child.Name == name }); i >= 0 {
		return g.Groups[i]
	}
	child := &Group{Name: name}
	g.Groups = append(g.Groups, child)
	return child
}

// Module returns the nested subgroup for the module of a resource.
func (g *Group) Module(a markers.Address) *Group {
	for _, step := range a.Module {
		g = g.Child("module." + step.Name + step.Index.String())
	}
	return g
}

// Size returns the number of rows in the group and its subgroups.
func (g *Group) Size() int { return count([]*Group{g}, func(Row) bool { return true }) }

func count(groups []*Group, match func(Row) bool) (n int) {
	for _, g := range groups {
		n += count(g.Groups, match)
		for _, row := range g.Rows {
			if match(row) {
				n++
			}
		}
	}
	return n
}

// Page is a report. Its title names it, and its heading states the result.
type Page struct {
	Title, Heading string
	Classes        []Class
	// Intro has the paragraphs below the counts.
	Intro    []Note
	Warnings []string
	Groups   []*Group
}

// Count returns the number of rows of a class.
func (p Page) Count(c Class) int {
	return count(p.Groups, func(row Row) bool { return row.Class == c })
}

// WriteFile renders the page into a file.
func (p Page) WriteFile(path string) error {
	t, err := template.New("page").Funcs(template.FuncMap{"now": time.Now}).Parse(source)
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := t.Execute(&out, p); err != nil {
		return err
	}
	return os.WriteFile(path, out.Bytes(), 0o666) //nolint:gosec // G306: a report has no secrets, so the umask decides.
}
