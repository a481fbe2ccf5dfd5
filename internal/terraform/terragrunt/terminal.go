package terragrunt

import (
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"

	"golang.org/x/term"
)

// Terminal opens the terminal to which Terragrunt copies this process's stderr. Terragrunt gives a command its own stdin, but
// always a pipe for the output, on which no prompt can be drawn. The result is nil unless that is the only reason for the pipe.
func Terminal(stdin, stderr *os.File) *os.File {
	input, inputErr := stdin.Stat()
	output, err := stderr.Stat()
	//nolint:gosec // G115: a file descriptor.
	if inputErr != nil || err != nil || !term.IsTerminal(int(stdin.Fd())) || output.Mode()&fs.ModeNamedPipe == 0 {
		return nil
	}
	if id := starter(); id == 0 || !copiesTo(id, output, input) {
		return nil
	}
	name := "/dev/tty"
	if runtime.GOOS == "windows" {
		name = "CONOUT$"
	}
	terminal, _ := os.OpenFile(name, os.O_RDWR, 0) //nolint:gosec // G304: one of two constants. Without it, nobody is asked.
	return terminal
}

// copiesTo reports whether a process has a pipe open, and a terminal as its stderr. Only Linux shows that. Elsewhere, a terminal on
// stdin is taken to have a person at it, except in a job of a CI system.
func copiesTo(id int32, pipe, terminal fs.FileInfo) bool {
	if runtime.GOOS != "linux" {
		return os.Getenv("CI") == ""
	}
	dir := filepath.Join("/proc", strconv.Itoa(int(id)), "fd")
	is := func(descriptor string, file fs.FileInfo) bool {
		info, err := os.Stat(filepath.Join(dir, descriptor))
		return err == nil && os.SameFile(info, file)
	}
	open, _ := os.ReadDir(dir) // what cannot be seen is not relied on
	return is("2", terminal) && slices.ContainsFunc(open, func(d fs.DirEntry) bool { return is(d.Name(), pipe) })
}
