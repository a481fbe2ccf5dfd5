package tfcli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// DataDir returns the data directory of a working directory, in which init stores what it has installed and recorded.
func DataDir(dir string) string {
	data := cmp.Or(strings.TrimSpace(os.Getenv("TF_DATA_DIR")), ".terraform")
	if filepath.IsAbs(data) {
		return data
	}
	return filepath.Join(dir, data)
}

// Workspace returns the workspace that is selected in a data directory.
func Workspace(data string) (string, error) {
	if name := os.Getenv("TF_WORKSPACE"); name != "" {
		return name, nil
	}
	name, err := os.ReadFile(filepath.Join(data, "environment")) //nolint:gosec // G304: the file that the CLI writes.
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("reading which workspace is selected: %w", err)
	}
	return cmp.Or(strings.TrimSpace(string(name)), "default"), nil
}
