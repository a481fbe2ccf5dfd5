//go:build unix

package interview

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// answersVariable makes the test binary a program with prompts, and names the file for its answers.
const answersVariable = "ESTATE_TEST_ANSWERS"

func TestMain(m *testing.M) {
	if path := os.Getenv(answersVariable); path != "" {
		if err := promptingProgram(path); err != nil {
			fmt.Println(err)
			os.Exit(2)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// promptingProgram works until its file 3 is closed, then asks about a crowded account, and then for a confirmation.
func promptingProgram(path string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	screen, _ := Open(os.Stdin, os.Stderr)
	fmt.Println("Working.")
	_, _ = io.ReadAll(os.NewFile(3, "work"))
	kept, err := Load(path, "")
	if err != nil {
		return err
	}
	a := crowded()
	if _, err := Run(ctx, Options{Solve: a.solve, First: a.result(nil), Terminal: screen, Kept: kept}); err != nil {
		return err
	}
	chosen, err := screen.Choose(ctx, "Push?", "Yes", "No")
	fmt.Println("Chose", chosen)
	return err
}

// prompts is a run of promptingProgram.
type prompts struct {
	*terminal.Session
	t       *testing.T
	command *exec.Cmd
}

// startPrompts types an Enter and a 1 while the program works, which must answer nothing.
func startPrompts(t *testing.T, environment ...string) prompts {
	t.Helper()
	tier.Needs(t, tier.Test)
	work, done, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer work.Close()
	defer done.Close()
	p := prompts{t: t, command: exec.Command(os.Args[0])} //nolint:gosec // G702: this test.
	isOfTerminal := func(variable string) bool {
		return strings.Contains(variable, "TERM") || strings.Contains(variable, "COLOR")
	}
	environment = slices.Concat(slices.DeleteFunc(os.Environ(), isOfTerminal), environment)
	environment = append(environment, answersVariable+"="+filepath.Join(t.TempDir(), "answers.json"))
	p.command.Env, p.command.ExtraFiles = environment, []*os.File{work}
	if p.Session, err = terminal.Start(p.command); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	p.at("Working.", "1", terminal.Enter)
	p.at("Working. 1")
	return p
}

func (p prompts) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

// at waits for a text, and types keys.
func (p prompts) at(text string, keys ...string) {
	p.t.Helper()
	_, err := p.WaitFor(p.t.Context(), text)
	p.must(err)
	p.must(p.Send(keys...))
}

func (p prompts) choose(text, option string) {
	p.t.Helper()
	p.at(text)
	p.must(p.Choose(p.t.Context(), option))
}

func (p prompts) mustEnd(want int) {
	p.t.Helper()
	if status, err := p.Wait(p.t.Context()); err != nil || status != want || !p.IsRestored() {
		p.t.Errorf("status %d, error %v, restored %t:\n%s", status, err, p.IsRestored(), p.Transcript())
	}
}

func TestOnlyTheAnswersStayOnTheScreen(t *testing.T) {
	const want = `Working.
1

Q1.  aws_vpc.first is new.
Q2.  Skipped
     aws_lb_listener_rule.production_services_of_the_shop["checkout-and-payment
     -service.eu-central-1.example.com"].
Q3.  aws_vpc.last is vpc-9.
Push? No
Chose 1
`
	for environment, wantsColor := range map[string]bool{"NO_COLOR=": true, "NO_COLOR=yes": false} {
		p := startPrompts(t, environment)
		p.choose("Q1.", "It is new")
		p.choose("Q2.", "Other candidates")
		p.choose("Which candidate", "Back")
		p.choose("candidate 1 of 2", "Show all details")
		p.choose("More (", "Back")
		p.choose("candidate 1 of 2", "Skip")
		p.choose("Q3.", "Enter an ID")
		p.at("ID:", "forgotten")
		p.at("forgotten", terminal.Escape)
		p.choose("Is it vpc-2?", "Enter an ID")
		p.at("ID:", "vpc-9", terminal.Enter)
		p.choose("Push?", "No")
		p.mustEnd(0)
		if got := p.Transcript(); got != want {
			t.Errorf("got:\n%s\nwant:\n%s", got, want)
		}
		if hasColor := regexp.MustCompile(`\x1b\[(\d+;)*[349]\d[;m]`).MatchString(p.Raw()); hasColor != wantsColor {
			t.Errorf("%s: has color: %t", environment, hasColor)
		}
	}
}

func TestAnInterruptRestoresTheTerminal(t *testing.T) {
	for name, interrupt := range map[string]func(prompts){
		"key":    func(p prompts) { p.must(p.Send(terminal.CtrlC)) },
		"signal": func(p prompts) { p.must(p.command.Process.Signal(syscall.SIGTERM)) },
	} {
		for _, environment := range []string{"TERM=xterm", "TERM=dumb"} {
			p := startPrompts(t, environment)
			p.at("Skip all the rest")
			interrupt(p)
			if p.mustEnd(2); !strings.HasSuffix(p.Transcript(), "\ninterrupted\n") {
				t.Errorf("%s, %s:\n%s", name, environment, p.Transcript())
			}
		}
	}
}

func TestADumbTerminalGetsNumberedOptions(t *testing.T) {
	p := startPrompts(t, "TERM=dumb")
	p.at("from 1 to 5:", terminal.Enter)
	p.at("from 1 to 5: Enter a number from 1 to 5:", "2", terminal.Enter)
	p.at("question. ID:", "vpc-9", terminal.Enter)
	p.at("aws_vpc.first is vpc-9.")
	p.at("from 1 to 9:", terminal.CtrlD)
	if p.mustEnd(2); strings.Contains(p.Raw(), "\x1b") {
		t.Errorf("control sequences: %q", p.Raw())
	}
}

func TestOpenNeedsATerminal(t *testing.T) {
	null, err := os.Open(os.DevNull)
	if err != nil {
		t.Fatal(err)
	}
	defer null.Close()
	if _, ok := Open(null, null); ok {
		t.Error("the null device counts as a terminal")
	}
}
