// Package tfcli is the only package that runs OpenTofu or Terraform. It also inspects the CLI that has started this
// process as a provider, and reads what a CLI keeps in its working directory.
package tfcli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
)

// Runner runs one subcommand. Package testing/fakecli has one that needs no executable.
type Runner interface {
	// Run returns the standard output, also of a subcommand that fails. Its error is a *RunError.
	Run(ctx context.Context, c Command) ([]byte, error)
}

// Command is a command line without the program, and its complete environment.
type Command struct {
	Dir       string
	Args, Env []string
	// Detached is set for a command that must not be stopped halfway. Only such a command has a Stdin.
	Detached bool
	Stdin    []byte
}

// RunError is a subcommand that has failed. It never has the standard output, which may contain secrets.
type RunError struct {
	Err    error
	Stderr string
}

func (e *RunError) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("%s: %.2000s", e.Err, e.Stderr), ": ")
}

func (e *RunError) Unwrap() error { return e.Err }

// CLI is OpenTofu or Terraform in a root module's directory.
type CLI struct {
	Path string
	Tool Tool
	Dir  string
	// Variables are the -var and -var-file options, in order. A relative path starts at Dir.
	Variables []Option
	// Workspace overrides the one that is selected in Dir.
	Workspace string
	// Runner, if set, is used instead of the executable at Path.
	Runner Runner
}

// Name returns the usual name of the command.
func (c CLI) Name() string { return c.Tool.Command() }

// run adds settings to an environment, and runs a subcommand in it.
func (c CLI) run(ctx context.Context, env []string, args ...string) ([]byte, error) {
	return c.runCommand(ctx, Command{Args: args, Env: env})
}

func (c CLI) runCommand(ctx context.Context, command Command) ([]byte, error) {
	// Terraform would otherwise ask a server for its newest version.
	command.Dir, command.Env = c.Dir, slices.Concat(command.Env, []string{"TF_INPUT=0", "CHECKPOINT_DISABLE=1"})
	if c.Workspace != "" {
		command.Env = append(command.Env, "TF_WORKSPACE="+c.Workspace)
	}
	runner := c.Runner
	if runner == nil {
		runner = executable(c.Path)
	}
	return runner.Run(ctx, command)
}

// environmentWithout returns the environment without the variables that have one of the prefixes.
func environmentWithout(prefixes ...string) []string {
	return slices.DeleteFunc(os.Environ(), func(entry string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(entry, prefix) })
	})
}

// Init runs init, with the options that TF_CLI_ARGS adds.
func (c CLI) Init(ctx context.Context) error {
	_, err := c.run(ctx, os.Environ(), append([]string{"init", "-input=false", "-no-color"}, Arguments(c.Variables)...)...)
	if e, ok := errors.AsType[*RunError](err); ok {
		return fmt.Errorf("%s init: %w\n%s", c.Name(), e.Err, e.Stderr)
	}
	return err
}

// Workspaces lists the workspaces. It fails for a backend that has none.
func (c CLI) Workspaces(ctx context.Context) ([]string, error) {
	try := func(variables []string) ([]byte, error) {
		return c.run(ctx, stateEnvironment(), append([]string{"workspace", "list"}, variables...)...)
	}
	first, second := c.variableForms() // as in read
	out, err := try(first)
	if err != nil && (len(second) > 0 || len(first) > 0 && rejectedOption.MatchString(err.Error())) {
		out, err = try(second)
	}
	if err != nil {
		return nil, err
	}
	return workspaceNames(string(out)), nil
}

var workspaceLine = regexp.MustCompile(`(?m)^(?:\x1b\[\d+m)*[* ] ([^\s\x1b]+)(?:\x1b\[\d+m)*\r?$`)

// workspaceNames leaves out the warnings that a CLI prints among the names, as for a deprecated argument of the backend.
func workspaceNames(output string) (names []string) {
	for _, match := range workspaceLine.FindAllStringSubmatch(output, -1) {
		names = append(names, match[1])
	}
	return names
}

// Version is what a CLI reports about itself and the providers in the lock file.
type Version = tfjson.VersionOutput

// Version runs `version -json`.
func (c CLI) Version(ctx context.Context) (v Version, err error) {
	out, err := c.run(ctx, os.Environ(), "version", "-json")
	if err != nil {
		return v, err
	}
	start := max(bytes.IndexByte(out, '{'), 0) // a version manager may print before it
	err = json.NewDecoder(bytes.NewReader(out[start:])).Decode(&v)
	return v, err
}
