package command

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/place"
	"github.com/tofu-estate/terraform-provider-estate/internal/setup"
)

// terragruntExec runs a command where Terragrunt runs the CLI.
const terragruntExec = "terragrunt exec --in-download-dir -- "

func containsAny(dir string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	})
}

// isWorkingCopy reports whether Terragrunt has copied a unit to dir, to run the CLI there.
func isWorkingCopy(dir string) bool {
	return setup.TerragruntUnit(dir) != "" || containsAny(dir, ".terragrunt-source-version", ".terragrunt-module-manifest")
}

// bypassesTerragrunt reports whether dir is a unit in which the CLI would lack what Terragrunt adds: the backend, the
// provider blocks and the inputs.
func bypassesTerragrunt(dir string) bool {
	if isWorkingCopy(dir) || !containsAny(dir, "terragrunt.hcl", "terragrunt.hcl.json") {
		return false
	}
	// Before 1.0, Terragrunt initializes a unit without a source in the unit's own directory.
	_, err := os.Stat(place.DataDir(dir))
	return err != nil || containsAny(dir, ".terragrunt-cache") || !startedByTerragrunt()
}

// startedByTerragrunt looks at the parent process, and at its parent in case a shell is between them.
func startedByTerragrunt() bool {
	p, err := process.NewProcess(int32(os.Getppid())) //nolint:gosec // G115: process IDs fit.
	for range 2 {
		if err != nil {
			return false
		}
		if name, _ := p.Name(); strings.HasPrefix(strings.ToLower(name), "terragrunt") {
			return true
		}
		p, err = p.Parent()
	}
	return false
}

// terragruntError names the command that works in a unit.
func (c *setupCommand) terragruntError(dir string) error {
	command := terragruntExec + program + " setup"
	if dir != "." {
		command = "cd " + quoted(dir) + " && " + command
	}
	for _, option := range []struct {
		set  bool
		name string
	}{{c.undo, " -undo"}, {c.installOnly, " -install-only"}, {c.anywhere, " -anywhere"}, {c.write, " -write"}} {
		if option.set {
			command += option.name
		}
	}
	first := "Set estate in the provider block that the unit generates or contains, add the hook"
	if c.undo || c.installOnly {
		first = "Follow the steps"
	}
	var leftover string
	if containsAny(dir, providerFile) {
		leftover = fmt.Sprintf("If the unit generates its provider block, remove %s, which duplicates it.", providerFile)
	}
	return stop("Directory is a Terragrunt unit",
		"Terragrunt runs the CLI with a backend, provider blocks and inputs that setup does not see here. Nothing was changed.",
		first+` from the guide "CI and Terragrunt", and run:`+"\n  "+command, leftover)
}
