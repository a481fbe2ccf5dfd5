// Package terminal runs a command in a pseudo-terminal, reads its screen as a user would see it, and types keys.
package terminal

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/charmbracelet/x/vt"
	"github.com/creack/pty"
	"golang.org/x/term"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/child"
)

// The size of the screen.
const (
	Columns = 80
	Rows    = 24
)

// Keys for Send.
const (
	Enter  = "\r"
	Up     = "\x1b[A"
	Down   = "\x1b[B"
	Escape = "\x1b"
	CtrlC  = "\x03"
	CtrlD  = "\x04"
)

// ErrEnded is the error of a wait for something that the command did not show before it ended.
var ErrEnded = errors.New("the command has ended")

// Session is a command that runs in a pseudo-terminal.
type Session struct {
	command *exec.Cmd
	device  *os.File
	modes   *term.State
	// ended is closed when the command has ended and all of its output is on the screen.
	ended chan struct{}

	mu      sync.Mutex
	screen  *vt.Emulator
	raw     bytes.Buffer
	changed chan struct{}
	// seen counts the lines that had scrolled off the screen when the last key was sent.
	seen int
}

// Start starts a command. Those of its standard streams that are nil become the terminal. TERM is xterm-256color, unless
// command.Env sets it to dumb. The caller must call Close.
func Start(command *exec.Cmd) (*Session, error) {
	if !slices.Contains(command.Env, "TERM=dumb") {
		command.Env = append(command.Environ(), "TERM=xterm-256color")
	}
	s := &Session{command: command, screen: vt.NewEmulator(Columns, Rows), ended: make(chan struct{}), changed: make(chan struct{})}
	var err error
	if s.modes, err = initialModes(); err != nil {
		return nil, fmt.Errorf("open a pseudo-terminal: %w", err)
	}
	command.SysProcAttr = child.DieWithParent()
	if s.device, err = pty.StartWithSize(command, &pty.Winsize{Cols: Columns, Rows: Rows}); err != nil {
		return nil, fmt.Errorf("start %s in a pseudo-terminal: %w", command.Path, err)
	}
	go s.answerQueries()
	go s.display()
	return s, nil
}

// initialModes returns the modes of a new pseudo-terminal.
func initialModes() (*term.State, error) {
	device, other, err := pty.Open()
	if err != nil {
		return nil, err
	}
	modes, err := term.GetState(int(device.Fd())) //nolint:gosec // G115: a file descriptor.
	return modes, errors.Join(err, device.Close(), other.Close())
}

// answerQueries passes on what the screen responds to a query, such as one for the position of the cursor.
func (s *Session) answerQueries() {
	_, _ = io.Copy(s.device, s.screen)
	_, _ = io.Copy(io.Discard, s.screen) // the screen blocks while a response is unread
}

func (s *Session) display() {
	buffer := make([]byte, 32<<10)
	for {
		n, err := s.device.Read(buffer)
		s.mu.Lock()
		s.raw.Write(buffer[:n])
		_, _ = s.screen.Write(buffer[:n]) // fails only after Close
		close(s.changed)
		s.changed = make(chan struct{})
		s.mu.Unlock()
		if err != nil {
			break
		}
	}
	_ = s.command.Wait() // Wait returns the status
	close(s.ended)
}

// lines returns the text from a line of the scrollback to the end of the screen. The caller holds the lock.
func (s *Session) lines(from int) string {
	var all []string
	scrolled := s.screen.Scrollback().Lines()
	for _, line := range scrolled[min(from, len(scrolled)):] {
		all = append(all, line.String())
	}
	all = append(all, strings.Split(s.screen.String(), "\n")...)
	for n := range all {
		all[n] = strings.TrimRight(all[n], " \r")
	}
	return strings.TrimRight(strings.Join(all, "\n"), "\n") + "\n"
}

// Screen returns the visible text.
func (s *Session) Screen() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lines(s.screen.ScrollbackLen())
}

// Transcript returns the text that has scrolled off the screen, and the visible text. It lacks what the command has erased.
func (s *Session) Transcript() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lines(0)
}

// Raw returns all that the command has written, with its control sequences.
func (s *Session) Raw() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.raw.String()
}

// Send types keys or text.
func (s *Session) Send(keys ...string) error {
	s.mu.Lock()
	s.seen = s.screen.ScrollbackLen()
	s.mu.Unlock()
	_, err := s.device.WriteString(strings.Join(keys, ""))
	return err
}

// Until waits until a condition holds for the visible text, together with what has scrolled away since the last key.
func (s *Session) Until(ctx context.Context, holds func(text string) bool) error {
	for hasEnded := false; ; {
		s.mu.Lock()
		text, changed := s.lines(s.seen), s.changed
		s.mu.Unlock()
		switch {
		case holds(text):
			return nil
		case hasEnded:
			return fmt.Errorf("%w:\n%s", ErrEnded, s.Transcript())
		}
		select {
		case <-changed:
		case <-s.ended:
			hasEnded = true
		case <-ctx.Done():
			return fmt.Errorf("%w:\n%s", ctx.Err(), s.Transcript())
		}
	}
}

// WaitFor waits until one of some texts is shown, and returns its index. Line breaks and runs of spaces count as one space.
func (s *Session) WaitFor(ctx context.Context, texts ...string) (found int, err error) {
	if err := s.Until(ctx, func(shown string) bool {
		shown = words(shown)
		found = slices.IndexFunc(texts, func(text string) bool { return strings.Contains(shown, words(text)) })
		return found >= 0
	}); err != nil {
		return -1, fmt.Errorf("wait for %q: %w", texts, err)
	}
	return found, nil
}

func words(text string) string { return strings.Join(strings.Fields(text), " ") }

// Wait waits until the command has ended, and returns its exit status, which is -1 after a fatal signal.
func (s *Session) Wait(ctx context.Context) (status int, err error) {
	select {
	case <-s.ended:
		return s.command.ProcessState.ExitCode(), nil
	case <-ctx.Done():
		return 0, fmt.Errorf("wait for the command to end: %w:\n%s", ctx.Err(), s.Transcript())
	}
}

// IsRestored reports whether the terminal has the modes with which it began, and shows its cursor.
func (s *Session) IsRestored() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	modes, err := term.GetState(int(s.device.Fd())) //nolint:gosec // G115: a file descriptor.
	return err == nil && reflect.DeepEqual(modes, s.modes) && !s.screen.CursorHidden() && !s.screen.IsAltScreen()
}

// Close kills the command if it still runs, and releases the terminal. The transcript stays readable.
func (s *Session) Close() {
	_ = s.command.Process.Kill() // it may have ended by itself
	<-s.ended
	_ = s.device.Close()
	if responses, ok := s.screen.InputPipe().(io.Closer); ok {
		_ = responses.Close() // the emulator's own Close is not safe during a Read
	}
}
