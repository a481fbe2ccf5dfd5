package codefix

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file follows a value back through variables, local values and module calls, to the line that sets it.

// origin is a place that a value comes from, as far as it has been followed.
type origin struct {
	// expr gives the value, or a collection in which keys lead to it. It is nil if the place sets nothing.
	expr hcl.Expression
	keys []cty.Value
	// name is the place in words, such as "tags.Name" or "local.tags". within is the rest of its description, if there is any.
	name, within string
	at           hcl.Range
	// in and rep are where expr is evaluated, and forEach is that of its block. in is nil if the evaluation lacks the instance.
	in      *configuration.Instance
	rep     configuration.Repetition
	forEach hcl.Expression
	// isFetched is set if the place is in a downloaded module. isOption is set if it is -var or the environment.
	isFetched, isOption bool
	// isInWorkspace is set if the place is a workspace in HCP Terraform.
	isInWorkspace bool
	// shared is the variable or local value on the way that most other expressions use, and otherUses counts those.
	shared    string
	otherUses int
	// isPerInstance is set if the way has led through the key of an instance.
	isPerInstance bool
	// isRemoval is set if the value must go, which no later argument of merge can achieve.
	isRemoval bool
	// isUnset is set if that value is no member of a list, and isElement if it is in a map or an object, such as a tag.
	isUnset, isElement bool
}

// inModule begins the description of an argument in a module block.
const inModule = "in module"

// maxHops ends a cycle of local values.
const maxHops = 64

// scopeOf returns the module instance and the repetition of an instance, as far as the evaluation has them.
func (p *proposer) scopeOf(i *instance) (*configuration.Instance, configuration.Repetition) {
	in := p.evaluate().Root()
	for _, step := range i.address.Module {
		called := in.Called(in.Module.Calls[step.Name])
		n := slices.IndexFunc(called, func(c *configuration.Instance) bool { return c.Path[len(c.Path)-1].Index == step.Index })
		if n < 0 {
			return nil, configuration.Repetition{}
		}
		in = called[n]
	}
	for _, rep := range in.Expand(i.resource).Instances {
		if rep.Index == i.address.Index {
			return in, rep
		}
	}
	return in, configuration.Repetition{Index: i.address.Index}
}

// follow returns the last place that a value can be followed to.
func (p *proposer) follow(o origin, hops int) origin {
	for ; o.expr != nil && hops < maxHops; hops++ {
		next, ok := p.hop(o, hops)
		if !ok || o.isRemovedBefore(next) {
			break
		}
		o = next
	}
	return o
}

// isRemovedBefore reports whether a value that must go has to be removed here, and not at the next place. A variable or a local
// value that it refers to has other purposes and must stay. Only the input of a module can be left out.
func (o origin) isRemovedBefore(next origin) bool {
	if !o.isUnset || len(o.keys) > 0 {
		return false
	}
	isDeclaration := len(next.keys) == 0 && next.name != o.name && !strings.HasPrefix(next.within, inModule)
	return o.isElement || isDeclaration && !o.isFetched
}

// hop follows an expression by one step. It takes only steps that pass the value on unchanged.
func (p *proposer) hop(o origin, hops int) (origin, bool) {
	switch e := unwrap(o.expr).(type) {
	case *hclsyntax.ScopeTraversalExpr:
		return p.followReference(o, e.Traversal)
	case *hclsyntax.RelativeTraversalExpr:
		return o.through(e.Source, keysOf(e.Traversal)...), true
	case *hclsyntax.IndexExpr:
		return o.indexed(e.Collection, e.Key)
	case *hclsyntax.ConditionalExpr:
		if condition := o.value(e.Condition); condition.RawEquals(cty.True) {
			return o.through(e.TrueResult), true
		} else if condition.RawEquals(cty.False) {
			// A module often passes a variable on only if that is set, as in var.x != "" ? var.x : null.
			if isEmptyLiteral(e.FalseResult) && isTestOf(e.Condition, e.TrueResult) {
				return o.through(e.TrueResult), true
			}
			return o.through(e.FalseResult), true
		}
	case *hclsyntax.FunctionCallExpr:
		return p.followCall(o, e, hops)
	default:
		return o.inner()
	}
	return o, false
}

