// Package fakecli is a tfcli.Runner that needs no executable.
package fakecli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/mod/sumdb/dirhash"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// CLI responds to the subcommands that this program runs. It is safe for concurrent use, while its fields do not change.
type CLI struct {
	// States has the stored state of each workspace.
	States map[string]string
	// Subcommands replace or add subcommands, by their first word.
	Subcommands map[string]func(context.Context, tfcli.Command) ([]byte, error)
	// Failures makes plans fail at resource and data blocks of the root module, such as "data.x.y", with these errors.
	Failures map[string]string
	// Imports stands for import blocks. It has the attributes that each one reads, in JSON, by the address that it names.
	Imports map[string]string
	// Version is what providers are told.
	Version string

	mu    sync.Mutex
	calls []string
}

// In returns the fake as OpenTofu in a directory.
func (f *CLI) In(dir string) tfcli.CLI { return tfcli.CLI{Path: "tofu", Dir: dir, Runner: f} }

// Calls returns the command lines that were run, without the program.
func (f *CLI) Calls() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.calls)
}

// Run implements tfcli.Runner.
func (f *CLI) Run(ctx context.Context, c tfcli.Command) ([]byte, error) {
	f.mu.Lock()
	f.calls = append(f.calls, strings.Join(c.Args, " "))
	f.mu.Unlock()
	if run := f.Subcommands[c.Args[0]]; run != nil {
		return run(ctx, c)
	}
	switch strings.Join(c.Args[:min(len(c.Args), 2)], " ") {
	case "version -json":
		return json.Marshal(tfcli.Version{Version: "1.11.5", Platform: runtime.GOOS + "_" + runtime.GOARCH})
	case "workspace list":
		names := append(slices.Collect(maps.Keys(f.States)), "default")
		return []byte("  " + strings.Join(slices.Compact(slices.Sorted(slices.Values(names))), "\n  ") + "\n"), nil
	case "state pull":
		selected, err := tfcli.Workspace(tfcli.DataDir(c.Dir))
		return []byte(f.States[cmp.Or(Getenv(c, "TF_WORKSPACE"), selected)]), err
	}
	return nil, Failure("the fake CLI has no subcommand " + c.Args[0])
}

// Failure returns the error of a subcommand that prints a message and exits with 1.
func Failure(stderr string) error {
	return &tfcli.RunError{Err: errors.New("exit status 1"), Stderr: stderr}
}

// Getenv returns a variable of a command's environment.
func Getenv(c tfcli.Command, name string) string {
	for _, entry := range slices.Backward(c.Env) {
		if value, ok := strings.CutPrefix(entry, name+"="); ok {
			return value
		}
	}
	return ""
}

// AWSPackage is the directory into which init installs hashicorp/aws.
const AWSPackage = ".terraform/providers/registry.opentofu.org/hashicorp/aws/6.0.0/" + runtime.GOOS + "_" + runtime.GOARCH

// InstallAWS does what init does for a stand-in of hashicorp/aws, in the working directory. It keeps a lock file and a
// package that exist.
func InstallAWS(t *testing.T) {
	t.Helper()
	const binary, content = "terraform-provider-aws", "aws"
	hash, err := dirhash.Hash1([]string{binary}, func(string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(content)), nil
	})
	err = errors.Join(err, os.MkdirAll(AWSPackage, 0o700))
	for name, text := range map[string]string{
		AWSPackage + "/" + binary: content,
		".terraform.lock.hcl": fmt.Sprintf("provider %q {\n  version = \"6.0.0\"\n  hashes = [\n    %q,\n  ]\n}\n",
			"registry.opentofu.org/hashicorp/aws", hash),
	} {
		if _, missing := os.Stat(name); missing != nil {
			err = errors.Join(err, os.WriteFile(name, []byte(text), 0o600))
		}
	}
	if err != nil {
		t.Fatal(err)
	}
}
