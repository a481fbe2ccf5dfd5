// Package mutations breaks the safety rules one at a time, and requires that tests fail. There is a file for each area.
//
// A mutation changes one place in the source, and names the tests that must notice. The go command reads the changed
// file as an overlay, so the tree is never written to. A mutation that does not compile, or whose tests panic, is not
// caught.
//
// `make mutations` tries them all, and `make mutations RUN=fence` those with that word in their description. To find the
// tests for a new mutation, leave them out: all tests of its package then run, and those that fail are listed.
package mutations

import (
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// mutation breaks one rule in one place.
type mutation struct {
	// breaks says what the broken code does, in the words of somebody who has to live with it.
	breaks string
	// file is the source, from the root of the module.
	file string
	// old stands exactly once in the file, and becomes new.
	old, new string
	// needs is a package that new imports and the file does not; "" for none.
	needs string
	// dir is the package whose tests have to notice, from the root of the module, and tests are their names. Each of them has to fail.
	dir   string
	tests []string
}

var catalogue = slices.Concat(
	ofAccess, ofAWS, ofBackend, ofCandidates, ofCommand, ofDiscovery, ofDrill, ofImportCommand, ofInstall, ofInventory, ofLib,
	ofMarkers, ofMatching, ofOutcome, ofOwnership, ofProvider, ofRecovery, ofServices, ofState, ofTerraform, ofTypes,
	ofVerification, ofWrapper,
)

func TestMain(m *testing.M) {
	if err := os.Chdir(filepath.Join("..", "..", "..")); err != nil { // to the root of the module
		panic(err)
	}
	os.Exit(m.Run())
}

// TestMutations tries the mutations. ESTATE_ALL=3/12 chooses a part of them.
func TestMutations(t *testing.T) {
	chosen := os.Getenv("ESTATE_ALL")
	if chosen == "" || chosen == "safety" {
		t.Skip("a long run: make mutations")
	}
	part, parts := 0, 1
	if n, _ := fmt.Sscanf(chosen, "%d/%d", &part, &parts); n != 2 {
		parts = 1
	}
	for n, m := range catalogue {
		if n%parts != part%parts {
			continue
		}
		t.Run(m.breaks, func(t *testing.T) {
			t.Parallel()
			failed, said := m.try(t)
			missed := slices.DeleteFunc(slices.Clone(m.tests), func(test string) bool { return slices.Contains(failed, test) })
			if len(m.tests) == 0 || len(missed) > 0 || strings.Contains(said, "\npanic: ") {
				t.Errorf("not caught: of the tests %v, only %v failed\n%s", m.tests, failed, said)
			}
		})
	}
}

// TestCatalogueFits holds the catalogue to the code without trying it: a mutation that no longer fits the source, or names a test that is
// gone, fails here.
func TestCatalogueFits(t *testing.T) {
	declared := map[string]string{}
	for _, m := range catalogue {
		if _, err := parser.ParseFile(token.NewFileSet(), m.file, m.mutated(t), parser.SkipObjectResolution); err != nil || len(m.tests) == 0 {
			t.Errorf("%q: tests %v, %v", m.breaks, m.tests, err)
		}
		if declared[m.dir] == "" {
			files, _ := filepath.Glob(filepath.Join(m.dir, "*_test.go")) // the pattern is one
			for _, file := range files {
				declared[m.dir] += read(t, file)
			}
		}
		for _, test := range m.tests {
			if !regexp.MustCompile(`(?m)^func ` + test + `\(`).MatchString(declared[m.dir]) {
				t.Errorf("%q: %s has no test %s", m.breaks, m.dir, test)
			}
		}
	}
}

// TestTry tries a mutation, and shows that a test which does not notice one is not among those that failed.
func TestTry(t *testing.T) {
	m := ofMarkers[1]
	m.tests = append(slices.Clone(m.tests), "TestBinding")
	if failed, said := m.try(t); !slices.Equal(failed, ofMarkers[1].tests) {
		t.Errorf("%q: %v\n%s", m.breaks, failed, said)
	}
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// packageClause is where an import may follow.
var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// mutated returns the changed source. A text that is not there exactly once is an error: a mutation must not rot.
func (m mutation) mutated(t *testing.T) string {
	t.Helper()
	source := read(t, m.file)
	if n := strings.Count(source, m.old); n != 1 || m.old == m.new {
		t.Errorf("%s holds the text to be replaced %d times, and it must be there once, and change:\n%s", m.file, n, m.old)
	}
	source = strings.Replace(source, m.old, m.new, 1)
	if m.needs != "" {
		source = packageClause.ReplaceAllString(source, fmt.Sprintf("$0\n\nimport %q", m.needs))
	}
	return source
}

// failure is a test that failed; subtests are indented.
var failure = regexp.MustCompile(`(?m)^--- FAIL: (\w+)`)

// try runs the tests of a mutation on the changed code, and returns those that failed and all that was said.
func (m mutation) try(t *testing.T) (failed []string, said string) {
	t.Helper()
	changed, list := filepath.Join(t.TempDir(), "changed.go"), filepath.Join(t.TempDir(), "overlay.json")
	for file, text := range map[string]string{changed: m.mutated(t), list: fmt.Sprintf(`{"Replace": {%q: %q}}`, m.file, changed)} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	pattern := "^(" + strings.Join(m.tests, "|") + ")$"
	if len(m.tests) == 0 {
		pattern = "."
	}
	// go vet has no say about code that is wrong on purpose.
	out, _ := exec.CommandContext(t.Context(), //nolint:gosec // G204: the catalogue names the folder.
		"go", "test", "-vet=off", "-ldflags=-s -w", "-timeout=2m", "-v", "-overlay", list, "-run", pattern, "./"+m.dir).CombinedOutput() // it has to fail, and its words say how
	for _, match := range failure.FindAllStringSubmatch(string(out), -1) {
		failed = append(failed, match[1])
	}
	slices.Sort(failed)
	return failed, string(out)
}
