package configuration

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// Module is one module as its files declare it. Only arguments that must be constant are evaluated.
type Module struct {
	// Dir is the module's directory. Like the root module's, it is absolute or relative to the working directory.
	Dir string
	// relativeDir is path.module: the directory relative to the root module's, with symbolic links resolved.
	relativeDir string
	// IsFetched is set if init has downloaded the module, and so would undo any change to it.
	IsFetched bool
	// Path has the names of the module calls that lead to the module. It is empty for the root module.
	Path []string

	Variables map[string]*Variable
	Locals    map[string]hcl.Expression
	Outputs   map[string]*Output
	Calls     map[string]*Call
	// Resources has the managed resources, data sources and ephemeral resources by their reference, such as
	// "data.aws_ami.x".
	Resources map[string]*Resource
	Moves     []*Move
	Removals  []*Removal
	Imports   []*Import
	// UnmatchedOverrides are the resource and module blocks of override files that have no original. They declare nothing.
	UnmatchedOverrides []hcl.Range
	// Providers are the sources of the providers that required_providers names, by local name.
	Providers map[string]string
	// Configurations are the provider blocks, by the names under which resources refer to them, such as "aws" and "aws.eu".
	Configurations map[string]*Resource
	// Backend is the configured backend. Its Type is "" if there is none.
	Backend location.Backend
	// Children are the called modules, by the name of the call.
	Children map[string]*Module

	// files are the bodies of its files, those of override files last.
	files bodies
	// expressions are all the expressions in the module's blocks.
	expressions []hcl.Expression
	// declarations are its blocks other than module calls, by names such as "var.x", "provider.aws.eu" and "aws_vpc.v".
	declarations map[string]bodies
}

// Variable is an input variable.
type Variable struct {
	Name string
	// Type is cty.DynamicPseudoType if no type is declared.
	Type     cty.Type
	defaults *typeexpr.Defaults
	// parseAsHCL is set if a value from the command line or the environment is an expression, and not a literal string.
	parseAsHCL bool
	// Default is cty.NilVal if the variable is required.
	Default     cty.Value
	Nullable    bool
	Sensitive   bool
	Ephemeral   bool
	Validations []Condition
	Range       hcl.Range
}

// convert converts a value to the variable's type, with the defaults of its optional attributes.
func (v *Variable) convert(value cty.Value) (cty.Value, error) {
	if v.defaults != nil && !value.IsNull() {
		value = v.defaults.Apply(value)
	}
	return convert.Convert(value, v.Type)
}

// Condition is a validation or precondition.
type Condition struct{ Condition, Message hcl.Expression }

// Output is an output value.
type Output struct {
	Expr          hcl.Expression
	Sensitive     bool
	Ephemeral     bool
	Preconditions []Condition
	Range         hcl.Range
	// typed has the type constraint, or is nil if there is none.
	typed *Variable
}

// Repeat has the meta-arguments that determine the instances of a resource or module call.
type Repeat struct {
	// Count, ForEach and Enabled are nil if they are not set.
	Count, ForEach, Enabled hcl.Expression
}

// Arguments are the arguments of a block other than its meta-arguments.
type Arguments struct {
	// Args are the effective arguments, after overrides.
	Args map[string]*hcl.Attribute
	// own are the arguments of the original block.
	own map[string]*hcl.Attribute
	// bodies contain everything that is written, including meta-arguments.
	bodies bodies
}

// Lacks reports whether the original block omits an argument. The CLIs reject a block without a required argument, even if
// an override file sets it.
func (a *Arguments) Lacks(name string) bool { return a.own[name] == nil }

// Call is a module block. Its arguments are the values of variables.
type Call struct {
	Repeat
	Arguments
	Name   string
	Source string
	// source is the expression of Source.
	source hcl.Expression
	// Providers are the provider configurations that it passes to the module, by their names there.
	Providers map[string]hcl.Expression
	Range     hcl.Range
}

