package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const blocksFile = "corpus_imports.tf"

// importBlock finds the blocks that import prints. Those of proposals are comments, so they do not start a line.
var importBlock = regexp.MustCompile(`(?ms)^import \{\n.*?^\}\n`)

// importRoute measures import on resources that were never tagged. import only reads, so one apply serves every CLI.
type importRoute struct {
	rootRoute
	sibling     sibling
	addsBackend bool // Whether a new clone without an S3 backend gets one.
}

func (r *route) importStages(e *emulator) []stage {
	i := &importRoute{rootRoute: rootRoute{route: r, accounts: newAccounts(e.url, r.manifest)}}
	r.overrides = true
	stages := []stage{i.resumeApplied}
	if r.tools.resume == "" {
		stages = []stage{func(context.Context) error { return e.reset() }, i.prepare, i.applyPrerequisites}
	}
	if r.routeName == routeSibling {
		return slices.Concat([]stage{i.readSibling}, stages, i.siblingStages(e))
	}
	if runsScript(r.routeName) || r.routeName == routeWrite && hasScript(filepath.Join(r.tools.corpus, r.example)) {
		return append(stages, i.scriptedStages(e)...)
	}
	if r.tools.resume == "" {
		stages = append(stages, i.applyBare)
	}
	if r.tools.hold {
		return append(stages, i.holdApplied(e))
	}
	if r.routeName == routeWrite {
		return append(stages, i.withChosenBackend(i.withEachCLI(i.writeLostState)))
	}
	if r.tools.seed != "" {
		return append(stages, i.withDamage(i.answerQuestions))
	}
	return append(stages, i.withEachCLI(i.measure))
}

// withEachCLI runs a stage in a new clone for each CLI, and records its findings in that CLI's result.
func (r *importRoute) withEachCLI(measure stage) stage {
	return func(ctx context.Context) error {
		tools, shared := r.tools, r.result
		defer func() { r.tools, r.result = tools, shared }()
		if r.byCLI == nil {
			r.byCLI = make([]result, len(tools.clis))
		}
		for i, cli := range tools.clis {
			r.tools, r.result = tools.withCLI(cli), r.byCLI[i]
			r.cliName = filepath.Base(cli)
			began := r.cpu
			err := r.startOver(ctx)
			if err == nil {
				err = measure(ctx)
			}
			if err != nil {
				r.problems = append(r.problems, err.Error())
			}
			r.cpuTime, r.cpu = r.cpuTime+r.cpu-began, began
			r.byCLI[i] = r.result
		}
		return ctx.Err()
	}
}

// startOver leaves an initialized clone without a state. It has the path of the first, which arguments can contain.
func (r *importRoute) startOver(ctx context.Context) (err error) {
	if err := r.checkoutAdapted(ctx); err != nil {
		return err
	}
	if r.addsBackend {
		if err := addBackend(r.dir(), r.accounts.region); err != nil {
			return err
		}
	}
	if r.backend, err = openBackend(ctx, r.accounts, r.dir(), r.manifest); err != nil {
		return err
	}
	if r.backend != nil {
		if err := errors.Join(r.backend.create(ctx), r.backend.deleteAnyState(ctx)); err != nil {
			return err
		}
	}
	return r.initialize(ctx, r.tools.label("init"))
}

// measure scores import, and where it finds everything, compares the plans by import blocks and by the state.
func (r *importRoute) measure(ctx context.Context) error {
	first, accepted, err := r.importTwice(ctx, "import")
	if err != nil {
		return err
	}
	r.scoreImport(r.lost, first, accepted)
	if r.imports.wrong > 0 || r.imports.accepted < countAWS(r.lost) {
		return nil
	}
	// The blocks come first, because they need the empty state that the push ends.
	if err := r.planByBlocks(ctx, accepted.flags); err != nil {
		r.problems = append(r.problems, err.Error())
	}
	if pushed := r.run(ctx, r.tools.label("state push"), r.tools.cli, "state", "push", accepted.file); pushed.err != nil {
		return pushed.err
	}
	err = r.checkLastPlan(r.before, r.planUnlocked(ctx, r.tools.label("plan by state")))
	if r.tools.resume != "" { // A shell may use the held directory next.
		err = errors.Join(err, r.startOver(ctx))
	}
	return err
}

// importTwice runs import, and again with -accept-proposals. If there is no proposal, the first run stands for both.
func (r *importRoute) importTwice(ctx context.Context, name string) (first, accepted importRun, err error) {
	if first, err = r.importState(ctx, name); err != nil || first.report.count(statusProposed) == 0 {
		return first, first, err
	}
	accepted, err = r.importState(ctx, name+" accepting", "-accept-proposals")
	return first, accepted, err
}

func (r *importRoute) importState(ctx context.Context, name string, flags ...string) (run importRun, err error) {
	run = importRun{flags: flags, file: filepath.Join(r.logs, fmt.Sprintf("%02d.tfstate", r.steps+1))}
	s := r.runImport(ctx, name, slices.Concat(flags, []string{"-json", "-state-out", run.file}))
	if run.report, err = parseImport(s); err != nil {
		return run, err
	}
	run.succeeded = s.err == nil
	if run.state, err = readState(run.file); errors.Is(err, fs.ErrNotExist) { // Nothing was found.
		err = nil
	}
	return run, err
}

func (r *importRoute) runImport(ctx context.Context, name string, flags []string) step {
	s := r.run(ctx, r.tools.label(name), r.tools.provider, append([]string{"import", "-cli", r.tools.cli}, flags...)...)
	r.checkReadOnly(s)
	return s
}

// planByBlocks plans with the printed import blocks. It asks for the JSON report only if there is something to predict.
func (r *importRoute) planByBlocks(ctx context.Context, flags []string) error {
	printed := r.runImport(ctx, "import blocks", flags)
	if !printed.completed() {
		return printed.err
	}
	file := filepath.Join(r.dir(), blocksFile)
	if err := os.WriteFile(file, []byte(strings.Join(importBlock.FindAllString(printed.output, -1), "\n")), 0o644); err != nil {
		return err
	}
	planned := r.planUnlocked(ctx, r.tools.label("plan by blocks"))
	r.checkReadOnly(planned)
	if err := os.Rename(file, filepath.Join(r.logs, fmt.Sprintf("%02d-%s", r.steps, blocksFile))); err != nil {
		return err
	}
	predict := func() step { return r.runImport(ctx, "import prediction", append(flags, "-json")) }
	if planned.err != nil {
		if r.imports.blocksPlan = "fails"; !predictsFailure(predict()) {
			return planned.err
		}
		r.notes = append(r.notes, planned.err.Error())
		return nil
	}
	var predicted importReport
	if len(comparePlans(r.before.plan, withoutImports(planned.plan))) > 0 {
		var err error
		if predicted, err = parseImport(predict()); err != nil {
			return err
		}
	}
	r.checkBlocksPlan(r.lost, r.before.plan, planned.plan, predicted, printed.err == nil)
	return nil
}
