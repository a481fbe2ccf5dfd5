package interview

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
)

// This file has the prompts for a terminal that can only print lines.

// numberedMenu has no default, so that an empty line answers nothing.
func (t *Terminal) numberedMenu(ctx context.Context, m menu) (int, error) {
	lines := slices.Clone(m.lines)
	for n, option := range m.options {
		lines = append(lines, fmt.Sprintf("%d %s", n+1, option))
	}
	for ; ; lines = nil {
		text, err := t.readLine(ctx, lines, fmt.Sprintf("Enter a number from 1 to %d: ", len(m.options)))
		if err != nil {
			return 0, err
		}
		if n, err := strconv.Atoi(strings.TrimSpace(text)); err == nil && n >= 1 && n <= len(m.options) {
			return n - 1, nil
		}
	}
}

func (t *Terminal) readLine(ctx context.Context, lines []string, prompt string) (string, error) {
	discardInput(t.in)
	t.print(lines)
	t.write(prompt)
	text, err := console.Interruptible(ctx, func() (string, error) { return bufio.NewReader(t.in).ReadString('\n') })
	if err != nil {
		t.write("\n")
		return "", ErrInterrupted
	}
	return text, nil
}
