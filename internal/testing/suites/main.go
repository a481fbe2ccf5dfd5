// Command suites runs the tests of a tier for make, one suite after the other, and all of them whatever fails. It ends with a table
// of their times, and with a command for each failure that repeats only that test.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path"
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
	// mutation is a pattern for the descriptions of mutations.
	mutation string
	// flags go to go test.
	flags []string
}

func main() {
	var o options
	name := flag.String("tier", string(tier.Test), "unit, test, ci or all")
	flag.StringVar(&o.suite, "suite", "", "run only the suite with this `name`")
	flag.StringVar(&o.pkg, "package", "", "run only the package in this `directory`")
	flag.StringVar(&o.test, "test", "", "run only the test or subtest with this `name`")
	flag.StringVar(&o.mutation, "mutation", "", "try only the mutations whose description matches this `pattern`")
	flag.Parse()
	o.flags = flag.Args()
	var err error
	if o.tier, err = tier.Parse(*name); err == nil {
		// Ctrl-C also reaches go test. This program then still removes the temporary files.
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
		err = run(ctx, o)
		stop()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// choose returns the suites that the options select, each with only the selected packages.
func (o options) choose(all []suite) ([]suite, error) {
	var names []string
	var chosen []suite
	for _, s := range all {
		if names = append(names, s.name); o.suite == "" || o.suite == s.name {
			chosen = append(chosen, s)
		}
	}
	if len(chosen) == 0 {
		return nil, fmt.Errorf("%s has no suite %q. Its suites are: %s", o.tier.Command(), o.suite, strings.Join(names, ", "))
	}
	if o.pkg == "" {
		return chosen, nil
	}
	dir, below := strings.CutSuffix(o.pkg, "/...")
	dir = path.Clean(dir)
	for n, s := range chosen {
		chosen[n].packages = slices.DeleteFunc(slices.Clone(s.packages), func(p string) bool {
			p = path.Clean(p)
			return p != dir && (!below || dir != "." && !strings.HasPrefix(p, dir+"/"))
		})
	}
	if chosen = slices.DeleteFunc(chosen, func(s suite) bool { return len(s.packages) == 0 }); len(chosen) == 0 {
		return nil, fmt.Errorf("%s does not test the package %s here. Check its directory and SUITE, or use a later tier", o.tier.Command(), o.pkg)
	}
	return chosen, nil
}

func run(ctx context.Context, o options) error {
	all, err := suitesOf(ctx, o.tier, o.mutation)
	if err == nil {
		all, err = o.choose(all)
	}
	if err != nil {
		return err
	}
	var repeat []string
	table, began, passed := "", time.Now(), 0
	for _, s := range all {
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
		return errors.New("no test ran. TEST is the whole name of a test or subtest, as in TEST=TestGuardTable, and RUN is part of a mutation's description")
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
	command := exec.Command("go", s.arguments(o)...)
	// Tests have less CPU to spare than memory. Only make testacc may use a real account.
	command.Env = slices.Concat(os.Environ(), []string{"GOGC=400", "TF_ACC=", "ESTATE_TESTACC=", tier.Variable + "=" + string(o.tier)}, s.env)
	if o.tier != tier.Unit { // a new TMPDIR would defeat Go's cache of results
		scratch, err := os.MkdirTemp("", "t") // short, because it is part of the paths of sockets
		if err != nil {
			return nil, 0, err
		}
		defer func() { _ = os.RemoveAll(scratch) }() // an interrupted test leaves hundreds of megabytes
		command.Env = append(command.Env, "TMPDIR="+scratch)
	}
	command.Stderr = io.MultiWriter(os.Stderr, log)
	events, err := command.StdoutPipe()
	if err != nil {
		return nil, 0, err
	}
	if err := command.Start(); err != nil {
		return nil, 0, err
	}
	r := &report{out: os.Stdout, log: log, byTest: len(s.packages) == 1, showsSkips: o.test != "",
		depth: strings.Count(s.pattern(o), "/")}
	unread := r.read(events)
	if err := command.Wait(); err != nil && len(r.failures) == 0 {
		r.failures = append(r.failures, failure{})
	}
	return r, child.CPUTime(command), errors.Join(unread, ctx.Err())
}
