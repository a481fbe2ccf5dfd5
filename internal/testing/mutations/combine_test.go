package mutations

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

// This file puts many mutations into one source. Each mutated function is there once as it is and once for each mutation, behind a
// function of the same name that chooses between them. The initial value of a variable is chosen in the same way.

// activeVariable is the environment variable with the number of the mutation that a test binary runs.
const activeVariable = "ESTATE_MUTATION"

// switchSource is added to each mutated package.
const switchSource = `package %s

import "os"

var activeMutation = os.Getenv("` + activeVariable + `")

func chooseMutation[T any](number string, mutated, original T) T {
	if activeMutation == number {
		return mutated
	}
	return original
}
`

// source is a parsed Go file.
type source struct {
	text string
	*ast.File
}

func parse(text string) (source, error) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	return source{text, file}, err
}

func (s source) offset(p token.Pos) int { return int(p - s.FileStart) }

func (s source) of(n ast.Node) string { return s.text[s.offset(n.Pos()):s.offset(n.End())] }

// parts returns the functions, and the initial values of the variables.
func (s source) parts() (all []ast.Node) {
	for _, declaration := range s.Decls {
		switch d := declaration.(type) {
		case *ast.FuncDecl:
			all = append(all, d)
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				if v, ok := spec.(*ast.ValueSpec); ok && d.Tok == token.VAR && v.Type == nil && len(v.Names) == 1 {
					all = append(all, v.Values[0])
				}
			}
		}
	}
	return all
}

// changedPart returns the position in parts of the only part that differs in a mutated file, and its new text. It returns
// false if anything else differs, such as a constant, a type or a signature.
func (s source) changedPart(mutated source) (int, string, bool) {
	before, after := s.parts(), mutated.parts()
	for n := range min(len(before), len(after)) {
		text := mutated.of(after[n])
		if text == s.of(before[n]) {
			continue
		}
		was, isFunction := before[n].(*ast.FuncDecl)
		if is, ok := after[n].(*ast.FuncDecl); isFunction && (!ok || s.of(was.Type) != mutated.of(is.Type)) {
			break
		}
		return n, text, s.text[:s.offset(before[n].Pos())]+text+s.text[s.offset(before[n].End()):] == mutated.text
	}
	return 0, "", false
}

// variant is the text of a part under the mutation with a number.
type variant struct {
	number int
	text   string
}

// combine returns the file with the variants of its parts.
func (s source) combine(variants map[int][]variant) string {
	text := s.text
	for n, part := range slices.Backward(s.parts()) {
		if len(variants[n]) == 0 {
			continue
		}
		combined := s.of(part)
		if f, ok := part.(*ast.FuncDecl); ok {
			combined = s.combineFunction(f, variants[n])
		} else {
			for _, v := range variants[n] {
				combined = fmt.Sprintf("chooseMutation(\"%d\", %s, %s)", v.number, v.text, combined)
			}
		}
		text = text[:s.offset(part.Pos())] + combined + text[s.offset(part.End()):]
	}
	return text
}

func (s source) combineFunction(f *ast.FuncDecl, variants []variant) string {
	var parameters, arguments, typeArguments []string
	for _, field := range f.Type.Params.List {
		for range max(1, len(field.Names)) {
			name := fmt.Sprint("p", len(parameters))
			parameters = append(parameters, name+" "+s.of(field.Type))
			if _, variadic := field.Type.(*ast.Ellipsis); variadic {
				name += "..."
			}
			arguments = append(arguments, name)
		}
	}
	head, callee, typeParameters, results := "func ", f.Name.Name, "", ""
	call := "(" + strings.Join(arguments, ", ") + ")"
	if f.Recv != nil {
		head, callee = "func (receiver "+s.of(f.Recv.List[0].Type)+") ", "receiver."+callee
	}
	if f.Type.TypeParams != nil {
		for _, field := range f.Type.TypeParams.List {
			for _, name := range field.Names {
				typeArguments = append(typeArguments, name.Name)
			}
		}
		typeParameters, call = s.of(f.Type.TypeParams), "["+strings.Join(typeArguments, ", ")+"]"+call
	}
	if f.Type.Results != nil {
		results, callee = s.of(f.Type.Results), "return "+callee
	}

	var cases, copies string
	nameEnd := int(f.Name.End() - f.Pos())
	add := func(label, suffix, text string) {
		cases += label + ":\n" + callee + suffix + call + "\n"
		copies += "\n" + text[:nameEnd] + suffix + text[nameEnd:]
	}
	for _, v := range variants {
		add(fmt.Sprintf("case \"%d\"", v.number), fmt.Sprint("Mutation", v.number), v.text)
	}
	add("default", "Unmutated", s.of(f))
	return fmt.Sprintf("%s%s%s(%s) %s {\nswitch activeMutation {\n%s}\n}%s",
		head, f.Name.Name, typeParameters, strings.Join(parameters, ", "), results, cases, copies)
}

func TestChangedPart(t *testing.T) {
	const text = "package p\n\nconst limit = 1\n\nvar name = \"a\"\n\nfunc f(n int) int { return n + 2 }\n\nfunc g() { f(3) }\n"
	original, _ := parse(text)
	for _, c := range []struct{ old, new, want string }{
		{`"a"`, `"b"`, `"b"`},
		{"n + 2", "n", "func f(n int) int { return n }"},
		{"limit = 1", "limit = 2", ""},
		{"(n int)", "(n int8)", ""},
		{"2 }\n\nfunc g() { f(3)", "4 }\n\nfunc g() { f(5)", ""},
	} {
		mutated, err := parse(strings.Replace(text, c.old, c.new, 1))
		if _, got, ok := original.changedPart(mutated); err != nil || ok != (c.want != "") || ok && got != c.want {
			t.Errorf("%q: got %q, %t, %v", c.new, got, ok, err)
		}
	}
}
