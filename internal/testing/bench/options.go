package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"
)

type options struct {
	setup
	cli, provider, aws, dir, out        string
	workloads, modes, steps, env, files []string
	sizes                               []int
	serve, verbose, report, guide       bool
}

func parseOptions(args []string) (options, error) {
	o := options{cli: "terraform", sizes: []int{100, 1000}}
	if _, err := exec.LookPath(o.cli); err != nil {
		o.cli = "tofu"
	}
	f := flag.NewFlagSet("bench", flag.ContinueOnError)
	choices(f, &o.workloads, "workloads", modules, types, kubernetes)
	choices(f, &o.modes, "modes", allModes...)
	choices(f, &o.steps, "steps", stepNames()...)
	f.Func("sizes", "comma-separated `numbers` of resources in the modules workload (default 100,1000)", o.setSizes)
	f.IntVar(&o.PerCall, "per-call", 200, "most instances in one module call")
	f.IntVar(&o.Others, "others", 50000, "resources of others in the account")
	f.DurationVar(&o.Latency, "latency", 20*time.Millisecond, "delay of each response")
	f.DurationVar(&o.Lag, "lag", 10*time.Second, "time until the tagging API shows a change")
	f.Float64Var(&o.Rate, "rate", 1, "multiple of AWS's request rates; 0 turns throttling off")
	f.StringVar(&o.cli, "cli", o.cli, "binary of Terraform or OpenTofu")
	f.StringVar(&o.provider, "provider", os.Getenv("ESTATE_PROVIDER"), "binary of terraform-provider-estate")
	f.StringVar(&o.aws, "aws", os.Getenv("ESTATE_AWS"), "binary of hashicorp/aws")
	f.Func("env", "`NAME=VALUE` to add to the commands' environment; can be repeated", func(setting string) error {
		o.env = append(o.env, setting)
		return nil
	})
	f.StringVar(&o.dir, "dir", "", "new directory in which to keep the workspaces and logs (default temporary)")
	f.StringVar(&o.out, "out", "", "file for the results as JSON")
	f.BoolVar(&o.verbose, "v", false, "print the calls by operation")
	f.BoolVar(&o.serve, "serve", false, "prepare one mode and size, and wait for commands run by hand; with -steps apply, create no resources")
	f.BoolVar(&o.report, "report", false, "measure nothing, and print the tables of the results files that follow the flags")
	f.BoolVar(&o.guide, "guide", false, "write the tables and the plot into the performance guide")
	err := f.Parse(args)
	o.files = f.Args()
	switch {
	case err != nil:
	case o.report != (len(o.files) > 0):
		err = errors.New("-report needs results files, and nothing else takes arguments")
	case o.serve && (len(o.modes) != 1 || len(o.sizes) != 1):
		err = errors.New("-serve needs one value each in -modes and -sizes")
	case o.PerCall < 1 || o.Others < 0 || o.Rate < 0:
		err = errors.New("-per-call must be positive, and -others and -rate cannot be negative")
	}
	return o, err
}

// choices defines a flag that selects some of the values, and all by default.
func choices(f *flag.FlagSet, selected *[]string, name string, all ...string) {
	*selected = all
	f.Func(name, "comma-separated `list` (default "+strings.Join(all, ",")+")", func(list string) error {
		*selected = strings.Split(list, ",")
		if slices.ContainsFunc(*selected, func(value string) bool { return !slices.Contains(all, value) }) {
			return fmt.Errorf("choose from %s", strings.Join(all, ", "))
		}
		return nil
	})
}

func (o *options) setSizes(list string) error {
	o.sizes = nil
	for word := range strings.SplitSeq(list, ",") {
		size, err := strconv.Atoi(word)
		if err != nil || size <= 0 || size > maxSize || size%perInstance != 0 {
			return fmt.Errorf("a size is a multiple of %d, up to %d", perInstance, maxSize)
		}
		o.sizes = append(o.sizes, size)
	}
	return nil
}

// subjects returns the selected subjects that have a selected step.
func (o *options) subjects() (all []subject) {
	for _, workload := range o.workloads {
		sizes := o.sizes
		if fixed := map[string]int{types: typesSize, kubernetes: kubernetesSize}[workload]; fixed > 0 {
			sizes = []int{fixed}
		}
		for _, size := range sizes {
			for _, mode := range o.modes {
				if s := (subject{workload, mode, size}); len(o.stepsOf(s)) > 0 && !slices.Contains(all, s) {
					all = append(all, s)
				}
			}
		}
	}
	return all
}

func (o *options) stepsOf(of subject) []step {
	return slices.DeleteFunc(slices.Clone(allSteps), func(s step) bool {
		isBasic := s.name == applyStep || s.name == planStep
		fits := map[string]bool{
			modules:    s.name != stateStep,
			types:      isBasic && of.Mode != wrapped,
			kubernetes: (isBasic || s.name == stateStep) && of.Mode == bare,
		}
		return !fits[of.Workload] || !slices.Contains(o.steps, s.name) || !slices.Contains(s.modes, of.Mode)
	})
}
