package configuration

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// LoadSnapshot is Load for the configuration in a saved plan. The snapshot is the plan's tfconfig directory: a
// modules.json, and a directory m-KEY for each module. Functions such as file still read from dir, as in the CLI.
func LoadSnapshot(dir string, tool tfcli.Tool, snapshot fs.FS) (*Tree, hcl.Diagnostics) {
	return load(&Tree{tool: tool, snapshot: snapshot}, dir)
}

func snapshotDir(m *Module) string { return "m-" + strings.Join(m.Path, ".") }

func (t *Tree) readManifest(dir string) (path string, text []byte, err error) {
	const name = "modules.json"
	if t.snapshot != nil {
		text, err = input.ReadFS(t.snapshot, name, input.MaxSource)
		return name, text, err
	}
	path = filepath.Join(tfcli.DataDir(dir), "modules", name)
	text, err = input.ReadFile(path, input.MaxSource)
	return path, text, err
}

func (t *Tree) readDir(m *Module) ([]fs.DirEntry, error) {
	if t.snapshot == nil {
		return os.ReadDir(m.Dir)
	}
	entries, err := fs.ReadDir(t.snapshot, snapshotDir(m))
	if errors.Is(err, fs.ErrNotExist) { // a module without files has no directory in the archive
		return nil, nil
	}
	return entries, err
}

// parseSource parses a configuration file of a module. The body is nil if the file cannot be read.
func (t *Tree) parseSource(m *Module, path string) (hcl.Body, hcl.Diagnostics) {
	if t.snapshot == nil {
		return t.parseFile(path)
	}
	text, err := input.ReadFS(t.snapshot, snapshotDir(m)+"/"+filepath.Base(path), input.MaxSource)
	if err != nil {
		return nil, hcl.Diagnostics{failure("Saved plan cannot be read", err.Error()+".", nil)}
	}
	return t.parseBytes(text, path)
}
