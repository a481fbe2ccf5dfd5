package configuration

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// flow follows a selected part of a value backwards, from an expression to the resource attributes it comes from.
type flow struct {
	g      *References
	module *Module
	// forEach is the expression behind each.key and each.value; nil outside such a block.
	forEach hcl.Expression
	// symbols follow the variables of for expressions, by name, and the items of splat expressions, by syntax node.
	symbols map[any]func(selection)
	found   sourceSet
}

// flowKey identifies a selection of a named value, or an argument of a resource.
type flowKey struct {
	node
	part string
}

// longestSelection ends the recursion in a cyclic configuration. A shortened selection selects more, never less.
const longestSelection = 12

// trace memoizes what follow finds in the key's module.
func (g *References) trace(key flowKey, follow func(flow)) sourceSet {
	if g.flows[key] == nil {
		g.flows[key] = sourceSet{}
		follow(flow{g: g, module: key.module, found: g.flows[key]})
	}
	return g.flows[key]
}

// named follows the expression that defines a node, once for each selection.
func (f flow) named(n node, e, forEach hcl.Expression, s selection) {
	s = s[:min(len(s), longestSelection)]
	maps.Copy(f.found, f.g.trace(flowKey{n, strings.Join(s, "\x01")}, func(f flow) {
		f.forEach = forEach
		f.follow(native(e), s)
	}))
}

func (f flow) bind(symbol any, follow func(selection)) flow {
	outer := f.symbols
	f.symbols = map[any]func(selection){}
	maps.Copy(f.symbols, outer)
	f.symbols[symbol] = follow
	return f
}

func (f flow) whole(all ...hclsyntax.Expression) {
	for _, e := range all {
		f.follow(e, nil)
	}
}

func (f flow) follow(e hclsyntax.Expression, s selection) {
	switch e := e.(type) {
	case nil:
	case *hclsyntax.ScopeTraversalExpr:
		f.reference(e.Traversal, s)
	case *hclsyntax.RelativeTraversalExpr:
		f.follow(e.Source, s.under(selectionOf(e.Traversal)...))
	case *hclsyntax.IndexExpr:
		f.whole(e.Key)
		f.follow(e.Collection, s.under(stepOf(e.Key)))
	case *hclsyntax.SplatExpr:
		f.bind(e.Item, func(s selection) { f.follow(e.Source, s.under(splatElement)) }).follow(e.Each, s.inList())
	case *hclsyntax.AnonSymbolExpr:
		f.symbols[e](s)
	case *hclsyntax.ParenthesesExpr:
		f.follow(e.Expression, s)
	case *hclsyntax.TemplateWrapExpr:
		f.follow(e.Wrapped, s)
	case *hclsyntax.ConditionalExpr:
		f.whole(e.Condition)
		f.follow(e.TrueResult, s)
		f.follow(e.FalseResult, s)
	case *hclsyntax.TupleConsExpr:
		for _, item := range e.Exprs {
			f.follow(item, s.inList())
		}
	case *hclsyntax.ObjectConsExpr:
		f.object(e, s)
	case *hclsyntax.ObjectConsKeyExpr:
		if literal(e) == "" {
			f.whole(e.Wrapped)
		}
	case *hclsyntax.ForExpr:
		f.loop(e, s)
	case *hclsyntax.FunctionCallExpr:
		f.call(e, s)
	case *hclsyntax.BinaryOpExpr:
		var operands selection
		if hcl.ExprAsKeyword(e.LHS) == "null" || hcl.ExprAsKeyword(e.RHS) == "null" {
			operands = selection{onlyKeys}
		}
		f.follow(e.LHS, operands)
		f.follow(e.RHS, operands)
	case *hclsyntax.UnaryOpExpr:
		f.whole(e.Val)
	case *hclsyntax.TemplateExpr:
		f.whole(e.Parts...)
	case *hclsyntax.TemplateJoinExpr:
		f.whole(e.Tuple)
	default:
		for _, t := range e.Variables() {
			f.reference(t, nil)
		}
	}
}

func (f flow) object(e *hclsyntax.ObjectConsExpr, s selection) {
	wanted, rest := s.inObject()
	for _, item := range e.Items {
		f.whole(item.KeyExpr)
		if key := stepOf(item.KeyExpr); wanted != onlyKeys && (wanted == anyElement || key == anyElement || key == wanted) {
			f.follow(item.ValueExpr, rest)
		}
	}
}

