// Command corpus checks the wrapper against a directory of configurations, on the AWS emulator.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
)

const usage = `Usage: go run ./internal/testing/corpus [flags] DIR

Runs a copy of each configuration in DIR against the AWS emulator, along these routes:

  1     bare apply, bare plan, protection on, plan, lost state, apply, plan, destroy
  2     the same from a wrapped first apply
  3     wrapped apply, mark -write, plan, drill, lost state, recover -state-out, state push, plan, destroy
  roots prerequisites, bare apply and plan with the configuration's own roles, profiles and S3 backend,
        setup -write, lost state, and in a new clone setup -install-only, recover -state-out, state push, plan
  import  prerequisites, bare apply and plan as in roots, lost state, import -state-out without and with -accept-proposals,
        and where all is found: a plan with the printed import blocks, state push, plan
  sibling  for configurations with a sibling.yaml: apply of a second deployment, import, bare apply, lost state, import
  accounts  for configurations with a make.py: that script makes the resources and writes their truth.json,
        then import runs until a user who knows that truth can answer no more questions
  truth the same script, and a plan with an import block for each resource of truth.json, to check that file
  write that script, or else a bare apply and a lost state, then one import -write in a terminal as that user, another in a new
        clone, and a plan; after status 0 an apply, which fails the route if it does harm or what the output has not named
  bare  hashicorp/aws alone, to check that a configuration works on the emulator

A configuration is a topmost directory with .tf files or a corpus.yaml. Directories named "modules", "_*" or ".*" are not
searched. Put variable values in *.auto.tfvars. Provisioners do run: use configurations you trust.
In routes 1, 2 and bare, a file NAME.pinned replaces NAME, for example to put a constant in place of a random name.
Only routes roots, import, sibling and write keep an S3 backend, and apply the prerequisites in _before.
CONTRIBUTING.md describes their files.

A route ends as whole (all resources recovered), stopped (the recovery plan refused, without a write),
incomplete (recover or import listed what it could not bring back) or failed.
The exit status is 1 if a route failed, and 2 if the corpus could not be run.

To repeat a recovery without its apply, use -hold once, and then -resume with any build or CLI, one run at a time.
Both take route 3, unless -routes is import, sibling, accounts or write. EXAMPLE/route-ROUTE/env.sh in the held directory
points a shell at that example's emulator, and changes to its working directory.
One -hold also serves any seed of -damage. Route write shares the -hold of route import or accounts,
and its apply can change the held resources.

Environment ("make corpus" sets it):
  ESTATE_MOTO      the virtual environment of moto
  ESTATE_PROVIDER  the terraform-provider-estate binary
  ESTATE_AWS       the hashicorp/aws binary
  ESTATE_PLUGINS   an unpacked filesystem mirror with the other providers

Flags:
`

// options are the command line.
type options struct {
	corpus, cli, keep, baselines, resume, seed string
	examples, routes                           []string
	jobs                                       int
	destroy, drill, hold, ours                 bool
	apply, s3Backend                           bool
	timeout                                    time.Duration
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	results, err := runCorpus(ctx, parseFlags())
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "corpus:", err)
		os.Exit(2)
	}
	fmt.Print(tables(results))
	if slices.ContainsFunc(results, func(r *result) bool { return r.outcome() == failed }) {
		os.Exit(1)
	}
}

