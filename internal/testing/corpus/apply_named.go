package main

import (
	"regexp"
	"strings"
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

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// namesArgument reports whether the output names an argument of an instance: as ADDRESS.ARGUMENT, or at the start of a row in
// an entry that begins with the address. What precedes an edit of the code does not count, because it is about other code.
func namesArgument(transcript, address, argument string) bool {
	afterEdits := editNotice.Split(transcript, -1)
	text := rejoin(rejoin(position.ReplaceAllString(afterEdits[len(afterEdits)-1], ""), address), address+"."+argument)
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
