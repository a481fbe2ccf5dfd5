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

// DataDir is where the tools, run in a folder, keep what init has found.
func DataDir(dir string) string {
	data := cmp.Or(strings.TrimSpace(os.Getenv("TF_DATA_DIR")), ".terraform")
	if filepath.IsAbs(data) {
		return data
	}
	return filepath.Join(dir, data)
}

// Workspace is the one that is selected in a data directory.
func Workspace(data string) (string, error) {
	if name := os.Getenv("TF_WORKSPACE"); name != "" {
		return name, nil
	}
	name, err := os.ReadFile(filepath.Join(data, "environment")) //nolint:gosec // G304: the file that the tools write.
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("reading which workspace is selected: %w", err)
	}
	return cmp.Or(strings.TrimSpace(string(name)), "default"), nil
}
