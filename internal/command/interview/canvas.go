package interview

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
)

// This file fits text into the lines of a screen. All text passes through printable here, because AWS supplies much of it.

const (
	margin   = "  "
	ellipsis = "..."
	// maxWidth keeps sentences readable on a wide screen.
	maxWidth = 120
)

// canvas is the room for a prompt.
type canvas struct {
	width, height int
	hasColor      bool
}

// The parameters of the control sequences that style text. They use the colors of the terminal's own theme.
const (
	bold   = "1"
	faint  = "2"
	red    = "31"
	green  = "32"
	yellow = "33"
)

func (c canvas) paint(style string, lines ...string) []string {
	for n, line := range lines {
		if c.hasColor && style != "" {
			lines[n] = "\x1b[" + style + "m" + line + ansi.ResetStyle
		}
	}
	return lines
}

func printable(text string) string { return strings.ReplaceAll(console.Printable(text), "\n", `\n`) }

// wrap returns the lines of a paragraph, whose first begins with a prefix. It breaks a word only if the word is longer than a line.
func (c canvas) wrap(prefix, text string) (lines []string) {
	indent := strings.Repeat(" ", len(prefix))
	room, line := max(c.width-len(prefix), 2), ""
	flush := func(text string) { lines, prefix, line = append(lines, prefix+text), indent, "" }
	for word := range strings.FieldsSeq(printable(text)) {
		if line != "" && ansi.StringWidth(line+" "+word) > room {
			flush(line)
		}
		for ansi.StringWidth(word) > room {
			head := ansi.Truncate(word, room, "")
			flush(head)
			word = word[len(head):]
		}
		line = strings.TrimPrefix(line+" "+word, " ")
	}
	if line != "" {
		flush(line)
	}
	return lines
}

// option fits the label of an option into one line.
func (c canvas) option(label string) string { return abbreviate(printable(label), c.width-len(margin)) }

// abbreviate leaves out the middle of a text that is too wide, because an address or an ARN is recognized by its end.
func abbreviate(text string, width int) string {
	over := ansi.StringWidth(text) - width
	if over <= 0 {
		return text
	}
	head := ansi.Truncate(text, max(width-len(ellipsis), 0)/3, "")
	cut := ansi.StringWidth(head) + over + len(ellipsis)
	if short := head + ansi.TruncateLeft(text, cut, ellipsis); ansi.StringWidth(short) <= width {
		return short
	}
	return head + ansi.TruncateLeft(text, cut+1, ellipsis) // the cut was inside a wide character
}

// contrast fits two texts into a width each, and keeps the place where they begin to differ.
func contrast(a, b string, width int) (string, string) {
	const context = 8
	x, y, common := []rune(a), []rune(b), 0
	for common < min(len(x), len(y)) && x[common] == y[common] {
		common++
	}
	if a == b || common == 0 {
		return abbreviate(a, width), abbreviate(b, width)
	}
	if over := max(ansi.StringWidth(a), ansi.StringWidth(b)) - width; over > 0 && common > context+len(ellipsis) {
		from := min(common-context, over+len(ellipsis))
		a, b = ellipsis+string(x[from:]), ellipsis+string(y[from:])
	}
	return ansi.Truncate(a, width, ellipsis), ansi.Truncate(b, width, ellipsis)
}

func pad(text string, width int) string {
	return text + strings.Repeat(" ", max(width-ansi.StringWidth(text), 0))
}
