// Package terragrunt recognizes Terragrunt's units and working copies, without reading its configuration.
package terragrunt

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Kind is what a directory is to Terragrunt.
type Kind int

// The kinds of directory.
const (
	// None is no unit, or one in which Terragrunt has started this process and runs the CLI itself.
	None Kind = iota
	// WorkingCopy is where Terragrunt has copied a unit, to run the CLI there.
	WorkingCopy
	// UnitWithBackend is a unit whose backend is initialized in its own directory.
	UnitWithBackend
	// UnitWithoutBackend is a unit whose backend is initialized elsewhere, or not at all.
	UnitWithoutBackend
)

// Bypassed reports whether the CLI would lack some of what Terragrunt adds: the backend, provider blocks and inputs.
func (k Kind) Bypassed() bool { return k == UnitWithBackend || k == UnitWithoutBackend }

// Inspect returns the kind of a directory.
func Inspect(dir string) Kind {
	switch {
	case UnitOf(dir) != "" || containsAny(dir, ".terragrunt-source-version", ".terragrunt-module-manifest"):
		return WorkingCopy
	case !containsAny(dir, "terragrunt.hcl", "terragrunt.hcl.json"):
		return None
	}
	// Before 1.0, Terragrunt initializes a unit without a source in the unit's own directory.
	_, err := os.Stat(tfcli.DataDir(dir))
	switch hasCopies := containsAny(dir, ".terragrunt-cache"); {
	case err != nil || hasCopies && location.HasDefaultBackend(dir):
		return UnitWithoutBackend
	case hasCopies || starter() == 0:
		return UnitWithBackend
	}
	return None
}

// RunsIn reports whether Terragrunt has started this process in the directory of a unit, where it also runs the CLI.
func RunsIn(dir string) bool {
	return containsAny(dir, "terragrunt.hcl", "terragrunt.hcl.json") && Inspect(dir) == None
}

// UnitOf returns the directory of the unit whose working copy dir is, or "".
func UnitOf(dir string) string {
	dir, _ = filepath.Abs(dir)
	if unit, _, ok := strings.Cut(dir, filepath.FromSlash("/.terragrunt-cache/")); ok {
		return unit
	}
	return ""
}

func containsAny(dir string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	})
}

// starter returns the ID of the Terragrunt process that has started this one, or 0. A shell may be between them.
func starter() int32 {
	p, err := process.NewProcess(int32(os.Getppid())) //nolint:gosec // G115: process IDs fit.
	for range 2 {
		if err != nil {
			return 0
		}
		if name, _ := p.Name(); strings.HasPrefix(strings.ToLower(name), "terragrunt") {
			return p.Pid
		}
		p, err = p.Parent()
	}
	return 0
}
