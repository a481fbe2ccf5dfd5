package command

import (
	"slices"
	"strings"
)

// foldCommand breaks a long command of a step with backslashes, before an operator or a long option.
func foldCommand(line string) string { return foldBefore(line, width, " --", " && ", " |", " > ") }

// foldBefore breaks a shell command that is longer than limit, with backslashes. It breaks only outside quotes, and before
// one of breaks.
func foldBefore(line string, limit int, breaks ...string) string {
	var parts []string
	start, quote := 0, byte(0)
	for at := 0; at < len(line); at++ {
		switch c, rest := line[at], line[at:]; {
		case c == '\\' && quote != '\'':
			at++
		case c == quote:
			quote = 0
		case quote != 0:
		case c == '\'' || c == '"':
			quote = c
		case slices.ContainsFunc(breaks, func(prefix string) bool { return strings.HasPrefix(rest, prefix) }):
			parts, start = append(parts, line[start:at]), at
		}
	}
	parts = append(parts, line[start:])
	const continuation, indent = ` \`, "     "
	folded, column := parts[0], len(parts[0])
	for _, part := range parts[1:] {
		if len(line) > limit && (column+len(part)+len(continuation) > limit || strings.HasPrefix(part, " && ")) {
			folded, column = folded+continuation+"\n"+indent, len(indent)
		}
		folded, column = folded+part, column+len(part)
	}
	return folded
}
