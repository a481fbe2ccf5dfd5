// Package servers runs a real Kubernetes API server and a real PostgreSQL server for tests. Each server listens on free ports of
// 127.0.0.1, keeps its data in a temporary directory, and records the writes that it receives.
//
// `make servers` installs the programs, and the providers that manage them, from conda-forge.
package servers

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
)

// Installation is the directory of the conda environment that has the servers and their providers.
type Installation string

// Find returns the installation that ESTATE_SERVERS names, by default the one that make installs. root is the repository's directory.
func Find(root string) (Installation, error) {
	dir, err := filepath.Abs(cmp.Or(os.Getenv("ESTATE_SERVERS"), filepath.Join(root, ".cache", "servers")))
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(filepath.Join(dir, "bin")); err != nil {
		return "", fmt.Errorf("the test servers are not installed: run make servers (%w)", err)
	}
	return Installation(dir), nil
}

func (i Installation) program(name string) string { return filepath.Join(string(i), "bin", name) }

// Provider is an installed provider.
type Provider struct {
	// Source is its source address without a hostname, such as hashicorp/helm.
	Source string
	// Version is the installed version.
	Version string
	// Program is the path of its binary.
	Program string
}

// Providers returns the providers for Kubernetes, Helm and PostgreSQL.
func (i Installation) Providers() ([]Provider, error) {
	var all []Provider
	for _, source := range []string{"hashicorp/kubernetes", "hashicorp/helm", "cyrilgdn/postgresql"} {
		// conda-forge puts every provider into the namespace hashicorp, whatever its source is.
		pattern := filepath.Join(string(i), "plugins", "registry.terraform.io", "*", path.Base(source), "*", "*", "terraform-provider-*")
		found, err := filepath.Glob(pattern)
		if err != nil || len(found) == 0 {
			return nil, fmt.Errorf("%s is not installed in %s: run make servers", source, i)
		}
		version := filepath.Base(filepath.Dir(filepath.Dir(found[0])))
		all = append(all, Provider{Source: source, Version: version, Program: found[0]})
	}
	return all, nil
}
