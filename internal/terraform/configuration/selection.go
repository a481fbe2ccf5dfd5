package configuration

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// selection is the part of a value that an expression uses: a path of attribute names, map keys and the special steps
// below. The empty selection is the whole value.
type selection []string

const (
	// anyElement is any one element or attribute.
	anyElement = "\x00any"
	// splatElement is any element of a list, and for other values the value itself.
	splatElement = "\x00splat"
	// flatElement is like splatElement, through any depth of lists.
	flatElement = "\x00flat"
	// onlyKeys is the keys, the length and whether the value is null.
	onlyKeys = "\x00keys"
)

func selectionOf(t hcl.Traversal) selection {
	var out selection
	for n, step := range t {
		index, _ := addrs.KeyOf(step)
		out = append(out, cmp.Or(addrs.NameAt(t, n), index.Key, anyElement))
	}
	return out
}

// stepOf returns the step that an index or key expression stands for.
func stepOf(key hcl.Expression) string { return cmp.Or(literal(key), anyElement) }

// under returns the selection as seen from a value that contains the current one at these steps.
func (s selection) under(steps ...string) selection { return slices.Concat(selection(steps), s) }

// inList returns what is selected of the elements of a list. Its keys count as its elements, since it may become a set.
func (s selection) inList() selection {
	if len(s) == 0 || s[0] == flatElement || len(s) == 1 && s[0] == onlyKeys {
		return s
	}
	return s[1:]
}

// inObject returns which entry of a map or object is selected (a name, anyElement or onlyKeys), and what of it.
func (s selection) inObject() (string, selection) {
	for len(s) > 0 && (s[0] == splatElement || s[0] == flatElement) {
		s = s[1:]
	}
	if len(s) == 0 {
		return anyElement, nil
	}
	return s[0], s[1:]
}
