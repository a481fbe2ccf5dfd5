package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func tree(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		path := filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o644))
	}
	return dir
}

func TestFindExamples(t *testing.T) {
	dir := tree(t, map[string]string{"a/x.tf": "", "a/child/x.tf": "", "b/c/x.tf": "", "_lib/x.tf": "", "modules/m/x.tf": ""})
	found, err := findExamples(dir, nil)
	must(t, err)
	equal(t, found, []string{"a", "b/c"})
	if _, err := findExamples(dir, []string{"typo"}); err == nil {
		t.Error("an unknown example was accepted")
	}
}

func TestCorpusIsNotModified(t *testing.T) {
	const source = "terraform {\n  backend \"s3\" {}\n}\n"
	corpus, copied := tree(t, map[string]string{"shared": source, stateFile: "{}"}), t.TempDir()
	must(t, os.Symlink(filepath.Join(corpus, "shared"), filepath.Join(corpus, "main.tf")))
	must(t, copyTree(corpus, copied), localize(copied))
	for dir, original := range map[string]bool{corpus: true, copied: false} {
		content, err := os.ReadFile(filepath.Join(dir, "main.tf"))
		must(t, err)
		equal(t, strings.Contains(string(content), "backend"), original)
		_, err = os.Stat(filepath.Join(dir, stateFile))
		equal(t, err == nil, original)
	}
	if _, err := makeWorkDir(corpus, filepath.Join(corpus, "logs")); err == nil {
		t.Error("a working directory inside the corpus was accepted")
	}
}

func TestRemoveGenerated(t *testing.T) {
	copied := tree(t, map[string]string{"a/main.tf": "", "a/written": "", "a/" + stateFile: "", "a/.terraform/environment": ""})
	must(t, removeGenerated(copied, tree(t, map[string]string{"a/main.tf": ""})))
	for name, want := range map[string]bool{"main.tf": true, "written": false, stateFile: true, ".terraform/environment": true} {
		if _, err := os.Stat(filepath.Join(copied, "a", name)); (err == nil) != want {
			t.Errorf("%s: kept is %t, want %t", name, err == nil, want)
		}
	}
}

func TestReadIDs(t *testing.T) {
	dir := tree(t, map[string]string{stateFile: `{"resources": [
		{"mode": "data", "type": "aws_vpc", "name": "a", "instances": [{"attributes": {"id": "vpc-0"}}]},
		{"mode": "managed", "type": "null_resource", "name": "a", "instances": [{"attributes": {"id": "7"}}]},
		{"mode": "managed", "module": "module.m", "type": "aws_ecs_task_definition", "name": "a",
		 "instances": [{"index_key": "k", "attributes": {"id": "web", "arn": "web:2"}}]},
		{"mode": "managed", "type": "aws_iam_user_policy_attachment", "name": "a",
		 "instances": [{"attributes": {"id": "u-2024", "user": "u", "policy_arn": "p"}}]}]}`})
	got, err := readIDs(filepath.Join(dir, stateFile))
	must(t, err)
	equal(t, got, ids{`module.m.aws_ecs_task_definition.a["k"]`: "web web:2", "aws_iam_user_policy_attachment.a": "u p"})
}

// The plan file format is internal to the CLIs, so this test reads what they really write.
func TestReadPlan(t *testing.T) {
	tier.Needs(t, tier.Test)
	found, err := clis.Find(t.Context(), filepath.Join("..", "..", ".."))
	must(t, err)
	if len(found) == 0 {
		t.Skip("needs Terraform or OpenTofu")
	}
	for _, cli := range found {
		t.Run(cli.Name, func(t *testing.T) {
			dir := tree(t, map[string]string{"main.tf": `
				variable "v" {}
				resource "terraform_data" "same" {}
				resource "terraform_data" "updated" { input = var.v }
				resource "terraform_data" "replaced" { triggers_replace = var.v }`})
			run := func(args ...string) []byte {
				command := exec.CommandContext(t.Context(), cli.Path, args...)
				command.Dir, command.Env = dir, []string{"CHECKPOINT_DISABLE=1", "HOME=" + dir}
				output, err := command.Output()
				must(t, err)
				return output
			}
			run("apply", "-auto-approve", "-var=v=1")
			got := parseOutput(run("plan", "-json", "-var=v=2", "-out=plan")).plan
			must(t, got.readAttributes(filepath.Join(dir, "plan")))
			equal(t, got, plan{"terraform_data.updated": update("input", "output"), "terraform_data.replaced": {Action: "replace"}})
		})
	}
}