func (f flow) loop(e *hclsyntax.ForExpr, s selection) {
	f.follow(e.CollExpr, selection{onlyKeys})
	body := f.bind(e.KeyVar, func(s selection) { f.follow(e.CollExpr, s.under(onlyKeys)) }).
		bind(e.ValVar, func(s selection) { f.follow(e.CollExpr, s.under(anyElement)) })
	body.whole(e.KeyExpr, e.CondExpr)
	switch wanted, rest := s.inObject(); {
	case e.KeyExpr == nil:
		body.follow(e.ValExpr, s.inList())
	case wanted == onlyKeys:
	case e.Group:
		body.follow(e.ValExpr, rest.inList())
	default:
		body.follow(e.ValExpr, rest)
	}
}

func (f flow) call(e *hclsyntax.FunctionCallExpr, s selection) {
	name := strings.TrimPrefix(e.Name, "core::")
	for n, arg := range e.Args {
		part := argumentSelection(name, e.Args, n, s)
		if e.ExpandFinal && n == len(e.Args)-1 {
			part = part.under(anyElement)
		}
		f.follow(arg, part)
		if name == "values" { // the keys decide the order
			f.follow(arg, selection{onlyKeys})
		}
	}
}

// argumentSelection returns the part of a function's nth argument that the selected part of its result comes from.
// Functions that do more than rearrange collections use their arguments whole.
func argumentSelection(function string, args []hclsyntax.Expression, n int, s selection) selection {
	switch function {
	case "try", "coalesce", "merge", "tomap", "sensitive", "nonsensitive", "ephemeralasnull",
		"concat", "coalescelist", "tolist", "toset", "distinct", "reverse", "setunion":
		return s
	case "length", "keys", "can":
		return selection{onlyKeys}
	case "values":
		return s.inList().under(anyElement)
	case "flatten":
		return s.inList().under(flatElement)
	case "one":
		return s.under(anyElement)
	case "setproduct":
		return s.inList().inList().under(anyElement)
	}
	switch isFirst := n == 0 && len(args) > 1; {
	case function == "slice" && isFirst, function == "lookup" && n == 2:
		return s
	case function == "lookup" && isFirst:
		return s.under(stepOf(args[1]))
	case function == "element" && isFirst:
		return s.under(anyElement)
	case function == "chunklist" && isFirst:
		return s.inList().inList().under(anyElement)
	case function == "zipmap" && n == 1:
		if wanted, rest := s.inObject(); wanted != onlyKeys {
			return rest.under(anyElement)
		}
		return selection{onlyKeys}
	}
	return nil
}

func (f flow) reference(t hcl.Traversal, s selection) {
	if symbol := f.symbols[t.RootName()]; symbol != nil {
		symbol(s.under(selectionOf(t[1:])...))
		return
	}
	names := resolve(t)
	if len(t) < len(names) {
		return
	}
	s = s.under(selectionOf(t[len(names):])...)
	n := node{f.module, declaredName(names)}
	switch name := names[1]; names[0] {
	case "local":
		f.named(n, f.module.Locals[name], nil, s)
	case "var":
		if parent, c := f.g.caller(f.module); c != nil && c.Args[name] != nil {
			f.named(node{parent, "module." + c.Name + "." + n.name}, c.Args[name].Expr, c.ForEach, s)
		}
	case "each":
		step := anyElement
		if name == "key" {
			step = onlyKeys
		}
		flow{g: f.g, module: f.module, found: f.found}.follow(native(f.forEach), s.under(step))
	case "module":
		if child := f.module.Children[name]; child != nil {
			wanted, rest := f.inInstance(n, f.module.Calls[name].Repeat, s)
			for output, o := range child.Outputs {
				if wanted == anyElement || wanted == output {
					f.named(node{child, "output." + output}, o.Expr, nil, rest)
				}
			}
		}
	default:
		if r := n.resource(); r != nil {
			if wanted, _ := f.inInstance(n, r.Repeat, s); wanted != onlyKeys {
				f.found[Source{Block: n.String(), Resource: r, Attribute: strings.TrimPrefix(wanted, anyElement)}] = true
			}
		}
	}
}

// inInstance is selection.inObject for the instances of a resource or module call. It follows their keys if they are used.
func (f flow) inInstance(n node, r Repeat, s selection) (string, selection) {
	switch {
	case r.Count != nil:
		s = s.inList()
	case r.ForEach != nil:
		key, rest := s.inObject()
		if key == onlyKeys || key == anyElement && len(rest) == 0 {
			f.named(node{n.module, n.name + ".for_each"}, r.ForEach, nil, selection{onlyKeys})
		}
		if key != onlyKeys {
			s = rest
		}
	}
	return s.inObject()
}
