package named

import (
	"maps"
	"regexp"
	"sync"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Row describes a resource type that its arguments name.
type Row struct {
	// Provider is the last part of the provider's source address. It is "" for a row from an identity schema.
	Provider string
	Parts    []Part
	// ID is the import ID, with the name of each part in braces. A section in brackets is left out if a part in it is empty. If ID
	// is "", the parts are the attributes of an identity.
	ID string
	// Absent matches the errors with which the provider's import says that the resource does not exist. It may be nil.
	Absent *regexp.Regexp
	// PlanReads is set if the provider's plan sends arguments to a server. A configuration with placeholders is then not planned.
	PlanReads bool
	// MarksImports is set if the private state of an import makes the provider plan otherwise than after a create.
	MarksImports bool
	// HidesReadErrors is set if only an import can report absence, because a refresh that fails returns no resource and no error.
	HidesReadErrors bool
	// ImportReads is set if an import returns all that a refresh would.
	ImportReads bool
	// Successor is a type with the same import ID, which can read the resource if the server no longer supports this type.
	Successor string

	// splitsAt is a separator that the provider accepts only between the parts of an ID. Its read uses the parts in a state instead
	// of the ID, if the state has them.
	splitsAt string
	// doubt is for Doubt.
	doubt func(imported tfvalue.Object, c Configured) string
	// restore corrects the planned create that has been laid over an import, where a refresh would not. content is for Content.
	restore func(seed, imported tfvalue.Object, c Configured) tfvalue.Object
	content func(value tfvalue.Object, argument string) msgpack.RawMessage
}

// Part is a part of a name. Its value is the first of these fields that gives one.
type Part struct {
	Name string
	// Paths are attributes, such as metadata.name. A path leads through the first element of a list.
	Paths []string
	// Setting is an argument of the provider block, and Variable an environment variable.
	Setting, Variable string
	Default           string
	IsOptional        bool
}

func argument(name string) Part { return Part{Name: name, Paths: []string{name}} }

var table = sync.OnceValue(func() map[string]*Row {
	name := argument("name")
	rows := map[string]*Row{
		"helm_release": {
			Provider: "helm", ID: "{namespace}/{name}", Absent: regexp.MustCompile(`release:? not found`), PlanReads: true,
			Parts:           []Part{{Name: "namespace", Paths: []string{"namespace"}, Variable: "HELM_NAMESPACE", Default: "default"}, name},
			HidesReadErrors: true, doubt: otherChart, restore: restoreRelease, content: releaseContent,
		},
	}
	maps.Copy(rows, kubernetesRows())
	maps.Copy(rows, postgresqlRows())
	return rows
})

// InTable returns the row of a type, or nil.
func InTable(typeName string) *Row { return table()[typeName] }

// FromIdentity returns the row of a type whose identity has required attributes, which are all arguments, and otherwise nil.
func FromIdentity(identity *tfplugin5.ResourceIdentitySchema, schema *tfplugin5.Schema_Block) *Row {
	arguments := map[string]bool{}
	for _, a := range schema.GetAttributes() {
		arguments[a.Name] = (a.Required || a.Optional) && (a.Name != "id" || !a.Computed) // the plugin SDK makes every id optional
	}
	row, hasRequired := &Row{}, false
	for _, a := range identity.GetIdentityAttributes() {
		if a.RequiredForImport && !arguments[a.Name] {
			return nil
		} else if arguments[a.Name] {
			row.Parts = append(row.Parts, Part{Name: a.Name, Paths: []string{a.Name}, IsOptional: !a.RequiredForImport})
		}
		hasRequired = hasRequired || a.RequiredForImport
	}
	if !hasRequired {
		return nil
	}
	return row
}

// Configured is the configuration of an instance.
type Configured struct {
	// Arguments may be unknown, or have placeholders.
	Arguments tfvalue.Object
	// Ignores reports whether ignore_changes covers an argument, and IsEphemeral whether an argument uses an ephemeral resource.
	Ignores, IsEphemeral func(argument string) bool
	// ReadFile reads a file that an argument names, as the provider would.
	ReadFile func(path string) ([]byte, error)
}

// Doubt returns a clause that says why a resource with the configured name seems to be something else, or "".
func (r *Row) Doubt(imported tfvalue.Object, c Configured) string {
	if r.doubt == nil {
		return ""
	}
	return r.doubt(imported, c)
}

// withoutImport are types of the table's providers that have no import.
var withoutImport = regexp.MustCompile(`^(kubernetes_(annotations|labels|endpoint_slice_v1|node_taint|token_request_v1|\w+_v1_data)|` +
	`postgresql_(grant|grant_role|default_privileges))$`)

// LacksImport reports whether a type is known to have no import.
func LacksImport(typeName string) bool { return withoutImport.MatchString(typeName) }

// Restore returns the state from which a resource is refreshed. seed is its planned create, laid over its import.
func (r *Row) Restore(seed, imported tfvalue.Object, c Configured) tfvalue.Object {
	if r.restore == nil {
		return seed
	}
	return r.restore(seed, imported, c)
}

// Content returns an argument of a configuration or a state, in a form in which the two can be compared. For example, an import
// of kubernetes_manifest has the content of the argument manifest in the attribute object.
func Content(typeName string, value tfvalue.Object, argument string) msgpack.RawMessage {
	if row := InTable(typeName); row != nil && row.content != nil {
		return row.content(value, argument)
	}
	return value[argument]
}
