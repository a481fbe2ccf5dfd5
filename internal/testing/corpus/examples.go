package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

// findExamples returns the paths, relative to the corpus, of the selected configurations, or of all if none is selected.
func findExamples(corpus string, selected []string) ([]string, error) {
	var found []string
	err := fs.WalkDir(os.DirFS(corpus), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		if name := entry.Name(); path != "." && (name == "modules" || name[0] == '_' || name[0] == '.') {
			return fs.SkipDir
		}
		_, noManifest := os.Stat(filepath.Join(corpus, path, manifestFile))
		if noManifest == nil || len(configurationFiles(filepath.Join(corpus, path))) > 0 {
			found = append(found, path)
			return fs.SkipDir
		}
		return nil
	})
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading %s: %w", corpus, err)
	case len(found) == 0:
		return nil, fmt.Errorf("%s has no directory with .tf files", corpus)
	case len(selected) == 0:
		return found, nil
	}
	var examples []string
	for _, name := range selected {
		if !slices.Contains(found, name) {
			return nil, fmt.Errorf("%s has no configuration %q, only %s", corpus, name, strings.Join(found, ", "))
		}
		if !slices.Contains(examples, name) {
			examples = append(examples, name)
		}
	}
	return examples, nil
}

func configurationFiles(dir string) []string {
	names, _ := fs.Glob(os.DirFS(dir), "*.tf") // The only possible error is a malformed pattern.
	return names
}

// copyTree copies a directory without states and CLI data. It follows links, so that no write can reach the original.
func copyTree(from, to string) error {
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	if !info.IsDir() {
		content, err := os.ReadFile(from)
		if err != nil {
			return err
		}
		return os.WriteFile(to, content, info.Mode().Perm()|0o200)
	}
	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(to, 0o755); err != nil {
		return err
	}
	for _, entry := range entries {
		name := entry.Name()
		if name == ".git" || ownedByCLI(name) {
			continue
		}
		if err := copyTree(filepath.Join(from, name), filepath.Join(to, name)); err != nil {
			return err
		}
	}
	return nil
}

func ownedByCLI(name string) bool {
	return strings.HasPrefix(name, ".terraform") || strings.HasPrefix(name, stateFile)
}

// removeGenerated deletes the files of a copy that the original lacks, apart from states and CLI data.
func removeGenerated(copied, original string) error {
	return fs.WalkDir(os.DirFS(copied), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && ownedByCLI(entry.Name()) {
			return fs.SkipDir
		}
		if err != nil || entry.IsDir() || ownedByCLI(entry.Name()) {
			return err
		}
		if _, err := os.Stat(filepath.Join(original, path)); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return os.Remove(filepath.Join(copied, path))
	})
}

// pin replaces each file NAME of a root module with NAME.pinned, where there is one.
func pin(dir string) error {
	names, err := fs.Glob(os.DirFS(dir), "*.pinned")
	for _, name := range names {
		path := filepath.Join(dir, name)
		err = errors.Join(err, os.Rename(path, strings.TrimSuffix(path, ".pinned")))
	}
	return err
}

// localize removes the settings of a root module that would lead away from the emulator and the local state, and the
// estate argument, which the bare provider rejects.
func localize(dir string) error {
	for _, name := range configurationFiles(dir) {
		path := filepath.Join(dir, name)
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		file, diagnostics := hclwrite.ParseConfig(source, name, hcl.InitialPos)
		if diagnostics.HasErrors() {
			return diagnostics
		}
		for _, block := range file.Body().Blocks() {
			if block.Type() == "terraform" {
				remove(block.Body(), "backend", "cloud", "encryption")
			} else if block.Type() == "provider" && slices.Contains(block.Labels(), "aws") {
				remove(block.Body(), "endpoints", "profile", "shared_config_files", "shared_credentials_files", "estate")
			}
		}
		if err := os.WriteFile(path, file.Bytes(), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// remove deletes arguments and nested blocks by name.
func remove(body *hclwrite.Body, names ...string) {
	for _, name := range names {
		body.RemoveAttribute(name)
	}
	for _, block := range body.Blocks() {
		if slices.Contains(names, block.Type()) {
			body.RemoveBlock(block)
		}
	}
}
