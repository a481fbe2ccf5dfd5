// Package tables decodes embedded YAML tables, such as those with facts about AWS resource types.
package tables

import (
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"
)

// Of returns a function that decodes a table at its first call. Invalid YAML, or a key for which T has no field, is a bug
// in the table: the function panics, so any test that uses the table fails.
func Of[T any](text string) func() T {
	return sync.OnceValue(func() (all T) {
		strict := yaml.NewDecoder(strings.NewReader(text))
		strict.KnownFields(true)
		if err := strict.Decode(&all); err != nil {
			panic("an embedded table: " + err.Error())
		}
		return all
	})
}
