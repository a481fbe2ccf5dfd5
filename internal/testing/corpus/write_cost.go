package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// cost is the time of one command. Its CPU time includes the CLI and the providers, but not the emulator.
type cost struct{ wall, cpu time.Duration }

// writeCost compares import -write with one plan.
type writeCost struct {
	ofImport, ofPlan cost
	scratchPlans     int
}

func (w *workspace) timed(run func()) cost {
	began, cpu := time.Now(), w.cpu
	run()
	return cost{time.Since(began), w.cpu - cpu}
}

// planAsUser times a plan with the default parallelism, and with the installed providers that import runs too.
func (r *importRoute) planAsUser(ctx context.Context) (planned step) {
	r.overrides = false
	defer func() { r.overrides = true }()
	r.written.ofPlan = r.timed(func() { planned = r.plan(ctx, r.tools.label("plan"), "-lock=false", "-parallelism=10") })
	return planned
}

// recordingCLI is the path of a script that runs the CLI, and appends the arguments of each call to a file beside itself.
type recordingCLI string

// newRecordingCLI writes the script into a directory, under the name of the CLI.
func newRecordingCLI(dir, cli string) (recordingCLI, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	c := recordingCLI(filepath.Join(dir, filepath.Base(cli)))
	script := fmt.Appendf(nil, "#!/bin/sh\nprintf '%%s\\n' \"$*\" >> %s\nexec %s \"$@\"\n", quote(c.log()), quote(cli))
	return c, os.WriteFile(string(c), script, 0o755)
}

func (c recordingCLI) log() string { return string(c) + ".calls" }

// scratchPlans counts the plans that had another state than the backend's.
func (c recordingCLI) scratchPlans() (n int, err error) {
	calls, err := os.ReadFile(c.log())
	for call := range strings.Lines(string(calls)) {
		if strings.HasPrefix(call, "plan ") && strings.Contains(call, " -state=") {
			n++
		}
	}
	return n, err
}

func costColumns() []column {
	duration := func(title string, of func(writeCost) time.Duration) column {
		return column{title, func(r *result) any { return seconds(of(r.written.writeCost).Seconds()) }}
	}
	return []column{
		{"Scratch plans", func(r *result) any { return r.written.scratchPlans }},
		duration("Import", func(c writeCost) time.Duration { return c.ofImport.wall }),
		duration("One plan", func(c writeCost) time.Duration { return c.ofPlan.wall }),
		duration("Import, CPU", func(c writeCost) time.Duration { return c.ofImport.cpu }),
		duration("One plan, CPU", func(c writeCost) time.Duration { return c.ofPlan.cpu }),
	}
}
