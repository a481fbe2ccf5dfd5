package configuration

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// Two objects are alike where type and arguments are equal. Both configurations are evaluated as if everything were there already: what
// AWS assigns to an object is a text that names the object, alike before and after. So it does not matter in which module or words an
// argument is written, only where it comes to.

// markerPrefix starts the arguments that say where an object is declared. They change with its address.
const markerPrefix = "tofu_"

// portray works out what each party is configured to be. With open, all objects of a type that have no name yet are named alike.
func (p *proposer) portray(open bool) {
	for _, side := range []struct {
		*Evaluation
		parties []*party
		names   map[string]string
		sign    string
	}{{p.before, p.gone, p.was, "- "}, {p.after, p.fresh, p.is, "+ "}} {
		seen := func(r *Resource, address string) map[string]cty.Value {
			name := side.names[address]
			switch {
			case r.Mode != addrs.Managed:
				name = string(r.Mode) + " " + r.Type
			case name == "" && open:
				name = "? " + r.Type
			case name == "":
				name = side.sign + address
			}
			out := map[string]cty.Value{}
			for attribute := range side.tree.asked {
				if r.Args[attribute] == nil {
					out[attribute] = cty.StringVal("<" + name + ">." + attribute)
				}
			}
			return out
		}
		instances := map[string]ResourceInstance{}
		for _, r := range side.Supposing(Supposed{Seen: seen}).List().Instances {
			instances[r.String()] = r
		}
		for _, x := range side.parties {
			if r, ok := instances[x.origin]; ok {
				x.likeness = likeness(r)
			}
		}
	}
}

// likeness is what one instance of a resource is configured to be, by argument and nested block.
func likeness(r ResourceInstance) map[string]string {
	out := map[string]string{}
	for name, a := range r.Resource.Args {
		if said := r.says(a.Expr); !strings.HasPrefix(name, markerPrefix) && said != "null" { // null is as if it were not there
			out[name] = said
		}
	}
	for n, b := range r.Resource.Blocks {
		out[fmt.Sprintf("%s block %d", b.Type, n)] = r.nested(b)
	}
	if name, _ := r.Provider(); !strings.HasPrefix(r.Resource.Type, name+"_") {
		out["provider"] = name
	}
	return out
}

func (r ResourceInstance) nested(b *hclsyntax.Block) string {
	var parts []string
	for _, name := range sorted(b.Body.Attributes) {
		parts = append(parts, name+" = "+r.says(b.Body.Attributes[name].Expr))
	}
	for _, inner := range b.Body.Blocks {
		parts = append(parts, r.nested(inner))
	}
	return b.Type + " " + strings.Join(b.Labels, " ") + "{" + strings.Join(parts, "; ") + "}"
}

// says is the value of an expression as JSON, or its source where it has none here: in a dynamic block, say, or for a secret of a variable.
func (r ResourceInstance) says(expr hcl.Expression) string {
	if value, ok := r.Module.Value(expr, r.Repetition); ok && value.IsWhollyKnown() {
		value, _ = value.UnmarkDeep()
		var plain any
		text, err := json.Marshal(ctyjson.SimpleJSONValue{Value: value})
		if err == nil && json.Unmarshal(text, &plain) == nil {
			if text, err = json.Marshal(unmarked(plain)); err == nil {
				return string(text)
			}
		}
	}
	at := expr.Range()
	if file := r.Module.e.tree.Files[at.Filename]; file != nil {
		return strings.Join(strings.Fields(string(at.SliceBytes(file.Bytes))), " ")
	}
	return "?"
}

// unmarked is a value without the tags that say where an object is declared, as they change with its address.
func unmarked(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for key, inner := range v {
			v[key] = unmarked(inner)
			if key == markers.SlotKey || slices.Contains(markers.AddressKeys[:], key) {
				delete(v, key)
			}
		}
	case []any:
		for n := range v {
			v[n] = unmarked(v[n])
		}
	}
	return v
}
