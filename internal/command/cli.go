package command

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Version is the version of this program. The main package sets it.
var Version = "dev"

// cliOptions is the -cli option of commands that run OpenTofu or Terraform.
type cliOptions struct {
	cli string
}

func (o *cliOptions) register(flags *flag.FlagSet) {
	flags.StringVar(&o.cli, "cli", "", "Run `FILE` as tofu or terraform. Defaults to the one that "+
		"initialized the directory.")
}

// executable is an installed OpenTofu or Terraform.
type executable struct {
	path string
	kind tfcli.Tool
}

// name returns the usual name of the command.
func (e executable) name() string {
	if e.kind == tfcli.Terraform {
		return "terraform"
	}
	return "tofu"
}

// detectCLI finds the CLI for a root module. If the directory does not show which one it uses, OpenTofu is preferred.
func (o *cliOptions) detectCLI(dir string) (executable, error) {
	used := initializedBy(dir)
	names := []string{"tofu", "terraform"}
	if name := cmp.Or(o.cli, used); name != "" {
		names = []string{name}
	}
	for _, name := range names {
		path, err := exec.LookPath(name)
		if err != nil {
			continue
		}
		var e executable
		base := strings.ToLower(filepath.Base(name))
		if !strings.Contains(base, "tofu") && (strings.Contains(base, "terraform") || used == "terraform") {
			e.kind = tfcli.Terraform
		}
		e.path, err = filepath.Abs(path)
		return e, err
	}
	return executable{}, fmt.Errorf("cannot find the executable %s; add it to the PATH, or give its path with -cli",
		strings.Join(names, " or "))
}

var lockFileHeader = regexp.MustCompile(`(?m)^#.*"(tofu|terraform) init"`)

// initializedBy returns the name of the CLI that wrote a directory's dependency lock file, or "".
func initializedBy(dir string) string {
	text, _ := os.ReadFile(filepath.Join(dir, ".terraform.lock.hcl")) //nolint:gosec // G304: in the user's root module.
	if match := lockFileHeader.FindSubmatch(text); match != nil {
		return string(match[1])
	}
	return ""
}

// pullState returns the backend's state, which is empty if there is none. It takes no lock. OpenTofu needs the
// variables for backends and state encryption.
func (in *invocation) pullState(ctx context.Context, e executable, variables []tfcli.Option) ([]byte, error) {
	_, end := in.progress("Pulling the state", 0)
	defer end()
	return runstate.Pull(ctx, in.dir, location.Location{Executable: e.path, Tool: e.kind, Variables: absolute(variables)})
}

// cliArguments returns the -var and -var-file options for a CLI that runs in another directory.
func (o *configOptions) cliArguments() []string {
	var args []string
	for _, v := range absolute(o.variables) {
		args = append(args, "-"+v.Name+"="+v.Value)
	}
	return args
}

// absolute makes the paths of -var-file options absolute.
func absolute(variables []tfcli.Option) []tfcli.Option {
	out := slices.Clone(variables)
	for i, v := range out {
		if path, err := filepath.Abs(v.Value); err == nil && v.Name == "var-file" {
			out[i].Value = path
		}
	}
	return out
}

// versions returns the versions of this program and, if the CLI reports them, of the CLI and hashicorp/aws.
func (e executable) versions(ctx context.Context, dir string) []string {
	out := []string{program + " " + Version}
	cmd := exec.CommandContext(ctx, e.path, "version", "-json") //nolint:gosec // G204: the user's own CLI.
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "CHECKPOINT_DISABLE=1")
	var reported tfjson.VersionOutput
	if text, err := cmd.Output(); err != nil || json.Unmarshal(text, &reported) != nil {
		return append(out, e.name())
	}
	out = append(out, e.name()+" "+reported.Version+" on "+reported.Platform)
	for source, version := range reported.ProviderSelections {
		if strings.HasSuffix(source, "/hashicorp/aws") {
			out = append(out, "hashicorp/aws "+version)
		}
	}
	return out
}
