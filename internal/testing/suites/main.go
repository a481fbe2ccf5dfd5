// Command suites runs the tests of a tier for make, one suite after the other, and all of them whatever fails. It ends with a table
// of their times, and with a command for each failure that repeats only that test.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/child"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// logDir has the whole output of each suite's last run.
const logDir = ".cache/logs"

// options narrow a run down. Empty ones select everything.
type options struct {
	tier             tier.Tier
	suite, pkg, test string
	// flags go to go test.
	flags []string
}

func main() {
	var o options
	name := flag.String("tier", string(tier.Test), "unit, test, ci or all")
	flag.StringVar(&o.suite, "suite", "", "run only the suite with this `name`")
	flag.StringVar(&o.pkg, "package", "", "run only the package in this `directory`")
	flag.StringVar(&o.test, "test", "", "run only the test or subtest with this `name`")
	flag.Parse()
	o.flags = flag.Args()
	var err error
	if o.tier, err = tier.Parse(*name); err == nil {
		err = run(context.Background(), o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	all, err := suitesOf(ctx, o.tier)
	if err != nil {
		return err
	}
	var names, repeat []string
	table, began, passed := "", time.Now(), 0
	for _, s := range all {
		if names = append(names, s.name); o.suite != "" && o.suite != s.name || o.pkg != "" && !slices.Contains(s.packages, o.pkg) {
			continue
		}
		fmt.Printf("==> %s: %s\n", s.name, s.summary)
		start := time.Now()
		r, cpu, err := s.run(ctx, o)
		if err != nil {
			return err
		}
		verdict := "ok"
		for _, f := range r.failures {
			verdict, repeat = "FAILED", append(repeat, f.command(o.tier, s))
		}
		passed += r.passed
		table += fmt.Sprintf("%5.0f s %6.0f s CPU  %-6s  %s\n", time.Since(start).Seconds(), cpu.Seconds(), verdict, s.name)
	}
	fmt.Printf("\n%s%5.0f s in all. %d tests passed. The whole output is in %s.\n", table, time.Since(began).Seconds(), passed, logDir)
	switch {
	case len(repeat) > 0:
		return fmt.Errorf("\nEach of these commands repeats one failure:\n\n  %s", strings.Join(repeat, "\n  "))
	case passed == 0:
		return fmt.Errorf("no test ran: check SUITE, PACKAGE and TEST. %s has the suites %s", o.tier.Command(), strings.Join(names, ", "))
	}
	return nil
}

// run returns the results of a suite, and the CPU time that it has taken.
func (s suite) run(ctx context.Context, o options) (*report, time.Duration, error) {
	if err := os.MkdirAll(logDir, 0o755); err != nil {
		return nil, 0, err
	}
	log, err := os.Create(filepath.Join(logDir, s.name+".log"))
	if err != nil {
		return nil, 0, err
	}
	defer func() { _ = log.Close() }() // the report does not depend on the log
	command := exec.CommandContext(ctx, "go", s.arguments(o)...)
	// Tests have less CPU to spare than memory. Only make testacc may use a real account.
	command.Env = slices.Concat(os.Environ(), []string{"GOGC=400", "TF_ACC=", "ESTATE_TESTACC=", tier.Variable + "=" + string(o.tier)}, s.env)
	command.Stderr = io.MultiWriter(os.Stderr, log)
	events, err := command.StdoutPipe()
	if err != nil {
		return nil, 0, err
	}
	if err := command.Start(); err != nil {
		return nil, 0, err
	}
	r := &report{out: os.Stdout, log: log, byTest: len(s.packages) == 1}
	unread := r.read(events)
	if err := command.Wait(); err != nil && len(r.failures) == 0 {
		r.failures = append(r.failures, failure{})
	}
	return r, child.CPUTime(command), unread
}
