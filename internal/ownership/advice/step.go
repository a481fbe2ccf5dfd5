// Package advice has the one form in which the providers and the commands tell a user what to do next.
//
// The code that knows a problem seldom knows which CLI the user runs, or which of our commands. So it writes a Step with the
// placeholders CLI and ThisCommand, and the code that prints the step calls Names.Render. Code that does know the
// user's CLI, directory and options builds complete command lines with Commands.
package advice

import "strings"

// The placeholders are characters for private use, so that no address, ID or error message is taken for one.
const (
	// CLI stands for terraform or tofu.
	CLI = "\uE000"
	// ThisCommand stands for the command that is running, such as recover or import.
	ThisCommand = "\uE001"
)

// Step is an instruction, with its commands for a POSIX shell.
type Step struct {
	Text     string   `json:"text"`
	Commands []string `json:"commands,omitempty"`
}

// Do returns a step.
func Do(text string, commands ...string) Step { return Step{Text: text, Commands: commands} }

// Line returns a step as one line: its text, a colon and its commands.
func (s Step) Line() string {
	if len(s.Commands) == 0 {
		return s.Text
	}
	return s.Text + ": " + s.Command()
}

// Command returns the commands of a step as one command line, or "" if it has none.
func (s Step) Command() string { return strings.Join(s.Commands, " && ") }

// Paragraph returns a step as a paragraph of a diagnostic: its text, a colon, and each command on an indented line.
func (s Step) Paragraph() string { return s.Text + ":\n  " + strings.Join(s.Commands, "\n  ") }

// Names are the values of the placeholders.
type Names struct{ CLI, ThisCommand string }

// Fill replaces the placeholders in a text.
func (n Names) Fill(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, CLI, n.CLI), ThisCommand, n.ThisCommand)
}

// Render returns a step as the user reads it.
func (n Names) Render(s Step) Step {
	out := Step{Text: n.Fill(s.Text)}
	for _, command := range s.Commands {
		out.Commands = append(out.Commands, n.Fill(command))
	}
	return out
}
