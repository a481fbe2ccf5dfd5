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

// Options are what an evaluation needs beside the files.
type Options struct {
	// Values are those of the root's variables.
	Values Values
	// Functions are those of providers, by the names that expressions write.
	Functions map[string]function.Function
	// Supposed is what is taken for granted beside them.
	Supposed Supposed
}

// Supposed is what an evaluation takes for granted, so that what a configuration says can be judged before all of it is right.
type Supposed struct {
	// Path is the name of a variable that in every called module holds the module's own path, with a dot at its end, whatever
	// the call gives for it.
	Path string
	// Instances gives made-up ones to every block that has none, or of which only an apply can tell which it has.
	Instances bool
	// Seen gives attributes of a resource or data source that a run has planned, made or read already, by its address as a state
	// list shows it; nil for one that it has not met. Nothing is asked where it is nil itself. If it is set, resources may
	// exist already, so a reference to an argument in ignore_changes is unknown unless Seen gives it.
	Seen func(r *Resource, address string) map[string]cty.Value
	// Outputs makes the output of terraform_data evaluate to its input, as it does after an apply.
	Outputs bool
	// Open tells of which variables of the root nobody knows the value here.
	Open func(v *Variable) bool
}

// Evaluation is a tree with values: what each expression comes to in each instance of its module. It is worked out when it is
// asked for, and once. It is not safe for concurrent use.
type Evaluation struct {
	Options
	tree *Tree
	root *Instance
	// base holds the functions, and nothing else.
	base  *hcl.EvalContext
	found Findings
	// stack holds what is being worked out, outermost first.
	stack []frame
	// computing is the innermost result in progress. seenResults has one for each address given to Supposed.Seen.
	computing   *result
	seenResults map[string]*result
	// incomplete says that an expansion was refused, so that instances may be missing.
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
			e.base.Functions[name] = functions.Unsettled(name)
			e.uncomputed[name] = &hcl.Diagnostic{
				Severity: hcl.DiagWarning, Summary: "Function is not computed", Subject: &at,
				Detail: fmt.Sprintf("The value of %s() is not known here, and neither is what is made of it.", name),
			}
			e.report(e.uncomputed[name])
		}
	}
	e.root = &Instance{Module: t.Root, e: e, memo: map[string]*result{}}
	return e
}

// Supposing evaluates the same once more, with other things taken for granted.
func (e *Evaluation) Supposing(s Supposed) *Evaluation {
	o := e.Options
	o.Supposed = s
	return Evaluate(e.tree, o)
}

// Root is the root module's one instance.
func (e *Evaluation) Root() *Instance { return e.root }

// Diagnostics are what has been found so far.
func (e *Evaluation) Diagnostics() hcl.Diagnostics { return slices.Clone(e.found.All) }

func (e *Evaluation) report(diags ...*hcl.Diagnostic) { e.found.Add(diags...) }

// Findings are diagnostics, each there once, however many instances it holds for.
type Findings struct {
	All  hcl.Diagnostics
	said map[string]bool
}

// Add adds those that are new: others of their summary are about other places, or have none and say something else.
func (f *Findings) Add(diags ...*hcl.Diagnostic) {
	if f.said == nil {
		f.said = map[string]bool{}
	}
	for _, d := range diags {
		if key := findingKey(d); !f.said[key] {
			f.said[key] = true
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

// Instance is one instance of a module: its variables have values.
type Instance struct {
	Module *Module
	// Path is the module part of the addresses of all that it holds.
	Path []markers.Step

	e      *Evaluation
	parent *Instance
	call   *Call
	rep    Repetition
	// memo has the results of once, by name.
	memo map[string]*result
}

// eval evaluates an expression of this module, in a block with this repetition. What is wrong is reported, and then the value is
// unknown.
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
	return told(value, traversals, ctx)
}

// Value evaluates an expression of the instance's module that stands in a block with this repetition. False says that it has no
// value because something in it is wrong, which is not among the evaluation's diagnostics then.
func (i *Instance) Value(expr hcl.Expression, rep Repetition) (value cty.Value, ok bool) {
	ok = i.e.attempt(func() { value = i.eval(expr, rep) })
	return value, ok
}

// attempt forgets what is reported of something that turns out to be wrong.
func (e *Evaluation) attempt(something func()) bool {
	before := len(e.found.All)
	something()
	if e.found.All[before:].HasErrors() {
		for _, d := range e.found.All[before:] { // so that the next attempt fails too
			delete(e.found.said, findingKey(d))
		}
		e.found.All = e.found.All[:before]
		return false
	}
	return true
}

// byApply marks an unknown value that an apply alone can tell. One without it may be told by a plan: by what a data source reads, or a
// default of a provider's schema.
type byApply struct{}

// NeedsApply tells whether a value is unknown, in part at least, and surely so for the plan of an empty state too.
func NeedsApply(value cty.Value) bool {
	_, marks := value.UnmarkDeep()
	_, ok := marks[byApply{}]
	return ok && !value.IsWhollyKnown()
}

// told marks an unknown result where an apply alone tells all that the expression refers to and nobody knows.
func told(value cty.Value, traversals []hcl.Traversal, ctx *hcl.EvalContext) cty.Value {
	if value.IsKnown() {
		return value
	}
	value, marks := value.Unmark()
	delete(marks, byApply{})
	waits := false
	for _, t := range traversals {
		v, _ := t.TraverseAbs(ctx)
		if !v.IsKnown() && !v.HasMark(byApply{}) {
			return value.WithMarks(marks)
		}
		waits = waits || !v.IsKnown()
	}
	if waits {
		value = value.Mark(byApply{})
	}
	return value.WithMarks(marks)
}
