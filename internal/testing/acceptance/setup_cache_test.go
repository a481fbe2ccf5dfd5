package acceptance

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestStoredProviderSurvivesAnotherProject lets the init of an unwrapped project fail while it unpacks hashicorp/aws
// into a shared plugin cache. Then it damages the stored programs itself, and follows the errors.
func TestStoredProviderSurvivesAnotherProject(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		plugins, stored := t.TempDir(), t.TempDir()
		w.Env = append(w.Env, "TF_CLI_CONFIG_FILE="+packedMirror(t, w.awsProgram()), "TF_PLUGIN_CACHE_DIR="+plugins,
			"TOFU_ESTATE_CACHE_DIR="+stored)
		must(t, w.Write("main.tf", AWSBlock()+setupVPC))
		must(t, w.Write("plain/main.tf", setupVPC))
		runSetup(t, w, "-estate=shop", "-write").Must(t)

		cached := filepath.Join(t.TempDir(), "cached") // the failed init deletes the name in the plugin cache
		must(t, os.Link(onlyMatch(t, plugins, "*/hashicorp/aws/*/*/terraform-provider-aws*"), cached))
		limited := runInShell(t, w, fmt.Sprintf("ulimit -f 20000 && '%s' -chdir=plain init", w.CLI.Path))
		if w.CLI.Name == "Terraform" { // OpenTofu does not unpack over an intact package
			limited.MustFail(t)
		}
		if info, err := os.Stat(cached); err != nil || info.Size() > 20000*1024 {
			t.Logf("this CLI does not rewrite the plugin cache in place (%v)", err)
		}
		w.Plan(ctx).Must(t)

		const repair = "terraform-provider-estate setup -install-only -write"
		for _, program := range []string{"wrapper/*/terraform-provider-aws", "aws/*/*/*/terraform-provider-aws*"} {
			cutShort(t, onlyMatch(t, stored, program))
			w.Plan(ctx).MustFail(t, repair)
			runSetup(t, w, strings.Fields(repair)[2:]...).Must(t)
		}
		w.Plan(ctx).Must(t)
	})
}

// cutShort replaces a program with its beginning. It cannot be truncated while a process of the last command still runs it.
func cutShort(t *testing.T, name string) {
	t.Helper()
	f, err := os.Open(name)
	must(t, err)
	start, err := io.ReadAll(io.LimitReader(f, 1<<20))
	must(t, errors.Join(err, f.Close(), os.Remove(name), os.WriteFile(name, start, 0o755)))
}

func onlyMatch(t *testing.T, dir, pattern string) string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(names) != 1 {
		t.Fatalf("%s matches %q (%v)", pattern, names, err)
	}
	return names[0]
}

// packedMirror returns a CLI configuration file for a mirror with an archive of hashicorp/aws. init unpacks that, where
// it would link to a directory.
func packedMirror(t *testing.T, binary string) string {
	t.Helper()
	dir := t.TempDir()
	archive, err := os.Create(filepath.Join(dir, "aws.zip"))
	must(t, err)
	header, packer := &zip.FileHeader{Name: filepath.Base(binary)}, zip.NewWriter(archive)
	header.SetMode(0o755)
	to, err := packer.CreateHeader(header)
	must(t, err)
	from, err := os.Open(binary)
	must(t, err)
	_, err = io.Copy(to, from)
	for _, err := range []error{err, from.Close(), packer.Close(), archive.Close()} {
		must(t, err)
	}
	version := regexp.MustCompile(`\d+\.\d+\.\d+`).FindString(header.Name)
	name := fmt.Sprintf("terraform-provider-aws_%s_%s_%s.zip", version, runtime.GOOS, runtime.GOARCH)
	for _, host := range registryHosts {
		packages := filepath.Join(dir, host, "hashicorp", "aws")
		must(t, os.MkdirAll(packages, 0o755))
		must(t, os.Link(archive.Name(), filepath.Join(packages, name)))
	}
	config := filepath.Join(dir, "cli.tfrc")
	must(t, os.WriteFile(config, fmt.Appendf(nil, "provider_installation {\n  filesystem_mirror { path = %q }\n}\n", dir), 0o644))
	return config
}
