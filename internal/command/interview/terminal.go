package interview

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/term"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
)

// ErrInterrupted is the error of a prompt after Ctrl-C, after the terminal was closed, or when the context has ended.
var ErrInterrupted = console.ErrInterrupted

// menuMargin counts the lines of a menu that are neither its text nor its options: an empty one, and the help.
const menuMargin = 2

// Terminal shows prompts, one at a time. Between them, the terminal is in its usual mode, and other code can print.
type Terminal struct {
	in, out *os.File
	// isDumb is set if the terminal cannot move its cursor, so that the user types the number of an option.
	isDumb, hasColor bool
}

// menu is a prompt with options. Its lines and options are printable and fit the canvas.
type menu struct {
	lines, options []string
	selected       int
}

// Open returns false unless both streams are terminals.
func Open(in io.Reader, out io.Writer) (*Terminal, bool) {
	input, isInputFile := in.(*os.File)
	output, isOutputFile := out.(*os.File)
	if !isInputFile || !isOutputFile || !term.IsTerminal(descriptor(input)) || !term.IsTerminal(descriptor(output)) {
		return nil, false
	}
	width, height, err := term.GetSize(descriptor(output))
	kind := os.Getenv("TERM")
	isDumb := kind == "dumb" || kind == "" && runtime.GOOS != "windows" || err != nil || width == 0 || height == 0
	return &Terminal{in: input, out: output, isDumb: isDumb, hasColor: !isDumb && os.Getenv("NO_COLOR") == ""}, true
}

func descriptor(f *os.File) int { return int(f.Fd()) } //nolint:gosec // G115: a file descriptor.

// Width returns the number of columns.
func (t *Terminal) Width() int {
	width, _ := t.size()
	return width
}

// HasColor reports whether the terminal can show colors, and NO_COLOR does not forbid them.
func (t *Terminal) HasColor() bool { return t.hasColor }

func (t *Terminal) size() (width, height int) {
	width, height, err := term.GetSize(descriptor(t.out))
	if err != nil {
		width, height = 0, 0
	}
	return cmp.Or(width, 80), cmp.Or(height, 24)
}

// canvas leaves the last column free, because terminals differ in when they wrap a full line.
func (t *Terminal) canvas() canvas {
	const minWidth = 30
	width, height := t.size()
	return canvas{width: min(max(width-1, minWidth), maxWidth), height: height, hasColor: t.hasColor}
}

// Choose asks a question, and returns the index of the chosen option. The first option is selected at the start. The title and the
// answer stay on the screen.
func (t *Terminal) Choose(ctx context.Context, title string, options ...string) (int, error) {
	c := t.canvas()
	wrap := func(text string) (lines []string) {
		for line := range strings.SplitSeq(text, "\n") {
			lines = append(lines, c.wrap("", line)...)
		}
		return lines
	}
	m := menu{lines: c.paint(bold, wrap(title)...)}
	for _, option := range options {
		m.options = append(m.options, c.option(option))
	}
	at, err := t.menu(ctx, m)
	if err == nil && !t.isDumb {
		t.print(wrap(title + " " + options[at]))
	}
	return at, err
}

func (t *Terminal) menu(ctx context.Context, m menu) (int, error) {
	if t.isDumb {
		return t.numberedMenu(ctx, m)
	}
	return t.screenMenu(ctx, m)
}

func (t *Terminal) input(ctx context.Context, lines []string) (string, error) {
	if t.isDumb {
		return t.readLine(ctx, lines, "ID: ")
	}
	return t.screenInput(ctx, lines)
}

func (t *Terminal) write(text string) { _, _ = t.out.WriteString(text) } // the next prompt notices a closed terminal

func (t *Terminal) print(lines []string) {
	for _, line := range lines {
		t.write(line + "\n")
	}
}

func (t *Terminal) wait(text string, done <-chan struct{}) {
	const frames = `|/-\`
	ticker := time.NewTicker(time.Second / 8)
	defer ticker.Stop()
	for n := 0; ; n++ {
		select {
		case <-done:
			if n > 0 && !t.isDumb {
				t.write("\r" + ansi.EraseLineRight)
			}
			return
		case <-ticker.C:
		}
		if !t.isDumb {
			t.write(fmt.Sprintf("\r%c %s%s", frames[n%len(frames)], text, ansi.EraseLineRight))
		} else if n == 0 {
			t.write(text + "...\n")
		}
	}
}