// Resource is a resource, data or ephemeral block.
type Resource struct {
	Repeat
	// In JSON syntax, nested blocks are among the arguments.
	Arguments
	Mode       addrs.Mode
	Type, Name string
	// Blocks are the nested blocks in native syntax.
	Blocks        []*hclsyntax.Block
	Preconditions []Condition
	// ProviderExpr is the provider meta-argument, or nil.
	ProviderExpr hcl.Expression
	// SkipDestroy is set by OpenTofu's destroy = false, which forgets instances instead of destroying them.
	SkipDestroy bool
	// Ignored are the arguments in ignore_changes, or just "all".
	Ignored []string
	// IgnoredPaths are the full paths of ignore_changes; empty for "all".
	IgnoredPaths []cty.Path
	// CreateBeforeDestroy is create_before_destroy.
	CreateBeforeDestroy bool
	Range               hcl.Range
	// inCheck is set for the data source of a check block.
	inCheck bool
}

// Reference returns the resource's name in expressions, such as "aws_vpc.main" or "data.aws_ami.x".
func (r *Resource) Reference() string { return addrs.Reference(r.Mode, r.Type, r.Name) }

// Move is a moved block.
type Move struct {
	from, to []addrs.Step
	Range    hcl.Range
}

// Types returns the resource types at both ends of the move, or "" for the move of a module.
func (m *Move) Types() (from, to string) {
	if addrs.IsModule(m.from) {
		return "", ""
	}
	_, a := addrs.FromSteps(m.from)
	_, b := addrs.FromSteps(m.to)
	return a.Type, b.Type
}

// Removal is a removed block.
type Removal struct {
	from []addrs.Step
	// destroy is lifecycle.destroy, and isSet whether the block sets it. By default OpenTofu forgets the resource, and
	// Terraform destroys it.
	destroy, isSet bool
	at             hcl.Range
}

// Import is an import block. An instance key in To may refer to each. ForEach is nil if the block imports one resource.
// ID is its id or its identity, or nil if it has neither.
type Import struct{ To, ForEach, ID hcl.Expression }

func newModule(dir string, path []string) *Module {
	return &Module{
		Dir: dir, Path: path,
		Variables: map[string]*Variable{}, Locals: map[string]hcl.Expression{}, Outputs: map[string]*Output{},
		Calls: map[string]*Call{}, Resources: map[string]*Resource{}, Providers: map[string]string{}, Configurations: map[string]*Resource{},
		Children: map[string]*Module{}, declarations: map[string]bodies{},
	}
}

// Walk calls visit for the module and its descendants, parents first. It skips a nil module, which could not be read.
func (m *Module) Walk(visit func(*Module)) {
	if m == nil {
		return
	}
	visit(m)
	for _, name := range sorted(m.Children) {
		m.Children[name].Walk(visit)
	}
}

// Uses reports whether an expression of the module refers to the variable.
func (m *Module) Uses(variable string) bool {
	return slices.ContainsFunc(m.expressions, func(e hcl.Expression) bool { return usesVariable(e, variable) })
}

func usesVariable(e hcl.Expression, name string) bool {
	return slices.ContainsFunc(e.Variables(), func(t hcl.Traversal) bool { return t.RootName() == "var" && addrs.NameAt(t, 1) == name })
}

// Calls returns the function calls in an expression. In JSON syntax, strings and object keys are parsed as templates.
func Calls(e hcl.Expression) []*hclsyntax.FunctionCallExpr {
	var out []*hclsyntax.FunctionCallExpr
	visitNodes(e, func(n hclsyntax.Node) {
		if call, ok := n.(*hclsyntax.FunctionCallExpr); ok {
			out = append(out, call)
		}
	})
	return out
}

func visitNodes(e hcl.Expression, visit func(hclsyntax.Node)) {
	if node, ok := e.(hclsyntax.Expression); ok {
		// The visitor returns no diagnostics.
		_ = hclsyntax.VisitAll(node, func(n hclsyntax.Node) hcl.Diagnostics { visit(n); return nil })
		return
	}
	value, diags := e.Value(nil)
	if diags.HasErrors() {
		return
	}
	template := func(text string) {
		if parsed, diags := hclsyntax.ParseTemplate([]byte(text), "", hcl.InitialPos); !diags.HasErrors() {
			visitNodes(parsed, visit)
		}
	}
	// The callback returns no error.
	_ = cty.Walk(value, func(_ cty.Path, v cty.Value) (bool, error) {
		if v.Type().IsObjectType() {
			for name := range v.Type().AttributeTypes() {
				template(name)
			}
		}
		if v.Type() == cty.String && v.IsKnown() && !v.IsNull() {
			template(v.AsString())
		}
		return true, nil
	})
}
