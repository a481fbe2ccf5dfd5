// Package sandbox gives tests an AWS account that they may fill and empty: one of the emulator, or the real account that
// ESTATE_TESTACC_ACCOUNT names. It lists and deletes resources with the SDK alone, so that no check relies on the code
// under test.
package sandbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/child"
)

// ErrMissing reports that a tool is missing which make installs.
var ErrMissing = errors.New("not prepared: run make test")

// Emulator is a running moto server with the corrections of internal/testing/emulator.
type Emulator struct {
	*child.Server
	// URL is its address on 127.0.0.1.
	URL string

	accounts atomic.Int64
}

// StartEmulator starts the emulator and waits until it listens. root is the repository's directory. ESTATE_MOTO names
// moto's virtual environment, by default the one that make installs. env has more NAME=value settings for moto.
func StartEmulator(ctx context.Context, root string, env ...string) (*Emulator, error) {
	python := filepath.Join(cmp.Or(os.Getenv("ESTATE_MOTO"), filepath.Join(root, ".cache", "moto")), "bin", "python")
	if _, err := os.Stat(python); err != nil {
		return nil, fmt.Errorf("AWS emulator: %w (%w)", ErrMissing, err)
	}
	command := exec.CommandContext(ctx, python, filepath.Join(root, "internal/testing/emulator/server.py"), "-p", "0")
	command.Env = append(append(os.Environ(), "MOTO_IAM_LOAD_MANAGED_POLICIES=true"), env...)
	server, err := child.Start(command)
	if err != nil {
		return nil, fmt.Errorf("AWS emulator: %w", err)
	}
	return &Emulator{Server: server, URL: server.Greeting}, nil
}
