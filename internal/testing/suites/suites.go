package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const (
	module     = "github.com/tofu-estate/terraform-provider-estate"
	acceptance = "./internal/testing/acceptance"
	mutations  = "./internal/testing/mutations"
	native     = "./internal/provider"
)

// suite is one run of go test.
type suite struct {
	name, summary string
	packages      []string
	// only and skip are the patterns for -run and -skip.
	only, skip string
	flags, env []string
	// target is a make target that runs only this suite, and installs nothing. Optional.
	target string
}

// suitesOf returns the suites of a tier, those with the quickest results first.
func suitesOf(ctx context.Context, t tier.Tier, mutation string) ([]suite, error) {
	packages, concurrent, err := listPackages(ctx)
	if err != nil {
		return nil, err
	}
	all := []suite{{
		name: "packages", summary: "the tests of each package", packages: packages, skip: "^TestMutations$",
		flags: []string{"-vet=all", "-timeout=10m"}, // a go vet of its own would compile everything once more
	}}
	if t == tier.Unit { // Each package takes seconds to link, so the tests of the test tools wait for make test.
		all[0].packages = slices.DeleteFunc(packages, func(dir string) bool { return strings.HasPrefix(dir, "./internal/testing/") })
		return all, nil
	}
	found, err := clis.Find(ctx, ".")
	if err != nil {
		return nil, err
	}
	// These tests also wait, for retries and for each other's processes, so more of them run than there are cores.
	crowded := []string{fmt.Sprint("-parallel=", 3*runtime.GOMAXPROCS(0))}
	for n, cli := range found {
		if n == 0 || t == tier.All {
			all = append(all, suite{
				name: "native-" + cli.Command(), summary: "the acceptance tests of the native types, with " + cli.String(),
				packages: []string{native}, only: "^TestAcc[A-Z]", flags: crowded, env: []string{"TF_ACC=1", "TF_ACC_TERRAFORM_PATH=" + cli.Path},
			})
		}
	}
	all = append(all, suite{name: "acceptance", summary: "journeys through the CLIs", packages: []string{acceptance}, flags: crowded})
	if t != tier.All {
		return all, nil
	}
	return append(all, suite{
		name: "aws5", summary: "the journeys in which hashicorp/aws 5 differs", packages: []string{acceptance}, flags: crowded,
		// Version 5 has other import IDs, no identities and no list resources, and it tags a bucket in a second call.
		only: "^Test(ExistingEstate|Wrapped(Life|Killed|WithoutTags|Listings|Unlisted|Replacements|ImportInATest|Advice))$",
		env:  []string{"ESTATE_AWS=" + os.Getenv("ESTATE_AWS5"), tier.Variable + "=" + string(tier.CI)},
	}, suite{
		name: "race", summary: "the unit tests of concurrent packages, with the race detector", packages: concurrent, target: "make race",
		flags: []string{"-race", "-vet=off", "-timeout=20m"}, env: []string{"CGO_ENABLED=1", tier.Variable + "=" + string(tier.Unit)},
	}, suite{
		name: "mutations", summary: "safety rules, broken one at a time", packages: []string{mutations}, only: "^TestMutations$//" + mutation,
		target: "make mutations",
	}), nil
}

// listPackages returns the directories of all packages but acceptance, and of those with tests that import a package for concurrency.
func listPackages(ctx context.Context) (all, concurrent []string, err error) {
	command := exec.CommandContext(ctx, "go", "list", "-f", "{{.ImportPath}} {{if or .TestGoFiles .XTestGoFiles}}{{.Imports}}{{end}}", "./...")
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, nil, fmt.Errorf("listing the packages: %w", err)
	}
	concurrency := regexp.MustCompile(`\bsync\b|/lib/(batch|memo)\b`)
	for line := range strings.Lines(string(out)) {
		path, imports, _ := strings.Cut(line, " ")
		if dir := directoryOf(path); dir != acceptance {
			if all = append(all, dir); concurrency.MatchString(imports) {
				concurrent = append(concurrent, dir)
			}
		}
	}
	// The last in the alphabet take longest, and would leave a core idle at the end.
	slices.Reverse(all)
	slices.Reverse(concurrent)
	return all, concurrent, nil
}

func directoryOf(importPath string) string { return "." + strings.TrimPrefix(importPath, module) }

// pattern returns the value of -run.
func (s suite) pattern(o options) string {
	if o.test == "" {
		return s.only
	}
	return "^" + strings.ReplaceAll(regexp.QuoteMeta(o.test), "/", "$/^") + "$"
}

// arguments returns the command line of go.
func (s suite) arguments(o options) []string {
	first := []string{"test", "-json", "-timeout=80m", "-run=" + s.pattern(o), "-skip=" + s.skip}
	if o.tier != tier.Unit { // Go's cache of results knows nothing of the programs that a test starts.
		first = append(first, "-count=1")
	}
	return slices.Concat(first, s.flags, o.flags, s.packages)
}
