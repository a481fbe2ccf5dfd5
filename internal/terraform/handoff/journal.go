package handoff

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"time"
)

// This file records creates that are in progress. A killed run leaves nothing in its state, and AWS may not list yet
// what it has created. The records have to outlive the command, so they are files: a hash names each, and it contains
// only a binding.

// listingDelay is longer than AWS takes to list a new resource.
const listingDelay = time.Hour

// Begin records that the create of a resource instance is about to be sent.
func (m *Memory) Begin(instance, binding string) error {
	file := m.journalFile(instance)
	if file == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return os.WriteFile(file, []byte(binding), 0o600)
}

// Done records that the response has arrived.
func (m *Memory) Done(instance string) {
	if file := m.journalFile(instance); file != "" {
		_ = os.Remove(file)
	}
}

// Interrupted returns the binding of an interrupted create in this workspace, or "".
func (m *Memory) Interrupted(instance string) string {
	file := m.journalFile(instance)
	info, err := os.Stat(file)
	if err != nil || time.Since(info.ModTime()) > listingDelay {
		return ""
	}
	binding, _ := os.ReadFile(file) //nolint:gosec // G304: the file that Begin has written.
	return string(binding)
}

func (m *Memory) journalFile(instance string) string {
	if m == nil || m.dataDir == "" {
		return ""
	}
	if m.workspace != "default" {
		instance = m.workspace + "\x00" + instance
	}
	sum := sha256.Sum256([]byte(instance))
	return filepath.Join(m.dataDir, "tofu-estate-begun", hex.EncodeToString(sum[:10]))
}
