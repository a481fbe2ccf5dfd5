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

// Module is one module as its files declare it. Nothing in it is evaluated but what has to be literal.
type Module struct {
	// Dir is the module's folder, relative to the working directory or absolute, as the root's was given.
	Dir string
	// from is the folder as seen from the root's, without links on the way: the path.module of the tools.
	from string
	// IsFetched says that the folder is not the user's: init has made it, and would undo a change.
	IsFetched bool
	// Path holds the names of the calls that lead to it; empty for the root.
	Path []string

	Variables map[string]*Variable
	Locals    map[string]hcl.Expression
	Outputs   map[string]*Output
	Calls     map[string]*Call
	// Resources holds the managed resources, data sources and ephemeral ones by their reference, such as "data.aws_ami.x".
	Resources map[string]*Resource
	Moves     []*Move
	Removals  []*Removal
	Imports   []*Import
	// Providers are the sources of the providers that required_providers names, by local name.
	Providers map[string]string
	// Configurations are the provider blocks, by the names under which resources refer to them, such as "aws" and "aws.eu".
	Configurations map[string]*Resource
	// Backend is where the state is kept; of no type where nothing is said of it.
	Backend location.Backend
	// Children are the called modules, by the name of the call.
	Children map[string]*Module

	// files are the bodies of its files, those of override files last.
	files bodies
	// expressions are all that the module's blocks hold.
	expressions []hcl.Expression
	// declarations are its blocks other than module calls, by names such as "var.x", "provider.aws.eu" and "aws_vpc.v".
	declarations map[string]bodies
}

// Variable is an input variable.
type Variable struct {
	Name string
	// Type is cty.DynamicPseudoType where none is declared.
	Type     cty.Type
	defaults *typeexpr.Defaults
	// written says that a text from outside, such as one of the command line, is an expression, and not the value itself.
	written bool
	// Default is cty.NilVal where the variable is required.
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

// Repeat is what makes several instances of a resource or module call, or none.
type Repeat struct {
	// Count, ForEach and Enabled are the arguments; nil where they are not written.
	Count, ForEach, Enabled hcl.Expression
}

// Arguments are those of a block that its schema is for, in its files and in what overrides them.
type Arguments struct {
	// Args are the ones that hold.
	Args map[string]*hcl.Attribute
	// own are those of the block itself.
	own map[string]*hcl.Attribute
	// bodies hold everything that is written, meta-arguments included.
	bodies bodies
}

// Lacks tells whether the block does not give an argument itself. The tools refuse one without what its schema requires, also
// where an override file gives it.
func (a *Arguments) Lacks(name string) bool { return a.own[name] == nil }

// Call is a module block. Its arguments are the values of variables.
type Call struct {
	Repeat
	Arguments
	Name   string
	Source string
	// source is the expression of Source.
	source hcl.Expression
	// Providers are the configurations of providers that it hands down, by their names in the module.
	Providers map[string]hcl.Expression
	Range     hcl.Range
}

// Resource is a resource, data or ephemeral block.
type Resource struct {
	Repeat
	// In JSON nested blocks are among the arguments.
	Arguments
	Mode       addrs.Mode
	Type, Name string
	// Blocks are the nested blocks of HCL.
	Blocks        []*hclsyntax.Block
	Preconditions []Condition
	// ProviderExpr is the provider's configuration that it names; nil where it names none.
	ProviderExpr hcl.Expression
	// SkipDestroy says that instances are forgotten where they would be destroyed: OpenTofu's destroy = false.
	SkipDestroy bool
	// Ignored are the arguments of ignore_changes; "all" stands for all.
	Ignored []string
	// IgnoredPaths are the full paths of ignore_changes; empty for "all".
	IgnoredPaths []cty.Path
	// CreatesFirst is create_before_destroy.
	CreatesFirst bool
	Range        hcl.Range
	// inCheck is set for the data source of a check block.
	inCheck bool
}

// Reference is how expressions of the module name the resource, such as "aws_vpc.main" or "data.aws_ami.x".
func (r *Resource) Reference() string { return addrs.Reference(r.Mode, r.Type, r.Name) }

// Move is a moved block.
type Move struct {
	from, to []addrs.Step
	Range    hcl.Range
}

// Types are the resource types between which the block moves, "" where it moves a module.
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
	// destroy tells whether what the block names is destroyed, and not only forgotten. Where the block does not say so itself, as isSet
	// tells, OpenTofu forgets and Terraform destroys.
	destroy, isSet bool
	at             hcl.Range
}

// Import is an import block. In its address a key may be an expression of each; ForEach is nil where the block stands for one object.
type Import struct{ To, ForEach hcl.Expression }

func newModule(dir string, path []string) *Module {
	return &Module{
		Dir: dir, Path: path,
		Variables: map[string]*Variable{}, Locals: map[string]hcl.Expression{}, Outputs: map[string]*Output{},
		Calls: map[string]*Call{}, Resources: map[string]*Resource{}, Providers: map[string]string{}, Configurations: map[string]*Resource{},
		Children: map[string]*Module{}, declarations: map[string]bodies{},
	}
}

// Walk calls visit for the module and all below it, parents first; nil is one that could not be read.
func (m *Module) Walk(visit func(*Module)) {
	if m == nil {
		return
	}
	visit(m)
	for _, name := range sorted(m.Children) {
		m.Children[name].Walk(visit)
	}
}

// Uses tells whether an expression of the module refers to the variable.
func (m *Module) Uses(variable string) bool {
	return slices.ContainsFunc(m.expressions, func(e hcl.Expression) bool { return usesVariable(e, variable) })
}

func usesVariable(e hcl.Expression, name string) bool {
	return slices.ContainsFunc(e.Variables(), func(t hcl.Traversal) bool { return t.RootName() == "var" && addrs.NameAt(t, 1) == name })
}

// Calls are the function calls in an expression. Texts of JSON, and names in its objects, are templates, and are taken apart as such.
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
		// The visitor returns no diagnostics, so that there are none.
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
	// The walk's function returns no error, so that there is none.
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
