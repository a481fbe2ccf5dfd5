package hcledit

import (
	"bytes"
	"os"
	"path/filepath"

	"github.com/rogpeppe/go-internal/diff"
)

// Diff returns the change of a file in the unified format.
func Diff(name string, before, after []byte) string {
	a, b := "a/"+filepath.ToSlash(name), "b/"+filepath.ToSlash(name)
	if filepath.IsAbs(name) {
		a, b = name, name
	}
	if len(before) == 0 {
		a = os.DevNull
	}
	_, text, _ := bytes.Cut(diff.Diff(a, before, b, after), []byte("\n")) // the first line is a diff command
	return string(text)
}
