package markers

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"
)

const example = `estate_vpc.main or module.net["a"].estate_subnet.this[0]`

// Parse reads the address of a managed resource instance. Stricter than the tools: names are ASCII, for_each
// keys are those of CheckKey without escape sequences, and the escaped form must fit in its tags.
// The error is a sentence for the person who wrote the address.
func Parse(text string) (Address, error) {
	mode, a, err := ParseInstance(text)
	if mode == Data || mode == Ephemeral {
		return Address{}, fmt.Errorf("%s addresses are not managed resources, and have no ownership tags", mode)
	}
	return a, err
}

// Mode says what kind of block an address belongs to. Only managed objects carry markers.
type Mode string

// The modes, as state files name them.
const (
	Managed   Mode = "managed"
	Data      Mode = "data"
	Ephemeral Mode = "ephemeral"
)

// ParseInstance reads the address of any resource instance, data sources and ephemeral resources included. These two are never
// written to tags, so that their length does not matter.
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
		return mode, Address{}, fmt.Errorf("%s addresses hold no second %[1]s", steps[0].Name)
	case len(steps) > 2 && steps[0].Name == "resource":
		return mode, Address{}, errors.New(`leave out the leading "resource.": an address starts with the type`)
	case len(steps) > 2:
		return mode, Address{}, fmt.Errorf("%q follows the resource; an address ends with the name or its index, without an attribute", steps[2].Name)
	case steps[0].Index != Index{} || steps[0].Name == "module":
		return mode, Address{}, fmt.Errorf("%s%s is no resource type; write one such as %s", steps[0].Name, steps[0].Index, example)
	}
	a := Address{Module: module, Type: steps[0].Name, Name: steps[1].Name, Index: steps[1].Index}
	if mode == Managed {
		if err := checkLength(a.Escaped()); err != nil {
			return "", Address{}, err
		}
	}
	return mode, a, nil
}

// identifier is the form of names: of a module, a type or a resource.
const identifier = `[A-Za-z_][A-Za-z0-9_-]*`

// step is a name with an index, if any: the number of a count or the quoted key of a for_each.
var step = regexp.MustCompile(`^(` + identifier + `)(\[(?:([0-9]+)|"([^"]*)")\])?`)

// parse reads the steps of an address that dots join, and parts those of its module from the others.
func parse(text string) (module, steps []Step, _ error) {
	switch {
	case text == "":
		return nil, nil, errors.New("the address is empty; write one such as " + example)
	case strings.TrimSpace(text) != text:
		return nil, nil, errors.New("the address starts or ends with a space; remove it")
	}
	for rest := "." + text; rest != ""; {
		after, dotted := strings.CutPrefix(rest, ".")
		m := step.FindStringSubmatch(after)
		if !dotted || m == nil {
			return nil, nil, misspelled(rest)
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

// misspelled says what is wrong with the rest of an address, of which nothing can be read.
func misspelled(rest string) error {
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

// Target is what a user names to select instances: a module and all below it, a block, or one instance.
type Target struct {
	module    []Step
	typ, name string // empty: everything in the module and below
	index     Index
}

// ParseTarget reads a target, which is an address that may end in a module and may leave indexes out.
// Without a module path, a resource is in the root module only.
func ParseTarget(text string) (Target, error) {
	if module, steps, err := parse(text); err == nil && len(module) > 0 && len(steps) == 0 {
		return Target{module: module}, nil
	}
	a, err := Parse(text)
	return Target{module: a.Module, typ: a.Type, name: a.Name, index: a.Index}, err
}

// Covers reports whether the instance is among those that the target names. A number and its decimal string
// are one index here, since tags do not tell them apart; aws_T and estate_T are one type.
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

// covers reports whether an index in a target admits an instance's.
func covers(want, got Index) bool {
	return want.Kind == NoIndex || got.Kind != NoIndex && want.Text() == got.Text()
}
