package configuration

import (
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
)

// Options are the inputs of an evaluation other than the configuration files.
type Options struct {
	// Values are the values of the root module's variables.
	Values Values
	// Functions are the provider-defined functions, by their names in expressions.
	Functions map[string]function.Function
	// Assumptions replace or add to what the configuration determines.
	Assumptions Assumptions
}

// Assumptions are values that an evaluation assumes, so that it can examine a configuration that is incomplete or depends on
// a run.
type Assumptions struct {
	// PathVariable names a variable that evaluates, in every child module, to that module's path with a trailing dot, whatever the
	// module block passes.
	PathVariable string
	// Instances invents instances for every block that has none, or whose instances are not known until apply.
	Instances bool
	// Seen returns the attributes of a resource or data source that the run has already planned, created or read, and nil
	// for any other. The address is as in `state list`. Seen may be nil. If it is set, resources may exist already, so a
	// reference to an argument in ignore_changes is unknown unless Seen returns it.
	Seen func(r *Resource, address string) map[string]cty.Value
	// Outputs makes the output of terraform_data evaluate to its input, as it does after an apply.
	Outputs bool
	// IsUnknown selects the root module's variables whose values are unknown.
	IsUnknown func(v *Variable) bool
}

// Evaluation computes the values of a tree's expressions in each module instance, on demand and only once. It is not safe
// for concurrent use.
type Evaluation struct {
	Options
	tree *Tree
	root *Instance
	// base has only the functions.
	base  *hcl.EvalContext
	found Findings
	// stack has the computations in progress, outermost first.
	stack []frame
	// computing is the innermost result in progress. seenResults has one for each address given to Assumptions.Seen.
	computing   *result
	seenResults map[string]*result
	// incomplete is set if an expansion was invalid, so that instances may be missing.
	incomplete bool
	uses       map[hcl.Expression][]hcl.Traversal
	// uncomputed has the warning about each called function that is not implemented here.
	uncomputed map[string]*hcl.Diagnostic
	// iterated memoizes iteratedBy.
	iterated map[hcl.Expression][]hcl.Expression
}

// Evaluate prepares the evaluation of a tree that Load has read without errors.
func Evaluate(t *Tree, o Options) *Evaluation {
	e := &Evaluation{
		Options: o, tree: t, base: &hcl.EvalContext{Functions: functions.Table(t.Root.Dir)},
		uses: map[hcl.Expression][]hcl.Traversal{}, iterated: map[hcl.Expression][]hcl.Expression{},
		uncomputed: map[string]*hcl.Diagnostic{}, seenResults: map[string]*result{},
	}
	guardFunctions(e.base.Functions)
	maps.Copy(e.base.Functions, o.Functions)
	for _, name := range sorted(t.calls) {
		if _, ok := e.base.Functions[name]; !ok {
			at := t.calls[name]
			e.base.Functions[name] = functions.Unknown(name)
			e.uncomputed[name] = &hcl.Diagnostic{
				Severity: hcl.DiagWarning, Summary: "Function is not computed", Subject: &at,
				Detail: fmt.Sprintf("The value of %s() is not known here, and neither is any value derived from it.", name),
			}
			e.report(e.uncomputed[name])
		}
	}
	e.root = &Instance{Module: t.Root, e: e, memo: map[string]*result{}}
	return e
}

// WithAssumptions returns a new evaluation of the same tree and values, with other assumptions.
func (e *Evaluation) WithAssumptions(s Assumptions) *Evaluation {
	o := e.Options
	o.Assumptions = s
	return Evaluate(e.tree, o)
}

// Root returns the only instance of the root module.
func (e *Evaluation) Root() *Instance { return e.root }

// Diagnostics returns the diagnostics found so far.
func (e *Evaluation) Diagnostics() hcl.Diagnostics { return slices.Clone(e.found.All) }

func (e *Evaluation) report(diags ...*hcl.Diagnostic) { e.found.Add(diags...) }

