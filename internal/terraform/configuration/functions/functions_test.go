package functions

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
)

// The expected results for an error and for an unknown value.
const (
	refused = "refused"
	unknown = "unknown"
)

// expected is a line of testdata/expressions.txt.
type expected struct {
	text, want string
	// only is "tofu" or "terraform" if the other CLI rejects the expression.
	only string
}

func expressions(t *testing.T) []expected {
	t.Helper()
	content, err := os.ReadFile("testdata/expressions.txt")
	if err != nil {
		t.Fatal(err)
	}
	var out []expected
	for line := range strings.Lines(string(content)) {
		if text, want, ok := strings.Cut(strings.TrimSpace(line), "\t"); ok {
			e := expected{text: text, want: want}
			if cli, rest, _ := strings.Cut(text, " "); cli == "tofu" || cli == "terraform" {
				e.only, e.text = cli, rest
			}
			out = append(out, e)
		}
	}
	return out
}

// testDir creates the directory in which the expressions are evaluated.
func testDir(t *testing.T) string {
	t.Helper()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(dir, os.DirFS("testdata/files")); err != nil {
		t.Fatal(err)
	}
	for name, target := range map[string]string{"link": "set/sub", "linked.txt": "hello.txt"} {
		if err := os.Symlink(target, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// scope is a context with our table and the locals of testdata.
func scope(t *testing.T, dir string) *hcl.EvalContext {
	t.Helper()
	ctx := &hcl.EvalContext{Functions: Table(dir)}
	content, err := os.ReadFile("testdata/locals.tf")
	if err != nil {
		t.Fatal(err)
	}
	file, diags := hclsyntax.ParseConfig(content, "locals.tf", hcl.InitialPos)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	locals := map[string]cty.Value{}
	for _, block := range file.Body.(*hclsyntax.Body).Blocks {
		for name, attribute := range block.Body.Attributes {
			if locals[name], diags = attribute.Expr.Value(ctx); diags.HasErrors() {
				t.Fatal(diags)
			}
		}
	}
	ctx.Variables = map[string]cty.Value{"local": cty.ObjectVal(locals)}
	return ctx
}

func parse(t *testing.T, text string) hclsyntax.Expression {
	t.Helper()
	expression, diags := hclsyntax.ParseExpression([]byte(text), "expression", hcl.InitialPos)
	if diags.HasErrors() {
		t.Fatalf("%s: %s", text, diags)
	}
	return expression
}

// pair formats a type and a value so that equal JSON gives equal strings.
func pair(t *testing.T, parts ...json.RawMessage) string {
	t.Helper()
	var out []string
	for _, part := range parts {
		decoder := json.NewDecoder(bytes.NewReader(part))
		decoder.UseNumber()
		var v any
		if err := decoder.Decode(&v); err != nil {
			t.Fatalf("%s: %v", part, err)
		}
		text, err := json.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, string(text))
	}
	return strings.Join(out, " ")
}

// TestExpressions checks that each expression has the CLIs' result, or is unknown if the list expects that.
func TestExpressions(t *testing.T) {
	ctx := scope(t, testDir(t))
	for _, e := range expressions(t) {
		v, diags := parse(t, e.text).Value(ctx)
		got := refused
		switch {
		case diags.HasErrors():
		case !v.IsWhollyKnown():
			got = unknown
		default:
			v, _ = v.UnmarkDeep()
			kind, err := ctyjson.MarshalType(v.Type())
			if err != nil {
				t.Fatal(err)
			}
			value, err := ctyjson.Marshal(v, v.Type())
			if err != nil {
				t.Fatal(err)
			}
			got = pair(t, kind, value)
		}
		if got != e.want {
			t.Errorf("%s: got %s, want %s\n%v", e.text, got, e.want, diags)
		}
	}
}

// literals returns the literal values in an expression.
func literals(e hclsyntax.Expression) []*hclsyntax.LiteralValueExpr {
	var out []*hclsyntax.LiteralValueExpr
	_ = hclsyntax.VisitAll(e, func(n hclsyntax.Node) hcl.Diagnostics {
		if l, ok := n.(*hclsyntax.LiteralValueExpr); ok {
			out = append(out, l)
		}
		return nil
	})
	return out
}

// admits reports whether a partly unknown value could turn out to be full. A set with unknown parts always could, because
// its elements cannot be compared.
func admits(partial, full cty.Value) bool {
	switch {
	case !partial.IsKnown():
		return partial.Type() == cty.DynamicPseudoType || full.IsNull() || partial.Range().Includes(full) != cty.False
	case partial.IsWhollyKnown():
		return partial.RawEquals(full)
	case partial.Type().IsSetType():
		return true
	case full.IsNull() || !partial.CanIterateElements() || !full.CanIterateElements():
		return false
	}
	a, b := partial.AsValueSlice(), full.AsValueSlice()
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if !admits(a[i], b[i]) {
			return false
		}
	}
	return true
}

// TestUnknownsAreSound replaces each literal of each expression with an unknown value, one at a time. Whatever a function
// still returns must be true for any value, and so for the literal.
func TestUnknownsAreSound(t *testing.T) {
	ctx := scope(t, testDir(t))
	for _, e := range expressions(t) {
		whole, diags := parse(t, e.text).Value(ctx)
		if whole, _ = whole.UnmarkDeep(); diags.HasErrors() || !whole.IsWhollyKnown() {
			continue
		}
		for i := range literals(parse(t, e.text)) {
			for _, replacement := range []func(cty.Value) cty.Value{
				func(v cty.Value) cty.Value { return cty.UnknownVal(v.Type()) },
				func(cty.Value) cty.Value { return cty.DynamicVal },
			} {
				expression := parse(t, e.text)
				literal := literals(expression)[i]
				was := literal.Val
				literal.Val = replacement(was)
				v, diags := expression.Value(ctx)
				if v, _ = v.UnmarkDeep(); diags.HasErrors() || !admits(v, whole) {
					t.Errorf("%s with %#v for %#v: %#v, but it may be %#v %v", e.text, literal.Val, was, v, whole, diags)
				}
			}
		}
	}
}
