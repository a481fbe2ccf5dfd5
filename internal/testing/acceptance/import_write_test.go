package acceptance

import (
	"context"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// networksInAWS has a VPC that the code describes under another name, and one that only looks like the code's second VPC.
const networksInAWS = `
resource "aws_vpc" "main" {
  cidr_block = "10.1.0.0/16"
  tags       = { Name = "project-vpc" }
}
resource "aws_subnet" "a" {
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.1.1.0/24"
}
resource "aws_vpc" "unrelated" {
  cidr_block = "10.2.0.0/16"
  tags       = { Name = "experiment" }
}
`

const networksInCode = `
resource "aws_vpc" "main" {
  cidr_block = "10.1.0.0/16"
  tags       = { Name = "shop" } # shown in the console
}
resource "aws_subnet" "a" {
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.1.1.0/24"
}
resource "aws_vpc" "planned" {
  cidr_block = "10.2.0.0/16"
  tags       = { Name = "reports" }
}
`

func TestImportWriteInATerminal(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, bare, AWSBlock(), networksInAWS)
		w.Apply(t.Context()).Must(t)
		live := ids(t, w)
		delete(live, "aws_vpc.unrelated")
		must(t, w.ForgetState())
		must(t, w.Write("main.tf", networksInCode))
		mark := w.Proxy.Mark()
		const first, second, diff, push = "aws_vpc.main (main.tf:2)", "aws_vpc.planned (main.tf:10)", "Change the code", "Add 2 instances"

		d := startDialogue(t, w)
		d.see(`~ tags.Name "shop" "project-vpc"`)
		d.see(`= cidr_block "10.1.0.0/16" "10.1.0.0/16"`)
		d.choose(first, "It is new")
		d.interrupt(second, networksInCode)
		if !colorSequence.MatchString(d.Raw()) {
			t.Error("the prompts have no color")
		}

		d = startDialogue(t, w)
		d.see("aws_vpc.main is new.")
		d.choose(second, "Go back")
		d.choose(first, "Enter an ID")
		d.enter("vpc-00000000000000000")
		d.choose("vpc-00000000000000000 cannot be used.", "Enter an ID")
		d.interrupt("ID:", networksInCode)

		d = startDialogue(t, w)
		d.choose(first, "Enter an ID")
		d.enter(live["aws_vpc.main"])
		d.choose(second, "It is new")
		d.interrupt(diff, networksInCode)

		edited := strings.Replace(networksInCode, `"shop"`, `"project-vpc"`, 1)
		d = startDialogue(t, w, "NO_COLOR=1")
		d.choose(diff, "Yes")
		d.interrupt(push, edited)
		if found := colorSequence.FindString(d.Raw()); found != "" {
			t.Errorf("%q in spite of NO_COLOR", found)
		}

		d = startDialogue(t, w)
		d.choose(push, "Yes")
		d.end(0)
		w.MustNotWrite(t, mark)
		if got := ids(t, w); !maps.Equal(got, live) {
			t.Errorf("the state has %v, want %v", got, live)
		}
		w.Plan(t.Context()).MustOnly(t, "create", "aws_vpc.planned")
	})
}

var colorSequence = regexp.MustCompile(`\x1b\[(\d+;)*[349]\d[;m]`)

// dialogue is a run of import -write in a pseudo-terminal.
type dialogue struct {
	*terminal.Session
	t   *testing.T
	w   *Workspace
	ctx context.Context
	// files are the names in the working directory at the start.
	files []string
}

func startDialogue(t *testing.T, w *Workspace, environment ...string) *dialogue {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), commandLimit)
	t.Cleanup(cancel)
	d := &dialogue{t: t, w: w, ctx: ctx}
	d.files = d.visibleFiles()
	command := exec.Command(w.program(own), "import", "-write")
	command.Dir = w.Dir
	command.Env = slices.Concat(w.environment(), environment)
	command.Env = append(command.Env, "PATH="+filepath.Dir(w.CLI.Path)+":"+os.Getenv("PATH"))
	var err error
	d.Session, err = terminal.Start(command)
	must(t, err)
	t.Cleanup(d.Close)
	return d
}

func (d *dialogue) visibleFiles() []string {
	names, err := filepath.Glob(filepath.Join(d.w.Dir, "[^.]*"))
	must(d.t, err)
	return names
}

// see waits for a prompt, which must show a text. It fails at once if another prompt comes instead.
func (d *dialogue) see(text string) {
	d.t.Helper()
	_, err := d.WaitFor(d.ctx, "Ctrl-C stops.")
	must(d.t, err)
	if screen := d.Screen(); !strings.Contains(strings.Join(strings.Fields(screen), " "), text) {
		d.t.Fatalf("the screen lacks %q:\n%s", text, d.Transcript())
	}
}

func (d *dialogue) choose(text, option string) {
	d.t.Helper()
	d.see(text)
	d.t.Logf("choosing %q at:\n%s", option, d.Screen())
	must(d.t, d.Choose(d.ctx, option))
}

func (d *dialogue) enter(id string) {
	d.t.Helper()
	d.see("ID:")
	must(d.t, d.Send(id, terminal.Enter))
	must(d.t, d.Until(d.ctx, func(text string) bool { return !strings.Contains(text, "Esc returns") }))
}

func (d *dialogue) end(want int) {
	d.t.Helper()
	status, err := d.Wait(d.ctx)
	must(d.t, err)
	if d.t.Log("\n" + d.Transcript()); status != want || !d.IsRestored() {
		d.t.Fatalf("exit status %d, want %d; the terminal is restored: %t", status, want, d.IsRestored())
	}
}

// interrupt presses Ctrl-C at a prompt, and checks that main.tf has some code, and that no state or other file was added.
func (d *dialogue) interrupt(text, code string) {
	d.t.Helper()
	d.see(text)
	must(d.t, d.Send(terminal.CtrlC))
	d.end(2)
	if got := workspaceFile(d.t, d.w, "main.tf"); got != code {
		d.t.Fatalf("main.tf is now:\n%s", got)
	}
	if files := d.visibleFiles(); !slices.Equal(files, d.files) {
		d.t.Fatalf("the files are %q, and were %q", files, d.files)
	}
}
