package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestConformanceOfRecover checks the conformance suite's rules of recovery against both outputs of the recover command,
// with a real CLI and both real providers. CI checks the same rules in process, with the wrapper.
func TestConformanceOfRecover(t *testing.T) {
	tier.Needs(t, tier.All)
	for name, provider := range map[string]string{"native": "estate", "wrapped": "aws"} {
		t.Run(name, func(t *testing.T) {
			withCLI(t, func(t *testing.T, w *Workspace) {
				conformance.RunRecoverOnce(t, func(t *testing.T) conformance.Recoverer {
					t.Parallel()
					return newCLIDriver(t, w.CLI, provider, roleTypes)
				})
			})
		})
	}
}

func (d *cliDriver) Recover(c conformance.Config, s conformance.State, output conformance.Output) conformance.Result {
	ctx, args := d.t.Context(), []string{"recover", "-estate", c.Estate, "-cli", d.CLI.Path, fmt.Sprint("-anywhere=", c.OnExisting == "adopt")}
	if output == conformance.StateFile {
		return d.command(c, s, func(w *Workspace) Result {
			must(d.t, os.RemoveAll(filepath.Join(w.Dir, rebuiltFile)))
			if r := withProgram(w, w.program(own)).Run(ctx, append(args, "-state-out", rebuiltFile)...); r.Exit > 1 {
				return r
			} else if _, err := os.Stat(filepath.Join(w.Dir, rebuiltFile)); err != nil { // nothing was found
				return Result{}
			}
			return w.Run(ctx, "state", "push", rebuiltFile)
		})
	}
	var imported *Workspace
	result := d.command(c, s, func(w *Workspace) Result {
		r := withProgram(w, w.program(own)).Run(ctx, args...)
		if r.Exit > 1 {
			return r
		} else if r.Stdout == "" {
			return Result{}
		}
		must(d.t, w.Write("recovered.tf", r.Stdout))
		defer func() { must(d.t, os.Remove(filepath.Join(w.Dir, "recovered.tf"))) }()
		if r = w.Apply(ctx); r.Err == nil {
			imported = w
		}
		return r
	})
	if imported != nil { // one apply imports and writes the tags; reads are stale only during a command
		imported.Plan(ctx).MustBeEmpty(d.t)
	}
	return result
}
