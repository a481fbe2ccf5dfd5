//go:build unix

package tfcli

import (
	"context"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestDetachedCommandNeedsNothingOfThisProcess(t *testing.T) {
	tier.Needs(t, tier.Test)
	temporary, fifo := t.TempDir(), filepath.Join(t.TempDir(), "fifo")
	t.Setenv("TMPDIR", temporary)
	if err := syscall.Mkfifo(fifo, 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		started, _ := os.OpenFile(fifo, os.O_WRONLY, 0) // it returns once the command reads
		cancel()
		_ = started.Close()
	}()
	// The command leads a process group, has no pipe, and leaves no file with a name.
	const script = `cat "$0" && kill -0 -$$ && test ! -p /dev/fd/0 && test ! -p /dev/fd/1 && test ! -p /dev/fd/2 && ls -A "$1" && cat`
	out, err := executable("sh").Run(ctx, Command{Args: []string{"-c", script, fifo, temporary}, Detached: true, Stdin: []byte("state")})
	if string(out) != "state" || err != nil {
		t.Errorf("got %q, %v", out, err)
	}
}

func TestLockThatWasNotReleasedIsAFailure(t *testing.T) {
	tier.Needs(t, tier.Test)
	command := Command{Args: []string{"-c", "echo 'Error: Error releasing the state lock' >&2"}, Detached: true}
	if _, err := executable("sh").Run(t.Context(), command); err == nil {
		t.Error("got no error")
	}
}
