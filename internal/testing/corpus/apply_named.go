package main

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
)

// This file finds what the output of import -write has told its reader.

// position is a file and a line after an address.
var position = regexp.MustCompile(`\s+\([^()\s]+:\d+\)`)

// rejoin removes the line breaks inside a name, which a narrow screen puts anywhere.
func rejoin(text, name string) string {
	var pattern []string
	for _, character := range name {
		pattern = append(pattern, strings.ReplaceAll(regexp.QuoteMeta(string(character)), " ", `\s`))
	}
	return regexp.MustCompile(strings.Join(pattern, `(?:\n *)?`)).ReplaceAllLiteralString(text, name)
}

// unwrap joins the parts of each indented line that the screen has broken at its edge.
func unwrap(text string) string {
	var lines []string
	isFull := false
	for line := range strings.SplitSeq(text, "\n") {
		if last := len(lines) - 1; isFull && line != "" && indentation(line) == 0 && indentation(lines[last]) > 0 {
			lines[last] += line
		} else {
			lines = append(lines, line)
		}
		isFull = utf8.RuneCountInString(line) >= terminal.Columns-1 // The screen drops a space in the last column.
	}
	return strings.Join(lines, "\n")
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// namesArgument reports whether the output names an argument of an instance: as ADDRESS.ARGUMENT, or at the start of a row in
// an entry whose heading has the address. What precedes an edit of the code does not count, because it is about other code.
func namesArgument(transcript, address, argument string) bool {
	afterEdits := editNotice.Split(transcript, -1)
	text := rejoin(rejoin(position.ReplaceAllString(unwrap(afterEdits[len(afterEdits)-1]), ""), address), address+"."+argument)
	address, argument = regexp.QuoteMeta(address), regexp.QuoteMeta(argument)
	if regexp.MustCompile(`(^|\s)` + address + `\.` + argument + `\b`).MatchString(text) {
		return true
	}
	heading := regexp.MustCompile(`^ *(?:\S+:\d+ +|The apply .* )?` + address + `[:,]?( .*|$)`)
	row := regexp.MustCompile(`^ *` + argument + `([\s:.\[]|$)`)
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
