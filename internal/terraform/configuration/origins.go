package configuration

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file tells where a value comes from, for advice about where to change it.

// Caller returns the module block that a module instance comes from, with its repetition and the module instance that contains
// the block. The block is nil for the root module.
func (i *Instance) Caller() (*Instance, *Call, Repetition) { return i.parent, i.call, i.rep }

// Origin returns the expression that sets a variable of the root module, or nil if the variable has its default. isInFile is
// false for a value from -var or the environment.
func (v Values) Origin(of *Variable) (value hcl.Expression, isInFile bool) {
	g, ok := v.given[of.Name]
	return g.Expression, ok && g.at != of.Range
}

// DefaultOf returns the expression of a variable's default, or nil.
func (m *Module) DefaultOf(variable string) (value hcl.Expression) {
	for _, e := range m.declarations["var."+variable].attributes("default") {
		value = e // an override comes last
	}
	return value
}

// CountUses returns how many expressions of the module, other than outputs and validations, refer to a name such as "var.x".
func (m *Module) CountUses(reference string) (count int) {
	isUse := func(t hcl.Traversal) bool { return t.RootName()+"."+addrs.NameAt(t, 1) == reference }
	for _, e := range m.expressions {
		if slices.ContainsFunc(e.Variables(), isUse) {
			count++
		}
	}
	for _, o := range m.Outputs {
		if o.Expr != nil && slices.ContainsFunc(o.Expr.Variables(), isUse) {
			count--
		}
	}
	for _, v := range m.Variables {
		for _, c := range v.Validations {
			for _, e := range []hcl.Expression{c.Condition, c.Message} {
				if slices.ContainsFunc(e.Variables(), isUse) {
					count--
				}
			}
		}
	}
	return count
}