func isEmptyLiteral(e hcl.Expression) bool {
	value, isLiteral := literalOf(e)
	return isLiteral && isEmpty(value)
}

// isTestOf reports whether a condition refers to nothing but what a result refers to.
func isTestOf(condition, result hcl.Expression) bool {
	return slices.Equal(referencesIn(condition), referencesIn(result))
}

// referencesIn returns the distinct names that an expression refers to, such as "var.x" and "aws_vpc.main".
func referencesIn(e hcl.Expression) (names []string) {
	for _, t := range e.Variables() {
		names = append(names, t.RootName()+"."+addrs.NameAt(t, 1))
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// through continues with a part of the expression, in which some more keys lead to the value.
func (o origin) through(e hcl.Expression, keys ...cty.Value) origin {
	o.expr, o.keys = e, slices.Concat(keys, o.keys)
	return o
}

// value evaluates an expression. The result is unknown if that fails, or if it is sensitive.
func (o origin) value(e hcl.Expression) cty.Value {
	if o.in != nil {
		if v, ok := o.in.Value(e, o.rep); ok && !v.IsMarked() {
			return v
		}
	}
	return cty.DynamicVal
}

func (o origin) indexed(collection, key hcl.Expression) (origin, bool) {
	v := o.value(key)
	o.isPerInstance = o.isPerInstance || slices.ContainsFunc(referencesIn(key), func(name string) bool {
		return strings.HasPrefix(name, "count.") || strings.HasPrefix(name, "each.")
	})
	return o.through(collection, v), v.IsKnown() && !v.IsNull() && v.Type().IsPrimitiveType()
}

// inner enters an object or a list that is written out, in either syntax.
func (o origin) inner() (origin, bool) {
	if len(o.keys) == 0 {
		return o, false
	}
	key, found := o.keys[0], hcl.Expression(nil)
	pairs, _ := hcl.ExprMap(unwrap(o.expr)) // none unless it is an object
	for _, pair := range pairs {
		if name, _ := literalOf(pair.Key); key.Type() == cty.String && name == key.AsString() {
			found = pair.Value
		}
	}
	elements, _ := hcl.ExprList(unwrap(o.expr)) // none unless it is a list
	for n, e := range elements {
		if key.RawEquals(cty.NumberIntVal(int64(n))) {
			found = e
		}
	}
	if found == nil {
		return o, false
	}
	o.expr, o.keys, o.name, o.at = found, o.keys[1:], o.name+pathText(key), found.Range()
	return o, true
}

func keysOf(t hcl.Traversal) (keys []cty.Value) {
	for _, step := range t {
		switch step := step.(type) {
		case hcl.TraverseAttr:
			keys = append(keys, cty.StringVal(step.Name))
		case hcl.TraverseIndex:
			keys = append(keys, step.Key)
		}
	}
	return keys
}

// pathText returns keys as they follow a name, as in .Name and [0].
func pathText(keys ...cty.Value) (text string) {
	for _, key := range keys {
		switch {
		case key.Type() == cty.Number:
			text += "[" + key.AsBigFloat().String() + "]"
		case key.Type() != cty.String:
			text += "[*]"
		case hclsyntax.ValidIdentifier(key.AsString()):
			text += "." + key.AsString()
		default:
			text += "[" + quote(key.AsString()) + "]"
		}
	}
	return text
}

func (p *proposer) followCall(o origin, call *hclsyntax.FunctionCallExpr, hops int) (origin, bool) {
	args := argumentsOf(call, call.Name)
	switch {
	case len(args) == 0:
	case call.Name == "try", call.Name == "coalesce", call.Name == "coalescelist": // the first argument wins once it is set
		return o.through(args[0]), true
	case call.Name == "jsonencode" && len(o.keys) > 0:
		return o.through(args[0]), true
	case (call.Name == "lookup" || call.Name == "element") && len(args) > 1:
		return o.indexed(args[0], args[1])
	case call.Name == "concat" && len(o.keys) > 0 && o.has(args[0], o.keys[0]):
		return o.through(args[0]), true
	case call.Name == "merge" && len(o.keys) > 0:
		return p.followMerge(o, args, hops)
	}
	return o, false
}

// has reports whether a collection is known to have a key.
func (o origin) has(collection hcl.Expression, key cty.Value) bool {
	_, diags := hcl.Index(o.value(collection), key, nil)
	return o.value(collection).IsKnown() && !diags.HasErrors()
}

// followMerge follows the argument that has the key, or a later one, which would override it. Of those that the user can
// change, it takes the one that has the fewest other uses.
func (p *proposer) followMerge(o origin, args []hclsyntax.Expression, hops int) (origin, bool) {
	var all []origin
	for _, arg := range slices.Backward(args) {
		end := p.follow(o.through(arg), hops+1)
		if o.has(arg, o.keys[0]) {
			all = slices.Insert(all, 0, end)
			break
		}
		if !o.isRemoval {
			all = append(all, end)
		}
	}
	if all = slices.DeleteFunc(all, func(end origin) bool { return end.isFetched }); len(all) == 0 {
		return o, false
	}
	return slices.MinFunc(all, func(a, b origin) int { return a.otherUses - b.otherUses }), true
}

func (p *proposer) followReference(o origin, t hcl.Traversal) (origin, bool) {
	name := addrs.NameAt(t, 1)
	if o.in == nil || name == "" {
		return o, false
	}
	m, reference := o.in.Module, t.RootName()+"."+name
	if reference == "each.value" && o.forEach != nil && o.rep.Index.Kind == markers.KeyIndex && !o.value(o.forEach).Type().IsSetType() {
		o = o.through(o.forEach, slices.Concat([]cty.Value{cty.StringVal(o.rep.Index.Key)}, keysOf(t[2:]))...)
		o.name, o.at, o.forEach, o.isPerInstance = "for_each", o.expr.Range(), nil, true
		return o, true
	}
	next := origin{
		keys: slices.Concat(keysOf(t[2:]), o.keys), name: reference, in: o.in, isFetched: m.IsFetched,
		shared: o.shared, otherUses: o.otherUses, isPerInstance: o.isPerInstance, isRemoval: o.isRemoval, isUnset: o.isUnset, isElement: o.isElement,
	}
	if others := m.CountUses(reference) - 1; others > o.otherUses {
		next.shared, next.otherUses = reference, others
	}
	parent, call, rep := o.in.Caller()
	switch v := m.Variables[name]; {
	case t.RootName() == "local" && m.Locals[name] != nil:
		next.expr = m.Locals[name]
	case t.RootName() != "var" || v == nil:
		return o, false
	case call != nil:
		next.name, next.within, next.at = name, fmt.Sprintf("%s %q", inModule, call.Name), call.Range
		next.in, next.rep, next.forEach, next.isFetched = parent, rep, call.ForEach, parent.Module.IsFetched
		if a := call.Args[name]; a != nil {
			next.expr = a.Expr
		}
	default:
		given, isInFile := p.evaluate().Values.Origin(v)
		next.at, next.in = v.Range, nil
		if isInFile && tfcli.IsWorkspaceValues(given.Range().Filename) {
			next.isInWorkspace = true
		} else if isInFile {
			next.name, next.expr = name, given
		} else if next.isOption = given != nil || m.DefaultOf(name) == nil; !next.isOption {
			next.within, next.expr = "in its default", m.DefaultOf(name)
		}
	}
	if next.expr != nil {
		next.at = next.expr.Range()
	}
	return next, true
}

// inputsOf returns the variables of a module that an expression is computed from, directly or through local values.
func inputsOf(m *configuration.Module, e hcl.Expression, seen map[string]bool) (names []string) {
	for _, reference := range referencesIn(e) {
		kind, name, _ := strings.Cut(reference, ".")
		if kind == "var" {
			names = append(names, name)
		} else if kind == "local" && m.Locals[name] != nil && !seen[name] {
			seen[name] = true
			names = append(names, inputsOf(m, m.Locals[name], seen)...)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}
