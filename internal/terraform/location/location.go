// Package location tells where the state of the present run lives. Estate and address say which object an instance is; they do not
// tell a state that was lost from one that is new. `test`, a second workspace and a copied folder begin with an empty state too,
// and would destroy at their end what they took over. So the binding on each object names the place of the state that holds it.
//
// OpenTofu and Terraform tell a provider nothing of it. But they start it in the folder of the root module, whose data directory
// names backend and workspace, and their own arguments can be read.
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

// Location is where a state lives.
type Location struct {
	// ID names it on objects, as BACKEND/WORKSPACE/HASH: short, without secrets, and the same for the same state.
	ID string
	// Earlier are other names of the same location, which earlier releases wrote.
	Earlier []string
	// Unknown is why the subcommand or the location of the state could not be established, or "".
	Unknown string
	// UnknownCommand is set if it is the subcommand. The run may then be a test.
	UnknownCommand bool
	// Test says that the run is `test`, whose state is empty at first and destroyed at its end. Each has a place of its own.
	Test bool
	// Tool is the one that runs.
	Tool tfcli.Tool
	// Variables are the options -var and -var-file of the run, in their order.
	Variables []tfcli.Option
	// Saved says that the run applies a plan that another one has made, and Part that it is for a part of the state alone.
	Saved, Targeted bool
	// Executable is the path of the CLI, or "" if no CLI has started this process.
	Executable string
	// PlanFile is the saved plan being applied, and StateFile the value of -state. A relative path starts at the root
	// module's directory, also with -chdir.
	PlanFile, StateFile string
	// Began is when the run has begun: what is younger was made by it, in whichever process.
	Began time.Time
	// Memory is shared by the provider processes of the command; nil where there is no CLI.
	Memory *handoff.Memory

	from environment
}

// Here is the place of the run that started this process.
func Here() (Location, error) {
	// Earlier versions left variable values in this file. A read-only data directory is no reason to fail.
	_ = os.Remove(filepath.Join(tfcli.DataDir("."), "tofu-estate.jsonl"))
	return In(".")
}

// In is the place of a run in a folder.
func In(dir string) (Location, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return Location{}, fmt.Errorf("finding the folder of the configuration: %w", err)
	}
	if followed, err := filepath.EvalSymlinks(dir); err == nil {
		dir = followed
	}
	host, err := os.Hostname()
	if err != nil {
		return Location{}, fmt.Errorf("finding the name of this machine: %w", err)
	}
	s := environment{dir: dir, host: host}
	if tfcli.StartedProvider() {
		s.caller = tfcli.Parent()
	}
	return s.locate()
}

// environment are what a provider sees of the run that started it.
type environment struct {
	dir, host string
	caller    tfcli.Caller
}

func (s environment) locate() (p Location, err error) {
	data := tfcli.DataDir(s.dir)
	if s.caller.ID != "" {
		p.Memory = handoff.NewMemory(data, s.caller)
	}
	p.Tool, p.Executable = s.caller.Tool(), s.caller.Path()
	p.PlanFile, p.StateFile = s.caller.PlanFile(), s.caller.Option("state")
	p.Began, p.Test, p.Saved = s.caller.Began, s.caller.Subcommand() == "test", p.PlanFile != ""
	p.from, p.UnknownCommand = s, s.caller.ID != "" && s.caller.Subcommand() == ""
	options, _ := s.caller.Arguments()
	for _, o := range options {
		switch o.Name {
		case "var", "var-file":
			p.Variables = append(p.Variables, o)
		case "target", "target-file", "exclude", "exclude-file":
			p.Targeted = true
		}
	}
	workspace, err := tfcli.Workspace(data)
	if err != nil {
		return p, err
	}
	var b Backend
	if _, _, remote := remoteRun(); !p.Test && !remote {
		if b, err = ReadBackend(data); err != nil {
			return p, err
		}
	}
	return p.WithBackend(b, workspace), nil
}

// WithBackend returns the place with the location of the state in a backend and workspace.
func (p Location) WithBackend(b Backend, workspace string) Location {
	s := p.from
	p.Earlier, p.Unknown = nil, ""
	if p.Test {
		p.ID = formatID("test", workspace, s.host, s.caller.ID)
		return p
	}
	if remote, selected, ok := remoteRun(); ok {
		b, workspace = remote, selected
	}
	local := localState{s.host, s.dir, p.StateFile}
	released := b.releasedLocations(workspace, local)
	var known bool
	if p.ID, known = b.location(workspace, local); !known {
		p.Unknown = fmt.Sprintf("this version does not know which settings of the backend %q identify a state", b.kind())
	}
	p.Earlier = slices.DeleteFunc(released, func(w string) bool { return w == p.ID })
	if p.UnknownCommand {
		// A test would otherwise tag its resources for the real state, which could then adopt them.
		p.ID, p.Earlier = formatID(unknownKind, workspace, p.ID), append(p.Earlier, p.ID)
		p.Unknown = s.caller.WhyUnknown()
	}
	return p
}

// WithUnknownBackend returns the place of a run whose backend could not be established, for a reason.
func (p Location) WithUnknownBackend(reason string) Location {
	p.ID, p.Earlier, p.Unknown = formatID(unknownKind, "unknown", p.ID), nil, reason
	return p
}

// unknownKind stands for the backend type in the bindings of a run that does not know where its state is.
const unknownKind = "unknown"

// IsUnknown reports whether the run's own bindings name no state location.
func (p Location) IsUnknown() bool { return strings.HasPrefix(p.ID, unknownKind+"/") }

// longestName bounds a workspace's name in a word. The hash holds it whole.
const longestName = 64

// formatID writes a place as a tag can carry it. Only the hash tells places apart; the rest is for people.
func formatID(kind, workspace string, parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(append([]string{kind, workspace}, parts...), "\x00")))
	hash := strings.ToLower(base32.HexEncoding.EncodeToString(sum[:5]))
	readable := []rune(strings.Map(func(r rune) rune {
		if r < unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.", r)) {
			return r
		}
		return '_'
	}, workspace))
	return kind + "/" + string(readable[:min(len(readable), longestName)]) + "/" + hash
}

// Is reports whether the location in a binding is that of this state.
func (p Location) Is(location string) bool {
	return location == p.ID || slices.Contains(p.Earlier, location)
}

// MayBeTest reports whether the run is a test, or cannot be told from one.
func (p Location) MayBeTest() bool { return p.Test || p.UnknownCommand }
