package acceptance

import (
	"hash/crc32"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// withCLI runs f beside other tests, in a workspace and an account of its own. The test's name chooses one of the installed
// CLIs, so that each CLI has its share, and the same share in every run.
func withCLI(t *testing.T, f func(t *testing.T, w *Workspace)) {
	t.Helper()
	withAbleCLI(t, nil, f)
}

// withAbleCLI is withCLI among the CLIs that have a feature. With nil, all have it.
func withAbleCLI(t *testing.T, able func(CLI) bool, f func(t *testing.T, w *Workspace)) {
	t.Helper()
	found := ableCLIs(t, able)
	runWith(t, f, found[int(crc32.ChecksumIEEE([]byte(t.Name())))%len(found)])
}

// eachCLI is withCLI for a test of something in which the CLIs differ: plan files, backends, installation, imports or signals.
// make test-all runs it with each CLI.
func eachCLI(t *testing.T, f func(t *testing.T, w *Workspace)) {
	t.Helper()
	if tier.Current() != tier.All {
		withCLI(t, f)
		return
	}
	runWith(t, f, ableCLIs(t, nil)...)
}

// ableCLIs returns the CLIs that have a feature, and skips the test if there is none.
func ableCLIs(t *testing.T, able func(CLI) bool) []CLI {
	t.Helper()
	if harness == nil {
		t.Skip("needs the CLI and the emulator that make test prepares")
	}
	found := slices.DeleteFunc(slices.Clone(harness.CLIs), func(cli CLI) bool { return able != nil && !able(cli) })
	if len(found) == 0 {
		t.Skipf("needs a feature that is missing from %v", harness.CLIs)
	}
	return found
}

func runWith(t *testing.T, f func(t *testing.T, w *Workspace), chosen ...CLI) {
	t.Helper()
	t.Parallel()
	for _, cli := range chosen {
		t.Run(cli.Name, func(t *testing.T) {
			if len(chosen) > 1 {
				t.Parallel()
			}
			f(t, openSandbox(t).NewWorkspace(cli, t.TempDir()))
		})
	}
}
