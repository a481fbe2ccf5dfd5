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

// Escape turns the text of an address into a tag value. It is a function on text and checks nothing; a text
// without "[" comes back as it is, so that escaping twice changes nothing.
func Escape(text string) string { return escape(text, escapeKey) }

// escape rewrites each quoted key, which is what stands between [" and the next "], and the brackets and
// quotes around it. Quotes in a row before the closing bracket are part of it, as in the reference; only a
// key that is refused could end in one.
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

// escapeKey writes a key with today's escaping. The contract states two passes; one does, as no pass
// makes a character that the other changes.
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
		case inTag(r):
			b.WriteRune(r)
		default:
			fmt.Fprintf(b, "+%06X", r)
		}
	}
}

func inTag(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(" +-=._:/@", r)
}

// A replacer is costly to build.
var (
	olderKey     = strings.NewReplacer("@", "@@", ".", "@d", ":", "@c", "[", ":", "]", "", `"`, "")
	oldestText   = strings.NewReplacer("[", ":", "]", "", `"`, "")
	unescapedKey = strings.NewReplacer("@@", "@", "@d", ".", "@c", ":")
)

// escapeOlder is the escaping before today's, which knew @@, @d and @c only.
func escapeOlder(text string) string {
	return escape(text, func(b *strings.Builder, key string) {
		_, _ = olderKey.WriteString(b, key)
	})
}

// escapeOldest is the first escaping, which changed brackets and quotes only.
func escapeOldest(text string) string {
	return oldestText.Replace(text)
}

// shape is that of an escaped address: two or more segments joined by dots, each a name with an optional ":" and key.
var shape = regexp.MustCompile(`^` + identifier + `(?::[^.:]+)?(?:\.` + identifier + `(?::[^.:]+)?)+$`)

// WellFormed reports whether a value has the shape of an escaped address, and its length. It says nothing about
// the sense of the segments.
func WellFormed(value string) bool {
	return utf8.RuneCountInString(value) <= MaxAddress && shape.MatchString(value)
}

// valueType returns the type that a well-formed value names: the first segment after the leading pairs of
// "module" and a name, while two segments remain.
func valueType(value string) string {
	segments := strings.Split(value, ".")
	for len(segments) >= 4 && segments[0] == "module" {
		segments = segments[2:]
	}
	return segments[0]
}

// Decode reads an escaped address, for lists and messages; to decide whether an object belongs to a known
// address, use Matches. It is false for a value that is not well-formed or has no address's shape. The type
// is taken as it stands and keys are not checked, so that the result need not be one that Parse accepts.
func Decode(value string) (Address, bool) {
	if !WellFormed(value) {
		return Address{}, false
	}
	segments := strings.Split(value, ".")
	last := len(segments) - 1
	if last%2 == 0 { // before the type there are pairs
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

// Canonical reports whether a value is today's escaping of the address that it decodes to.
func Canonical(value string) bool {
	text, ok := Unescape(value)
	return ok && Escape(text) == value
}

func decodeSegment(segment string) (string, Index) {
	name, escaped, indexed := strings.Cut(segment, ":")
	if !indexed {
		return name, Index{}
	}
	key := inHex.ReplaceAllStringFunc(unescapedKey.Replace(escaped), func(s string) string {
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

// inHex is a plus sign, or any other character, as the key of a tag has it. Another "+" stands for itself, as does an "@".
var inHex = regexp.MustCompile(`\+(?:\+|[0-9A-Fa-f]{6})`)
