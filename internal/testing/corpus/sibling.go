package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

const siblingFile = "sibling.yaml"

// sibling says how a second deployment of a configuration differs. If it is empty, only generated names do.
type sibling struct {
	Variables map[string]any
	// Replace has the new text for each old one, in the .tf and .tfvars files of the configuration's directory.
	Replace map[string]string
	// Shared has the addresses of what exists once in an account, so that both deployments manage it.
	Shared []string
}

func hasSibling(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, siblingFile))
	return err == nil
}

func (s sibling) isShared(address string) bool { return slices.Contains(s.Shared, address) }

// edit turns a copy of a configuration into its sibling, which has a local state. root is the root module, in or below dir.
func (s sibling) edit(dir, root string) error {
	var pairs []string
	for _, old := range slices.Backward(sortedKeys(s.Replace)) { // A text wins over one that it starts with.
		pairs = append(pairs, old, s.Replace[old])
	}
	replacer, unused := strings.NewReplacer(pairs...), sortedKeys(s.Replace)
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && (entry.Name() == prerequisitesDir || ownedByCLI(entry.Name())) {
			return fs.SkipDir
		}
		if err != nil || entry.IsDir() || filepath.Ext(name) != ".tf" && filepath.Ext(name) != ".tfvars" {
			return err
		}
		source, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		unused = slices.DeleteFunc(unused, func(old string) bool { return bytes.Contains(source, []byte(old)) })
		return os.WriteFile(filepath.Join(dir, name), []byte(replacer.Replace(string(source))), 0o644)
	})
	if err == nil && len(unused) > 0 {
		err = fmt.Errorf("%s: no file contains %q", siblingFile, unused)
	}
	if len(s.Variables) > 0 {
		variables, encodeErr := json.Marshal(s.Variables)
		// The CLI reads these files in the order of their names, and the last value wins.
		err = errors.Join(err, encodeErr, os.WriteFile(filepath.Join(root, "zz_sibling.auto.tfvars.json"), variables, 0o644))
	}
	const local = "terraform {\n  backend \"local\" {}\n}\n"
	return errors.Join(err, os.WriteFile(filepath.Join(root, "sibling_override.tf"), []byte(local), 0o644))
}

func (r *importRoute) readSibling(context.Context) error {
	path := filepath.Join(r.tools.corpus, r.example, siblingFile)
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	decoder := yaml.NewDecoder(bytes.NewReader(content))
	decoder.KnownFields(true)
	if err := decoder.Decode(&r.sibling); err != nil {
		return fmt.Errorf("reading %s: %w", path, err)
	}
	return nil
}

// siblingStages follow the prerequisites. Once ours is applied, an account cannot go back to having only the other.
func (r *importRoute) siblingStages(e *emulator) (stages []stage) {
	unlessApplied := func(next stage) stage {
		return func(ctx context.Context) error {
			if r.lost != nil {
				return nil
			}
			return next(ctx)
		}
	}
	alone, both := r.withEachCLI(r.measureAlone), r.withEachCLI(r.measureBoth)
	if r.tools.seed != "" {
		alone = r.withDamage(func(ctx context.Context, _ groundTruth) error { return r.measureAlone(ctx) })
		both = r.withDamage(r.answerQuestions)
	}
	alone = unlessApplied(alone)
	switch t := r.tools; {
	case t.hold && t.ours:
		return []stage{r.applySibling, r.applyOurs, r.holdApplied(e)}
	case t.hold:
		return []stage{r.applySibling, r.holdApplied(e)}
	case t.resume != "" && t.ours:
		return []stage{alone, unlessApplied(r.applyOurs), both}
	case t.resume != "":
		return []stage{alone, func(ctx context.Context) error {
			if r.lost == nil {
				return nil
			}
			return both(ctx)
		}}
	}
	return []stage{r.applySibling, alone, r.applyOurs, both}
}

// applySibling applies the other deployment in a directory of its own.
func (r *importRoute) applySibling(ctx context.Context) error {
	home, own := r.home, r.manifest
	defer func() { r.home, r.manifest = home, own }()
	r.home, r.manifest.BackendConfig = filepath.Join(home, "sibling"), nil
	if err := r.checkoutAdapted(ctx); err != nil {
		return err
	}
	if err := r.sibling.edit(filepath.Join(r.home, "corpus", r.example), r.dir()); err != nil {
		return err
	}
	if err := r.initialize(ctx, "sibling init"); err != nil {
		return err
	}
	return r.cli(ctx, "sibling apply", "apply", "-auto-approve").err
}

// applyOurs applies the configuration beside its sibling. Their plans are not compared, so it makes none.
func (r *importRoute) applyOurs(ctx context.Context) error {
	if err := r.checkoutAdapted(ctx); err != nil {
		return err
	}
	if err := r.applyUnplanned(ctx); err != nil {
		return err
	}
	return r.saveApplied(ctx)
}

func (r *importRoute) measureAlone(ctx context.Context) error {
	first, accepted, err := r.importTwice(ctx, "import beside the other")
	if err != nil {
		return err
	}
	r.scoreAlone(first, accepted, r.sibling.isShared)
	return r.checkConflicts(ctx, accepted)
}

func (r *importRoute) measureBoth(ctx context.Context) error {
	first, accepted, err := r.importTwice(ctx, "import with both")
	if err == nil {
		r.scoreImport(r.lost, first, accepted)
	}
	return err
}
