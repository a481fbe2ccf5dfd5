package command

import (
	"flag"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestHelp(t *testing.T) {
	for _, c := range commands() {
		r := newRunner(c, io.Discard, io.Discard)
		out, _ := must(t, Fine, r.in.name, "-help")
		want := []string{"Usage: " + program + " " + r.in.name, "\nExit status:\n", "\nExamples:\n"}
		if len(r.in.operands) > 0 {
			want = append(want, "\nArguments:\n")
		}
		r.flags.VisitAll(func(f *flag.Flag) { want = append(want, "\n  -"+f.Name) })
		for _, text := range want {
			if !strings.Contains(out, text) {
				t.Errorf("%s -help lacks %q:\n%s", r.in.name, text, out)
			}
		}
		for line := range strings.SplitSeq(out, "\n") {
			if len(line) > helpWidth {
				t.Errorf("%s -help has a line of %d characters: %s", r.in.name, len(line), line)
			}
		}
	}
}

func TestUsageLeadsWithFourCommands(t *testing.T) {
	first, _, _ := strings.Cut(Usage(), "\n\n")
	var names []string
	for line := range strings.Lines(first) {
		if !strings.HasPrefix(line, "   ") {
			names = append(names, strings.Fields(line)[0])
		}
	}
	if want := []string{"Main", "import", "setup", "drill", "audit"}; !slices.Equal(names, want) {
		t.Errorf("the help begins with %q, want %q", names, want)
	}
}

func TestReferenceHasTheHelpAsData(t *testing.T) {
	pages := Reference()
	if len(pages) != len(commands()) {
		t.Fatalf("%d pages for %d commands", len(pages), len(commands()))
	}
	page := pages[slices.IndexFunc(pages, func(p Page) bool { return p.Name == "mv" })]
	hasState := slices.ContainsFunc(page.Options, func(d Definition) bool { return d.Term == "-state FILE" })
	if page.Group != "Repair tags" || page.Usage != program+" mv [options] FROM TO [DIR]" || !hasState ||
		len(page.Arguments) != 3 || len(page.ExitStatuses) != 3 {
		t.Errorf("the page of mv is %+v", page)
	}
	want := []Paragraph{{Text: "One two."}, {Text: "a {\n  b\n}", IsPreformatted: true}}
	if got := paragraphs("\nOne\ntwo.\n\n  a {\n    b\n  }\n"); !reflect.DeepEqual(got, want) {
		t.Errorf("the paragraphs are %+v, want %+v", got, want)
	}
}

func TestUnknownCommand(t *testing.T) {
	for _, args := range [][]string{nil, {"nothing"}, {"-json", "check"}} {
		if _, errs := must(t, Failed, args...); !strings.Contains(errs, "recover") {
			t.Errorf("%q does not list the commands: %s", args, errs)
		}
	}
}

func TestCompletion(t *testing.T) {
	enter(t, map[string]string{"prod.tfstate": "", "infra/main.tf": ""})
	for line, want := range map[string]string{
		"rec": "recover", "mark -rem": "-remove", "list -rem": "", "audit -state pr": "prod.tfstate", "check in": "infra/",
	} {
		t.Setenv("COMP_LINE", program+" "+line)
		file, err := os.Create(filepath.Join(t.TempDir(), "stdout"))
		if err != nil {
			t.Fatal(err)
		}
		stdout := os.Stdout // the library writes completions there
		os.Stdout = file
		status := Run([]string{program}, io.Discard, io.Discard)
		os.Stdout = stdout
		noErrors(t, file.Close())
		if got, _ := os.ReadFile(file.Name()); status != Fine || strings.TrimSpace(string(got)) != want {
			t.Errorf("%q completes to %q with status %d, want %q", line, got, status, want)
		}
	}
}
