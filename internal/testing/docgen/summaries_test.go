package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// wildcard stands for the variable part of a summary, such as a resource type.
const wildcard = "*"

// withoutDiagnostics are directories that users never see diagnostics from. A function's Summary is its description.
var withoutDiagnostics = []string{"internal/testing", "internal/testing/docgen", "internal/provider/functions"}

// sharedConstructors gives the position of the summary in functions that other packages call.
var sharedConstructors = map[string]int{
	"diagnostics.Error": 0, "diagnostics.Warning": 0, "Warn": 0, "WarnAs": 0,
	"AddError": 0, "AddWarning": 0, "NewErrorDiagnostic": 0, "NewWarningDiagnostic": 0,
	"AddAttributeError": 1, "AddAttributeWarning": 1, "NewAttributeErrorDiagnostic": 1, "NewAttributeWarningDiagnostic": 1,
}

// summariesInSource returns each diagnostic summary with a package that uses it. A summary is any text that is given to
// a parameter, variable or field named summary.
func summariesInSource(t *testing.T) map[string]string {
	t.Helper()
	packages := map[string][]*ast.File{}
	err := fs.WalkDir(os.DirFS(repository), "internal", func(name string, _ fs.DirEntry, err error) error {
		if slices.Contains(withoutDiagnostics, name) {
			return fs.SkipDir
		}
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path.Join(repository, name), nil, parser.SkipObjectResolution)
		packages[path.Dir(name)] = append(packages[path.Dir(name)], file)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	summaries := map[string]string{}
	for dir, files := range packages {
		s := summaryScanner{constants: map[string]ast.Expr{}, positions: map[string][]int{}}
		for _, visit := range []func(ast.Node) bool{s.declare, s.collect} {
			for _, file := range files {
				ast.Inspect(file, visit)
			}
		}
		for _, summary := range s.found {
			summaries[summary] = dir
		}
	}
	return summaries
}

// summaryScanner finds the summaries of one package, by syntax alone.
type summaryScanner struct {
	constants map[string]ast.Expr
	// positions are those of the summary parameter, by function name. Methods of different types can share a name.
	positions map[string][]int
	found     []string
}

func (s *summaryScanner) declare(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.ValueSpec:
		for i, value := range n.Values {
			if _, ok := value.(*ast.BasicLit); ok {
				s.constants[n.Names[i].Name] = value
			}
		}
	case *ast.FuncDecl:
		s.declareFunction(n.Name.Name, n.Type)
	case *ast.AssignStmt:
		if closure, ok := n.Rhs[0].(*ast.FuncLit); ok {
			s.declareFunction(lastName(n.Lhs[0]), closure.Type)
		}
	}
	return true
}

func (s *summaryScanner) declareFunction(name string, signature *ast.FuncType) {
	var parameters []*ast.Ident
	for _, field := range signature.Params.List {
		parameters = append(parameters, field.Names...)
	}
	if i := slices.IndexFunc(parameters, func(p *ast.Ident) bool { return isSummary(p) }); i >= 0 {
		s.positions[name] = append(s.positions[name], i)
		slices.Sort(s.positions[name])
	}
}

func (s *summaryScanner) collect(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.KeyValueExpr:
		if isSummary(n.Key) {
			s.add(s.text(n.Value))
		}
	case *ast.AssignStmt:
		for i, value := range n.Rhs {
			// A suffix that is appended belongs to the entry of the summary that it extends.
			if isSummary(n.Lhs[i]) && n.Tok != token.ADD_ASSIGN {
				s.add(s.text(value))
			}
		}
	case *ast.CallExpr:
		for _, i := range s.positionsIn(n.Fun) {
			if i < len(n.Args) && s.add(s.text(n.Args[i])) {
				break
			}
		}
	}
	return true
}

func (s *summaryScanner) positionsIn(function ast.Expr) []int {
	if selector, ok := function.(*ast.SelectorExpr); ok {
		for _, name := range []string{selector.Sel.Name, lastName(selector.X) + "." + selector.Sel.Name} {
			if i, ok := sharedConstructors[name]; ok {
				return []int{i}
			}
		}
	}
	return s.positions[lastName(function)]
}

// add records a summary, unless it is only passed on from elsewhere.
func (s *summaryScanner) add(text string) bool {
	if strings.Trim(text, wildcard) == "" {
		return false
	}
	s.found = append(s.found, text)
	return true
}

// text evaluates a string expression, with a wildcard for each part that is not constant.
func (s *summaryScanner) text(expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil {
			return text
		}
	case *ast.Ident:
		if value, ok := s.constants[e.Name]; ok {
			return s.text(value)
		}
	case *ast.BinaryExpr:
		return s.text(e.X) + s.text(e.Y)
	case *ast.CallExpr:
		if lastName(e.Fun) == "Sprintf" {
			return strings.NewReplacer("%s", wildcard, "%q", wildcard, "%d", wildcard).Replace(s.text(e.Args[0]))
		}
	}
	return wildcard
}

func isSummary(e ast.Expr) bool { return strings.EqualFold(lastName(e), "summary") }

// lastName returns c for both c and a.b.c.
func lastName(expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}
