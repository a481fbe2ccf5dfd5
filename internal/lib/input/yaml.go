package input

import (
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"
)

// maxYAMLValues limits what the aliases of a document expand to.
const maxYAMLValues = 10_000_000

// CheckYAML checks the nesting of a YAML document, and its size with aliases expanded.
func CheckYAML(src []byte) error {
	var document yaml.Node
	// Unlike the parser behind yamldecode, this one has a depth limit of its own.
	if err := yaml.Unmarshal(src, &document); err != nil && strings.Contains(err.Error(), "exceeded max depth") {
		return errDepth
	}
	values := 0
	var visit func(*yaml.Node, int) error
	visit = func(n *yaml.Node, depth int) error {
		if n.Alias != nil {
			n = n.Alias
		}
		if values++; values > maxYAMLValues {
			return fmt.Errorf("%w: more than %d values", ErrLimit, maxYAMLValues)
		}
		if depth > MaxDepth && n.Kind != yaml.ScalarNode {
			return onLine(errDepth, n.Line)
		}
		for _, child := range n.Content {
			if err := visit(child, depth+1); err != nil {
				return err
			}
		}
		return nil
	}
	return visit(&document, 0)
}
