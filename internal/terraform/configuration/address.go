package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// step is a part of an address: a module call or the resource, with its key. A move puts the steps of one beginning in the place of another,
// and keeps the rest.
type step struct {
	// name is what expressions call it, such as "module.net" or "data.aws_ami.x".
	name string
	key  markers.Index
}

// Keys that no instance has.
var (
	// allKeys is that of a call or a resource as a whole.
	allKeys = markers.Index{Kind: -1}
	// anyKey is like any other.
	anyKey = markers.Index{Kind: -2}
)

func stepsTo(path []markers.Step) []step {
	var out []step
	for _, s := range path {
		out = append(out, step{"module." + s.Name, s.Index})
	}
	return out
}

func stepsOf(mode Mode, a markers.Address) []step {
	return append(stepsTo(a.Module), step{reference(mode, a.Type, a.Name), a.Index})
}

// addressOf is the reverse of stepsOf.
func addressOf(steps []step) (Mode, markers.Address) {
	last := len(steps) - 1
	names := strings.Split(steps[last].name, ".")
	names, a := names[:len(names)-2], markers.Address{Type: names[len(names)-2], Name: names[len(names)-1], Index: steps[last].key}
	for _, s := range steps[:last] {
		a.Module = append(a.Module, markers.Step{Name: strings.TrimPrefix(s.name, "module."), Index: s.key})
	}
	return Mode(strings.Join(names, "")), a
}

// text is an address as a state list shows it.
func text(steps []step) string {
	var out []string
	for _, s := range steps {
		out = append(out, s.name+s.key.String())
	}
	return strings.Join(out, ".")
}

// ModulePath is the text of a module path, with a dot at its end, and "" for the root.
func ModulePath(path []markers.Step) string {
	if len(path) == 0 {
		return ""
	}
	return text(stepsTo(path)) + "."
}

// begins tells whether an address can begin with another one.
func begins(address, with []step) bool {
	return len(address) >= len(with) && slices.EqualFunc(address[:len(with)], with, func(a, b step) bool {
		return a.name == b.name && (a.key == b.key || b.key == allKeys || a.key == anyKey || b.key == anyKey)
	})
}

func isModule(steps []step) bool { return strings.HasPrefix(steps[len(steps)-1].name, "module.") }

// modeOf returns the mode of a resource, and Managed for a module.
func modeOf(steps []step) Mode {
	mode, _ := addressOf(steps)
	return mode
}

// isWhole tells whether they name a call or a resource with all of its instances.
func isWhole(steps []step) bool { return steps[len(steps)-1].key == allKeys }

func withKey(steps []step, key markers.Index) []step {
	out := slices.Clone(steps)
	out[len(out)-1].key = key
	return out
}

// keyOf reads the index that a part of a traversal is.
func keyOf(t hcl.Traverser) (markers.Index, bool) {
	index, ok := t.(hcl.TraverseIndex)
	if !ok || !index.Key.IsKnown() || index.Key.IsNull() { // the parser makes a malformed number unknown
		return markers.Index{}, false
	}
	switch key := index.Key; key.Type() {
	case cty.String:
		return markers.Index{Kind: markers.KeyIndex, Key: key.AsString()}, true
	case cty.Number:
		if n, accuracy := key.AsBigFloat().Uint64(); accuracy == 0 && key.AsBigFloat().Sign() >= 0 {
			return markers.Index{Kind: markers.CountIndex, Number: n}, true
		}
	}
	return markers.Index{}, false
}

// parse reads an address as moved, removed and import blocks write it. Where it ends without a key it names all instances.
func parse(t hcl.Traversal) ([]step, *hcl.Diagnostic) {
	at := t.SourceRange()
	wrong := failure("Invalid address", "This is the address of no module and of no resource instance, such as module.net[\"a\"].aws_subnet.this[0].", &at)
	var out []step
	for len(t) > 0 {
		names := make([]string, 2)
		if first := Mode(nameAt(t, 0)); first == Data || first == Ephemeral {
			names = make([]string, 3)
		}
		for n := range names {
			names[n] = nameAt(t, n)
		}
		if slices.Contains(names, "") || len(out) > 0 && !isModule(out) { // nothing follows a resource
			return nil, wrong
		}
		next := step{name: strings.Join(names, ".")}
		if t = t[len(names):]; len(t) == 0 {
			next.key = allKeys
		} else if key, ok := keyOf(t[0]); ok {
			next.key, t = key, t[1:]
		}
		out = append(out, next)
	}
	return out, nil
}
