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

// Two resources match if their signatures, which are their types and arguments, are equal. Both configurations are
// evaluated as if all resources existed: each computed attribute is a string that names its resource, with the same name
// before and after. So only the value of an argument matters, not the module or the expression that it is written in.

// ownershipPrefix starts the names of the ownership arguments, which change with the address.
const ownershipPrefix = "tofu_"

// computeSignatures computes the signature of each candidate. With relaxed, all unmatched resources of a type share one
// name.
func (p *proposer) computeSignatures(relaxed bool) {
	for _, side := range []struct {
		*Evaluation
		candidates []*candidate
		names      map[string]string
		sign       string
	}{{p.before, p.destroyed, p.oldNames, "- "}, {p.after, p.created, p.newNames, "+ "}} {
		seen := func(r *Resource, address string) map[string]cty.Value {
			name := side.names[address]
			switch {
			case r.Mode != addrs.Managed:
				name = string(r.Mode) + " " + r.Type
			case name == "" && relaxed:
				name = "? " + r.Type
			case name == "":
				name = side.sign + address
			}
			out := map[string]cty.Value{}
			for attribute := range side.tree.attributeNames {
				if r.Args[attribute] == nil {
					out[attribute] = cty.StringVal("<" + name + ">." + attribute)
				}
			}
			return out
		}
		instances := map[string]ResourceInstance{}
		for _, r := range side.WithAssumptions(Assumptions{Seen: seen}).List().Instances {
			instances[r.String()] = r
		}
		for _, x := range side.candidates {
			if r, ok := instances[x.origin]; ok {
				x.signature = signatureOf(r)
			}
		}
	}
}

// signatureOf returns the configuration of a resource instance, by argument and nested block.
func signatureOf(r ResourceInstance) map[string]string {
	out := map[string]string{}
	for name, a := range r.Resource.Args {
		if value := r.render(a.Expr); !strings.HasPrefix(name, ownershipPrefix) && value != "null" { // null is the same as unset
			out[name] = value
		}
	}
	for n, b := range r.Resource.Blocks {
		out[fmt.Sprintf("%s block %d", b.Type, n)] = r.renderBlock(b)
	}
	if name, _ := r.Provider(); !strings.HasPrefix(r.Resource.Type, name+"_") {
		out["provider"] = name
	}
	return out
}

func (r ResourceInstance) renderBlock(b *hclsyntax.Block) string {
	var parts []string
	for _, name := range sorted(b.Body.Attributes) {
		parts = append(parts, name+" = "+r.render(b.Body.Attributes[name].Expr))
	}
	for _, inner := range b.Body.Blocks {
		parts = append(parts, r.renderBlock(inner))
	}
	return b.Type + " " + strings.Join(b.Labels, " ") + "{" + strings.Join(parts, "; ") + "}"
}

// render returns the value of an expression as JSON. If that is not known, as in a dynamic block or for a secret variable
// that is not set, it returns the source text.
func (r ResourceInstance) render(expr hcl.Expression) string {
	if value, ok := r.Module.Value(expr, r.Repetition); ok && value.IsWhollyKnown() {
		value, _ = value.UnmarkDeep()
		var plain any
		text, err := json.Marshal(ctyjson.SimpleJSONValue{Value: value})
		if err == nil && json.Unmarshal(text, &plain) == nil {
			if text, err = json.Marshal(withoutAddressTags(plain)); err == nil {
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

// withoutAddressTags removes the address and slot tags from a value, because they change with the address.
func withoutAddressTags(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for key, inner := range v {
			v[key] = withoutAddressTags(inner)
			if key == markers.SlotKey || slices.Contains(markers.AddressKeys[:], key) {
				delete(v, key)
			}
		}
	case []any:
		for n := range v {
			v[n] = withoutAddressTags(v[n])
		}
	}
	return v
}
