package main

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	testDeclaration = regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Benchmark)\w+)\(`)
	testReference   = regexp.MustCompile(`^(Test|Fuzz|Benchmark)[A-Z]\w*$`)
	pathReference   = regexp.MustCompile(`^[a-z][\w/]*(/|\.go|\.yaml)$`)
)

// TestDesignNamesRealCode checks that the files, directories and tests that the maintainers' pages name exist.
func TestDesignNamesRealCode(t *testing.T) {
	root, tests := os.DirFS(repository), map[string]bool{}
	err := fs.WalkDir(root, "internal", func(name string, _ fs.DirEntry, err error) error {
		if err == nil && strings.HasSuffix(name, "_test.go") {
			for _, match := range testDeclaration.FindAllStringSubmatch(readFile(t, name), -1) {
				tests[match[1]] = true
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	exists := func(name string) bool {
		return slices.ContainsFunc([]string{".", "internal", "internal/provider"}, func(dir string) bool {
			_, err := fs.Stat(root, path.Join(dir, name))
			return err == nil
		})
	}
	for _, page := range []string{"DESIGN.md", "CONTRIBUTING.md"} {
		for _, span := range codeSpan.FindAllStringSubmatch(strings.ReplaceAll(readFile(t, page), "```", ""), -1) {
			name := span[1]
			if testReference.MatchString(name) && !tests[name] || pathReference.MatchString(name) && !exists(name) {
				t.Errorf("%s names %s, which does not exist", page, name)
			}
		}
	}
}
