package tfcli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"
)

// PullState returns the backend's state, or nothing if there is none. It takes no lock.
func (c CLI) PullState(ctx context.Context) ([]byte, error) { return c.read(ctx, "state", "pull") }

// PullExistingState is PullState for a workspace that may not exist, as after its state was deleted. Its error is that of InParagraphs.
func (c CLI) PullExistingState(ctx context.Context) ([]byte, error) {
	if c.LacksWorkspace(ctx) {
		return nil, nil
	}
	text, err := c.PullState(ctx)
	return text, InParagraphs(err)
}

// LacksWorkspace reports whether the backend is known not to have the selected workspace. `state pull` would then lock the backend, and
// create that workspace with an empty state. Every backend lists the default workspace, whether it has a state or not.
func (c CLI) LacksWorkspace(ctx context.Context) bool {
	selected, _ := Workspace(DataDir(c.Dir)) // the CLI reports what is wrong with the data directory
	if selected = cmp.Or(c.Workspace, selected, "default"); selected == "default" {
		return false
	}
	// A list without "default" is of HCP Terraform, where the names can differ, or has not been understood.
	all, err := c.Workspaces(ctx)
	return err == nil && slices.Contains(all, "default") && !slices.Contains(all, selected)
}

// ShowPlan returns a saved plan as JSON.
func (c CLI) ShowPlan(ctx context.Context, path string) ([]byte, error) {
	return c.read(ctx, "show", "-json", path)
}

// read runs a read-only subcommand, and returns the JSON that it prints, if any.
//
// OpenTofu needs variables for backends and encryption, and recent Terraform versions for module sources. Older
// versions of both reject the options, so the other form is tried after a failure. Variables are left out only after such a
// rejection: their defaults may name another state or another key.
func (c CLI) read(ctx context.Context, verb, argument string, operands ...string) ([]byte, error) {
	env := stateEnvironment()
	try := func(variables []string) ([]byte, error) {
		out, err := c.run(ctx, env, slices.Concat([]string{verb, argument, "-no-color"}, variables, operands)...)
		if err != nil {
			return nil, err
		}
		return document(out)
	}
	first, second := c.variableForms()
	out, err := try(first)
	if err == nil {
		return out, nil
	}
	if len(second) > 0 || len(first) > 0 && rejectedOption.MatchString(err.Error()) {
		if out, err := try(second); err == nil {
			return out, nil
		}
	}
	if e, ok := errors.AsType[*RunError](err); ok {
		return nil, &readError{dir: c.Dir, subcommand: verb + " " + argument, RunError: e}
	}
	return nil, fmt.Errorf("running `%s %s`: %w", verb, argument, err)
}

// stateEnvironment lacks the variables that are meant for the command that the user ran, or for a provider process of it.
func stateEnvironment() []string {
	return environmentWithout("TF_CLI_ARGS", "TF_LOG", "TF_TEMP_LOG_PATH=", "TF_PLUGIN_MAGIC_COOKIE=", "PLUGIN_")
}

// variableForms returns the variable options to try first and second. One of the two is empty.
func (c CLI) variableForms() (first, second []string) {
	if first = Arguments(Rereadable(c.Dir, c.Variables)); c.Tool == Terraform {
		return nil, first
	}
	return first, nil
}

// readError is a subcommand on a state or a plan that has failed. Its text is one line, so that it can be part of a sentence.
type readError struct {
	dir, subcommand string
	*RunError
}

func (e *readError) Error() string {
	line := fmt.Sprintf("%.600s", strings.Join(strings.Fields(e.Stderr), " "))
	return fmt.Sprintf("running `%s`: %s", e.subcommand, &RunError{Err: e.Err, Stderr: line})
}

// quotedWidth leaves room for the indentation in a line of 100 columns.
const quotedWidth = 98

// InParagraphs returns the error of a read-only subcommand with the CLI's own lines indented below it, for a message
// that ends with the error or goes on in a new paragraph. That is a *ConfigurationError if the configuration is the cause. It
// returns any other error as it is.
func InParagraphs(err error) error {
	e, ok := errors.AsType[*readError](err)
	if !ok || e.Stderr == "" {
		return err
	}
	var quoted strings.Builder
	for line := range strings.Lines(wordwrap.WrapString(fmt.Sprintf("%.2000s", e.Stderr), quotedWidth)) {
		quoted.WriteString(strings.TrimRight("\n  "+line, " \r\n"))
		if strings.TrimSpace(line) == "" {
			quoted.WriteString("\n")
		}
	}
	err = fmt.Errorf("running `%s`: %w\n%s", e.subcommand, e.Err, quoted.String())
	if blamesConfiguration(e.dir, e.Stderr) {
		return &ConfigurationError{
			error: err, NeedsInit: notInstalled.MatchString(e.Stderr), RepeatsImport: strings.Contains(e.Stderr, "Duplicate import"),
		}
	}
	return err
}

var rejectedOption = regexp.MustCompile(`flag provided but not defined|Usage: `)

var documentStart = regexp.MustCompile(`(?m)^\{`)

// document returns the JSON object in a CLI's output, which may also contain warnings.
func document(out []byte) ([]byte, error) {
	at := documentStart.FindIndex(out)
	if at == nil {
		if len(bytes.TrimSpace(out)) > 0 && !bytes.Contains(out, []byte("Warning: ")) {
			return nil, errors.New("the output is not JSON")
		}
		return nil, nil
	}
	var text json.RawMessage
	err := json.NewDecoder(bytes.NewReader(out[at[0]:])).Decode(&text)
	return text, err
}
