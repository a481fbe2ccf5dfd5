package backend

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file reads the other workspaces of a backend. It takes no lock, and pulls no state that the CLI would have to create.

const (
	defaultWorkspace = "default"
	// maxWorkspaces limits the states that are read, and workspaceReads those at a time. Each may take a process of the CLI.
	maxWorkspaces, workspaceReads = 50, 4
)

// Workspaces are those of a backend, apart from the selected one.
type Workspaces struct {
	// Names are sorted. States has the states that were read, by those names.
	Names  []string
	States map[string]*tfstate.State
	// Unread has sentences that say which states are not among those, why, and how to proceed. It is "" if all are.
	Unread string
}

// ReadWorkspaces reads the states of the other workspaces. Of the options it uses CLI, Tree and Open. A failed read is no error.
func ReadWorkspaces(ctx context.Context, o Options) (*Workspaces, error) {
	s, err := newStored(o)
	if err != nil {
		return nil, err
	}
	return s.ReadWorkspaces(ctx, o)
}

// ReadWorkspaces is the function of that name for an inspected backend. It sets OtherWorkspaces.
func (s *Stored) ReadWorkspaces(ctx context.Context, o Options) (*Workspaces, error) {
	names, err := s.listWorkspaces(ctx, o)
	w := &Workspaces{States: map[string]*tfstate.State{}}
	if err != nil {
		w.Unread = "The workspaces of the backend could not be listed: " + oneLine(err) + ". " + unreadAdvice(o.CLI)
		return w, context.Cause(ctx)
	}
	w.Names = slices.DeleteFunc(slices.Sorted(slices.Values(names)), func(name string) bool { return name == s.selection.workspace })
	s.OtherWorkspaces = w.Names

	if bucket, isS3 := s.store.(*s3Store); isS3 && bucket.session == nil && len(w.Names) > 0 {
		_ = bucket.connect(ctx) // without a session, the CLI reads the states
	}
	ordered := likeliestFirst(w.Names, o.CLI.Variables)
	read := ordered[:min(len(ordered), maxWorkspaces)]
	states, failures := make([]*tfstate.State, len(read)), make([]error, len(read))
	var group errgroup.Group
	group.SetLimit(workspaceReads)
	for n, name := range read {
		group.Go(func() error {
			states[n], failures[n] = s.readWorkspace(ctx, o, name)
			return nil
		})
	}
	_ = group.Wait() // failures has the errors
	var failed, sentences []string
	for n, name := range read {
		if failures[n] != nil {
			failed = append(failed, name)
		} else {
			w.States[name] = states[n]
		}
	}
	if len(failed) > 0 {
		sentences = append(sentences, fmt.Sprintf("The states of these workspaces could not be read: %s. The cause for %q: %s.",
			some(failed), failed[0], oneLine(cmp.Or(failures...))))
	}
	if skipped := ordered[len(read):]; len(skipped) > 0 {
		sentences = append(sentences, fmt.Sprintf("The backend has %d other workspaces, which is too many: at most %d are read. These were not: %s.",
			len(ordered), maxWorkspaces, some(skipped)))
	}
	if len(sentences) > 0 {
		w.Unread = strings.Join(append(sentences, unreadAdvice(o.CLI)), " ")
	}
	return w, context.Cause(ctx)
}

func oneLine(err error) string {
	return strings.TrimRight(fmt.Sprintf("%.400s", strings.Join(strings.Fields(awsclient.Message(err)), " ")), ". ")
}

func unreadAdvice(cli tfcli.CLI) string {
	return "With the variables of such a workspace, import would take that workspace's resources. Check that the variables are meant for " +
		"the selected one. To exclude the resources of a workspace, save its state with `TF_WORKSPACE=NAME " + cli.Name() +
		" state pull > NAME.json`, and give import that file with -exclude-state."
}

// likeliestFirst starts with the workspaces that the variable options name, as -var-file=staging.tfvars does.
func likeliestFirst(names []string, variables []tfcli.Option) []string {
	var named, rest []string
	for _, name := range names {
		if slices.ContainsFunc(variables, func(o tfcli.Option) bool { return strings.Contains(o.Value, name) }) {
			named = append(named, name)
		} else {
			rest = append(rest, name)
		}
	}
	return append(named, rest...)
}

// listWorkspaces returns nothing for a backend that has only one state. In HCP Terraform, the CLI lists only the workspaces that the
// block selects.
func (s *Stored) listWorkspaces(ctx context.Context, o Options) ([]string, error) {
	b := s.selection.backend
	if _, isLocal := s.store.(localStore); !isLocal {
		if !b.HasWorkspaces() {
			return nil, nil
		}
		return o.CLI.Workspaces(ctx)
	}
	entries, err := os.ReadDir(o.Tree.WorkspaceDir(b))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	names := []string{defaultWorkspace}
	for _, entry := range entries {
		if entry.IsDir() && entry.Name() != defaultWorkspace {
			names = append(names, entry.Name())
		}
	}
	return names, nil
}

// readWorkspace returns the state of a listed workspace, which may be empty. Only the CLI can decrypt a state.
func (s *Stored) readWorkspace(ctx context.Context, o Options, name string) (*tfstate.State, error) {
	text, isRead := s.readWorkspaceDirectly(ctx, o, name)
	if state, err := tfstate.OrEmpty(tfstate.Parse(text)); isRead && !errors.Is(err, tfstate.ErrEncrypted) {
		return state, err
	}
	// The default workspace is always listed. Some backends, such as gcs, azurerm and kubernetes, store an empty state when it is opened.
	leavesDefaultAlone := []string{"local", "s3", "pg", "consul", "cos", "oss", "remote", "cloud"}
	if b := s.selection.backend; name == defaultWorkspace && (b.StateStore || !slices.Contains(leavesDefaultAlone, b.Type)) {
		return nil, errors.New("this backend may store an empty state for that workspace when the CLI reads it")
	}
	cli := o.CLI
	cli.Workspace = name
	text, err := cli.PullState(ctx)
	if err != nil {
		return nil, err
	}
	return tfstate.OrEmpty(tfstate.Parse(text))
}

// readWorkspaceDirectly reports whether it has read the stored bytes, or has found that there are none.
func (s *Stored) readWorkspaceDirectly(ctx context.Context, o Options, name string) (text []byte, isRead bool) {
	switch from := s.store.(type) {
	case localStore:
		text, err := input.ReadFile(o.Tree.StatePathOf(s.selection.backend, name), input.MaxState)
		return text, err == nil || errors.Is(err, fs.ErrNotExist)
	case *s3Store:
		if from.session != nil {
			text, _, _, err := from.getObject(ctx, s.selection.backend.S3Key(name))
			return text, err == nil
		}
	}
	return nil, false
}
