//go:build unix

package tfcli

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestInterruptEndsDescendants(t *testing.T) {
	tier.Needs(t, tier.Test)
	for name, onInterrupt := range map[string]string{"busy CLI": "''", "CLI that abandons its providers": "exit"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			read, write, err := os.Pipe()
			if err != nil {
				t.Fatal(err)
			}
			defer read.Close()
			cmd := exec.Command("sh", "-c", "trap "+onInterrupt+" INT; (sleep 20 & echo; wait; echo survived) >&2 & wait")
			cmd.Stderr = write
			ctx, cancel := context.WithCancel(t.Context())
			go func() {
				_, _ = read.Read(make([]byte, 1))
				cancel()
			}()
			if _, err := output(ctx, cmd); !errors.Is(err, context.Canceled) {
				t.Errorf("got %v", err)
			}
			_ = write.Close()
			if rest, _ := io.ReadAll(read); len(rest) > 0 { // the pipe closes with the last descendant
				t.Errorf("a descendant printed %q", rest)
			}
		})
	}
}
