//go:build unix

package backend

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// mayBeLocked asks the operating system whether a process has locked a file as the CLIs do. It takes no lock itself.
func mayBeLocked(path string) bool {
	file, err := os.Open(path) //nolint:gosec // G304: the user's state.
	if err != nil {
		return !errors.Is(err, fs.ErrNotExist)
	}
	defer func() { _ = file.Close() }() // it was only read
	query := syscall.Flock_t{Type: syscall.F_WRLCK}
	return syscall.FcntlFlock(file.Fd(), syscall.F_GETLK, &query) != nil || query.Type != syscall.F_UNLCK
}
