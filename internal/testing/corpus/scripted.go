package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// The routes accounts and truth take a configuration whose resources a script makes, as a person would in the consoles.
const (
	scriptFile = "make.py"
	truthFile  = "truth.json"
)

func runsScript(route string) bool { return route == routeAccounts || route == routeTruth }

func hasScript(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, scriptFile))
	return err == nil
}

// writtenTruth is the content of truth.json. It has the IDs of each AWS instance's live resource, of which the first is
// an import ID. It has null for a new resource, and an empty list for an instance that exists only in a state.
type writtenTruth map[string][]string

func (w writtenTruth) groundTruth() groundTruth {
	truth := groundTruth{}
	for address, ids := range w {
		if ids == nil {
			truth[address] = nil
		} else if len(ids) > 0 {
			truth[address] = &liveResource{ids: ids}
		}
	}
	return truth
}

func (r *importRoute) scriptedStages(e *emulator) (stages []stage) {
	if r.tools.resume == "" {
		stages = append(stages, r.runScript)
	}
	switch {
	case r.tools.hold:
		return append(stages, r.holdApplied(e), func(context.Context) error { return copyTree(r.scriptedDir(), r.dir()) })
	case r.routeName == routeTruth:
		return append(stages, r.withTruth(r.checkTruth))
	case r.routeName == routeWrite:
		return append(stages, r.withChosenBackend(r.withTruth(r.writeAccount)))
	}
	return append(stages, r.withTruth(func(ctx context.Context, truth writtenTruth) error {
		return r.answerQuestions(ctx, truth.groundTruth())
	}))
}

// scriptedDir keeps the configuration with the files that the script wrote, because each CLI starts in a new clone.
func (r *importRoute) scriptedDir() string { return filepath.Join(r.home, "scripted") }

// runScript runs make.py with the emulator's Python, which has boto3. The script can import modules from the top of the corpus.
func (r *importRoute) runScript(ctx context.Context) error {
	python, pythonErr := filepath.Abs(filepath.Join(cmp.Or(os.Getenv("ESTATE_MOTO"), ".cache/moto"), "bin", "python"))
	corpus, corpusErr := filepath.Abs(r.tools.corpus)
	if err := errors.Join(pythonErr, corpusErr); err != nil {
		return err
	}
	r.variables = append(r.variables, "PYTHONPATH="+corpus, "AWS_DEFAULT_REGION="+r.accounts.region)
	if made := r.run(ctx, "script", python, "-B", scriptFile); made.err != nil {
		return made.err
	}
	return copyTree(r.dir(), r.scriptedDir())
}

// withTruth runs a stage for each CLI, in a clone that has the files of the script.
func (r *importRoute) withTruth(measure func(context.Context, writtenTruth) error) stage {
	return func(ctx context.Context) error {
		var truth writtenTruth
		content, err := os.ReadFile(filepath.Join(r.scriptedDir(), truthFile))
		if err == nil {
			err = json.Unmarshal(content, &truth)
		}
		if err != nil {
			return fmt.Errorf("reading the %s that %s must write: %w", truthFile, scriptFile, err)
		}
		score := newAnswerScore(truth.groundTruth())
		r.instances = score.count(score.exists)
		return r.withEachCLI(func(ctx context.Context) error {
			if err := copyTree(r.scriptedDir(), r.dir()); err != nil {
				return err
			}
			return measure(ctx, truth)
		})(ctx)
	}
}

// checkTruth plans with an import block for each live resource, without terraform-provider-estate. The plan fails if an
// ID names no resource. The plan and the ground truth must have the same AWS instances.
func (r *importRoute) checkTruth(ctx context.Context, truth writtenTruth) error {
	var blocks []byte
	for _, address := range sortedKeys(truth) {
		if ids := truth[address]; len(ids) > 0 {
			block, err := importTarget{ImportID: ids[0]}.block(address)
			if err != nil {
				return err
			}
			blocks = append(blocks, block...)
		}
	}
	if err := os.WriteFile(filepath.Join(r.dir(), blocksFile), blocks, 0o644); err != nil {
		return err
	}
	planned := r.planUnlocked(ctx, r.tools.label("plan by truth"))
	if planned.err != nil {
		return planned.err
	}
	r.notePlan("plan by truth", withoutImports(planned.plan))
	r.fail(truthFile+": addresses that only this file or only the plan has", truth.mismatches(planned.plan))
	return os.Remove(filepath.Join(r.dir(), blocksFile))
}

func (w writtenTruth) mismatches(p plan) []string {
	all := slices.Concat(sortedKeys(w), sortedKeys(p))
	return slices.DeleteFunc(all, func(address string) bool {
		_, isWritten := w[address]
		planned, isPlanned := p[address]
		return isWritten && isPlanned || planned.Action == "read" || !isWritten && !strings.Contains("."+address, ".aws_")
	})
}
