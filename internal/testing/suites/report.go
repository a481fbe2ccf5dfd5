package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// event is a line of go test -json.
type event struct {
	Action, Package, Test, Output string
}

// failure is a test without a failed subtest. Without a test, it is a package that did not compile or start.
type failure struct{ pkg, test string }

// report follows one run of go test. It prints a line for each package, and the output of what fails.
type report struct {
	out, log io.Writer
	// depth is the number of slashes in the names of the selected tests. Their parents pass even if none of them exists.
	depth int
	// byTest adds a line for each selected test, and showsSkips the reason why a test is skipped.
	byTest, showsSkips bool

	passed   int
	failures []failure
	// running has the output of the tests and packages that have not ended.
	running map[failure]string
}

func (r *report) read(events io.Reader) error {
	r.running = map[failure]string{}
	for in := json.NewDecoder(events); ; {
		var e event
		if err := in.Decode(&e); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			_, _ = io.Copy(io.Discard, events) // so that go test can end
			return fmt.Errorf("reading the output of go test: %w", err)
		}
		_, _ = io.WriteString(r.log, e.Output) // the report does not depend on the log
		r.add(e)
	}
}

func (r *report) print(text string) { _, _ = io.WriteString(r.out, text) }

func (r *report) add(e event) {
	at := failure{e.Package, e.Test}
	switch e.Action {
	case "build-output":
		r.print(e.Output)
	case "run":
		r.running[at] = ""
	case "output":
		if !strings.HasPrefix(e.Output, "=== ") && e.Output != "PASS\n" {
			r.running[at] += e.Output
		}
	case "pass":
		if e.Test == "" {
			r.print(r.running[at])
		} else if depth := strings.Count(e.Test, "/"); depth >= r.depth {
			if r.passed++; r.byTest && depth == r.depth {
				r.print("ok      " + e.Test + "\n")
			}
		}
		delete(r.running, at)
	case "skip":
		if r.showsSkips && e.Test != "" {
			r.print(r.running[at])
		}
		delete(r.running, at)
	case "fail":
		if e.Test == "" {
			r.failUnfinished(e.Package)
		}
		r.fail(at)
	}
}

// failUnfinished fails the tests that were running when their package panicked or timed out, subtests first.
func (r *report) failUnfinished(pkg string) {
	for _, at := range slices.SortedFunc(maps.Keys(r.running), func(a, b failure) int { return strings.Compare(b.test, a.test) }) {
		if at.pkg == pkg && at.test != "" {
			r.fail(at)
		}
	}
}

func (r *report) fail(at failure) {
	r.print(r.running[at])
	delete(r.running, at)
	if !slices.ContainsFunc(r.failures, func(f failure) bool {
		return f.pkg == at.pkg && (at.test == "" || strings.HasPrefix(f.test, at.test+"/"))
	}) {
		r.failures = append(r.failures, at)
	}
}

var plainWord = regexp.MustCompile(`^[\w/.:,=@+-]*$`)

// command returns the shell command that repeats the failure.
func (f failure) command(t tier.Tier, s suite) string {
	line := cmp.Or(s.target, t.Command()+" SUITE="+s.name)
	if f.pkg != "" && s.only == "" && directoryOf(f.pkg) != acceptance {
		line += " PACKAGE=" + directoryOf(f.pkg)
	}
	switch {
	case f.test == "":
		return line
	case plainWord.MatchString(f.test):
		return line + " TEST=" + f.test
	}
	return line + " TEST='" + strings.NewReplacer("'", `'\''`, "$", "$$").Replace(f.test) + "'"
}
