package markers

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"
)

const example = `estate_vpc.main or module.net["a"].estate_subnet.this[0]`

// Parse parses the address of a managed resource instance. It is stricter than Terraform: names are ASCII, for_each keys
// must pass CheckKey and have no escape sequences, and the escaped address must fit in the tags. The errors are written
// for the author of the configuration.
func Parse(text string) (Address, error) {
	mode, a, err := ParseInstance(text)
	if mode == Data || mode == Ephemeral {
		return Address{}, fmt.Errorf("%s addresses are not managed resources, and have no ownership tags", mode)
	}
	return a, err
}

// Mode is the resource mode of an address. Only managed resources have ownership tags.
type Mode string

// The modes, as state files name them.
const (
	Managed   Mode = "managed"
	Data      Mode = "data"
	Ephemeral Mode = "ephemeral"
)

// ParseInstance parses the address of any resource instance, including data sources and ephemeral resources. Their
// addresses are never written to tags, so their length is not limited.
func ParseInstance(text string) (Mode, Address, error) {
	module, steps, err := parse(text)
	if err != nil {
		return "", Address{}, err
	}
	if len(steps) == 0 {
		return "", Address{}, errors.New("the address ends in a module; add the resource in it, as in " + text + ".estate_vpc.main")
	}
	mode := Managed
	if m := Mode(steps[0].Name); m == Data || m == Ephemeral {
		mode, steps = m, steps[1:]
	}
	switch {
	case len(steps) < 2:
		return mode, Address{}, errors.New("the address ends too early; write the type and the name of the resource, as in " + example)
	case steps[0].Name == string(Data) || steps[0].Name == string(Ephemeral):
		return mode, Address{}, fmt.Errorf("an address can contain %q only once, before the type", steps[0].Name)
	case len(steps) > 2 && steps[0].Name == "resource":
		return mode, Address{}, errors.New(`leave out the leading "resource.": an address starts with the type`)
	case len(steps) > 2:
		return mode, Address{}, fmt.Errorf("%q follows the resource; an address ends with the name or its index, without an attribute", steps[2].Name)
	case steps[0].Index != Index{} || steps[0].Name == "module":
		return mode, Address{}, fmt.Errorf("%s%s is not a resource type; write one such as %s", steps[0].Name, steps[0].Index, example)
	}
	a := Address{Module: module, Type: steps[0].Name, Name: steps[1].Name, Index: steps[1].Index}
	if mode == Managed {
		if err := checkLength(a.Escaped()); err != nil {
			return "", Address{}, err
		}
	}
	return mode, a, nil
}

// identifier is the pattern of a module name, a resource type or a resource name.
const identifier = `[A-Za-z_][A-Za-z0-9_-]*`

// stepPattern matches a name with an optional instance key: a count index or a quoted for_each key.
var stepPattern = regexp.MustCompile(`^(` + identifier + `)(\[(?:([0-9]+)|"([^"]*)")\])?`)

// parse splits an address into its dot-separated steps, and separates the module path from the rest.
func parse(text string) (module, steps []Step, _ error) {
	switch {
	case text == "":
		return nil, nil, errors.New("the address is empty; write one such as " + example)
	case strings.TrimSpace(text) != text:
		return nil, nil, errors.New("the address starts or ends with a space; remove it")
	}
	for rest := "." + text; rest != ""; {
		after, dotted := strings.CutPrefix(rest, ".")
		m := stepPattern.FindStringSubmatch(after)
		if !dotted || m == nil {
			return nil, nil, syntaxError(rest)
		}
		s := Step{Name: m[1]}
		number, isNumber := decimal(m[3])
		switch err := CheckKey(m[4]); {
		case m[2] == "":
		case isNumber:
			s.Index = Index{Kind: CountIndex, Number: number}
		case m[3] != "":
			return nil, nil, fmt.Errorf("the index %s has a leading zero, or is too large a number; a for_each key needs double quotes", m[2])
		case err != nil:
			return nil, nil, err
		default:
			s.Index = Index{Kind: KeyIndex, Key: m[4]}
		}
		steps = append(steps, s)
		rest = after[len(m[0]):]
	}
	for len(steps) > 1 && steps[0] == (Step{Name: "module"}) {
		module, steps = append(module, steps[1]), steps[2:]
	}
	return module, steps, nil
}

// syntaxError explains why the rest of an address cannot be parsed.
func syntaxError(rest string) error {
	why := "it should be a dot and a name of ASCII letters, digits, \"_\" and \"-\""
	switch {
	case rest == ".":
		return errors.New("the address ends with a dot; write the rest, or remove it")
	case strings.HasPrefix(rest, "["):
		why = "an index is a number or a key in double quotes, such as [0] or [\"a\"], and a name has one at most"
	case strings.HasPrefix(rest, ":"):
		why = "that is how a tag spells an index; write it in brackets, such as [\"a\"]"
	case strings.HasPrefix(rest, ".$"), strings.HasPrefix(rest, ".%"):
		why = "a template belongs in the configuration, so that the address itself is plain text"
	}
	return fmt.Errorf("%q cannot be read: %s. Write an address such as %s", strings.TrimPrefix(rest, "."), why, example)
}

func checkLength(value string) error {
	if n := utf8.RuneCountInString(value); n > MaxAddress {
		return fmt.Errorf("the address is %d characters long once it is escaped for tags; at most %d fit in %d tags, so shorten a name or a key",
			n, MaxAddress, MaxParts)
	}
	return nil
}

// Target selects resource instances, like -target: a module with its descendants, a resource block, or one instance.
type Target struct {
	module    []Step
	typ, name string // empty selects the whole module and its descendants
	index     Index
}

// ParseTarget parses a target: an address that may end in a module and may omit instance keys. A resource without a module
// path is in the root module.
func ParseTarget(text string) (Target, error) {
	if module, steps, err := parse(text); err == nil && len(module) > 0 && len(steps) == 0 {
		return Target{module: module}, nil
	}
	a, err := Parse(text)
	return Target{module: a.Module, typ: a.Type, name: a.Name, index: a.Index}, err
}

// Covers reports whether the target includes an instance. A number and its decimal string are the same key, because tags
// do not distinguish them. aws_T and estate_T are the same type.
func (t Target) Covers(a Address) bool {
	if len(a.Module) < len(t.module) {
		return false
	}
	for i, step := range t.module {
		if step.Name != a.Module[i].Name || !covers(step.Index, a.Module[i].Index) {
			return false
		}
	}
	if t.typ == "" {
		return true
	}
	return len(a.Module) == len(t.module) && sameType(t.typ, a.Type) && t.name == a.Name && covers(t.index, a.Index)
}

// covers reports whether the index in a target includes that of an instance.
func covers(want, got Index) bool {
	return want.Kind == NoIndex || got.Kind != NoIndex && want.Text() == got.Text()
}
