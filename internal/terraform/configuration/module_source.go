package configuration

import (
	"os"
	"strings"

	"github.com/zclconf/go-cty/cty"
)

// resolveSource returns the source of a module call that computes it from variables and locals, or "" if it is unknown.
// Unless variables were passed, init's record comes first, because init may have had values that are not visible here.
func (t *Tree) resolveSource(c *Call, path []string) string {
	recorded, isInstalled := t.installed[strings.Join(path, ".")]
	if isInstalled && len(t.variables) == 0 {
		return recorded.Source
	}
	values, _ := ReadValues(t, os.Environ(), t.variables) // whoever evaluates the tree reports these diagnostics
	i := Evaluate(t, Options{Values: values}).root
	for _, name := range path[:len(path)-1] { // a source cannot depend on the instance key
		i = &Instance{Module: i.Module.Children[name], e: i.e, parent: i, call: i.Module.Calls[name], memo: map[string]*result{}}
	}
	source := i.eval(c.source, Repetition{})
	if source.IsMarked() || !source.IsKnown() || source.IsNull() || source.Type() != cty.String {
		return recorded.Source
	}
	return source.AsString()
}
