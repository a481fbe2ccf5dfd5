// Package tables reads what is known of AWS and stands in a table: YAML that is embedded beside the code that asks it.
package tables

import (
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"
)

// Of returns a table, which is read when it is first asked for. A word that T has no field for is a mistake in the table, as is what is no
// YAML: it panics, and any test that asks shows it.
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
