package markers

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// IndexKind is the type of an instance key.
type IndexKind int

// The kinds of index.
const (
	NoIndex    IndexKind = iota // a single instance
	CountIndex                  // a number, from count
	KeyIndex                    // a string, from for_each
)

// Index is the instance key of a module or resource; the zero value is no index.
type Index struct {
	Kind   IndexKind
	Number uint64 // for CountIndex; at most 1<<63 - 1, as in Terraform
	Key    string // for KeyIndex
}

// Step is one module call in a module path.
type Step struct {
	Name  string
	Index Index
}

// Address is the address of a managed resource instance. Two addresses are equal if their Strings are.
type Address struct {
	Module     []Step
	Type, Name string
	Index      Index
}

// IsZero reports whether the address is unset.
func (a Address) IsZero() bool {
	return len(a.Module) == 0 && a.Type == "" && a.Name == "" && a.Index == Index{}
}

// String returns the canonical text, as OpenTofu writes it.
func (a Address) String() string {
	if a.IsZero() {
		return ""
	}
	block := a.Type + "." + a.Name + a.Index.String()
	if len(a.Module) > 0 {
		return a.ModulePath() + "." + block
	}
	return block
}

// ModulePath returns the address of the module instance that contains the resource, or "" for the root module.
func (a Address) ModulePath() string {
	steps := make([]string, len(a.Module))
	for i, s := range a.Module {
		steps[i] = "module." + s.Name + s.Index.String()
	}
	return strings.Join(steps, ".")
}

// goToHCL turns a quoted Go string into an HCL one, which has templates and fewer escape sequences.
var goToHCL = strings.NewReplacer(
	"${", "$${", "%{", "%%{", `\\`, `\\`, `\x`, `\u00`, `\a`, `\u0007`, `\b`, `\u0008`, `\v`, `\u000b`, `\f`, `\u000c`,
)

// String returns the index in brackets, or "" for NoIndex.
func (i Index) String() string {
	switch i.Kind {
	case CountIndex:
		return "[" + strconv.FormatUint(i.Number, 10) + "]"
	case KeyIndex:
		return "[" + goToHCL.Replace(strconv.Quote(i.Key)) + "]"
	}
	return ""
}

// Text returns the index as it appears in a tag before escaping, or "" for NoIndex. A number and its decimal string give
// the same text.
func (i Index) Text() string {
	if i.Kind == CountIndex {
		return strconv.FormatUint(i.Number, 10)
	}
	return i.Key
}

// WithKey returns the address with a tofu_key as its instance key. The canonical decimal of a non-negative 64-bit number
// is a count index, and anything else is a for_each key. It fails if the key is empty or invalid, if the address already
// has an instance key, or if the result does not fit in the tags.
func (a Address) WithKey(key string) (Address, error) {
	if a.Index.Kind != NoIndex {
		return Address{}, fmt.Errorf("the address already ends in the index %s, so no key may be added; set the index only once", a.Index)
	}
	if number, ok := decimal(key); ok {
		a.Index = Index{Kind: CountIndex, Number: number}
	} else if err := CheckKey(key); err != nil {
		return Address{}, err
	} else {
		a.Index = Index{Kind: KeyIndex, Key: key}
	}
	if err := checkLength(a.Escaped()); err != nil {
		return Address{}, err
	}
	return a, nil
}

// Block returns the address of the resource block, without the instance key.
func (a Address) Block() Address {
	a.Index = Index{}
	return a
}

// Slotted reports whether the instance may belong to a block with count. Only such an instance has a slot. Module indexes
// do not matter, and an index above MaxSlot is a numeric for_each key, such as an account ID.
func (a Address) Slotted() bool { return a.Index.Kind == CountIndex && a.Index.Number <= MaxSlot }

// Escaped returns the address as a tag value, before it is split into parts.
func (a Address) Escaped() string { return Escape(a.String()) }

// SameAddress reports whether two addresses are equal, treating aws_T and estate_T as one type.
func SameAddress(a, b Address) bool {
	return sameType(a.Type, b.Type) && a.Name == b.Name && a.Index == b.Index && slices.Equal(a.Module, b.Module)
}

// The type prefixes of this provider and of hashicorp/aws. They are equivalent, so that an estate can migrate.
const (
	estatePrefix = "estate_"
	awsPrefix    = "aws_"
)

// sameType reports whether two types are equal or differ only as aws_T and estate_T.
func sameType(a, b string) bool {
	return a == b || a == swapPrefix(b)
}

// swapPrefix returns estate_T for aws_T and the reverse, and any other type as it is.
func swapPrefix(typ string) string {
	if t, ok := strings.CutPrefix(typ, estatePrefix); ok && t != "" {
		return awsPrefix + t
	}
	if t, ok := strings.CutPrefix(typ, awsPrefix); ok && t != "" {
		return estatePrefix + t
	}
	return typ
}

// invalidKeyChars are the printable characters that a for_each key must not contain: those that quoting would have to
// escape, and the brackets that delimit a key.
const invalidKeyChars = `"\$%[]`

// CheckKey validates a for_each key. A key must be non-empty, valid UTF-8 and printable, and contain none of " \ $ % [ ].
func CheckKey(key string) error {
	if key == "" {
		return errors.New("the key is empty; omit it if the block has neither count nor for_each")
	}
	if !utf8.ValidString(key) {
		return fmt.Errorf("the key %q is not valid UTF-8", key)
	}
	for _, r := range key {
		switch {
		case strings.ContainsRune(invalidKeyChars, r):
			return fmt.Errorf("the key %q contains %q (%U), which a tag cannot store; choose another key", key, r, r)
		case !unicode.IsPrint(r):
			return fmt.Errorf("the key %q contains %U, which is not printable; choose another key", key, r)
		}
	}
	return nil
}

var estatePattern = regexp.MustCompile(`^[a-z][a-z0-9-]{0,127}$`)

// CheckEstate validates the name of an estate.
func CheckEstate(name string) error {
	if !estatePattern.MatchString(name) {
		return fmt.Errorf("the estate's name is %q; it must start with a lower-case letter, "+
			"contain only lower-case letters, digits and hyphens, and have at most 128 characters", name)
	}
	return nil
}

// decimal parses the canonical decimal of a non-negative number that fits in Terraform's signed 64 bits.
func decimal(s string) (uint64, bool) {
	n, err := strconv.ParseUint(s, 10, 63)
	return n, err == nil && strconv.FormatUint(n, 10) == s
}
