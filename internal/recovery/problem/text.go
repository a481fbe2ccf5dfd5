package problem

import (
	"fmt"
	"slices"
	"strings"
)

// Sentence returns an error as a sentence on one line.
func Sentence(err error) string {
	text := strings.TrimSuffix(strings.Join(strings.Fields(err.Error()), " "), ".") + "."
	return strings.ToUpper(text[:1]) + text[1:]
}

// Clause is the reverse of Sentence.
func Clause(text string) string { return strings.ToLower(text[:1]) + strings.TrimSuffix(text[1:], ".") }

// MaxListed limits the items of a list in a message.
const MaxListed = 8

// List returns the first few items, sorted and separated by commas.
func List(items []string) string {
	items = slices.Compact(slices.Sorted(slices.Values(items)))
	if len(items) > MaxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:MaxListed], ", "), len(items)-MaxListed)
	}
	return strings.Join(items, ", ")
}

// Enumerate is List for a sentence that ends with the items.
func Enumerate(items []string) string {
	text := List(items)
	if at := strings.LastIndex(text, ", "); at >= 0 && len(items) <= MaxListed {
		return text[:at] + " and" + text[at+1:]
	}
	return text
}
