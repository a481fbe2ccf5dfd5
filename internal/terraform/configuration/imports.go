package configuration

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// ImportTarget is a resource instance that an import block names.
type ImportTarget struct {
	Address markers.Address
	// IDs has the block's id, or the strings of its identity. It is empty if the configuration does not determine them.
	IDs []string
	// IsDeclared is false if no resource block has the address, as when the CLI is asked to generate one.
	IsDeclared bool
}

// ImportTargets returns the instances that import blocks name, as far as the configuration determines them. Terraform 1.16
// also allows those blocks in modules, where they apply to each instance. Other CLIs reject them there.
func (e *Evaluation) ImportTargets() (out []ImportTarget) {
	hasImports := func(i *Instance, c *Call) (found bool) {
		i.Module.Children[c.Name].Walk(func(m *Module) { found = found || len(m.Imports) > 0 })
		return found && i.expansion("module."+c.Name, c.Repeat).Unknown == nil
	}
	e.root.walk(hasImports, func(i *Instance) {
		for _, block := range i.Module.Imports {
			out = append(out, i.importTargets(block)...)
		}
	})
	return out
}

func (i *Instance) importTargets(block *Import) (out []ImportTarget) {
	reps := []Repetition{{}}
	if block.ForEach != nil {
		reps = nil
		all, _ := i.eval(block.ForEach, Repetition{}).Unmark()
		if all.IsWhollyKnown() && !all.IsNull() && all.CanIterateElements() { // unlike in a resource, a list is allowed
			reps = elements(all)
		}
	}
	for _, rep := range reps {
		t, ok := i.traversal(block.To, rep)
		if !ok {
			continue
		}
		steps, d := addrs.Parse(t)
		if d != nil || addrs.IsModule(steps) {
			continue
		}
		if mode, a := addrs.FromSteps(steps); mode == addrs.Managed {
			_, declared := i.Module.find(steps)
			a.Module = slices.Concat(i.Path, a.Module)
			out = append(out, ImportTarget{Address: a, IDs: i.importIDs(block, rep), IsDeclared: declared != nil})
		}
	}
	return out
}

func (i *Instance) importIDs(block *Import, rep Repetition) (ids []string) {
	if block.ID == nil {
		return nil
	}
	value, ok := i.Value(block.ID, rep)
	if value, _ = value.UnmarkDeep(); !ok || !value.IsWhollyKnown() {
		return nil
	}
	for _, v := range cty.DeepValues(value) {
		if v.Type() == cty.String && !v.IsNull() {
			ids = append(ids, v.AsString())
		}
	}
	return ids
}

// traversal reads an address whose keys may be expressions.
func (i *Instance) traversal(expr hcl.Expression, rep Repetition) (hcl.Traversal, bool) {
	switch expr := expr.(type) {
	case *hclsyntax.RelativeTraversalExpr:
		t, ok := i.traversal(expr.Source, rep)
		return slices.Concat(t, expr.Traversal), ok
	case *hclsyntax.IndexExpr:
		t, ok := i.traversal(expr.Collection, rep)
		key, _ := i.eval(expr.Key, rep).Unmark()
		return append(slices.Clone(t), hcl.TraverseIndex{Key: key, SrcRange: expr.SrcRange}), ok && key.IsKnown() && !key.IsNull()
	}
	t, diags := hcl.AbsTraversalForExpr(expr)
	return t, !diags.HasErrors()
}
