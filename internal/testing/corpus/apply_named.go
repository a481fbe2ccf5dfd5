package main

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
)

// This file finds what the output of import -write has told its reader.

// unwrap joins the lines that the screen has broken at its edge.
func unwrap(transcript string) string {
	var text strings.Builder
	lines := strings.Split(transcript, "\n")
	for n, line := range lines {
		text.WriteString(line)
		if isBroken := utf8.RuneCountInString(line) == terminal.Columns && indentation(line) > 0 && n+1 < len(lines) &&
			lines[n+1] != "" && indentation(lines[n+1]) == 0; !isBroken {
			text.WriteString("\n")
		}
	}
	return text.String()
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// namesArgument reports whether the output names an argument of an instance: as ADDRESS.ARGUMENT, or at the start of a row in
// an entry that begins with the address. What precedes an edit of the code does not count, because it is about other code.
func namesArgument(transcript, address, argument string) bool {
	afterEdits := editNotice.Split(transcript, -1)
	text := unwrap(afterEdits[len(afterEdits)-1])
	address, argument = regexp.QuoteMeta(address), regexp.QuoteMeta(argument)
	if regexp.MustCompile(`(^|\s)` + address + `\.` + argument + `\b`).MatchString(text) {
		return true
	}
	heading, row := regexp.MustCompile(`^ *(?:\S+:\d+ +)?`+address+`:?( .*|$)`), regexp.MustCompile(`^ *`+argument+`([\s:.\[]|$)`)
	depth := -1 // The indentation of the entry's heading, or -1 outside the entry.
	for line := range strings.SplitSeq(text, "\n") {
		if found := heading.FindStringSubmatch(line); found != nil {
			depth, line = indentation(line), found[1]
		} else if indentation(line) <= depth {
			depth = -1
		}
		if depth >= 0 && row.MatchString(line) {
			return true
		}
	}
	return false
}
