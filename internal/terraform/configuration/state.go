package configuration

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// StatePath returns the file in which a local backend stores the state of the selected workspace.
func (t *Tree) StatePath(local location.Backend) string { return t.StatePathOf(local, t.workspace) }

// StatePathOf is StatePath for any workspace.
func (t *Tree) StatePathOf(local location.Backend, workspace string) string {
	if workspace != "default" {
		return filepath.Join(t.WorkspaceDir(local), workspace, "terraform.tfstate")
	}
	return within(t.Root.Dir, cmp.Or(local.Setting("path"), "terraform.tfstate"))
}

// WorkspaceDir returns the directory in which a local backend has a subdirectory for each workspace but the default one.
func (t *Tree) WorkspaceDir(local location.Backend) string {
	return within(t.Root.Dir, cmp.Or(local.Setting("workspace_dir"), "terraform.tfstate.d"))
}

// RemoteStateError means that only the CLI can read the state.
type RemoteStateError struct{ Backend string }

func (e *RemoteStateError) Error() string {
	return fmt.Sprintf("the state is in the backend %q, which this command does not read; get it with "+
		"`tofu state pull > FILE`, and give -state FILE", e.Backend)
}

// LocalState reads the state of the local backend, which is empty if it was never written. With another backend, the
// error is a *RemoteStateError.
func (t *Tree) LocalState() (*tfstate.State, error) {
	backend, err := location.ReadBackend(tfcli.DataDir(t.Root.Dir))
	if err != nil {
		return nil, err
	}
	if backend.Config == nil && t.Root.Backend.Type != "" { // init has not recorded a backend
		backend = t.Root.Backend
	}
	if backend.Type != "local" {
		return nil, &RemoteStateError{backend.Type}
	}
	s, err := tfstate.OrEmpty(tfstate.ReadFile(t.StatePath(backend)))
	if errors.Is(err, fs.ErrNotExist) {
		return &tfstate.State{}, nil
	}
	return s, err
}
