package diagnostics

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	shellwords "github.com/mattn/go-shellwords"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestCommandsNameTheRunningCLI(t *testing.T) {
	const detail = `The tofu plan bucket has a tofu-estate tag:
  CLI import 'aws_vpc.a["tofu apply"]' tofu
  TOFU_ON_EXISTING=adopt CLI apply
  TOFU_ALLOW_CREATE='aws_vpc.a["x tofu y"]' CLI apply
  env -u NAME CLI plan
  CLI state pull | terraform-provider-estate mark -estate tofu -write
  tofu_address = "aws_vpc.tofu"
  - tofu in eu-west-1`
	for tool, name := range map[tfcli.Tool]string{tfcli.OpenTofu: "tofu", tfcli.Terraform: "terraform"} {
		if got := forCLI(strings.ReplaceAll(detail, "CLI", "tofu"), tool); got != strings.ReplaceAll(detail, "CLI", name) {
			t.Errorf("for %s:\n%s", name, got)
		}
	}
}

func TestTargetIsOneShellWord(t *testing.T) {
	about := Subject{Address: `aws_vpc.a["it's $5"]`}
	if words, err := shellwords.Parse(about.Target()); err != nil || !slices.Equal(words, []string{about.Address}) {
		t.Errorf("%s is read as %q, %v", about.Target(), words, err)
	}
}

func TestNoMessageSuggestsDeleting(t *testing.T) {
	suggestion := regexp.MustCompile(`(?i)\bdelete (it|them|the|this|that|one|%s)\b|you can delete|aws \S+ (delete|terminate)-|tofu destroy`)
	files, err := filepath.Glob("*.go")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if text, ok := node.(*ast.BasicLit); ok && suggestion.MatchString(text.Value) {
				t.Errorf("%s: %s", name, text.Value)
			}
		}
	}
}
