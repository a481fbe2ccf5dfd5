package terminal

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// This file operates the menus of the package interview, which mark the selected option with "> " at the start of its line.

// MenuHelp is part of the last line of each menu.
const MenuHelp = "Up and Down select"

// Selected returns the selected option of the menu in a text, or "" if the text has no whole menu.
func Selected(text string) string {
	text, _, isWhole := strings.Cut(text, MenuHelp)
	if !isWhole {
		return ""
	}
	for _, line := range slices.Backward(strings.Split(text, "\n")) {
		if option, ok := strings.CutPrefix(strings.TrimLeft(line, " "), "> "); ok {
			return option
		}
	}
	return ""
}

// Choose waits for a menu, moves to the first option that contains a text, and presses Enter. It returns when the menu has
// gone or changed. Wait for the menu's title first, if an earlier menu may still be shown.
func (s *Session) Choose(ctx context.Context, option string) error {
	var passed []string
	for last := ""; !strings.Contains(last, option); {
		if last != "" {
			if err := s.Send(Down); err != nil {
				return err
			}
		}
		var selected string
		if err := s.Until(ctx, func(text string) bool {
			selected = Selected(text)
			return selected != "" && selected != last
		}); err != nil {
			return fmt.Errorf("choose %q: %w", option, err)
		}
		if slices.Contains(passed, selected) {
			return fmt.Errorf("the menu has no option %q:\n%s", option, s.Screen())
		}
		last, passed = selected, append(passed, selected)
	}
	before := s.Screen()
	if err := s.Send(Enter); err != nil {
		return err
	}
	return s.Until(ctx, func(text string) bool { return text != before })
}
