package acceptance

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// previousCommit is a released version whose states and tags must keep working.
const previousCommit = "985db33"

// TestWrappedUpgrade applies with the previous version. This version then plans no change, and recovers from the old tags.
func TestWrappedUpgrade(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		previous := previousWrapper(t)
		s := openScenario(t, w, filepath.Join("testdata", "upgrade.tf"))
		s.setenv(programVariable + "=" + previous)
		s.run("apply")
		const notes = ".terraform/tofu-estate.jsonl"
		s.require(s.read(notes) != "", "%s wrote nothing to %s", previousCommit, notes)

		s.TakeAWS(wrapped)
		s.planIsEmpty()
		s.require(len(s.last.Warnings()) == 0, "the first plan after the upgrade has warnings")
		s.recoverState()
		_, err := os.Stat(filepath.Join(s.Dir, notes))
		s.require(errors.Is(err, fs.ErrNotExist), "%s may hold secrets and was not removed", notes)
	})
}

// previousWrapper returns the binary of previousCommit under the name of hashicorp/aws: ESTATE_PREVIOUS, or a new build.
func previousWrapper(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	program := filepath.Join(dir, "terraform-provider-aws")
	if binary := os.Getenv("ESTATE_PREVIOUS"); binary != "" {
		must(t, os.Symlink(binary, program))
		return program
	}
	if exec.CommandContext(t.Context(), "git", "cat-file", "-e", previousCommit).Run() != nil {
		t.Skipf("needs commit %s: run git fetch --unshallow, or set ESTATE_PREVIOUS=FILE", previousCommit)
	}
	for _, args := range [][]string{
		{"git", "-C", harness.Root, "archive", "--output", filepath.Join(dir, "source.tar"), previousCommit},
		{"tar", "-xf", "source.tar"},
		{"go", "build", "-ldflags", "-s -w", "-o", program, "."},
	} {
		command := exec.CommandContext(t.Context(), args[0], args[1:]...)
		command.Dir = dir
		if out, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%q: %v\n%s", args, err, out)
		}
	}
	return program
}
