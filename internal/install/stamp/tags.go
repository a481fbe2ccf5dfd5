package stamp

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// stampTags corrects the calls of marker_tags in a resource's tags, or adds one.
func (s *stamper) stampTags(d *directory, r *configuration.Resource, address string) {
	blocks := d.blocks["resource."+r.Reference()]
	b := blocks[0]
	for _, other := range blocks {
		if other.Argument(declarations.TagsArgument) != "" {
			b = other
		}
	}
	text := b.Argument(declarations.TagsArgument)
	expr, _ := hclsyntax.ParseExpression([]byte(text), "", hcl.InitialPos)
	if calls := declarations.MarkerCalls(&hcl.Attribute{Expr: expr}); len(calls) > 0 {
		b.Replace(declarations.TagsArgument, withAddress(text, calls, address, r.Count != nil))
		return
	}
	call := s.markerCall(d, r, address)
	merge, ok := expr.(*hclsyntax.FunctionCallExpr)
	switch {
	case text == "":
		b.Insert([]hcledit.Argument{{Name: declarations.TagsArgument, Expr: call}},
			append(slices.Collect(maps.Keys(r.Args)), "count", "for_each", "provider")...)
	case ok && merge.Name == "merge" && !merge.ExpandFinal && len(merge.Args) > 0:
		b.Replace(declarations.TagsArgument, appendArgument(text, merge, call))
	default:
		b.Replace(declarations.TagsArgument, "merge("+text+", "+call+")")
	}
}

// withAddress sets the address in each call of marker_tags. It removes the slot unless the resource has count.
func withAddress(text string, calls []*hclsyntax.FunctionCallExpr, address string, hasCount bool) string {
	var out strings.Builder
	copied := 0
	slices.SortFunc(calls, func(a, b *hclsyntax.FunctionCallExpr) int { return a.NameRange.Start.Byte - b.NameRange.Start.Byte })
	for _, call := range calls {
		at := call.Args[1].Range()
		if !hasCount && len(call.Args) > 2 {
			at.End = call.Args[2].Range().End
		}
		if at.Start.Byte >= copied { // not inside a call that is already done
			out.WriteString(text[copied:at.Start.Byte] + address)
			copied = at.End.Byte
		}
	}
	return out.String() + text[copied:]
}

// appendArgument adds an argument to a function call, on a line of its own if the last one has that.
func appendArgument(text string, call *hclsyntax.FunctionCallExpr, expr string) string {
	last, gap := call.Args[len(call.Args)-1].Range(), " "
	before := text[:last.Start.Byte]
	if at := strings.LastIndexByte(before, '\n'); at >= 0 && strings.TrimSpace(before[at:]) == "" {
		gap = before[at:]
	}
	return text[:last.End.Byte] + "," + gap + expr + text[last.End.Byte:]
}

func (s *stamper) markerCall(d *directory, r *configuration.Resource, address string) string {
	name, declared := declarations.LocalName(d.module())
	if !declared {
		s.requireProvider(d, name)
	}
	if r.Count != nil {
		address += ", count.index"
	}
	return "provider::" + name + declarations.MarkerTagsSuffix + `("` + s.opts.Estate + `", ` + address + ")"
}

func (s *stamper) requireProvider(d *directory, name string) {
	d.module().Providers[name] = declarations.ProviderSource
	if settings := d.blocks["terraform"]; len(settings) > 0 {
		into := settings[0]
		for _, b := range settings {
			if b.HasRequirements() {
				into = b
			}
		}
		into.Require(name, declarations.ProviderSource)
		return
	}
	d.fileFor("terraform").AddRequirement(name, declarations.ProviderSource)
}
