package named

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// Name is what a configuration or a state says about the name of a resource.
type Name struct {
	row *Row
	// Parts has the known parts, by their names.
	Parts map[string]string
	// Unknown are the paths of the parts that only an apply knows. Unset are those of the required parts without a value, as if the
	// server generates the name.
	Unknown, Unset []string
}

// NameOf returns the name in a configuration or a state. provider is the provider block, or nil.
func (r *Row) NameOf(value, provider tfvalue.Object) Name {
	n := Name{row: r, Parts: map[string]string{}}
	for _, p := range r.Parts {
		raw, path := first(value, p.Paths)
		switch text := cmp.Or(textOf(raw), provider.GetString(p.Setting), os.Getenv(p.Variable), p.Default); {
		case tfvalue.IsUnknown(raw):
			n.Unknown = append(n.Unknown, path)
		case text != "":
			n.Parts[p.Name] = text
		case !p.IsOptional:
			n.Unset = append(n.Unset, p.Paths[0])
		}
	}
	return n
}

// IsWhole reports whether the name can be looked up.
func (n Name) IsWhole() bool { return len(n.Unknown)+len(n.Unset) == 0 }

// ByPath yields the first path and the text of each known part that a configuration can set.
func (n Name) ByPath() iter.Seq2[string, string] {
	return func(yield func(path, text string) bool) {
		for _, p := range n.row.Parts {
			if len(p.Paths) > 0 && n.Parts[p.Name] != "" && !yield(p.Paths[0], n.Parts[p.Name]) {
				return
			}
		}
	}
}

var (
	placeholder     = regexp.MustCompile(`\{(\w+)\}`)
	optionalSection = regexp.MustCompile(`\[[^\]]*\]`)
)

// ImportID returns "" for a type that is imported by its identity, which is Parts.
func (n Name) ImportID() string {
	part := func(braced string) string { return n.Parts[strings.Trim(braced, "{}")] }
	template := optionalSection.ReplaceAllStringFunc(n.row.ID, func(section string) string {
		if slices.ContainsFunc(placeholder.FindAllString(section, -1), func(braced string) bool { return part(braced) == "" }) {
			return ""
		}
		return strings.Trim(section, "[]")
	})
	return placeholder.ReplaceAllStringFunc(template, part)
}

// IsImportable reports whether the provider accepts the import ID.
func (n Name) IsImportable() bool {
	return n.row.splitsAt == "" || strings.Count(n.ImportID(), n.row.splitsAt) == strings.Count(n.row.ID, n.row.splitsAt)
}

// Attributes returns the attributes of a state from which the provider can read a resource that is not importable.
func (n Name) Attributes() tfvalue.Object {
	attributes := tfvalue.Object{"id": tfvalue.EncodeString(n.ImportID())}
	for _, p := range n.row.Parts {
		attributes[p.Paths[0]] = tfvalue.EncodeString(n.Parts[p.Name])
	}
	return attributes
}

// String returns the import ID, or the identity.
func (n Name) String() string {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(n.Parts)) {
		parts = append(parts, name+"="+n.Parts[name])
	}
	return cmp.Or(n.ImportID(), strings.Join(parts, ","))
}

// IsOf reports whether a resource that was read has the name. Some providers store a reference as a longer path than the configured one.
func (n Name) IsOf(live tfvalue.Object) bool {
	read := n.row.NameOf(live, nil).Parts
	for name, text := range n.Parts {
		if read[name] != text && (n.row.ID != "" || !strings.HasSuffix(read[name], "/"+text)) {
			return false
		}
	}
	return true
}

// Object identifies a resource on its server. It is the same for all types that can manage that resource.
type Object struct {
	Kind, Name string
}

// ObjectOf returns the resource in a state. Its Name is "" if the state does not show one.
func ObjectOf(typeName string, state tfvalue.Object) Object {
	row := InTable(typeName)
	if row == nil {
		return Object{typeName, state.ID()}
	}
	switch n := row.NameOf(state, nil); {
	case !n.IsWhole():
		return Object{Kind: typeName}
	case row.Provider == kubernetes:
		return kubernetesObject(n)
	default:
		return Object{typeName, n.ImportID()}
	}
}

// Incarnation tells apart the resources that have one name on several servers. It is "" if the state does not show it.
func Incarnation(state tfvalue.Object) string {
	raw, _ := first(state, []string{"metadata.uid", "metadata.first_deployed"})
	return textOf(raw)
}

// UID returns an ID that no resource on any other server has, or "".
func UID(state tfvalue.Object) string { return textOf(at(state, "metadata.uid")) }

// first returns the value of the first path that has one, and that path.
func first(value tfvalue.Object, paths []string) (msgpack.RawMessage, string) {
	for _, path := range paths {
		if raw := at(value, path); !tfvalue.IsNull(raw) {
			return raw, path
		}
	}
	return nil, ""
}

// at returns the value at a path, which is unknown if anything on the way is.
func at(value tfvalue.Object, path string) msgpack.RawMessage {
	names := strings.Split(path, ".")
	raw := withoutType(value[names[0]])
	for _, name := range names[1:] {
		if items := tfvalue.AsList(raw); len(items) > 0 {
			raw = items[0]
		}
		if !tfvalue.IsUnknown(raw) {
			raw = withoutType(tfvalue.AsObject(raw)[name])
		}
	}
	return raw
}

// withoutType returns the content of a dynamically typed value, as a provider sends it or a state has it, and any other value as it is.
func withoutType(raw msgpack.RawMessage) msgpack.RawMessage {
	if items := tfvalue.AsList(raw); len(items) == 2 && msgpcode.IsBin(items[0][0]) {
		return items[1]
	}
	if o := tfvalue.AsObject(raw); len(o) == 2 && len(tfvalue.AsList(o["type"])) > 0 && o["value"] != nil {
		return o["value"]
	}
	return raw
}

// textOf returns a known string, number or Boolean, and otherwise "".
func textOf(raw msgpack.RawMessage) string {
	if tfvalue.IsNull(raw) || tfvalue.IsUnknown(raw) || tfvalue.AsList(raw) != nil || tfvalue.AsObject(raw) != nil {
		return ""
	}
	return fmt.Sprint(tfvalue.Decode(raw))
}
