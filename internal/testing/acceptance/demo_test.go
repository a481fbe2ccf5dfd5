package acceptance

import (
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
		d, cli := newStory(t, newMachine(t, w), "shop", "shop"), w.CLI.Command()
		if os.Getenv("ESTATE_DEMO") != "" {
			d.out = os.Stdout
		}
		d.print("\nAn emulated AWS account has the 8 resources of examples/estates/shop/main.tf. They have no ownership tags,\n"+
			"and the state is lost. This demo uses %s.\n", w.CLI)
		must(t, d.CopyEstate(d.source))
		d.Init(t.Context()).Must(t)
		d.Apply(t.Context()).Must(t)
		before := ids(t, d.Workspace)
		must(t, d.ForgetState())
		mark := d.Proxy.Mark()

		d.step("Find the resources. `import` only reads.")
		d.showLines(1, "terraform-provider-estate import >> imports.tf", `Found 5 of 8.*\n(.+\n)+|Decisions:\n\n(.+\n)+`)

		d.step("A VPC has no unique name, so you decide. Accept it, and the subnets follow.")
		d.showLines(0, "terraform-provider-estate import -accept-proposals >> imports.tf", `Found 8 of 8.*\n`)
		d.showLines(0, cli+" apply -auto-approve -no-color", `Apply complete.* 8 imported, 0 added, 0 changed, 0 destroyed.*\n`)
		d.show("rm imports.tf")
		mustHaveIDs(t, d.Workspace, before)
		d.MustNotWrite(t, mark)
		d.proves("The state is back. No ID was looked up by hand, and nothing was written to AWS.")

		d.step("Tag the resources with their owner and address, so that the next recovery needs no decision.")
		d.showLines(0, "terraform-provider-estate setup -estate shop -tags-only -write", `.*ownership tags on.*\n|Drill passed.*\n`)
		d.proves("The inline policy takes no tags. It is found through its role.")

		d.step("Lose the state again, and recover it from the tags.")
		d.show("rm terraform.tfstate*")
		d.showLines(0, "terraform-provider-estate recover -estate shop -state-out recovered.tfstate", `.*8 recovered.*\n`)
		d.show(cli + " state push recovered.tfstate")
		d.showLines(0, cli+" plan -detailed-exitcode -no-color", `No changes.*\n`)
		mustHaveIDs(t, d.Workspace, before)
		d.proves("All 8 resources are back in the state.")
		d.print("\nThe output above is shortened. To try this on your own configuration, start with docs/guides/import.md.\n\n")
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
