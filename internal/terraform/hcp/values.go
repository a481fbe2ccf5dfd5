package hcp

import (
	"cmp"
	"maps"
	"os"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file has HCP Terraform's order of precedence. From the highest: priority variable sets, the user's -var, -var-file and TF_VAR_,
// the workspace, the other variable sets, the tfvars files that are loaded automatically, TF_VAR_ in the workspace, and the default.

// Values are values of the root module's variables, by name.
type Values map[string]cty.Value

// File returns the values as a tfvars file.
func (v Values) File() []byte {
	file := hclwrite.NewEmptyFile()
	for _, name := range slices.Sorted(maps.Keys(v)) {
		file.Body().SetAttributeValue(name, v[name])
	}
	return file.Bytes()
}

// Resolution tells how a plan on this machine gets the values that a run of the workspace has.
type Resolution struct {
	// Stored must override all other values on this machine.
	Stored Values
	// Sent are the user's values that a remote plan gets. They lack those that only stand in for a value that cannot be read, so
	// that the plan shows if one is wrong.
	Sent Values
	// Missing are the variables whose value matters and cannot be had. Overridden are those that the user sets to another value than
	// a run has. Both are sorted.
	Missing, Overridden []string
}

// Resolve decides the value of each variable of a root module. options are the user's -var and -var-file.
func (w *Workspace) Resolve(tree *configuration.Tree, options []tfcli.Option) Resolution {
	r := Resolution{Stored: Values{}, Sent: Values{}}
	local, typed := explicitValues(tree, os.Environ(), options), explicitValues(tree, nil, options)
	files, _ := configuration.ReadValues(tree, nil, nil) // the caller has checked the files
	arguments := w.argumentValues(tree)
	for _, name := range slices.Sorted(maps.Keys(tree.Root.Variables)) {
		v := tree.Root.Variables[name]
		stored, hasPriority := w.valueOf(tree, v, arguments[name], valueIn(files, v))
		own, isGiven := local[name]
		isUsed := tree.Root.Uses(name)
		if _, isTyped := typed[name]; stored == cty.NilVal && isGiven && !isTyped && w.IgnoresLocalValues {
			if stored = valueIn(files, v); stored == cty.NilVal {
				stored = v.Default
			}
		}
		switch isUnknown := stored != cty.NilVal && !stored.IsWhollyKnown(); {
		case isUnknown && isGiven:
		case isUnknown && (isUsed || files.Lacks(v) && !v.Nullable):
			r.Missing = append(r.Missing, name)
		case isUnknown:
			if files.Lacks(v) { // a plan needs some value
				r.Stored[name] = cty.NullVal(cty.DynamicPseudoType)
			}
		case isGiven && (stored == cty.NilVal || !hasPriority && !w.IgnoresLocalValues):
			if own.IsWhollyKnown() { // otherwise the first plan reports it
				r.Sent[name] = own
			}
		case stored != cty.NilVal:
			if r.Stored[name] = stored; isGiven && isUsed && !areEqual(v.Type, own, stored) {
				r.Overridden = append(r.Overridden, name)
			}
		}
	}
	return r
}

// valueOf returns the value that the workspace gives to a variable: cty.NilVal if there is none, and an unknown value if it cannot be
// had. inArguments is the value from the workspace's TF_CLI_ARGS, and inFile that of a file that is loaded automatically.
func (w *Workspace) valueOf(
	tree *configuration.Tree, v *configuration.Variable, inArguments, inFile cty.Value,
) (value cty.Value, hasPriority bool) {
	if w.Unread != nil {
		return cty.DynamicVal, false
	}
	if stored, ok := w.lookup("terraform", v.Name); ok {
		// It is not documented which of the two wins.
		if value = stored.value(); inArguments != cty.NilVal && !areEqual(v.Type, value, inArguments) {
			value = cty.DynamicVal
		}
		return value, stored.rank >= inPrioritySet
	}
	if inArguments != cty.NilVal || inFile != cty.NilVal {
		return inArguments, false
	}
	switch stored, ok := w.lookup("env", "TF_VAR_"+v.Name); {
	case !ok:
		return cty.NilVal, false
	case stored.Attributes.Sensitive:
		return cty.DynamicVal, false
	default:
		return explicitValues(tree, []string{stored.Attributes.Key + "=" + stored.Attributes.Value}, nil)[v.Name], false
	}
}

// lookup returns the variable with the highest rank. If that does not decide between several values, the result is sensitive.
func (w *Workspace) lookup(category, key string) (variable, bool) {
	all := slices.DeleteFunc(slices.Clone(w.variables), func(v variable) bool {
		return v.Attributes.Category != category || v.Attributes.Key != key
	})
	if len(all) == 0 {
		return variable{}, false
	}
	best := slices.MaxFunc(all, func(a, b variable) int { return cmp.Compare(a.rank, b.rank) })
	if slices.ContainsFunc(all, func(v variable) bool {
		return (v.rank == best.rank || best.rank == inUnknownSet) && v.Attributes != best.Attributes
	}) {
		best.Attributes.Sensitive = true
	}
	return best, true
}

func (v variable) value() cty.Value {
	switch a := v.Attributes; {
	case a.Sensitive:
		return cty.DynamicVal
	case !a.HCL:
		return cty.StringVal(a.Value)
	}
	source := []byte(v.Attributes.Value + "\n") // a heredoc needs the newline
	if input.CheckExpression(source) != nil {
		return cty.DynamicVal
	}
	expression, diags := hclsyntax.ParseExpression(source, v.Attributes.Key, hcl.InitialPos)
	if diags.HasErrors() {
		return cty.DynamicVal
	}
	return evaluate(expression)
}

// argumentValues returns the values of the -var and -var-file options in the workspace's own TF_CLI_ARGS and TF_CLI_ARGS_plan.
func (w *Workspace) argumentValues(tree *configuration.Tree) Values {
	plan, _ := w.lookup("env", "TF_CLI_ARGS_plan")
	all, _ := w.lookup("env", "TF_CLI_ARGS")
	options, err := tfcli.VariablesIn(tree.Root.Dir, plan.Attributes.Value+" "+all.Attributes.Value)
	if err == nil && !plan.Attributes.Sensitive && !all.Attributes.Sensitive {
		return explicitValues(tree, nil, options)
	}
	unknown := Values{}
	for name := range tree.Root.Variables {
		unknown[name] = cty.DynamicVal
	}
	return unknown
}

// Region returns the AWS region in the environment of the workspace's runs, or "" if none is known.
func (w *Workspace) Region() string {
	v, ok := w.lookup("env", "AWS_REGION")
	if !ok {
		v, _ = w.lookup("env", "AWS_DEFAULT_REGION")
	}
	if v.Attributes.Sensitive {
		return ""
	}
	return v.Attributes.Value
}

// explicitValues returns the values from an environment and options, except those that a file overrides which is loaded automatically.
func explicitValues(tree *configuration.Tree, environment []string, options []tfcli.Option) Values {
	read, _ := configuration.ReadValues(tree, environment, options) // a value with an error is unknown
	implicit := configuration.Evaluate(tree, configuration.Options{Values: read}).ImplicitVariables()
	out := Values{}
	for name, v := range tree.Root.Variables {
		if !slices.Contains(implicit, name) {
			out[name] = valueIn(read, v)
		}
	}
	return out
}

// valueIn returns cty.NilVal for a variable that is not set.
func valueIn(values configuration.Values, v *configuration.Variable) cty.Value {
	if expression, _ := values.Origin(v); expression != nil {
		return evaluate(expression)
	}
	return cty.NilVal
}

func evaluate(e hcl.Expression) cty.Value {
	value, diags := e.Value(nil)
	if diags.HasErrors() {
		return cty.DynamicVal
	}
	return value
}

func areEqual(t cty.Type, a, b cty.Value) bool {
	first, err := convert.Convert(a, t)
	second, other := convert.Convert(b, t)
	return a.RawEquals(b) || err == nil && other == nil && first.RawEquals(second)
}
