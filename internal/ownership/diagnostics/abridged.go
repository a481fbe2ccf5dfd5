package diagnostics

import "fmt"

// Abridged limits a list for a message.
func Abridged(items []string) []string {
	const shown = 10
	if more := len(items) - shown; more > 0 {
		return append(items[:shown:shown], fmt.Sprintf("and %d more", more))
	}
	return items
}
