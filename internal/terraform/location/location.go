// Package location identifies the state that the current command uses: its backend and workspace.
//
// Estate and address identify a resource, but they do not distinguish a lost state from a new one. The test command, a
// second workspace and a copied directory also start with an empty state, and would later destroy whatever they adopted.
// The binding on each resource therefore includes the location of the state that manages it.
//
// The CLI does not tell a provider where the state is. But it starts the provider in the root module's directory, whose
// data directory records the backend and the workspace, and its command line can be read.
package location

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Location is where the state of a command is stored, and what else a provider can find out about that command.
type Location struct {
	// ID identifies the state in bindings, as BACKEND/WORKSPACE/HASH. It is short, stable and free of secrets.
	ID string
	// Earlier are the IDs that earlier releases wrote for the same state.
	Earlier []string
	// Unknown is why the subcommand or the location of the state could not be established, or "".
	Unknown string
	// UnknownCommand is set if the subcommand is unknown. The run may then be a test.
	UnknownCommand bool
	// Test is set for the test command, whose state starts empty and is destroyed at the end. Each test run has its own
	// ID.
	Test bool
	// Tool is the CLI that runs the command.
	Tool tfcli.Tool
	// Variables are the -var and -var-file options, in order.
	Variables []tfcli.Option
	// Saved is set if the command applies a saved plan. Targeted is set if it has -target, -exclude or their file forms.
	Saved, Targeted bool
	// Executable is the path of the CLI, or "" if no CLI has started this process.
	Executable string
	// PlanFile is the saved plan being applied, and StateFile the value of -state. A relative path starts at the root
	// module's directory, also with -chdir.
	PlanFile, StateFile string
	// Began is when the command started. A resource that is newer counts as created by one of its provider processes.
	Began time.Time
	// Memory is shared by the provider processes of the command. It is nil if no CLI has started this process.
	Memory *handoff.Memory

	env environment
}

// Here returns the location for the working directory.
func Here() (Location, error) {
	// Earlier versions left variable values in this file. A read-only data directory is no reason to fail.
	_ = os.Remove(filepath.Join(tfcli.DataDir("."), "tofu-estate.jsonl"))
	return In(".")
}

// In returns the location for the root module in dir.
func In(dir string) (Location, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return Location{}, fmt.Errorf("finding the directory of the configuration: %w", err)
	}
	if resolved, err := filepath.EvalSymlinks(dir); err == nil {
		dir = resolved
	}
	host, err := os.Hostname()
	if err != nil {
		return Location{}, fmt.Errorf("finding the name of this machine: %w", err)
	}
	env := environment{dir: dir, host: host}
	if tfcli.StartedProvider() {
		env.caller = tfcli.Parent()
	}
	return env.locate()
}

// environment is what a provider can see of the command that started it.
type environment struct {
	dir, host string
	caller    tfcli.Caller
}

func (env environment) locate() (l Location, err error) {
	data := tfcli.DataDir(env.dir)
	if env.caller.ID != "" {
		l.Memory = handoff.NewMemory(data, env.caller)
	}
	l.Tool, l.Executable = env.caller.Tool(), env.caller.Path()
	l.PlanFile, l.StateFile = env.caller.PlanFile(), env.caller.Option("state")
	l.Began, l.Test, l.Saved = env.caller.Began, env.caller.Subcommand() == "test", l.PlanFile != ""
	l.env, l.UnknownCommand = env, env.caller.ID != "" && env.caller.Subcommand() == ""
	options, _ := env.caller.Arguments()
	for _, o := range options {
		switch o.Name {
		case "var", "var-file":
			l.Variables = append(l.Variables, o)
		case "target", "target-file", "exclude", "exclude-file":
			l.Targeted = true
		}
	}
	workspace, err := tfcli.Workspace(data)
	if err != nil {
		return l, err
	}
	var b Backend
	if _, _, remote := remoteRun(); !l.Test && !remote {
		if b, err = ReadBackend(data); err != nil {
			return l, err
		}
	}
	return l.WithBackend(b, workspace), nil
}

// WithBackend returns a copy that identifies the state in the given backend and workspace.
func (l Location) WithBackend(b Backend, workspace string) Location {
	env := l.env
	l.Earlier, l.Unknown = nil, ""
	if l.Test {
		l.ID = formatID("test", workspace, env.host, env.caller.ID)
		return l
	}
	if remote, selected, ok := remoteRun(); ok {
		b, workspace = remote, selected
	}
	local := localState{env.host, env.dir, l.StateFile}
	released := b.releasedLocations(workspace, local)
	var known bool
	if l.ID, known = b.location(workspace, local); !known {
		l.Unknown = fmt.Sprintf("this version does not know which settings of the backend %q identify a state", b.kind())
	}
	l.Earlier = slices.DeleteFunc(released, func(id string) bool { return id == l.ID })
	if l.UnknownCommand {
		// A test would otherwise tag its resources for the real state, which could then adopt them.
		l.ID, l.Earlier = formatID(unknownKind, workspace, l.ID), append(l.Earlier, l.ID)
		l.Unknown = env.caller.WhyUnknown()
	}
	return l
}

// WithUnknownBackend returns a copy for a command whose backend could not be established, for the given reason.
func (l Location) WithUnknownBackend(reason string) Location {
	l.ID, l.Earlier, l.Unknown = formatID(unknownKind, "unknown", l.ID), nil, reason
	return l
}

// unknownKind replaces the backend type in the bindings of a run that does not know where its state is.
const unknownKind = "unknown"

// IsUnknown reports whether the run's own bindings name no state location.
func (l Location) IsUnknown() bool { return strings.HasPrefix(l.ID, unknownKind+"/") }

// maxWorkspaceName limits the readable workspace name in an ID. The hash covers the whole name.
const maxWorkspaceName = 64

// formatID returns an ID that is valid in a tag. Only the hash distinguishes locations; the rest is for readers.
func formatID(kind, workspace string, parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(append([]string{kind, workspace}, parts...), "\x00")))
	hash := strings.ToLower(base32.HexEncoding.EncodeToString(sum[:5]))
	readable := []rune(strings.Map(func(r rune) rune {
		if r < unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.", r)) {
			return r
		}
		return '_'
	}, workspace))
	return kind + "/" + string(readable[:min(len(readable), maxWorkspaceName)]) + "/" + hash
}

// Is reports whether the location in a binding is that of this state.
func (l Location) Is(location string) bool {
	return location == l.ID || slices.Contains(l.Earlier, location)
}

// MayBeTest reports whether the run is a test, or cannot be told from one.
func (l Location) MayBeTest() bool { return l.Test || l.UnknownCommand }