func parseFlags() options {
	var o options
	examples := flag.String("examples", "", "comma-separated `names` of the configurations to run (default all)")
	routes := flag.String("routes", "1,2,3", "comma-separated `routes`")
	flag.StringVar(&o.cli, "cli", "terraform", "the CLI: terraform, tofu or a `path`. Routes import and sibling take several,\n"+
		"separated by commas: the first applies, and each imports")
	flag.StringVar(&o.keep, "keep", "", "keep logs and working directories in a new subdirectory of this `directory`")
	flag.StringVar(&o.baselines, "baselines", "", "save what the bare provider does in this `directory`, "+
		"for later runs of route 2;\nempty it when the corpus, the emulator or hashicorp/aws changes")
	flag.IntVar(&o.jobs, "j", 4, "how many configurations run at once")
	flag.BoolVar(&o.destroy, "destroy", true, "end routes 1, 2, 3 and bare with a destroy")
	flag.BoolVar(&o.drill, "drill", true, "run drill in route 3")
	flag.BoolVar(&o.hold, "hold", false, "stop before the recovery or import, and keep the emulators running until interrupted")
	flag.StringVar(&o.resume, "resume", "", "run the rest of the route, without the destroy, in the `directory` of a -hold")
	flag.BoolVar(&o.ours, "ours", false, "with -hold or -resume of route sibling: also apply the configuration itself;\n"+
		"from then on, -resume repeats only the import with both deployments")
	flag.BoolVar(&o.apply, "apply", false, "in route write: also apply after status 1, and note what that changes")
	flag.BoolVar(&o.s3Backend, "s3-backend", false, "in route write: give an S3 backend to each configuration that has none")
	flag.StringVar(&o.seed, "damage", "", "in routes import and sibling: damage the code by this `seed` after the apply,\n"+
		"and answer the questions of import from the lost state")
	flag.DurationVar(&o.timeout, "timeout", 15*time.Minute, "time limit of one command")
	flag.Usage = func() {
		fmt.Fprint(os.Stderr, usage)
		flag.PrintDefaults()
	}
	flag.Parse()
	o.corpus, o.routes = flag.Arg(0), strings.Split(*routes, ",")
	o.examples = strings.FieldsFunc(*examples, func(r rune) bool { return r == ',' })
	if (o.hold || o.resume != "") && (len(o.routes) > 1 || !runsImport(o.routes[0])) {
		o.routes = []string{routeRebuild}
	}
	unknown := func(route string) bool { return !slices.Contains(allRoutes, route) }
	extraCLIs := strings.Contains(o.cli, ",") && !slices.ContainsFunc(o.routes, runsImport)
	noDamage := func(route string) bool { return o.seed != "" && route != routeImport && route != routeSibling }
	badRoutes := slices.ContainsFunc(o.routes, unknown) || slices.ContainsFunc(o.routes, noDamage)
	if flag.NArg() != 1 || extraCLIs || o.jobs < 1 || o.hold && o.resume != "" || badRoutes {
		flag.Usage()
		os.Exit(2)
	}
	return o
}

// runCorpus runs the selected configurations, and prints the details of each as it ends.
func runCorpus(ctx context.Context, o options) ([]*result, error) {
	examples, err := findExamples(o.corpus, o.examples)
	if err != nil {
		return nil, err
	}
	work, err := makeWorkDir(o.corpus, cmp.Or(o.keep, os.TempDir()))
	if err != nil {
		return nil, err
	}
	if o.keep == "" {
		defer func() { _ = os.RemoveAll(work) }()
	}
	if o.keep != "" || o.hold {
		fmt.Println("Logs and working directories:", work)
	}
	tools, err := newToolchain(o, work)
	if err != nil {
		return nil, err
	}
	results := make([][]*result, len(examples))
	var group errgroup.Group
	group.SetLimit(o.jobs)
	for i, name := range examples {
		group.Go(func() error {
			if ctx.Err() == nil {
				results[i] = runExample(ctx, tools, name)
			}
			return ctx.Err()
		})
	}
	if err = group.Wait(); err == nil && o.hold {
		fmt.Println("Holding until interrupted. Continue in another terminal with -resume", work)
	}
	tools.emulators.Wait()
	return slices.Concat(results...), err
}

// makeWorkDir creates a new directory in parent, which must be outside the corpus, and returns its absolute path.
func makeWorkDir(corpus, parent string) (string, error) {
	corpus, corpusErr := filepath.Abs(corpus)
	parent, parentErr := filepath.Abs(parent)
	if err := errors.Join(corpusErr, parentErr); err != nil {
		return "", err
	}
	if relative, err := filepath.Rel(corpus, parent); err == nil && filepath.IsLocal(relative) {
		return "", fmt.Errorf("%s is inside the corpus; name another directory with -keep", parent)
	}
	if err := os.MkdirAll(parent, 0o755); err != nil {
		return "", err
	}
	return os.MkdirTemp(parent, "corpus-")
}
