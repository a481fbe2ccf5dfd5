package command

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/mod/sumdb/dirhash"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

const standInPackage = ".terraform/providers/registry.opentofu.org/hashicorp/aws/6.0.0/" + runtime.GOOS + "_" + runtime.GOARCH

// standInCLI cannot plan, so a drill fails.
const standInCLI = `#!/bin/sh
case $1 in
state) cat "${TF_WORKSPACE:-terraform}.tfstate" ;;
workspace) cat workspaces ;;
init) test ! -e offline && mkdir -p ` + standInPackage + ` && { ls ` + standInPackage + `/* || cp release/* ` + standInPackage + `; } ;;
*) exit 1 ;;
esac
`

// enterInitialized enters a directory with a stand-in provider and CLI, and by default an empty state.
func enterInitialized(t *testing.T, files map[string]string) *awsFake {
	t.Helper()
	all := map[string]string{
		"terraform.tfstate": "", "workspaces": "* default\n", "bin/tofu": standInCLI,
		"release/terraform-provider-aws": "aws", standInPackage + "/terraform-provider-aws": "aws",
	}
	maps.Copy(all, files)
	enter(t, all)
	hash, err := dirhash.HashDir("release", "", dirhash.Hash1)
	bin, _ := filepath.Abs("bin")
	lock := fmt.Appendf(nil, "provider %q {\n  version = \"6.0.0\"\n  hashes = [\n    %q,\n  ]\n}\n",
		"registry.opentofu.org/hashicorp/aws", hash)
	noErrors(t, err, os.WriteFile(".terraform.lock.hcl", lock, 0o600), os.Chmod("bin/tofu", 0o700))
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	t.Setenv(install.CacheVariable, t.TempDir())
	t.Setenv("TOFU_ESTATE_AWS", "")
	fake := startFake(t)
	fake.tags = map[string]map[string]string{}
	return fake
}

func noErrors(t *testing.T, errs ...error) {
	t.Helper()
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
}

// setupFiles returns the root module's files and the installed provider.
func setupFiles() map[string]string {
	out := map[string]string{}
	names, _ := filepath.Glob("*")
	for _, name := range append(names, standInPackage+"/terraform-provider-aws") {
		text, _ := os.ReadFile(name)
		out[name] = string(text)
	}
	return out
}

func mustHaveSetupFiles(t *testing.T, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, setupFiles()); diff != "" {
		t.Errorf("files (-want +got):\n%s", diff)
	}
}

// mustSetup runs setup, and checks its status and a phrase of its output.
func mustSetup(t *testing.T, status int, args string, phrases ...string) {
	t.Helper()
	out, errs := must(t, status, strings.Fields("setup "+args)...)
	for _, phrase := range phrases {
		if !strings.Contains(out+errs, phrase) {
			t.Fatalf("setup %s does not print %q:\n%s%s", args, phrase, out, errs)
		}
	}
}

func TestSetupEditsAndRestoresProviderBlocks(t *testing.T) {
	const block, alias = "provider \"aws\" {\n  region = \"a\" # why\n}\n", "provider \"aws\" {\n  alias = \"b\"\n}\n"
	for name, c := range map[string]struct {
		files map[string]string
		want  map[string]int
	}{
		"aliases":    {map[string]string{"a.tf": block + alias + `provider "awscc" {}`}, map[string]int{"a.tf": 2}},
		"CRLF":       {map[string]string{"a.tf": strings.ReplaceAll(block, "\n", "\r\n")}, map[string]int{"a.tf": 1}},
		"no default": {map[string]string{"a.tf": alias}, map[string]int{"a.tf": 1, providerFile: 1}},
		"override":   {map[string]string{"z.tf": block, "a_override.tf": block}, map[string]int{"z.tf": 1}},
		"shadowed":   {map[string]string{"a.tf": block, "a.tofu": block}, map[string]int{"a.tofu": 1}},
		"JSON": {
			map[string]string{"a.tf.json": `{"provider": {"aws": [{"region": "a"}, {"alias": "b"}]}}`},
			map[string]int{"a.tf.json": 2},
		},
		"local name": {
			map[string]string{"a.tf": strings.Replace(block, "aws", "amazon", 1) +
				"terraform {\n  required_providers {\n    amazon = { source = \"hashicorp/aws\" }\n  }\n}\n"},
			map[string]int{"a.tf": 1},
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterInitialized(t, c.files)
			before := setupFiles()
			mustSetup(t, Findings, "-estate=shop", "add -write")
			mustHaveSetupFiles(t, before)
			dir, _ := os.Getwd()
			mustSetup(t, Fine, "-estate=shop -write ../"+filepath.Base(dir), "checksum verified")
			after, got := setupFiles(), map[string]int{}
			for file, text := range after {
				if n := strings.Count(text, `"shop"`); n > 0 {
					got[file] = n
				}
			}
			if !maps.Equal(got, c.want) {
				t.Errorf("estate is set in %v, want %v", got, c.want)
			}
			mustSetup(t, Fine, "-write", "Nothing to change")
			mustSetup(t, Findings, "-undo -json", `"written": false`)
			mustHaveSetupFiles(t, after)
			mustSetup(t, Fine, "-undo -write", "removed")
			mustSetup(t, Fine, "-undo -write", "Nothing to change")
			mustHaveSetupFiles(t, before)
		})
	}
}

