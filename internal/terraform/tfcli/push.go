package tfcli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// PushState stores a state with the backend's lock, and never with -force. It does not wait for a lock: its error is then a
// *LockError. Once the CLI has started, neither the end of ctx nor that of this process stops it.
func (c CLI) PushState(ctx context.Context, state []byte) error {
	return c.push(ctx, stateEnvironment(), state)
}

func (c CLI) push(ctx context.Context, env []string, state []byte) error {
	try := func(variables []string) error {
		args := append([]string{"state", "push", "-no-color", "-lock=true", "-lock-timeout=0s"}, variables...)
		_, err := c.runCommand(ctx, Command{Env: env, Args: append(args, "-"), Stdin: state, Detached: true})
		return err
	}
	// As in read, but a push is repeated only after a failure that has come before the backend was reached.
	first, second := c.variableForms()
	err := try(first)
	if err != nil && (len(first) > 0 && rejectedOption.MatchString(err.Error()) || len(second) > 0 && needsVariable.MatchString(err.Error())) {
		err = try(second)
	}
	e, ok := errors.AsType[*RunError](err)
	if !ok {
		return err
	}
	err = InParagraphs(&readError{dir: c.Dir, subcommand: "state push", RunError: e})
	if _, info, found := strings.Cut(e.Stderr, "Lock Info:"); found && strings.Contains(e.Stderr, "Error acquiring the state lock") {
		fields := map[string]string{}
		for _, match := range lockField.FindAllStringSubmatch(info, -1) {
			fields[match[1]] = strings.TrimSpace(match[2])
		}
		return &LockError{error: err, ID: fields["ID"], Operation: fields["Operation"], Who: fields["Who"], Created: fields["Created"]}
	}
	return err
}

// The CLIs report these only as text.
var (
	needsVariable = regexp.MustCompile(`Error: .*(variable|module source|module version)`)
	lockField     = regexp.MustCompile(`(?m)^\W*(ID|Operation|Who|Created):(.*)$`)
)

// LockError is a lock that another run has taken. Its fields are as the CLI prints them, and may be empty.
type LockError struct {
	error
	ID, Operation, Who, Created string
}

func (e *LockError) Unwrap() error { return e.error }

// EncryptState returns a state as OpenTofu would store it with the configuration's encryption settings. For that, OpenTofu
// pushes it to a local backend in a temporary directory.
func (c CLI) EncryptState(ctx context.Context, state []byte) (_ []byte, err error) {
	dir, err := os.MkdirTemp("", "estate-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	s, data := scratchDir(Resolve(".", dir)), DataDir(c.Dir)
	selected, err := Workspace(data)
	if err = cmp.Or(err, s.copyDataDir(data)); err != nil {
		return nil, err
	}
	if _, err := os.Stat(filepath.Join(s.dataDir(), "terraform.tfstate")); err != nil { // the push would reach the real state
		return nil, errors.New("init has not recorded a backend")
	}
	path := s.statePath()
	if c.Workspace = cmp.Or(c.Workspace, selected); c.Workspace != "default" {
		path = s.path("workspaces", c.Workspace, "terraform.tfstate")
	}
	if err := c.push(ctx, append(stateEnvironment(), "TF_DATA_DIR="+s.dataDir()), state); err != nil {
		return nil, fmt.Errorf("encrypting the state: %w", err)
	}
	return os.ReadFile(path) //nolint:gosec // G304: a file of the temporary directory.
}
