package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const repository = "../../.."

// TestPagesAreCurrent generates the pages anew and compares them with docs/.
func TestPagesAreCurrent(t *testing.T) {
	tier.Needs(t, tier.Test)
	g, err := fromEnvironment(t.Context(), repository)
	if errors.Is(err, errNoTerraform) || errors.Is(err, errMissing) && os.Getenv("ESTATE_ACCEPTANCE") == "" {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	generated, err := g.generate(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	want, have := readPages(t, generated), readPages(t, filepath.Join(repository, "docs"))
	for name, text := range want {
		switch is, ok := have[name]; {
		case !ok:
			t.Errorf("docs/%s is missing: run make docs", name)
		case is != text:
			t.Errorf("docs/%s is not what make docs writes:\n%s", name, cmp.Diff(is, text))
		}
	}
	for name := range have {
		if _, ok := want[name]; !ok {
			t.Errorf("docs/%s is left over: run make docs", name)
		}
	}
}

// readPages returns the texts of all files by their paths within dir.
func readPages(t *testing.T, dir string) map[string]string {
	t.Helper()
	out, root := map[string]string{}, os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, name)
		out[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}
