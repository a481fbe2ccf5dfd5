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
func (t *Tree) StatePath(local location.Backend) string {
	path := cmp.Or(local.Setting("path"), "terraform.tfstate")
	if t.workspace != "default" {
		path = filepath.Join(cmp.Or(local.Setting("workspace_dir"), "terraform.tfstate.d"), t.workspace, "terraform.tfstate")
	}
	return within(t.Root.Dir, path)
}

// LocalState reads the state that the tools keep beside the configuration. Where there is none yet it is empty.
// A state that is kept elsewhere is an error, which says how to get it.
func (t *Tree) LocalState() (*tfstate.State, error) {
	backend, err := location.ReadBackend(tfcli.DataDir(t.Root.Dir))
	if err != nil {
		return nil, err
	}
	if backend.Config == nil && t.Root.Backend.Type != "" { // init has noted nothing
		backend = t.Root.Backend
	}
	if backend.Type != "local" {
		return nil, fmt.Errorf("the state is kept in the backend %q, which is not asked here; get it with `tofu state pull > FILE`, and give -state FILE", backend.Type)
	}
	s, err := tfstate.ReadFile(t.StatePath(backend))
	if errors.Is(err, fs.ErrNotExist) {
		return &tfstate.State{}, nil
	}
	return s, err
}
