package diagnostics

import (
	"go/ast"
	"go/parser"
	"go/token"
	"iter"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	shellwords "github.com/mattn/go-shellwords"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestCommandsNameTheRunningCLI(t *testing.T) {
	about := Subject{Address: `aws_vpc.a["tofu apply"]`}
	paragraphs := []string{"The tofu plan bucket exists.", Advice("Run", about.importAs("tofu"), applyAdopting, markCommand("tofu", ""))}
	const want = `The tofu plan bucket exists.

Run:
  CLI import 'aws_vpc.a["tofu apply"]' tofu
  TOFU_ON_EXISTING=adopt CLI apply
  CLI state pull | terraform-provider-estate mark -estate tofu -write`
	for tool, name := range map[tfcli.Tool]string{tfcli.OpenTofu: "tofu", tfcli.Terraform: "terraform"} {
		if got := newDiagnostic(tool, "Summary", paragraphs).Detail; got != strings.ReplaceAll(want, "CLI", name) {
			t.Errorf("for %s:\n%s", name, got)
		}
	}
}

// TestEveryDiagnosticNamesTheRunningCLI extends the test above to all diagnostics. None has a command for one CLI only, or a
// placeholder that newDiagnostic does not know, and none gets its text in another way than through newDiagnostic.
func TestEveryDiagnosticNamesTheRunningCLI(t *testing.T) {
	command := regexp.MustCompile(`\b(tofu|terraform)( |"$)`)
	var constructors []string
	for at, node := range sourceNodes(t) {
		switch node := node.(type) {
		case *ast.BasicLit:
			if command.MatchString(node.Value) {
				t.Errorf("%s: write advice.CLI in %s", at, node.Value)
			}
		case *ast.SelectorExpr:
			if node.Sel.Name == "ThisCommand" {
				t.Errorf("%s: a diagnostic does not fill in advice.ThisCommand", at)
			}
		case *ast.AssignStmt:
			for _, target := range node.Lhs {
				if field, ok := target.(*ast.SelectorExpr); ok && (field.Sel.Name == "Detail" || field.Sel.Name == "Summary") {
					t.Errorf("%s: pass the text to Error or Warning", at)
				}
			}
		case *ast.CompositeLit:
			if name, ok := node.Type.(*ast.Ident); ok && name.Name == "Diagnostic" {
				constructors = append(constructors, at.Filename)
			}
		}
	}
	if !slices.Equal(constructors, []string{"diagnostic.go"}) {
		t.Errorf("only newDiagnostic may create a Diagnostic, but these files do: %q", constructors)
	}
}

func TestTargetIsOneShellWord(t *testing.T) {
	about := Subject{Address: `aws_vpc.a["it's $5"]`}
	if words, err := shellwords.Parse(about.Target()); err != nil || !slices.Equal(words, []string{about.Address}) {
		t.Errorf("%s is read as %q, %v", about.Target(), words, err)
	}
}

func TestNoMessageSuggestsDeleting(t *testing.T) {
	suggestion := regexp.MustCompile(`(?i)\bdelete (it|them|the|this|that|one|%s)\b|you can delete|aws \S+ (delete|terminate)-|^" destroy\b`)
	for at, node := range sourceNodes(t) {
		if text, ok := node.(*ast.BasicLit); ok && suggestion.MatchString(text.Value) {
			t.Errorf("%s: %s", at, text.Value)
		}
	}
}

// sourceNodes returns the syntax of the package without its tests.
func sourceNodes(t *testing.T) iter.Seq2[token.Position, ast.Node] {
	names, err := filepath.Glob("*.go")
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	names = slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") })
	return func(yield func(token.Position, ast.Node) bool) {
		files := token.NewFileSet()
		for _, name := range names {
			file, err := parser.ParseFile(files, name, nil, 0)
			if err != nil {
				t.Fatal(err)
			}
			for node := range ast.Preorder(file) {
				if !yield(files.Position(node.Pos()), node) {
					return
				}
			}
		}
	}
}
