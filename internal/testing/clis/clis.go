// Package clis finds the OpenTofu and Terraform executables for the tests, the demo and the docs generator. tools/clis.sh
// selects them, as it does for make.
package clis

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
)

// Names of the two command lines.
const (
	OpenTofu  = "OpenTofu"
	Terraform = "Terraform"
)

// CLI is one command line that runs the provider.
type CLI struct {
	// Name is OpenTofu or Terraform.
	Name string
	// Version is what it calls itself, such as 1.12.6.
	Version string
	// Path is the binary.
	Path string
}

// String returns name and version.
func (c CLI) String() string { return c.Name + " " + c.Version }

// Command returns the name that diagnostics use for the CLI in commands.
func (c CLI) Command() string {
	if c.Name == Terraform {
		return "terraform"
	}
	return "tofu"
}

// StoresIdentity says whether the CLI keeps resource identities and imports by them: from version 1.12 on, both do.
func (c CLI) StoresIdentity() bool { return c.AtLeast("1.12") }

// AtLeast reports whether the CLI has this minor version, such as 1.12, or a later one. Prereleases count.
func (c CLI) AtLeast(minor string) bool { return semver.Compare("v"+c.Version, "v"+minor+".0-0") >= 0 }

// IsModel says whether internal/terraform/configuration is modelled on this version of the CLI. Another may rightly answer otherwise.
func (c CLI) IsModel() bool {
	models := map[string][]string{OpenTofu: {"v1.11", "v1.12"}, Terraform: {"v1.11", "v1.15"}}
	return slices.Contains(models[c.Name], semver.MajorMinor("v"+c.Version))
}

// Find returns the CLIs that are here, OpenTofu first; root is the folder of the repository. One that make has yet to build is left out.
func Find(ctx context.Context, root string) ([]CLI, error) {
	script := filepath.Join(root, "tools", "clis.sh")
	out, err := exec.CommandContext(ctx, script).Output() //nolint:gosec // G204: a script of this repository.
	if err != nil {
		return nil, fmt.Errorf("%s: %w", script, err)
	}
	var found []CLI
	for line := range strings.Lines(string(out)) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 3)
		if len(words) != 3 {
			return nil, fmt.Errorf("%s: %q is not name, version and path", script, line)
		}
		if _, err := os.Stat(words[2]); err == nil {
			found = append(found, CLI{Name: words[0], Version: words[1], Path: words[2]})
		}
	}
	return found, nil
}
