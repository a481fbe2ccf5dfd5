package command

import (
	"flag"
	"io"
	"strings"
)

// Page is the help of one command, as data. Texts are not wrapped. Both -help and the reference in the manual are made from it.
type Page struct {
	// Group is the heading under which the program's help lists the command.
	Name, Group, Synopsis string
	// Usage is the form of the command line, from the program's name on.
	Usage   string
	Details []Paragraph
	// Arguments have terms such as "DIR", Options such as "-var-file FILE", and ExitStatuses such as "0".
	Arguments, Options, ExitStatuses []Definition
	// Examples are shell commands of one line each.
	Examples []string
}

// Paragraph is a part of a command's description.
type Paragraph struct {
	Text string
	// IsPreformatted is set for a list, a table or code. Its Text has line breaks and no common indentation.
	IsPreformatted bool
}

// Definition explains an argument, an option or an exit status.
type Definition struct{ Term, Text string }

// Reference returns the help of every command, in the order of the program's help.
func Reference() (pages []Page) {
	for _, g := range groups() {
		for _, c := range g.commands {
			page := newRunner(c, io.Discard, io.Discard).page()
			page.Group = g.heading
			pages = append(pages, page)
		}
	}
	return pages
}

// page returns the command's help, without its group.
func (r *runner) page() Page {
	d := r.in.description
	page := Page{
		Name: d.name, Synopsis: d.synopsis, Usage: strings.TrimPrefix(d.usage(), "Usage: "),
		Details: paragraphs(d.details), Examples: d.examples, ExitStatuses: []Definition{{"0", d.success}},
	}
	for _, o := range d.operands {
		page.Arguments = append(page.Arguments, Definition{o.name, o.help})
	}
	r.flags.VisitAll(func(f *flag.Flag) {
		value, text := flag.UnquoteUsage(f)
		page.Options = append(page.Options, Definition{strings.TrimSpace("-" + f.Name + " " + value), text})
	})
	if d.findings != "" {
		page.ExitStatuses = append(page.ExitStatuses, Definition{"1", d.findings})
	}
	page.ExitStatuses = append(page.ExitStatuses, Definition{"2", "The command failed."})
	return page
}

// paragraphs splits a description at its empty lines. A paragraph that is indented keeps its lines.
func paragraphs(details string) (all []Paragraph) {
	for text := range strings.SplitSeq(strings.Trim(details, "\n"), "\n\n") {
		if rest, isIndented := strings.CutPrefix(text, "  "); isIndented {
			all = append(all, Paragraph{Text: strings.ReplaceAll(rest, "\n  ", "\n"), IsPreformatted: true})
		} else {
			all = append(all, Paragraph{Text: strings.Join(strings.Fields(text), " ")})
		}
	}
	return all
}
