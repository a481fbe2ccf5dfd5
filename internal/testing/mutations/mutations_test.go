// Package mutations breaks the safety rules one at a time, and requires that tests fail. There is a file for each area.
//
// A mutation changes one place in the source, and names the tests that must notice. The go command reads the changed
// files as an overlay, so the tree is never written to. All mutations of functions and variables are compiled together, and
// an environment variable chooses one. Any other mutation, such as that of a constant, has a build of its own. A mutation that
// does not compile, or whose tests panic, is not caught.
//
// `make mutations` tries them all, and `make mutations RUN=fence` those with that word in their description. To find the
// tests for a new mutation, leave them out: all tests of its package then run, and those that fail are listed.
package mutations

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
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
	ofAccess, ofAWS, ofBackend, ofCandidates, ofCodefix, ofCommand, ofDiscovery, ofDrill, ofImportCommand, ofInstall, ofInterview, ofInventory, ofLib, ofVerdict,
	ofMarkers, ofMatching, ofNamed, ofOutcome, ofOwnership, ofProvider, ofRecovery, ofSearch, ofServices, ofState, ofTerraform, ofTypes,
	ofRelays, ofSituation, ofVerification, ofWrapper,
)

func TestMain(m *testing.M) {
	if err := os.Chdir(filepath.Join("..", "..", "..")); err != nil { // to the root of the module
		panic(err)
	}
	os.Exit(m.Run())
}

// TestMutations tries the mutations, package by package.
func TestMutations(t *testing.T) {
	tier.Needs(t, tier.All)
	combined, alone := together(t, catalogue)
	byDir := map[string][]int{}
	for number, m := range catalogue {
		byDir[m.dir] = append(byDir[m.dir], number)
	}
	for _, dir := range slices.Sorted(maps.Keys(byDir)) {
		t.Run(strings.ReplaceAll(strings.TrimPrefix(dir, "internal/"), "/", "."), func(t *testing.T) {
			t.Parallel()
			var shared testBinary
			for _, number := range byDir[dir] {
				m, parent := catalogue[number], t
				t.Run(m.breaks, func(t *testing.T) {
					if alone[number] {
						m.mustBeCaught(t, overlay{m.file: withImports(m.replaced(t), m.needs)}.build(t, t.TempDir(), dir), noMutation)
						return
					}
					if shared.path == "" { // only if -run has chosen one of the package's mutations
						shared = combined.build(t, parent.TempDir(), dir)
						mustPass(t, shared, byDir[dir])
					}
					m.mustBeCaught(t, shared, number)
				})
			}
		})
	}
}

// mustPass requires that the tests of these mutations pass while none is active. Otherwise their failure would prove nothing.
func mustPass(t *testing.T, b testBinary, numbers []int) {
	t.Helper()
	var tests []string
	for _, number := range numbers {
		tests = append(tests, catalogue[number].tests...)
	}
	if _, output := b.run(t, noMutation, tests); !strings.HasSuffix(output, "PASS\n") {
		t.Fatalf("the tests fail without a mutation:\n%s", output)
	}
}

func (m mutation) mustBeCaught(t *testing.T, b testBinary, number int) {
	t.Helper()
	failed, output := b.run(t, number, m.tests)
	missed := slices.DeleteFunc(slices.Clone(m.tests), func(test string) bool { return slices.Contains(failed, test) })
	switch {
	case strings.Contains("\n"+output, "\npanic: "):
		t.Errorf("a test panics under this mutation, which does not count as catching it:\n%s", output)
	case len(m.tests) == 0:
		t.Errorf("the mutation names no tests. These tests catch it: %q", failed)
	case len(missed) > 0:
		t.Errorf("not caught: %q passed with the broken code", missed)
	}
}

// TestCatalogueFits holds the catalogue to the code without trying it: a mutation that no longer fits the source, or names a test that is
// gone, fails here.
func TestCatalogueFits(t *testing.T) {
	declared := map[string]string{}
	for _, m := range catalogue {
		if _, err := parse(m.replaced(t)); err != nil || len(m.tests) == 0 {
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

// TestOnlyTheActiveMutationRuns shows that a test fails under the mutation that it guards, and under no other.
func TestOnlyTheActiveMutationRuns(t *testing.T) {
	tier.Needs(t, tier.Test)
	combined, alone := together(t, ofMarkers)
	m := ofMarkers[1]
	b, tests := combined.build(t, t.TempDir(), m.dir), append(slices.Clone(m.tests), "TestBinding")
	if failed, output := b.run(t, 1, tests); alone[1] || !slices.Equal(failed, m.tests) {
		t.Errorf("%q: %v failed\n%s", m.breaks, failed, output)
	}
	if failed, output := b.run(t, noMutation, tests); len(failed) > 0 {
		t.Errorf("without a mutation, %v failed\n%s", failed, output)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	return string(text)
}

// replaced returns the changed source, without the import that it needs. A text that is not there exactly once is an error: a mutation must not rot.
func (m mutation) replaced(t *testing.T) string {
	t.Helper()
	source := read(t, m.file)
	if n := strings.Count(source, m.old); n != 1 || m.old == m.new {
		t.Errorf("%s holds the text to be replaced %d times, and it must be there once, and change:\n%s", m.file, n, m.old)
	}
	return strings.Replace(source, m.old, m.new, 1)
}
