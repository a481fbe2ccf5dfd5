package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	prerequisitesDir = "_before"
	lockFile         = ".terraform.lock.hcl"
)

// rootRoute takes a root module, with its own credentials and backend, from setup to a recovered state in that backend.
type rootRoute struct {
	*route
	accounts  accounts
	backend   *backend // Nil if the state is local.
	before    step     // The plan of the bare provider.
	lost      state
	predicted report
	committed map[string][]byte // The files that setup may edit, by their path from home.
}

func (r *route) rootStages(e *emulator) []stage {
	root := &rootRoute{route: r, accounts: newAccounts(e.url, r.manifest)}
	return []stage{root.prepare, root.applyPrerequisites, root.applyBare, root.setUp, root.lose, root.rebuild}
}

func (r *rootRoute) prepare(ctx context.Context) (err error) {
	r.mode, r.leftOut = mirrored, r.manifest.instancesLeftOut()
	if err := r.checkoutAdapted(ctx); err != nil {
		return err
	}
	r.variables, err = r.accounts.environment(ctx, r.logs)
	return err
}

// applyPrerequisites applies the root module in _before, and then those in its subdirectories, in the order of their names.
func (r *rootRoute) applyPrerequisites(ctx context.Context) error {
	own := r.manifest
	defer func() { r.manifest = own }()
	example := os.DirFS(filepath.Join(r.home, "corpus", r.example))
	subdirectories, err := fs.Glob(example, prerequisitesDir+"/[^._]*")
	if err != nil {
		return err
	}
	for _, dir := range slices.Concat([]string{prerequisitesDir}, subdirectories) {
		if r.manifest = (manifest{Root: dir}); len(configurationFiles(r.dir())) == 0 {
			continue
		}
		name := "prerequisite " + filepath.Base(dir)
		if _, err := r.createBackend(ctx, name+" init"); err != nil {
			return err
		}
		applied := r.cli(ctx, name+" apply", "apply", "-auto-approve")
		if applied.err != nil {
			return applied.err
		}
		if dir == prerequisitesDir {
			r.variables = append(r.variables, inputVariables(applied.outputs)...)
		}
	}
	return nil
}

// inputVariables passes outputs on through the environment, as Terragrunt does with those of a dependency.
func inputVariables(outputs map[string]json.RawMessage) (env []string) {
	for _, name := range sortedKeys(outputs) {
		var text string
		if json.Unmarshal(outputs[name], &text) != nil {
			text = string(outputs[name])
		}
		env = append(env, "TF_VAR_"+name+"="+text)
	}
	return env
}

// createBackend creates what the working directory's backend needs, and initializes the directory.
func (r *rootRoute) createBackend(ctx context.Context, name string) (*backend, error) {
	b, err := openBackend(ctx, r.accounts, r.dir(), r.manifest)
	if b != nil {
		err = b.create(ctx)
	}
	if err != nil {
		return nil, err
	}
	return b, r.initialize(ctx, name)
}

func (r *rootRoute) initialize(ctx context.Context, name string) error {
	args := []string{"init", "-no-color"}
	for _, key := range sortedKeys(r.manifest.BackendConfig) {
		args = append(args, "-backend-config="+key+"="+r.manifest.BackendConfig[key])
	}
	if err := r.run(ctx, name, r.tools.cli, args...).err; err != nil || r.manifest.Workspace == "" {
		return err
	}
	return r.run(ctx, "workspace select", r.tools.cli, "workspace", "select", "-or-create", r.manifest.Workspace).err
}

func (r *rootRoute) applyUnplanned(ctx context.Context) (err error) {
	if r.backend, err = r.createBackend(ctx, "init"); err != nil {
		return err
	}
	for _, address := range sortedKeys(r.manifest.Imports) {
		if s := r.run(ctx, "import", r.tools.cli, "import", "-no-color", address, r.manifest.Imports[address]); s.err != nil {
			return s.err
		}
	}
	if applied := r.cli(ctx, "bare apply", "apply", "-auto-approve"); applied.err != nil {
		return applied.err
	}
	r.lost, err = r.pull(ctx, lostFile)
	r.instances = countAWS(r.lost)
	return err
}

func (r *rootRoute) applyBare(ctx context.Context) error {
	if err := r.applyUnplanned(ctx); err != nil {
		return err
	}
	// The plan of any clone recreates the files of an apply, whether or not the state was lost.
	if err := removeGenerated(filepath.Join(r.home, "corpus"), r.tools.corpus); err != nil {
		return err
	}
	r.before = r.planUnlocked(ctx, "bare plan")
	r.notePlan(r.before.name, r.before.plan)
	return r.before.err
}

// planUnlocked takes no lock, which would count as a write.
func (r *rootRoute) planUnlocked(ctx context.Context, name string) step {
	return r.plan(ctx, name, "-lock=false")
}

