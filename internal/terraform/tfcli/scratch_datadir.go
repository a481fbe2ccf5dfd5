package tfcli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// scratchDir is the directory of a Scratch.
type scratchDir string

func (s scratchDir) path(names ...string) string {
	return filepath.Join(string(s), filepath.Join(names...))
}

func (s scratchDir) dataDir() string   { return s.path("data") }
func (s scratchDir) statePath() string { return s.path("state") }
func (s scratchDir) planPath() string  { return s.path("plan") }

// copyDataDir gives the scratch data directory the providers and modules of the user's, and a local backend.
func (s scratchDir) copyDataDir(from string) error {
	if err := os.Mkdir(s.dataDir(), 0o700); err != nil {
		return err
	}
	for _, name := range []string{"providers", "modules"} {
		// The system would follow a relative link from the scratch directory.
		source, err := filepath.EvalSymlinks(Resolve(".", filepath.Join(from, name)))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		} else if err != nil {
			return err
		}
		target := s.path("data", name)
		if os.Symlink(source, target) != nil { // on Windows it takes a privilege
			if err := os.CopyFS(target, os.DirFS(source)); err != nil {
				return err
			}
		}
	}
	return s.redirectBackend(filepath.Join(from, "terraform.tfstate"))
}

// redirectBackend copies the backend record that init wrote, with a local backend in it. Both CLIs use the recorded
// backend as long as the recorded hash is that of the backend or cloud block, and otherwise ask for init.
func (s scratchDir) redirectBackend(record string) error {
	text, err := os.ReadFile(record) //nolint:gosec // G304: the file that init writes.
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	var saved struct {
		Version    int
		Backend    *struct{ Hash uint64 }
		StateStore *struct{} `json:"state_store"`
	}
	switch err := json.Unmarshal(text, &saved); {
	case err != nil:
		return fmt.Errorf("%s: %w", record, err)
	case saved.StateStore != nil:
		return errors.New("a configuration with a state_store block is not supported")
	case saved.Backend == nil:
		return nil
	}
	text, err = json.Marshal(map[string]any{"version": saved.Version, "backend": map[string]any{
		"type":   "local",
		"hash":   saved.Backend.Hash,
		"config": map[string]string{"path": s.statePath(), "workspace_dir": s.path("workspaces")},
	}})
	if err != nil {
		return err
	}
	return os.WriteFile(s.path("data", "terraform.tfstate"), text, 0o600)
}