// Findings are diagnostics without duplicates, which would otherwise appear once for each instance.
type Findings struct {
	All  hcl.Diagnostics
	seen map[string]bool
}

// Add adds the diagnostics that are new. Two are the same if they have the same summary and source range, or, without a
// range, the same summary and detail.
func (f *Findings) Add(diags ...*hcl.Diagnostic) {
	if f.seen == nil {
		f.seen = map[string]bool{}
	}
	for _, d := range diags {
		if key := findingKey(d); !f.seen[key] {
			f.seen[key] = true
			f.All = append(f.All, d)
		}
	}
}

func findingKey(d *hcl.Diagnostic) string {
	if d.Subject != nil {
		return d.Summary + d.Subject.String()
	}
	return d.Summary + d.Detail
}

// Instance is one instance of a module, with values for its variables.
type Instance struct {
	Module *Module
	// Path is the module path of everything in the instance.
	Path []markers.Step

	e      *Evaluation
	parent *Instance
	call   *Call
	rep    Repetition
	// memo has the results of once, by name.
	memo map[string]*result
}

// eval evaluates an expression of this module, in the block instance rep. It reports errors, and then returns an unknown
// value.
func (i *Instance) eval(expr hcl.Expression, rep Repetition) cty.Value {
	traversals, ok := i.e.uses[expr]
	if !ok {
		traversals = expr.Variables()
		i.e.uses[expr], i.e.iterated[expr] = traversals, iteratedBy(expr)
	}
	ctx, ok := i.scope(traversals, rep)
	if !ok {
		return cty.DynamicVal
	}
	for _, e := range i.e.iterated[expr] {
		if collection, _ := e.Value(ctx); isPartial(collection) {
			return cty.DynamicVal
		}
	}
	value, diags := expr.Value(ctx)
	i.e.report(diags...)
	if diags.HasErrors() {
		return cty.DynamicVal
	}
	return markIfNeedsApply(value, traversals, ctx)
}

// Value evaluates an expression of this module, in the block instance rep. It returns false if there is an error, which it
// does not add to the evaluation's diagnostics.
func (i *Instance) Value(expr hcl.Expression, rep Repetition) (value cty.Value, ok bool) {
	ok = i.e.attempt(func() { value = i.eval(expr, rep) })
	return value, ok
}

// attempt runs evaluate. If that reports an error, it discards the new diagnostics and returns false.
func (e *Evaluation) attempt(evaluate func()) bool {
	before := len(e.found.All)
	evaluate()
	if e.found.All[before:].HasErrors() {
		for _, d := range e.found.All[before:] { // so that the next attempt fails too
			delete(e.found.seen, findingKey(d))
		}
		e.found.All = e.found.All[:before]
		return false
	}
	return true
}

// byApply marks an unknown value that is not known until apply. A plan may know an unknown value without the mark, such as
// the result of a data source or a default in a provider's schema.
type byApply struct{}

// NeedsApply reports whether a value is at least partly unknown, and certainly also is in a plan from an empty state.
func NeedsApply(value cty.Value) bool {
	_, marks := value.UnmarkDeep()
	_, ok := marks[byApply{}]
	return ok && !value.IsWhollyKnown()
}

// markIfNeedsApply marks an unknown result with byApply if all the unknown values that its expression refers to have that
// mark.
func markIfNeedsApply(value cty.Value, traversals []hcl.Traversal, ctx *hcl.EvalContext) cty.Value {
	if value.IsKnown() {
		return value
	}
	value, marks := value.Unmark()
	delete(marks, byApply{})
	needsApply := false
	for _, t := range traversals {
		v, _ := t.TraverseAbs(ctx)
		if !v.IsKnown() && !v.HasMark(byApply{}) {
			return value.WithMarks(marks)
		}
		needsApply = needsApply || !v.IsKnown()
	}
	if needsApply {
		value = value.Mark(byApply{})
	}
	return value.WithMarks(marks)
}
