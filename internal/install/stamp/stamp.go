// Package stamp edits a configuration so that each resource declares its own address.
//
// It evaluates the configuration offline, and compares the address that each instance declares with its real one. Where
// they differ it sets tofu_address and tofu_key, or the address in a call of marker_tags. A child module cannot find its own
// path, so it gets the variable tofu_module, and its calls pass the path. Modules that init has downloaded are never edited.
package stamp

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// moduleVariable is the variable that passes a module its own path.
const moduleVariable = "tofu_module"

// Options select the configuration and the kind of edits.
type Options struct {
	// Dir is the directory of the root module.
	Dir  string
	Tool tfcli.Tool
	// Variables are the -var and -var-file options in order, and Environ may contain TF_VAR_ variables.
	Variables []tfcli.Option
	Environ   []string

	// Tags adds calls of marker_tags, with Estate as their first argument, to the resources of hashicorp/aws.
	Tags   bool
	Estate string
	// Override generates override files instead of editing the user's. It cannot be combined with Tags.
	Override bool

	// Types and Functions describe the native provider.
	Types     declarations.Types
	Functions func(*configuration.Tree) map[string]function.Function
}

// Result is the outcome of Plan.
type Result struct {
	// Changes is nil if there are errors.
	Changes     []Change
	Diagnostics hcl.Diagnostics
	// Tree contains the source that the diagnostics refer to.
	Tree *configuration.Tree
}

type stamper struct {
	opts  Options
	tree  *configuration.Tree
	diags hcl.Diagnostics
	// evaluation assumes that tofu_module is the module's real path, as it will be after the edits.
	evaluation  *configuration.Evaluation
	directories map[string]*directory
	// undeclared contains the directories of the modules that do not declare tofu_module.
	undeclared map[string]bool
	warnings   configuration.Findings
}

// Plan computes the changes, and writes nothing. The result has its tree and diagnostics even if there is an error.
func Plan(opts Options) (Result, error) {
	s := &stamper{opts: opts, directories: map[string]*directory{}, undeclared: map[string]bool{}}
	changes, err := s.plan()
	return Result{Changes: changes, Diagnostics: s.diags, Tree: s.tree}, err
}

func (s *stamper) plan() ([]Change, error) {
	if s.load(); s.diags.HasErrors() {
		return nil, nil
	}
	if s.evaluate(); s.diags.HasErrors() {
		return nil, nil
	}
	if err := s.edit(); err != nil || s.diags.HasErrors() {
		return nil, err
	}
	return s.changes()
}

func (s *stamper) load() {
	options := configuration.LoadOptions{Tool: s.opts.Tool, Variables: s.opts.Variables}
	if s.opts.Override {
		options.Without = []string{overrideFile} // it is generated again
	}
	tree, diags := configuration.LoadWith(s.opts.Dir, options)
	s.tree = tree
	s.diags = slices.DeleteFunc(diags, func(d *hcl.Diagnostic) bool { // a missing tofu_module is about to be added
		variable, _ := configuration.MismatchedVariable(d)
		return variable == moduleVariable
	})
	s.diags = append(s.diags, declarations.StaleOverrides(tree)...)
}

// evaluate evaluates the configuration as if each module were already passed its path.
func (s *stamper) evaluate() {
	s.declareVariable()
	variables := s.opts.Variables
	// A child module that is stamped on its own is treated as the root module, unless the user sets its path.
	if v := s.tree.Root.Variables[moduleVariable]; v != nil && v.Default == cty.NilVal {
		variables = append([]tfcli.Option{{Name: "var", Value: moduleVariable + "="}}, variables...)
	}
	values, diags := configuration.ReadValues(s.tree, s.opts.Environ, variables)
	s.diags = append(s.diags, slices.DeleteFunc(diags, func(d *hcl.Diagnostic) bool { // addresses seldom need the values
		_, ok := configuration.MismatchedVariable(d)
		return ok
	})...)
	if s.diags.HasErrors() {
		return
	}
	s.evaluation = configuration.Evaluate(s.tree, configuration.Options{
		Values: values, Functions: s.opts.Functions(s.tree),
		Assumptions: configuration.Assumptions{PathVariable: moduleVariable, Instances: true},
	})
}

// declareVariable adds tofu_module, in memory, to the child modules that lack it, so that their evaluation does not fail.
func (s *stamper) declareVariable() {
	s.tree.Root.Walk(func(m *configuration.Module) {
		if m.Variables[moduleVariable] == nil && len(m.Path) > 0 {
			s.undeclared[m.Dir] = true
			m.Variables[moduleVariable] = &configuration.Variable{
				Name: moduleVariable, Type: cty.String, Nullable: true, Default: cty.StringVal(""),
			}
		}
	})
}
