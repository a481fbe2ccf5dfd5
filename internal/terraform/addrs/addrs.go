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

// Step is one part of an address: a module call or the resource, with its instance key. A move replaces the leading steps
// of an address, and keeps the rest.
type Step struct {
	// Name is the name in expressions, such as "module.net" or "data.aws_ami.x".
	Name string
	Key  markers.Index
}

// Special keys, which no instance has.
var (
	// AllKeys refers to a module call or a resource as a whole.
	AllKeys = markers.Index{Kind: -1}
	// AnyKey matches every key.
	AnyKey = markers.Index{Kind: -2}
)

// ModuleSteps returns the steps of a module path.
func ModuleSteps(path []markers.Step) []Step {
	var out []Step
	for _, s := range path {
		out = append(out, Step{"module." + s.Name, s.Index})
	}
	return out
}

// Steps returns the steps of a resource instance address.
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

// Format returns an address as `state list` prints it.
func Format(steps []Step) string {
	var out []string
	for _, s := range steps {
		out = append(out, s.Name+s.Key.String())
	}
	return strings.Join(out, ".")
}

// ModulePath returns a module path with a trailing dot, or "" for the root module.
func ModulePath(path []markers.Step) string {
	if len(path) == 0 {
		return ""
	}
	return Format(ModuleSteps(path)) + "."
}

// HasPrefix reports whether an address starts with prefix, taking AllKeys and AnyKey into account.
func HasPrefix(address, prefix []Step) bool {
	return len(address) >= len(prefix) && slices.EqualFunc(address[:len(prefix)], prefix, func(a, b Step) bool {
		return a.Name == b.Name && (a.Key == b.Key || b.Key == AllKeys || a.Key == AnyKey || b.Key == AnyKey)
	})
}

// IsModule reports whether an address ends in a module call.
func IsModule(steps []Step) bool { return strings.HasPrefix(steps[len(steps)-1].Name, "module.") }

// ModeOf returns the mode of a resource, and Managed for a module.
func ModeOf(steps []Step) Mode {
	mode, _ := FromSteps(steps)
	return mode
}

// IsBlock reports whether an address refers to a module call or a resource as a whole, with all its instances.
func IsBlock(steps []Step) bool { return steps[len(steps)-1].Key == AllKeys }

// WithKey returns a copy of an address with another key in its last step.
func WithKey(steps []Step, key markers.Index) []Step {
	out := slices.Clone(steps)
	out[len(out)-1].Key = key
	return out
}

// KeyOf returns the instance key that a traversal step selects, or false if it selects none.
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

// Parse parses an address in a moved, removed or import block. An address that ends without a key refers to all instances.
func Parse(t hcl.Traversal) ([]Step, *hcl.Diagnostic) {
	at := t.SourceRange()
	invalid := &hcl.Diagnostic{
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
			return nil, invalid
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

// Mode is the resource mode: managed resource, data source or ephemeral resource.
type Mode string

// The modes. Their values are the prefixes of references.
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

// NameAt returns the name in the nth step of a traversal, or "" if that step is a key or does not exist.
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
