package backend

import (
	"errors"
	"io/fs"
	"os"
)

// mayBeLocked reports whether a process may have locked a file. On Windows, a locked file cannot be read.
func mayBeLocked(path string) bool {
	_, err := os.ReadFile(path) //nolint:gosec // G304: the user's state.
	return err != nil && !errors.Is(err, fs.ErrNotExist)
}
