package engine

import (
	"encoding/json"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// Separate is an argument of hashicorp/aws whose elements are resources of their own here, such as the ingress blocks of a
// security group. The schema has the argument only so that the error can say what to write instead.
type Separate struct {
	// Type is the resource type of the elements, without prefix.
	Type string
	// Arguments are those of one element in hashicorp/aws.
	Arguments map[string]attr.Type
	// Example has the arguments of such a resource, one on each line.
	Example []string
}

// attribute accepts both blocks and a list of objects, as hashicorp/aws does.
func (s Separate) attribute() schema.Attribute {
	return schema.SetAttribute{
		Optional: true, ElementType: types.ObjectType{AttrTypes: s.Arguments},
		MarkdownDescription: "Not supported. Declare each rule as an `" + ourPrefix + s.Type + "`.",
	}
}

// rejectSeparate reports the Separate arguments that a configuration sets.
func (k *kind) rejectSeparate(config attrMap, about diagnostics.Subject) (diags diag.Diagnostics) {
	for _, name := range sortedKeys(k.Separate) {
		if s := k.Separate[name]; isSet(config[name]) {
			diags.Append(Report(diagnostics.SeparateResource(about, name, ourPrefix+s.Type, s.Example)))
		}
	}
	return diags
}

// dropSeparate removes the Separate arguments from a moved state, and warns if they had any element.
func (k *kind) dropSeparate(from string, source map[string]json.RawMessage) diag.Diagnostic {
	var unmanaged []string
	for _, name := range sortedKeys(k.Separate) {
		var all []json.RawMessage
		if json.Unmarshal(source[name], &all) == nil && len(all) > 0 {
			unmanaged = append(unmanaged, ourPrefix+k.Separate[name].Type)
		}
		delete(source, name)
	}
	var id string
	if len(unmanaged) == 0 || json.Unmarshal(source[attrID], &id) != nil {
		return nil
	}
	return Report(diagnostics.RulesNotMoved(from, id, unmanaged))
}
