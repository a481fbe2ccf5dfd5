package console

import (
	"strconv"
	"strings"
	"unicode"
)

// Printable escapes the characters of live values that could control a terminal or hide text. It keeps line breaks.
func Printable(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r == '\n' || unicode.IsGraphic(r) {
			b.WriteRune(r)
		} else {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
	}
	return b.String()
}