// pull reads the backend's state, and keeps a copy with the logs.
func (r *rootRoute) pull(ctx context.Context, name string) (state, error) {
	pulled := r.run(ctx, "state pull", r.tools.cli, "state", "pull")
	if pulled.err != nil {
		return nil, pulled.err
	}
	var content json.RawMessage
	if err := decodeOutput(pulled.output, &content); err != nil {
		return nil, fmt.Errorf("%s: reading the state: %w", pulled.name, err)
	}
	path := filepath.Join(r.logs, name)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		return nil, err
	}
	return readState(path)
}

// setUp runs setup, and keeps the prediction of its drill. The emulator lists a tag at once or never, so the wait is short.
func (r *rootRoute) setUp(ctx context.Context) error { return r.runSetup(ctx, "setup", true) }

// runSetup follows the advice to apply if mayApply is set, and then runs setup again for a current prediction.
func (r *rootRoute) runSetup(ctx context.Context, name string, mayApply bool) error {
	s := r.run(ctx, name, r.tools.provider, "setup", "-json", "-cli", r.tools.cli, "-estate", estate, "-write", "-wait", "5s")
	r.checkWrites(s, nil)
	if !s.completed() {
		return s.err
	}
	var document struct {
		Setup struct {
			Resources []struct {
				Address, Result, Why string
				AwaitsApply          bool `json:"awaits_apply"`
			}
			Drill *struct{ Instances []reportEntry }
		}
	}
	if err := decodeOutput(s.output, &document); err != nil || document.Setup.Drill == nil {
		return errors.Join(errors.New("setup: no report of a drill"), err, s.err)
	}
	r.predicted = newReport(document.Setup.Drill.Instances)
	var untagged, awaiting []string
	for _, resource := range document.Setup.Resources {
		if resource.AwaitsApply && mayApply {
			awaiting = append(awaiting, resource.Address)
		} else if resource.AwaitsApply || resource.Result == "left" || resource.Result == "failed" {
			untagged = append(untagged, fmt.Sprintf("%s: %s: %s", resource.Address, resource.Result, resource.Why))
		}
	}
	r.fail("setup: resources were not tagged", untagged)
	if findings := len(untagged) + len(r.predicted.listed()); (findings > 0) != (s.err != nil) {
		r.problems = append(r.problems, fmt.Sprintf("setup: wrong exit status for %d findings", findings))
	}
	if len(awaiting) == 0 {
		return r.commit()
	}
	r.notes = append(r.notes, "setup asked for an apply, to tag "+strings.Join(awaiting, ", "))
	if applied := r.cli(ctx, "tagging apply", "apply", "-auto-approve"); applied.err != nil {
		return applied.err
	}
	return r.runSetup(ctx, "second setup", false)
}

// commit keeps the configuration and the lock file as setup left them.
func (r *rootRoute) commit() error {
	r.committed = map[string][]byte{}
	return fs.WalkDir(os.DirFS(r.home), "corpus", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == ".terraform" || entry.Name() == prerequisitesDir:
			return fs.SkipDir
		case entry.Name() == lockFile || strings.HasSuffix(path, ".tf") || strings.HasSuffix(path, ".tf.json"):
			r.committed[path], err = os.ReadFile(filepath.Join(r.home, path))
		}
		return err
	})
}

// lose deletes the state, and goes on in a new clone. A local state's location is its path, so that clone replaces the first.
func (r *rootRoute) lose(ctx context.Context) error {
	if r.backend != nil {
		if err := r.backend.deleteState(ctx); err != nil {
			return err
		}
		r.home = filepath.Join(r.home, "clone")
	}
	err := r.checkoutAdapted(ctx)
	for path, content := range r.committed {
		err = cmp.Or(err, os.WriteFile(filepath.Join(r.home, path), content, 0o644))
	}
	if err != nil {
		return err
	}
	if err := r.initialize(ctx, "init after the loss"); err != nil {
		return err
	}
	installed := r.run(ctx, "setup install-only", r.tools.provider, "setup", "-cli", r.tools.cli, "-install-only", "-write")
	r.checkReadOnly(installed)
	return installed.err
}

// rebuild recovers and pushes the state, and compares states, reports and plans.
func (r *rootRoute) rebuild(ctx context.Context) error {
	file := filepath.Join(r.logs, "rebuilt.tfstate")
	reported, err := r.report(ctx, "recover", "-estate", estate, "-state-out", file)
	if err != nil {
		return err
	}
	var rebuilt state
	if _, err := os.Stat(file); err == nil { // A recovery that finds nothing writes no file.
		if pushed := r.run(ctx, "state push", r.tools.cli, "state", "push", file); pushed.err != nil {
			return pushed.err
		}
		if rebuilt, err = r.pull(ctx, "pushed.tfstate"); err != nil {
			return err
		}
	}
	r.checkPrediction(r.checkRebuilt(r.lost, rebuilt, reported), r.predicted)
	return r.checkLastPlan(r.before, r.planUnlocked(ctx, "plan after recovery"))
}
