package compat

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	tfjson "github.com/hashicorp/terraform-json"
	"github.com/zclconf/go-cty/cty"
)

// members maps the dotted path of each attribute, block or parameter to its type and flags: "string optional computed".
type members map[string]string

// schemaGroup holds the members that several schemas, such as "resource aws_vpc", have in common.
type schemaGroup struct {
	Schemas []string `json:"schemas"`
	Members members  `json:"members"`
}

// TestSchemas requires that every configuration which a release accepted is still valid.
func TestSchemas(t *testing.T) {
	eachProvider(t, func(t *testing.T, kind string) {
		current := readSchemas(t, kind)
		record := func() []schemaGroup {
			if kind == wrapped {
				return groupSchemas(current, readSchemas(t, bare))
			}
			return groupSchemas(current, nil)
		}
		eachRelease(t, kind+"-schema", record, func(t *testing.T, recorded []schemaGroup) {
			for _, group := range recorded {
				for _, name := range group.Schemas {
					// hashicorp/aws decides which types it has, and the CLI whether it shows identities.
					if current[name] == nil && (strings.Contains(name, " aws_") || strings.HasPrefix(name, "identity ") && !cli.StoresIdentity()) {
						continue
					}
					for _, difference := range schemaBreaks(group.Members, current[name], kind == native) {
						differs(t, "%s: %s", name, difference)
					}
				}
			}
		})
	})
}

// schemaBreaks lists incompatible changes. complete is whether the recording has all members of the schema.
func schemaBreaks(recorded, current members, complete bool) (all []string) {
	for path, was := range recorded {
		is, relaxed := current[path], strings.Replace(was, " required", " optional", 1)
		if !slices.Contains([]string{was, relaxed, relaxed + " computed", strings.Replace(was, " computed", " optional computed", 1)}, is) {
			all = append(all, fmt.Sprintf("%s is %q, was %q", path, is, was))
		}
	}
	for path, is := range current {
		dot := strings.LastIndex(path, ".")
		if complete && recorded[path] == "" && strings.Contains(is, " required") && (dot < 0 || recorded[path[:dot]] != "") {
			all = append(all, path+" is new and required")
		}
	}
	slices.Sort(all)
	return all
}

func TestSchemaBreaks(t *testing.T) {
	for _, test := range []struct {
		was, is members
		breaks  int
	}{
		{members{"a": "string required"}, members{"a": "string optional computed", "b": "list", "b.c": "bool required"}, 0},
		{members{"a": "string optional"}, members{"b": "string optional"}, 1},
		{members{"a": "string optional"}, members{"a": "number optional"}, 1},
		{members{"a": "string optional"}, members{"a": "string required", "b": "bool required"}, 2},
		{members{"a": "string computed"}, members{"a": "string sensitive computed"}, 1},
	} {
		if got := schemaBreaks(test.was, test.is, true); len(got) != test.breaks {
			t.Errorf("%v to %v: got %q, want %d breaks", test.was, test.is, got, test.breaks)
		}
	}
}

// groupSchemas groups the members that upstream lacks.
func groupSchemas(schemas, upstream map[string]members) (groups []schemaGroup) {
	for _, name := range slices.Sorted(maps.Keys(schemas)) {
		own := maps.Clone(schemas[name])
		maps.DeleteFunc(own, func(path, _ string) bool { return upstream[name][path] != "" })
		if i := slices.IndexFunc(groups, func(g schemaGroup) bool { return maps.Equal(g.Members, own) }); i >= 0 {
			groups[i].Schemas = append(groups[i].Schemas, name)
		} else if len(own) > 0 {
			groups = append(groups, schemaGroup{[]string{name}, own})
		}
	}
	return groups
}

func readSchemas(t *testing.T, kind string) map[string]members {
	d := newDirectory(t)
	d.aws = standIn.Real // for the schemas of all types
	d.install(kind)
	all := map[string]members{}
	add := func(name string) members {
		all[name] = members{}
		return all[name]
	}
	for _, provider := range decode[tfjson.ProviderSchemas](t, d.terraform("providers schema -json")).Schemas {
		add("provider").addBlock("", provider.ConfigSchema.Block)
		for name, schema := range provider.ResourceSchemas {
			add("resource "+name).addBlock("", schema.Block)
		}
		for name, schema := range provider.DataSourceSchemas {
			add("data "+name).addBlock("", schema.Block)
		}
		for name, schema := range provider.ResourceIdentitySchemas {
			identity := add("identity " + name)
			for path, a := range schema.Attributes {
				identity.addType(path, a.IdentityType, word(a.RequiredForImport, "required")+word(a.OptionalForImport, "optional"))
			}
		}
		for name, signature := range provider.Functions {
			add("function " + name).addFunction(signature)
		}
	}
	return all
}

func (m members) addBlock(prefix string, block *tfjson.SchemaBlock) {
	for name, a := range block.Attributes {
		flags := word(a.Sensitive, "sensitive") + word(a.Required, "required") + word(a.Optional, "optional") + word(a.Computed, "computed")
		if nested := a.AttributeNestedType; nested != nil {
			m[prefix+name] = string(nested.NestingMode) + flags
			m.addBlock(prefix+name+".", &tfjson.SchemaBlock{Attributes: nested.Attributes})
		} else {
			m.addType(prefix+name, a.AttributeType, flags)
		}
	}
	for name, nested := range block.NestedBlocks {
		m[prefix+name] = string(nested.NestingMode) + " block" + word(nested.MinItems > 0, "required")
		m.addBlock(prefix+name+".", nested.Block)
	}
}

func (m members) addFunction(f *tfjson.FunctionSignature) {
	m.addType("result", f.ReturnType, "")
	for i, p := range f.Parameters {
		m.addType(fmt.Sprint("parameter ", i+1), p.Type, word(p.IsNullable, "nullable")+" required")
	}
	if p := f.VariadicParameter; p != nil {
		m.addType("variadic parameter", p.Type, word(p.IsNullable, "nullable"))
	}
}

// addType gives each attribute of an object a member of its own, so that objects can gain attributes.
func (m members) addType(path string, t cty.Type, flags string) {
	object := t
	if t.IsCollectionType() {
		object = t.ElementType()
	}
	if !object.IsObjectType() {
		m[path] = typeexpr.TypeString(t) + flags
		return
	}
	m[path] = t.FriendlyName() + flags
	for name, attribute := range object.AttributeTypes() {
		m.addType(path+"."+name, attribute, "")
	}
}

func word(set bool, name string) string {
	if set {
		return " " + name
	}
	return ""
}
