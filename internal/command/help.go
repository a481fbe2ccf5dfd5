package command

import (
	"flag"
	"fmt"
	"strings"

	"github.com/mitchellh/go-wordwrap"
	"github.com/posener/complete"
)

// description is a command's help text and calling convention.
type description struct {
	name, synopsis string
	// operands are the positional arguments. The last one, if any, is always the root module's directory.
	operands []operand
	// details has paragraphs, which the help wraps. One that is indented by two spaces is printed as it is, and must fit helpWidth.
	details string
	// success and findings explain the exit statuses 0 and 1. findings is "" if the command never returns it.
	success, findings string
	examples          []string
	// offline commands have no calls or child processes to cancel, so Ctrl-C ends them at once.
	offline bool
	// allWarnings turns off the folding of similar warnings, because each of them asks for a manual step.
	allWarnings bool
}

// operand is a positional argument.
type operand struct {
	name, help string
	optional   bool
}

var dirOperand = operand{"DIR", "Directory of the root module. Defaults to the current directory.", true}

const helpWidth = 80

// The columns in which the texts of the help's lists begin.
const (
	synopsisIndent = 13
	optionIndent   = 23
	statusIndent   = 5
)

// Usage lists the commands under the headings of their groups.
func Usage() string {
	var parts []string
	for _, g := range groups() {
		var all []Definition
		for _, c := range g.commands {
			d := c.describe()
			all = append(all, Definition{d.name, d.synopsis})
		}
		parts = append(parts, definitionList(g.heading, all, synopsisIndent))
	}
	return strings.Join(parts, "\n\n") + "\n"
}

// definitionList returns a heading, and below it terms whose texts begin in the column indent.
func definitionList(heading string, all []Definition, indent int) string {
	lines, margin := []string{heading + ":"}, "\n"+strings.Repeat(" ", indent)
	for _, d := range all {
		term := fmt.Sprintf("  %-*s  ", indent-4, d.Term)
		if len(term) > indent {
			term = "  " + d.Term + margin
		}
		text := wordwrap.WrapString(d.Text, uint(helpWidth-indent)) //nolint:gosec // G115: indent is a small constant.
		lines = append(lines, term+strings.ReplaceAll(text, "\n", margin))
	}
	return strings.Join(lines, "\n")
}

func (d description) usage() string {
	words := []string{"Usage:", program, d.name, "[options]"}
	for _, o := range d.operands {
		if o.optional {
			o.name = "[" + o.name + "]"
		}
		words = append(words, o.name)
	}
	return strings.Join(words, " ")
}

// Synopsis implements cli.Command.
func (r *runner) Synopsis() string { return r.in.synopsis }

// Help implements cli.Command.
func (r *runner) Help() string {
	page := r.page()
	parts := []string{"Usage: " + page.Usage}
	for _, p := range page.Details {
		if p.IsPreformatted {
			parts = append(parts, "  "+strings.ReplaceAll(p.Text, "\n", "\n  "))
		} else {
			parts = append(parts, wordwrap.WrapString(p.Text, helpWidth))
		}
	}
	if len(page.Arguments) > 0 {
		parts = append(parts, definitionList("Arguments", page.Arguments, optionIndent))
	}
	examples := "Examples:"
	for _, line := range page.Examples {
		examples += "\n" + foldBefore("  "+line, helpWidth, " -", " && ", " |", " >", " arn:")
	}
	return strings.Join(append(parts, definitionList("Options", page.Options, optionIndent),
		definitionList("Exit status", page.ExitStatuses, statusIndent), examples), "\n\n")
}

// AutocompleteArgs implements cli.CommandAutocomplete.
func (*runner) AutocompleteArgs() complete.Predictor { return complete.PredictDirs("*") }

// AutocompleteFlags implements cli.CommandAutocomplete. The placeholder in a flag's help decides how its value completes.
func (r *runner) AutocompleteFlags() complete.Flags {
	out := complete.Flags{"-help": complete.PredictNothing}
	r.flags.VisitAll(func(f *flag.Flag) {
		switch value, _ := flag.UnquoteUsage(f); value {
		case "":
			out["-"+f.Name] = complete.PredictNothing
		case "FILE":
			out["-"+f.Name] = complete.PredictFiles("*")
		default:
			out["-"+f.Name] = complete.PredictAnything
		}
	})
	return out
}
