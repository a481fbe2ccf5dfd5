package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Create creates a file, whole or not at all. If the file exists, its error is fs.ErrExist.
func Create(path string, text []byte, mode fs.FileMode) (err error) {
	file, err := os.CreateTemp(filepath.Dir(path), ".estate-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(file.Name())) }()
	_, err = file.Write(text)
	_ = file.Chmod(mode) // some file systems have no modes
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	if os.Link(file.Name(), path) == nil {
		return nil
	}
	// On a file system without hard links, the name is reserved first.
	reserved, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, mode) //nolint:gosec // G304: the caller names it.
	if err != nil {
		return err
	}
	if err := errors.Join(reserved.Close(), os.Rename(file.Name(), path)); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}
