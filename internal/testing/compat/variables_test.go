package compat

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestVariables notices an environment variable that the source no longer names. TestCommands and TestEstates check
// the effect of the main ones. The AWS SDK reads the AWS_ variables.
func TestVariables(t *testing.T) {
	current := variablesInSource(t)
	eachRelease(t, "variables", func() []string { return current }, func(t *testing.T, recorded []string) {
		for _, name := range recorded {
			if !slices.Contains(current, name) {
				differs(t, "%s is no longer read", name)
			}
		}
	})
}

var (
	variableLiteral = regexp.MustCompile(`"((?:TOFU|TFC?)_[A-Z0-9_]+)"`)
	notProduct      = regexp.MustCompile(`^(\..+|lab|testing|acceptance|docs|tools|testdata)$`)
)

func variablesInSource(t *testing.T) (names []string) {
	must(t, fs.WalkDir(os.DirFS(*sourceDir), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && notProduct.MatchString(filepath.Base(path)):
			return fs.SkipDir
		case strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go"):
			for _, match := range variableLiteral.FindAllStringSubmatch(readFile(t, filepath.Join(*sourceDir, path)), -1) {
				names = append(names, match[1])
			}
		}
		return nil
	}))
	slices.Sort(names)
	return slices.Compact(names)
}
