package configuration

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
)

// This file checks the values of one module instance.

const ephemeralNotAllowed = "Ephemeral value not allowed"

func (i *Instance) validate() {
	for _, name := range sorted(i.Module.Variables) {
		i.validateVariable(i.Module.Variables[name])
	}
	for _, name := range sorted(i.Module.Locals) {
		i.referenceValue([]string{"local", name}, nil, Repetition{})
	}
	for _, name := range sorted(i.Module.Resources) {
		i.validateResource(i.Module.Resources[name])
	}
	for _, name := range sorted(i.Module.Outputs) {
		i.validateOutput(name, i.Module.Outputs[name])
	}
}

func (i *Instance) validateVariable(v *Variable) {
	if !v.Nullable && v.Default != cty.NilVal && v.Default.IsNull() {
		nullable := i.Module.declarations["var."+v.Name].attributes("nullable")
		i.e.report(errorAt(nullable[len(nullable)-1].Range(), "Invalid default value for variable",
			"The variable %q is not nullable, so its default cannot be null.", v.Name))
	}
	value := i.variable(v)
	_, at := i.inputValue(v)
	if !v.Ephemeral && certainlyMarked(value, functions.Ephemeral) {
		i.e.report(errorAt(*at, ephemeralNotAllowed, "To accept this value, the variable %q needs: ephemeral = true", v.Name))
	}
	for _, c := range v.Validations {
		if len(c.Condition.Variables()) > 0 && !usesVariable(c.Condition, v.Name) {
			i.e.report(errorAt(c.Condition.Range(), "Invalid variable validation condition", "It must refer to var.%s.", v.Name))
		}
		if value.IsKnown() { // the CLIs skip an unknown value too
			i.checkCondition(c, Repetition{}, "Invalid value for variable", at)
		}
	}
}

func (i *Instance) validateResource(r *Resource) {
	if r.Type == builtinType {
		i.validateBuiltin(r)
	}
	for _, rep := range i.Expand(r).Instances {
		for _, name := range sorted(r.Args) {
			expr := r.Args[name].Expr
			i.rejectSelfReference(r, rep, expr)
			value, _ := i.Argument(r, rep, name)
			// Other types may have write-only arguments.
			if r.Type == builtinType && name != "store" && certainlyMarked(value, functions.Ephemeral) {
				i.e.report(errorAt(expr.Range(), ephemeralNotAllowed, "The argument %q is stored in the state.", name))
			}
		}
		for _, c := range r.Preconditions {
			i.checkCondition(c, rep, "Resource precondition failed", nil)
		}
	}
}

// validateBuiltin checks the only resource type whose schema is known.
func (i *Instance) validateBuiltin(r *Resource) {
	for _, name := range sorted(r.Args) {
		if !slices.Contains(builtinArguments, name) {
			i.e.report(errorAt(r.Args[name].NameRange, "Unsupported argument", "%s has no argument %q.", r.Type, name))
		}
	}
	for _, b := range r.Blocks {
		if b.Type != "store" && !slices.Contains(b.Labels, "store") {
			i.e.report(errorAt(b.DefRange(), "Unsupported block type", "%s has no block %q.", r.Type, b.Type))
		}
	}
}

// rejectSelfReference reports a reference of an instance to itself, or to its whole resource.
func (i *Instance) rejectSelfReference(r *Resource, rep Repetition, expr hcl.Expression) {
	for _, t := range expr.Variables() {
		names := resolve(t)
		if declaredName(names) != r.Reference() {
			continue
		}
		if len(t) > len(names) {
			if key, ok := addrs.KeyOf(t[len(names)]); ok && key != rep.Index {
				continue
			}
		}
		i.e.report(errorAt(t.SourceRange(), "Self-referential block", "%s%s cannot refer to itself.", r.Reference(), rep.Index))
	}
}

func (i *Instance) validateOutput(name string, o *Output) {
	value := i.output(name)
	for _, c := range o.Preconditions {
		i.checkCondition(c, Repetition{}, "Module output value precondition failed", nil)
	}
	switch {
	case !o.Ephemeral && certainlyMarked(value, functions.Ephemeral):
		i.e.report(errorAt(o.Expr.Range(), ephemeralNotAllowed,
			"The output %q has an ephemeral value. Only a child module can return one, with: ephemeral = true", name))
	case i.parent != nil:
	case o.Ephemeral:
		i.e.report(errorAt(o.Range, "Ephemeral output of the root module", "The output %q would be stored in the state.", name))
	case !o.Sensitive && certainlyMarked(value, functions.Sensitive):
		i.e.report(errorAt(o.Range, "Output refers to sensitive values", "To export them, the output %q needs: sensitive = true", name))
	}
}

// certainlyMarked reports whether a part of a value has a mark. An unknown value that is not primitive does not count,
// because it has the marks of everything that it might be selected from.
func certainlyMarked(value cty.Value, mark any) bool {
	for _, v := range cty.DeepValues(value) {
		if v.HasMark(mark) && (v.IsKnown() || v.Type().IsPrimitiveType()) {
			return true
		}
	}
	return false
}
