package mutations

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// overlay has the texts that the go command reads instead of files, by their paths.
type overlay map[string]string

// together returns one overlay with all mutations that can be switched at run time, and the numbers of the others.
func together(t *testing.T, all []mutation) (o overlay, alone map[int]bool) {
	t.Helper()
	o, alone = overlay{}, map[int]bool{}
	byFile := map[string][]int{}
	for number, m := range all {
		byFile[m.file] = append(byFile[m.file], number)
	}
	for file, numbers := range byFile {
		original, err := parse(read(t, file))
		must(t, err)
		variants, imports := map[int][]variant{}, map[string]bool{}
		for _, number := range numbers {
			mutated, err := parse(all[number].replaced(t))
			must(t, err)
			part, text, ok := original.changedPart(mutated)
			if alone[number] = !ok; ok {
				variants[part], imports[all[number].needs] = append(variants[part], variant{number, text}), true
			}
		}
		o[file] = withImports(original.combine(variants), slices.Sorted(maps.Keys(imports))...)
		o[filepath.Join(filepath.Dir(file), "mutation_switch.go")] = fmt.Sprintf(switchSource, original.Name.Name)
	}
	return o, alone
}

// packageClause is where an import may follow.
var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

func withImports(text string, packages ...string) string {
	for _, path := range packages {
		if path != "" {
			text = packageClause.ReplaceAllString(text, fmt.Sprintf("$0\n\nimport %q", path))
		}
	}
	return text
}

// testBinary has the tests of the package in dir.
type testBinary struct{ path, dir string }

// build compiles the tests of a package with an overlay, into the directory scratch.
func (o overlay) build(t *testing.T, scratch, dir string) testBinary {
	t.Helper()
	replace := map[string]string{}
	for file, text := range o {
		replace[file] = filepath.Join(scratch, strings.ReplaceAll(file, "/", "-"))
		must(t, os.WriteFile(replace[file], []byte(text), 0o600))
	}
	list, err := json.Marshal(map[string]any{"Replace": replace})
	must(t, err)
	listFile, b := filepath.Join(scratch, "overlay.json"), testBinary{filepath.Join(scratch, "test"), dir}
	must(t, os.WriteFile(listFile, list, 0o600))
	// go vet has no say about code that is wrong on purpose.
	out, err := exec.CommandContext(t.Context(), "go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", listFile, "-o", b.path, "./"+dir).CombinedOutput()
	if err != nil {
		t.Fatalf("the mutated code does not compile: %v\n%s", err, out)
	}
	return b
}

// failure is a test that failed; subtests are indented.
var failure = regexp.MustCompile(`(?m)^--- FAIL: (\w+)`)

// noMutation is the number with which a binary runs the code as it is.
const noMutation = -1

// run runs tests under the mutation with a number, or all tests if none is named. It returns those that failed, and the output.
func (b testBinary) run(t *testing.T, number int, tests []string) (failed []string, output string) {
	t.Helper()
	pattern := "^(" + strings.Join(tests, "|") + ")$"
	if len(tests) == 0 {
		pattern = "."
	}
	command := exec.CommandContext(t.Context(), b.path, "-test.timeout=5m", "-test.run", pattern)
	command.Dir = b.dir
	command.Env = append(command.Environ(), activeVariable+"="+strconv.Itoa(number), tier.Variable+"="+string(tier.Test))
	out, _ := command.CombinedOutput() // it has to fail, and its output says how
	for _, match := range failure.FindAllStringSubmatch(string(out), -1) {
		failed = append(failed, match[1])
	}
	slices.Sort(failed)
	return failed, string(out)
}
