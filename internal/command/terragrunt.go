package command

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// terragruntExec runs a command where Terragrunt runs the CLI.
const (
	terragruntExec = "terragrunt" + execArguments
	execArguments  = " exec --in-download-dir -- "
)

const terragruntSummary = "Directory is a Terragrunt unit"

func containsAny(dir string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	})
}

// isWorkingCopy reports whether Terragrunt has copied a unit to dir, to run the CLI there.
func isWorkingCopy(dir string) bool {
	return install.TerragruntUnit(dir) != "" || containsAny(dir, ".terragrunt-source-version", ".terragrunt-module-manifest")
}

// bypassesTerragrunt reports whether dir is a unit in which the CLI would lack what Terragrunt adds: the backend, the
// provider blocks and the inputs.
func bypassesTerragrunt(dir string) bool {
	if isWorkingCopy(dir) || !containsAny(dir, "terragrunt.hcl", "terragrunt.hcl.json") {
		return false
	}
	// Before 1.0, Terragrunt initializes a unit without a source in the unit's own directory.
	_, err := os.Stat(tfcli.DataDir(dir))
	return err != nil || containsAny(dir, ".terragrunt-cache") || !startedByTerragrunt()
}

// lacksUnitBackend reports whether dir is a unit whose backend is initialized elsewhere, or not at all.
func lacksUnitBackend(dir string) bool {
	_, err := os.Stat(tfcli.DataDir(dir))
	return bypassesTerragrunt(dir) && (err != nil || containsAny(dir, ".terragrunt-cache") && hasDefaultBackend(dir))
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

// underTerragrunt returns advice that repeats the command where Terragrunt runs the CLI, and reads the state there.
func (in *invocation) underTerragrunt(intro string) string {
	line, note := terragruntExec+program+" "+in.name, ""
	if in.dir != "." {
		line = "cd " + quoted(in.dir) + " && " + line
	}
	for _, o := range in.options {
		isFile := slices.Contains([]string{"state", "state-out", "var-file", "html", "report", "accept"}, o.Name) ||
			o.Name == "cli" && filepath.Base(o.Value) != o.Value
		switch {
		case o.Name == "var": // it may be secret
			note = "\n\nAdd your -var options to this command."
		case o.Name == "state" && o.Value == stdinPath:
		case o.Value == "":
			line += " -" + o.Name
		case isFile:
			path, _ := filepath.Abs(o.Value) // the working directory has been read before
			line += " -" + o.Name + "=" + quoted(path)
		default:
			line += " -" + o.Name + "=" + quoted(o.Value)
		}
	}
	for _, arg := range in.args {
		line += " " + quoted(arg)
	}
	return diagnostics.Advice(intro, line) + note
}

// checkUnit stops a command that needs the backend in a Terragrunt unit that does not have it.
func (in *invocation) checkUnit() error {
	if !lacksUnitBackend(in.dir) {
		return nil
	}
	return stop(terragruntSummary,
		"Terragrunt runs the CLI with a backend and provider blocks that this command does not see here. Nothing was changed.",
		in.underTerragrunt("Run it through Terragrunt, without a pipe"))
}

// terragruntError names the command that works in a unit.
func (c *setupCommand) terragruntError(in *invocation) error {
	first := "Set estate in the provider block that the unit generates or contains, add the hook"
	if c.undo || c.installOnly {
		first = "Follow the steps"
	}
	var leftover string
	if containsAny(in.dir, providerFile) {
		leftover = fmt.Sprintf("If the unit generates its provider block, remove %s, which duplicates it.", providerFile)
	}
	return stop(terragruntSummary,
		"Terragrunt runs the CLI with a backend, provider blocks and inputs that setup does not see here. Nothing was changed.",
		in.underTerragrunt(first+` from the guide "CI and Terragrunt", and run`), leftover)
}
