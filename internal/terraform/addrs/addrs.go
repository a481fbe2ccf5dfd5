// Package addrs parses and formats the addresses that states, plans and moved blocks use. Unlike package markers it
// accepts every address that the CLIs do, including those of modules, of data sources and with keys that fit no tag.
package addrs

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Step is a part of an address: a module call or the resource, with its key. A move puts the steps of one beginning in the place of another,
// and keeps the rest.
type Step struct {
	// Name is what expressions call it, such as "module.net" or "data.aws_ami.x".
	Name string
	Key  markers.Index
}

// Keys that no instance has.
var (
	// AllKeys is that of a call or a resource as a whole.
	AllKeys = markers.Index{Kind: -1}
	// AnyKey is like any other.
	AnyKey = markers.Index{Kind: -2}
)

func ModuleSteps(path []markers.Step) []Step {
	var out []Step
	for _, s := range path {
		out = append(out, Step{"module." + s.Name, s.Index})
	}
	return out
}

func Steps(mode Mode, a markers.Address) []Step {
	return append(ModuleSteps(a.Module), Step{Reference(mode, a.Type, a.Name), a.Index})
}

// FromSteps is the reverse of Steps.
func FromSteps(steps []Step) (Mode, markers.Address) {
	last := len(steps) - 1
	names := strings.Split(steps[last].Name, ".")
	names, a := names[:len(names)-2], markers.Address{Type: names[len(names)-2], Name: names[len(names)-1], Index: steps[last].Key}
	for _, s := range steps[:last] {
		a.Module = append(a.Module, markers.Step{Name: strings.TrimPrefix(s.Name, "module."), Index: s.Key})
	}
	return Mode(strings.Join(names, "")), a
}

// Format is an address as a state list shows it.
func Format(steps []Step) string {
	var out []string
	for _, s := range steps {
		out = append(out, s.Name+s.Key.String())
	}
	return strings.Join(out, ".")
}

// ModulePath is the text of a module path, with a dot at its end, and "" for the root.
func ModulePath(path []markers.Step) string {
	if len(path) == 0 {
		return ""
	}
	return Format(ModuleSteps(path)) + "."
}

// HasPrefix tells whether an address can begin with another one.
func HasPrefix(address, with []Step) bool {
	return len(address) >= len(with) && slices.EqualFunc(address[:len(with)], with, func(a, b Step) bool {
		return a.Name == b.Name && (a.Key == b.Key || b.Key == AllKeys || a.Key == AnyKey || b.Key == AnyKey)
	})
}

func IsModule(steps []Step) bool { return strings.HasPrefix(steps[len(steps)-1].Name, "module.") }

// ModeOf returns the mode of a resource, and Managed for a module.
func ModeOf(steps []Step) Mode {
	mode, _ := FromSteps(steps)
	return mode
}

// IsBlock tells whether they name a call or a resource with all of its instances.
func IsBlock(steps []Step) bool { return steps[len(steps)-1].Key == AllKeys }

func WithKey(steps []Step, key markers.Index) []Step {
	out := slices.Clone(steps)
	out[len(out)-1].Key = key
	return out
}

// KeyOf reads the index that a part of a traversal is.
func KeyOf(t hcl.Traverser) (markers.Index, bool) {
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

// Parse reads an address as moved, removed and import blocks write it. Where it ends without a key it names all instances.
func Parse(t hcl.Traversal) ([]Step, *hcl.Diagnostic) {
	at := t.SourceRange()
	wrong := &hcl.Diagnostic{
		Severity: hcl.DiagError, Summary: "Invalid address", Subject: &at,
		Detail: `Expected the address of a module or a resource instance, such as module.net["a"].aws_subnet.this[0].`,
	}
	var out []Step
	for len(t) > 0 {
		names := make([]string, 2)
		if first := Mode(NameAt(t, 0)); first == Data || first == Ephemeral {
			names = make([]string, 3)
		}
		for n := range names {
			names[n] = NameAt(t, n)
		}
		if slices.Contains(names, "") || len(out) > 0 && !IsModule(out) { // nothing follows a resource
			return nil, wrong
		}
		next := Step{Name: strings.Join(names, ".")}
		if t = t[len(names):]; len(t) == 0 {
			next.Key = AllKeys
		} else if key, ok := KeyOf(t[0]); ok {
			next.Key, t = key, t[1:]
		}
		out = append(out, next)
	}
	return out, nil
}

// Mode tells what kind of resource a block declares.
type Mode string

// Modes, as the first part of a reference.
const (
	Managed   Mode = ""
	Data      Mode = "data"
	Ephemeral Mode = "ephemeral"
)

// Reference returns the name by which expressions refer to a resource, such as "data.aws_ami.x".
func Reference(mode Mode, typ, name string) string {
	if mode == Managed {
		return typ + "." + name
	}
	return string(mode) + "." + typ + "." + name
}

// NameAt is the name that a step of a traversal is, "" for a key.
func NameAt(t hcl.Traversal, n int) string {
	if n < len(t) {
		switch step := t[n].(type) {
		case hcl.TraverseRoot:
			return step.Name
		case hcl.TraverseAttr:
			return step.Name
		}
	}
	return ""
}

// ParseInstance parses the address of a resource instance as the CLI prints it. Unlike markers.Parse it takes any key.
func ParseInstance(address string) (Mode, markers.Address, error) {
	t, diags := hclsyntax.ParseTraversalAbs([]byte(address), "", hcl.InitialPos)
	steps, d := Parse(t)
	if diags.HasErrors() || d != nil || IsModule(steps) || !utf8.ValidString(address) {
		return Managed, markers.Address{}, fmt.Errorf("%q is not the address of a resource instance", address)
	}
	if IsBlock(steps) {
		steps = WithKey(steps, markers.Index{})
	}
	mode, a := FromSteps(steps)
	return mode, a, nil
}
