// Package input reads files within limits on size and nesting, and converts their text encoding.
//
// The HCL, JSON and YAML parsers are recursive, and Go cannot recover from a stack overflow. Text is therefore checked
// here before it is parsed.
package input

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// The limits are far above real use.
const (
	// MaxSource is the size in bytes of a configuration file, variables file, template or decoded document.
	MaxSource = 64 << 20
	// MaxState is the size in bytes of a state or saved plan.
	MaxState = 1 << 30
	// MaxDepth is the nesting depth of brackets, blocks and template directives.
	MaxDepth = 1000
	// MaxChain is the length of a chain of operators, or of values that each refer to the next.
	MaxChain = 10_000
)

// ErrLimit is wrapped by every error about an exceeded limit.
var ErrLimit = errors.New("input limit exceeded")

// CheckSize returns an error if size is above limit.
func CheckSize(size, limit int64) error {
	if size > limit {
		return fmt.Errorf("%w: larger than %d MiB", ErrLimit, limit>>20)
	}
	return nil
}

// ReadAll reads r to its end, and fails if it has more than limit bytes.
func ReadAll(r io.Reader, limit int64) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, limit+1))
	if err == nil {
		err = CheckSize(int64(len(data)), limit)
	}
	if err != nil {
		return nil, err
	}
	return data, nil
}

// ReadFile is os.ReadFile with a size limit.
func ReadFile(path string, limit int64) ([]byte, error) {
	file, err := os.Open(path) //nolint:gosec // G304: a file that the user names.
	if err != nil {
		return nil, err
	}
	return readAndClose(file, path, limit)
}

// ReadFS is fs.ReadFile with a size limit.
func ReadFS(fsys fs.FS, path string, limit int64) ([]byte, error) {
	file, err := fsys.Open(path)
	if err != nil {
		return nil, err
	}
	return readAndClose(file, path, limit)
}

func readAndClose(file fs.File, path string, limit int64) (data []byte, err error) {
	defer func() { _ = file.Close() }() // nothing was written
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	if err = CheckSize(info.Size(), limit); err == nil {
		data, err = ReadAll(file, limit) // a pipe has no size
	}
	if errors.Is(err, ErrLimit) {
		err = fmt.Errorf("%s: %w", path, err)
	}
	return data, err
}

var errDepth = fmt.Errorf("%w: nested more than %d levels deep", ErrLimit, MaxDepth)

func onLine(err error, line int) error { return fmt.Errorf("%w on line %d", err, line) }
