package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"
)

const dependencyLockFile = ".terraform.lock.hcl"

// useHome gives the workspace a home directory, in which a filesystem mirror stands in for the registry. It has the given
// binaries of hashicorp/aws and no wrapper, which is for setup to install.
func useHome(t *testing.T, w *Workspace, home string, binaries ...string) {
	t.Helper()
	registry := filepath.Join(home, "registry")
	for _, binary := range binaries {
		version := regexp.MustCompile(`\d+\.\d+\.\d+`).FindString(filepath.Base(binary))
		if version == "" {
			t.Fatalf("the name of %s has no version", binary)
		}
		for _, host := range registryHosts {
			dir := filepath.Join(registry, host, "hashicorp", "aws", version, runtime.GOOS+"_"+runtime.GOARCH)
			must(t, os.MkdirAll(dir, 0o755))
			must(t, os.Symlink(binary, filepath.Join(dir, filepath.Base(binary))))
		}
	}
	config := filepath.Join(home, "cli.tfrc")
	const text = "provider_installation {\n  filesystem_mirror { path = %q }\n  filesystem_mirror { path = %q }\n}\n"
	must(t, os.WriteFile(config, fmt.Appendf(nil, text, registry, w.plugins), 0o644))
	w.Env = append(w.Env, "HOME="+home, "XDG_CACHE_HOME=", "TOFU_ESTATE_AWS=", "TF_CLI_CONFIG_FILE="+config)
}

// newMachine returns an empty workspace in the same emulated account, with a home directory of its own.
func newMachine(t *testing.T, w *Workspace, otherVersions ...string) *Workspace {
	t.Helper()
	w = w.NewWorkspace(w.CLI, t.TempDir())
	w.TakeAWS(bare)
	useHome(t, w, t.TempDir(), append(otherVersions, w.awsProgram())...)
	return w
}

// runSetup runs setup with the workspace's CLI.
func runSetup(t *testing.T, w *Workspace, args ...string) Result {
	t.Helper()
	return withProgram(w, w.program(own)).Run(t.Context(), append([]string{"setup", "-cli", w.CLI.Path}, args...)...)
}

func workspaceFile(t *testing.T, w *Workspace, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(w.Dir, name))
	must(t, err)
	return string(text)
}

func mustHaveFile(t *testing.T, w *Workspace, name, want string) {
	t.Helper()
	if got := workspaceFile(t, w, name); got != want {
		t.Errorf("%s is\n%s\nwant\n%s", name, got, want)
	}
}

func requireAWS(constraint string) string {
	return fmt.Sprintf("terraform {\n  required_providers {\n    aws = { version = %q }\n  }\n}\n", constraint)
}
