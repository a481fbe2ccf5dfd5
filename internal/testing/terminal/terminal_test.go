//go:build unix

package terminal

import (
	"errors"
	"os/exec"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func shell(t *testing.T, script string) *Session {
	t.Helper()
	tier.Needs(t, tier.Test)
	s, err := Start(exec.Command("sh", "-c", script))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

func TestDialogue(t *testing.T) {
	s := shell(t, `stty size; seq 40; printf 'erased\r\033[KName? '; read name; echo "Hello, $name"; exit 3`)
	if _, err := s.WaitFor(t.Context(), "Name?"); err != nil {
		t.Fatal(err)
	}
	if err := s.Send("shop", Enter); err != nil {
		t.Fatal(err)
	}
	if _, err := s.WaitFor(t.Context(), "24 80"); !errors.Is(err, ErrEnded) {
		t.Errorf("waiting for text that scrolled away before the last key: %v, want ErrEnded", err)
	}
	if status, err := s.Wait(t.Context()); status != 3 || err != nil || !s.IsRestored() {
		t.Errorf("status %d, error %v, restored %t", status, err, s.IsRestored())
	}
	if got := s.Transcript(); !strings.HasPrefix(got, "24 80\n1\n2\n") || !strings.HasSuffix(got, "\n40\nName? shop\nHello, shop\n") {
		t.Errorf("transcript:\n%s", got)
	}
}

func TestNoticesATerminalThatIsNotRestored(t *testing.T) {
	for _, script := range []string{"stty -echo", `printf '\033[?25l'`} {
		s := shell(t, script)
		if _, err := s.Wait(t.Context()); err != nil || s.IsRestored() {
			t.Errorf("%s: error %v, restored %t", script, err, s.IsRestored())
		}
	}
}
