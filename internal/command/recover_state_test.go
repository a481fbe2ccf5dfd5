package command

import (
	"os"
	"path/filepath"
	"testing"
)

func TestStateOutNeverOverwrites(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "state"), filepath.Join(dir, "link")
	if err := writeNewFile(file, []byte("first")); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("nowhere", link); err != nil {
		t.Skip(err)
	}
	for _, path := range []string{file, link, filepath.Join(dir, "missing", "state")} {
		if checkNewFile(path) == nil || writeNewFile(path, []byte("second")) == nil {
			t.Errorf("%s was accepted", path)
		}
	}
	text, _ := os.ReadFile(file)
	if entries, _ := os.ReadDir(dir); string(text) != "first" || len(entries) != 2 {
		t.Errorf("the file contains %q, and its directory %v", text, entries)
	}
}
