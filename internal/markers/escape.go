package markers

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Escape turns the text of an address into a tag value, without validating it. A text without "[" is returned unchanged,
// so Escape is idempotent.
func Escape(text string) string { return escape(text, escapeKey) }

// escape rewrites each quoted key, which is the text between [" and the next "], and the brackets and quotes around it. As
// in the reference implementation, all quotes directly before the closing bracket are dropped. Only an invalid key can end
// in a quote.
func escape(text string, key func(*strings.Builder, string)) string {
	if !strings.Contains(text, "[") {
		return text
	}
	var b strings.Builder
	for text != "" {
		if quoted, ok := strings.CutPrefix(text, `["`); ok {
			if k, rest, closed := strings.Cut(quoted, `"]`); closed {
				b.WriteByte(':')
				key(&b, strings.TrimRight(k, `"`))
				text = rest
				continue
			}
		}
		switch c := text[0]; c {
		case '[':
			b.WriteByte(':')
		case ']', '"':
		default:
			b.WriteByte(c)
		}
		text = text[1:]
	}
	return b.String()
}

// escapeKey writes a key in the current escaping. The specification describes two passes. One is enough, because neither
// pass produces a character that the other changes.
func escapeKey(b *strings.Builder, key string) {
	for _, r := range key {
		switch {
		case r == '+':
			b.WriteString("++")
		case r == '@':
			b.WriteString("@@")
		case r == '.':
			b.WriteString("@d")
		case r == ':':
			b.WriteString("@c")
		case validInTag(r):
			b.WriteRune(r)
		default:
			fmt.Fprintf(b, "+%06X", r)
		}
	}
}

// validInTag reports whether AWS allows a character in a tag value.
func validInTag(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(" +-=._:/@", r)
}

// The replacers are shared, because building one is expensive.
var (
	olderKey     = strings.NewReplacer("@", "@@", ".", "@d", ":", "@c", "[", ":", "]", "", `"`, "")
	oldestText   = strings.NewReplacer("[", ":", "]", "", `"`, "")
	unescapedKey = strings.NewReplacer("@@", "@", "@d", ".", "@c", ":")
)

// escapeOlder is the previous escaping, which had only @@, @d and @c.
func escapeOlder(text string) string {
	return escape(text, func(b *strings.Builder, key string) {
		_, _ = olderKey.WriteString(b, key)
	})
}

// escapeOldest is the first escaping, which changed brackets and quotes only.
func escapeOldest(text string) string {
	return oldestText.Replace(text)
}

// escapedPattern matches an escaped address: two or more segments joined by dots, each a name with an optional ":" and
// key.
var escapedPattern = regexp.MustCompile(`^` + identifier + `(?::[^.:]+)?(?:\.` + identifier + `(?::[^.:]+)?)+$`)

// WellFormed reports whether a value has the syntax of an escaped address, and is within the length limit. It does not
// check that the segments form a resource address.
func WellFormed(value string) bool {
	return utf8.RuneCountInString(value) <= MaxAddress && escapedPattern.MatchString(value)
}

// valueType returns the resource type in a well-formed value. It skips leading pairs of "module" and a name as long as two
// segments remain.
func valueType(value string) string {
	segments := strings.Split(value, ".")
	for len(segments) >= 4 && segments[0] == "module" {
		segments = segments[2:]
	}
	return segments[0]
}

// Decode parses an escaped address, for lists and diagnostics. To decide whether a resource belongs to a known address,
// use Matches. Decode returns false if the value is not well-formed or not a resource address. It validates neither the
// type nor the keys, so Parse may reject the result.
func Decode(value string) (Address, bool) {
	if !WellFormed(value) {
		return Address{}, false
	}
	segments := strings.Split(value, ".")
	last := len(segments) - 1
	if last%2 == 0 { // modules come in pairs of segments, as do type and name
		return Address{}, false
	}
	a := Address{Type: segments[last-1]}
	a.Name, a.Index = decodeSegment(segments[last])
	for pair := range slices.Chunk(segments[:last-1], 2) {
		if pair[0] != "module" {
			return Address{}, false
		}
		var s Step
		s.Name, s.Index = decodeSegment(pair[1])
		a.Module = append(a.Module, s)
	}
	return a, true
}

// Unescape returns the text of the address that a value decodes to; see Decode.
func Unescape(value string) (text string, ok bool) {
	a, ok := Decode(value)
	return a.String(), ok
}

// Canonical reports whether a value is the current escaping of the address that it decodes to.
func Canonical(value string) bool {
	text, ok := Unescape(value)
	return ok && Escape(text) == value
}

func decodeSegment(segment string) (string, Index) {
	name, escaped, indexed := strings.Cut(segment, ":")
	if !indexed {
		return name, Index{}
	}
	key := plusEscape.ReplaceAllStringFunc(unescapedKey.Replace(escaped), func(s string) string {
		code, err := strconv.ParseInt(s[1:], 16, 32)
		if err != nil {
			return "+" // it was doubled
		}
		return string(rune(code)) // U+FFFD for a number that is no code point
	})
	if number, ok := decimal(key); ok {
		return name, Index{Kind: CountIndex, Number: number}
	}
	return name, Index{Kind: KeyIndex, Key: key}
}

// plusEscape matches an escaped plus sign, or a character escaped in hexadecimal. Any other "+" is literal, like an "@"
// that starts no escape.
var plusEscape = regexp.MustCompile(`\+(?:\+|[0-9A-Fa-f]{6})`)
