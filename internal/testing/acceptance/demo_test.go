package acceptance

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// story runs the steps of the demo or of a tour, prints them, and checks each claim against the emulator.
type story struct {
	*Workspace
	*testing.T
	out            io.Writer
	source, estate string
	steps          int
}

// newStory returns a story about a configuration in examples/estates.
func newStory(t *testing.T, w *Workspace, example, estate string) *story {
	return &story{T: t, Workspace: w, out: t.Output(), source: filepath.Join(harness.Root, "examples", "estates", example), estate: estate}
}

// TestDemo is `make demo`, which sets ESTATE_DEMO to show the story.
func TestDemo(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		d := newStory(t, newMachine(t, w), "shop", "shop")
		if os.Getenv("ESTATE_DEMO") != "" {
			d.out = os.Stdout
		}
		d.print("\nAn emulated AWS account has the 8 resources of examples/estates/shop/main.tf, but there is no state. Someone has\n"+
			"also given the topic a display name in the console. This demo uses %s, and answers the prompts for you.\n", w.CLI)
		must(t, d.CopyEstate(d.source))
		const console = "console_override.tf"
		must(t, d.Write(console, `resource "aws_sns_topic" "orders" { display_name = "Orders" }`))
		d.Init(t.Context()).Must(t)
		d.Apply(t.Context()).Must(t)
		before := ids(t, d.Workspace)
		must(t, errors.Join(d.ForgetState(), os.Remove(filepath.Join(d.Dir, console))))
		mark := d.Proxy.Mark()

		d.step("Import the resources. A VPC has no unique name, so the command asks about it.")
		d.showPrompts("terraform-provider-estate import -write", 1).MustSay(t, "8 found", `+  display_name = "Orders"`, "No changes.")
		mustHaveIDs(t, d.Workspace, before)
		d.MustNotWrite(t, mark)
		d.proves("All 8 resources are in the state, and the code matches them. Nobody looked up an ID, and nothing was written to AWS.")

		d.step("Turn protection on. This tags each resource with its owner and address, and installs the wrapper.")
		d.showLines(0, "terraform-provider-estate setup -estate shop -write", `(?:- .*\n)+|Drill passed.*\n`)
		d.proves("The inline policy takes no tags. It is found through its role.")

		d.step("Lose the state, and recover it with the same command.")
		d.show("rm terraform.tfstate*")
		d.showPrompts("terraform-provider-estate import -write", 0).MustSay(t, "8 found", "No changes.")
		mustHaveIDs(t, d.Workspace, before)
		d.proves("All 8 resources are back in the state. With the tags, there was nothing to decide.")
		d.print("\nTo try this on your own configuration, start with docs/guides/import.md.\n\n")
	})
}

func (d *story) print(format string, args ...any) { _, _ = fmt.Fprintf(d.out, format, args...) }

// step prints a step's heading.
func (d *story) step(title string) {
	d.steps++
	d.print("\n%d. %s\n\n", d.steps, title)
}

// says prints lines of a step.
func (d *story) says(format string, args ...any) {
	d.print("   %s\n", strings.ReplaceAll(fmt.Sprintf(format, args...), "\n", "\n   "))
}

// proves prints what a step has shown.
func (d *story) proves(format string, args ...any) { d.says("-> "+format, args...) }

func (d *story) showErrors(r Result) {
	for _, e := range r.Errors() {
		d.says("Error: %s\n%s\n", e.Summary, e.Detail)
	}
}

// show runs a command line that must succeed, and prints it with its output.
func (d *story) show(line string) { d.showLines(0, line, "") }

// questionOnScreen matches a question about an instance, with its menu. outcomeOnScreen matches the line that replaces it.
var (
	questionOnScreen = regexp.MustCompile(`(?ms)^Q\d+\.  \S+ \(.*\nUp and Down`)
	outcomeOnScreen  = regexp.MustCompile(`(?m)^Q\d+\.  \S+ is `)
)

// showPrompts runs a command line that must succeed after some questions, and prints its output with the questions in their places.
func (d *story) showPrompts(line string, questions int) Result {
	d.says("$ %s", line)
	r, screens := sayYesInTerminal(d.T, d.Workspace, line)
	var asked []string
	for _, screen := range screens {
		if question := questionOnScreen.FindString(screen); question != "" {
			asked = append(asked, strings.TrimSuffix(question, "Up and Down"))
		}
	}
	if r.Exit != 0 || len(asked) != questions || len(outcomeOnScreen.FindAllString(r.Stdout, -1)) != questions {
		d.Fatalf("exit status %d after %d questions, want 0 after %d:\n%s", r.Exit, len(asked), questions, r.Stdout)
	}
	d.says("%s\n", strings.TrimSpace(outcomeOnScreen.ReplaceAllStringFunc(r.Stdout, func(outcome string) string {
		question := asked[0]
		asked = asked[1:]
		return question + "\n" + outcome
	})))
	return r
}

func (d *story) showFindings(line string) { d.showLines(1, line, "") }

// showLines runs a command line, and prints it with the parts of its output that a pattern matches. Each alternative of the
// pattern must match once. Without a pattern, the whole output is printed.
func (d *story) showLines(exit int, line, pattern string) {
	d.says("$ %s", line)
	r := runInShell(d.T, d.Workspace, line)
	output := r.Stdout + r.Stderr
	if r.Exit != exit {
		d.Fatalf("exit status %d, want %d:\n%s", r.Exit, exit, output)
	}
	if pattern != "" {
		parts := regexp.MustCompile(pattern).FindAllString(output, -1)
		if len(parts) != strings.Count(pattern, "|")+1 {
			d.Fatalf("the output does not match %s:\n%s", pattern, output)
		}
		output = strings.Join(parts, "")
	}
	if output != "" {
		d.says("%s\n", strings.TrimSpace(output))
	}
}