func TestSetupStopsBeforeAnyChange(t *testing.T) {
	const plain = `provider "aws" {}`
	for phrase, c := range map[string]struct{ args, text string }{
		"-estate is required":   {"", plain},
		"-estate:":              {"-estate=No!", plain},
		"cannot be combined":    {"-undo -install-only", plain},
		"tag:GetResources":      {"-estate=shop", plain},
		"previous_estates":      {"-estate=shop", `provider "aws" { estate = "bank" }`},
		"-var-file":             {"", "variable \"e\" {}\n" + `provider "aws" { estate = var.e }`},
		"main.tf":               {"-estate=shop", `provider "aws" {`},
		"written by Terragrunt": {"-estate=shop", "# Generated by Terragrunt. Sig: x\n" + plain},
		"ignore_tags would":     {"-estate=shop", "provider \"aws\" {\nignore_tags { key_prefixes = [\"tofu-\"] }\n}"},
		"1: tofu_on_destroy":    {"-undo", `resource "aws_sns_topic" "a" { tofu_on_destroy = "refuse" }`},
	} {
		t.Run(phrase, func(t *testing.T) {
			enterInitialized(t, map[string]string{"main.tf": c.text, "terraform.tfstate": topicState("a")}).left = 0
			before := setupFiles()
			mustSetup(t, Failed, "-write "+c.args, phrase)
			mustHaveSetupFiles(t, before)
		})
	}
}

func TestSetupTagsByProviderBlock(t *testing.T) {
	state := strings.Replace(topicState("child", "a", "b", "removed"), `{"mode"`, `{"module":"module.m","mode"`, 1)
	fake := enterInitialized(t, map[string]string{"terraform.tfstate": state, "workspaces": "* default\n  dev\n", "dev.tfstate": "", "main.tf": `
provider "aws" { estate = "shop" }
provider "aws" { alias = "new" }
provider "aws" {
  alias  = "bank"
  estate = "bank"
}
resource "aws_sns_topic" "a" { provider = aws.new }
resource "aws_sns_topic" "b" { provider = aws.bank }
module "m" { source = "./m" }
`, "m/main.tf": "provider \"aws\" { region = \"a\" }\nresource \"aws_sns_topic\" \"child\" {}"})
	for _, phrase := range []string{"Provider block in a child module", "Several workspaces", "on 2 resources"} {
		mustSetup(t, Findings, "-estate=shop", phrase)
	}
	fake.left = 1
	mustSetup(t, Failed, "-estate=shop -write", "For those that failed", "The wrapper is installed", "the drill could not run")
	fake.left = -1
	mustSetup(t, Failed, "-estate=shop -write", "the drill could not run")
	if a, b := fake.tags[topic("a")], fake.tags[topic("b")]; len(fake.tags) != 2 ||
		a[markers.EstateKey] != "shop" || b[markers.EstateKey] != "bank" {
		t.Errorf("tags: %v", fake.tags)
	}

	before := setupFiles()
	fake.left = 1
	mustSetup(t, Failed, "-undo -write", "cannot change the tags")
	mustHaveSetupFiles(t, before)
	fake.left = -1
	mustSetup(t, Fine, "-undo -write", "from 1 resource")
	if len(fake.tags[topic("a")])+len(fake.tags[topic("b")]) > 0 {
		t.Errorf("tags after -undo: %v", fake.tags)
	}
}

func TestUndoReportsTagsThatAreNotListedYet(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": "", "terraform.tfstate": topicState("a", "b")})
	mustSetup(t, Failed, "-estate=shop -write", "the drill could not run")
	late := fake.tags[topic("b")]
	delete(fake.tags, topic("b"))
	_, warning := must(t, Fine, "setup", "-undo", "-write")
	_, advice, _ := strings.Cut(warning, program+" setup ")
	if !strings.Contains(warning, "aws_sns_topic.b") || strings.Contains(warning, "aws_sns_topic.a") {
		t.Fatalf("the warning should name only b:\n%s", warning)
	}
	fake.tags[topic("b")] = late
	mustSetup(t, Fine, advice, "from 1 resource")
	if tags := fake.tags[topic("b")]; len(tags) > 0 {
		t.Errorf("tags after following the advice: %v", tags)
	}
}

func TestSetupReportsAnEmptyState(t *testing.T) {
	for _, state := range []string{"", topicState("a")} {
		enterInitialized(t, map[string]string{"main.tf": "", "terraform.tfstate": state})
		if out, _ := must(t, Findings, "setup", "-estate=shop"); strings.Contains(out, "recover -help") != (state == "") {
			t.Errorf("with the state %q:\n%s", state, out)
		}
	}
}

func TestSetupRunsInitUntilItSucceeds(t *testing.T) {
	enterInitialized(t, map[string]string{"main.tf": "", "terraform.tfstate": "never read"})
	mustSetup(t, Fine, "-install-only -write", "No estate configured")
	installed := setupFiles()
	for _, lost := range []string{".terraform", os.Getenv(install.CacheVariable)} {
		noErrors(t, os.RemoveAll(lost), os.WriteFile("offline", nil, 0o600)) //nolint:gosec // G703: the test's own directory.
		mustSetup(t, Findings, "-install-only", `Run "tofu init"`)
		mustSetup(t, Failed, "-install-only -write", "with the options that it needs")
		noErrors(t, os.Remove("offline"))
		mustSetup(t, Fine, "-install-only -write", `Run "tofu init"`)
		mustSetup(t, Fine, "-install-only", "Nothing to change")
		mustHaveSetupFiles(t, installed)
	}
}
