package main

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const failingTests = `package p

import ("os"; "testing")

func TestPasses(t *testing.T) { t.Log("not shown") }

func TestFails(t *testing.T) {
	t.Run("a", func(t *testing.T) {})
	t.Run("it's a (b)", func(t *testing.T) { t.Error("shown") })
	t.Run("it's a (b) too", func(t *testing.T) {})
}

func TestExits(t *testing.T) { os.Exit(3) }
`

// TestFailuresAreRepeatedAlone reads what go test really prints, and follows the report's first command.
func TestFailuresAreRepeatedAlone(t *testing.T) {
	tier.Needs(t, tier.Test)
	dir, s := t.TempDir(), suite{name: "packages", packages: []string{"./p", "./broken"}}
	for name, text := range map[string]string{
		"go.mod": "module " + module, "p/p_test.go": failingTests, "broken/b_test.go": "package broken\nvar _ = missing",
	} {
		if err := os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(o options) (*report, string) {
		command := exec.CommandContext(t.Context(), "go", s.arguments(o)...)
		command.Dir = dir
		events, _ := command.Output() // it fails
		var out strings.Builder
		r := &report{out: &out, log: io.Discard, depth: strings.Count(s.pattern(o), "/")}
		if err := r.read(bytes.NewReader(events)); err != nil {
			t.Fatal(err)
		}
		return r, out.String()
	}

	r, out := run(options{})
	var commands []string
	for _, f := range r.failures {
		commands = append(commands, f.command(tier.All, s))
	}
	slices.Sort(commands)
	if want := []string{
		"make test-all SUITE=packages PACKAGE=./broken",
		`make test-all SUITE=packages PACKAGE=./p TEST='TestFails/it'\''s_a_(b)'`,
		"make test-all SUITE=packages PACKAGE=./p TEST=TestExits",
	}; !slices.Equal(commands, want) {
		t.Errorf("got the commands %q, want %q", commands, want)
	}
	if !strings.Contains(out, ": shown") || !strings.Contains(out, "undefined: missing") || strings.Contains(out, "not shown") {
		t.Errorf("want the output of the failures alone, got\n%s", out)
	}

	s.packages = []string{"./p"}
	if r, _ := run(options{test: "TestFails/missing"}); r.passed > 0 {
		t.Error("a subtest that does not exist has passed")
	}
	const name = "TestFails/it's_a_(b)"
	if r, _ := run(options{test: name}); r.passed > 0 || !slices.Equal(r.failures, []failure{{module + "/p", name}}) {
		t.Errorf("the repetition passed %d tests, and failed %v", r.passed, r.failures)
	}
}

func TestPackagesCanBeSpelledAsForGo(t *testing.T) {
	all := []suite{{name: "packages", packages: []string{".", "./a", "./a/b", "./ab"}}}
	for pkg, want := range map[string]string{
		"./a": "./a", "a/": "./a", "./a/...": "./a ./a/b", ".": ".", "./...": ". ./a ./a/b ./ab", "./c": "",
	} {
		chosen, err := options{pkg: pkg}.choose(all)
		if (err != nil) != (want == "") || err == nil && strings.Join(chosen[0].packages, " ") != want {
			t.Errorf("%s: got %v and %v, want %q", pkg, chosen, err, want)
		}
	}
}
