package command

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tfjson "github.com/hashicorp/terraform-json"
	"golang.org/x/tools/txtar"
)

// enter writes files into a new directory and makes it the working directory.
func enter(t testing.TB, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// must runs a command and fails the test unless it returns the status.
func must(t testing.TB, status int, args ...string) (out, errs string) {
	t.Helper()
	var o, e bytes.Buffer
	if got := Run(args, &o, &e); got != status {
		t.Fatalf("%s returned %d, want %d\n%s%s", strings.Join(args, " "), got, status, o.String(), e.String())
	}
	return o.String(), strings.Join(strings.Fields(e.String()), " ")
}

// eachArchive runs a test with the files of each archive in a directory of testdata.
func eachArchive(t *testing.T, dir string, test func(t *testing.T, files map[string]string)) {
	t.Helper()
	archives, err := filepath.Glob(filepath.Join("testdata", dir, "*.txtar"))
	if err != nil || len(archives) == 0 {
		t.Fatalf("no archives: %v", err)
	}
	for _, path := range archives {
		archive, err := txtar.ParseFile(path)
		if err != nil {
			t.Fatal(err)
		}
		files := map[string]string{}
		for _, f := range archive.Files {
			files[f.Name] = string(f.Data)
		}
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txtar"), func(t *testing.T) { test(t, files) })
	}
}

// takeLines removes a file from an archive, and returns its lines.
func takeLines(files map[string]string, name string) []string {
	text := strings.TrimSpace(files[name])
	delete(files, name)
	if text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}

// TestCheck compares the findings in each archive with its file "want", in order.
func TestCheck(t *testing.T) {
	eachArchive(t, "check", func(t *testing.T, files map[string]string) {
		want, status := takeLines(files, "want"), Fine
		for _, line := range want {
			if !strings.Contains(line, " warning: ") {
				status = Findings
			}
		}
		enter(t, files)
		out, _ := must(t, status, "check", "-json")
		var result struct{ Diagnostics []tfjson.Diagnostic }
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err, out)
		}
		var got []string
		for _, d := range result.Diagnostics {
			if d.Severity == "warning" {
				d.Summary = "warning: " + d.Summary
			}
			got = append(got, fmt.Sprintf("%s:%d %s", d.Range.Filename, d.Range.Start.Line, d.Summary))
		}
		if !slices.Equal(got, want) {
			t.Errorf("check finds\n  %s\nwant\n  %s", strings.Join(got, "\n  "), strings.Join(want, "\n  "))
		}
	})
}

// TestRejectedArguments checks that the error about a command line explains the mistake.
func TestRejectedArguments(t *testing.T) {
	for args, want := range map[string]string{
		"addresses -nope":               "not defined: -nope",
		"addresses a b":                 `unexpected argument "b"`,
		"addresses -var novalue":        "NAME=VALUE",
		"check -var-file there-is-none": "there-is-none",
		"addresses there-is-none":       "there-is-none",
		"addresses doc.go":              "doc.go is not a directory",
		"addresses . -json":             "the option -json must come before the arguments",
		"stamp -tags testdata":          "add -estate NAME",
		"stamp -estate net":             "add -tags",
		"stamp -tags -estate Net":       "lower-case letter",
		"stamp -tags -estate ${var.e}":  "terraform.workspace",
		"drill -estate Net":             "lower-case letter",
		"drill -accept there-is-none":   "reading the exceptions",
		"drill -accept doc.go":          "doc.go, line 1",
		"drill -html none/a.html":       "cannot write none/a.html",
		"drill -cli there-is-none":      "cannot find the executable",
		"moved testdata":                "missing argument NEW",
		"adopt -estate shop aws_vpc.a arn:aws:ec2:eu-west-1:1:subnet/subnet-1": "not of aws_vpc",
		"plan -state there-is-none.json .":                                     "No configuration files",
	} {
		if out, errs := must(t, Failed, strings.Fields(args)...); out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s prints %q, want %q", args, errs, want)
		}
	}
}

// TestAddresses shows both forms of the list.
func TestAddresses(t *testing.T) {
	enter(t, map[string]string{"main.tf": "resource \"terraform_data\" \"a\" { count = 2 }\nvariable \"n\" {}\nresource \"terraform_data\" \"b\" {\n  for_each = toset(split(\",\", var.n))\n}\n"})
	want := "terraform_data.a[0]\nterraform_data.a[1]\nterraform_data.b[\"x\"]\n"
	if out, _ := must(t, Fine, "addresses", "-var", "n=x"); out != want {
		t.Errorf("it prints\n%s", out)
	}
	var result struct{ Addresses []string }
	out, _ := must(t, Fine, "addresses", "-json", "-var=n=x")
	if err := json.Unmarshal([]byte(out), &result); err != nil || strings.Join(result.Addresses, "\n")+"\n" != want {
		t.Errorf("%v %s", err, out)
	}
	if _, errs := must(t, Failed, "addresses"); !strings.Contains(errs, "No value for required variable") {
		t.Errorf("it prints %s", errs)
	}
}

// TestManyFindings checks that only some errors of a kind and one warning are printed, and the rest are counted.
func TestManyFindings(t *testing.T) {
	open := ""
	for n := range 50 {
		open += fmt.Sprintf("resource \"aws_vpc\" \"open%d\" {\n  count = length(data.aws_regions.all.names)\n}\n", n)
	}
	enter(t, map[string]string{"main.tf": strings.ReplaceAll(unmarked(50), "{\n", "{\n  tofu_address = \"x\"\n") + open + `data "aws_regions" "all" {}`})
	_, errs := must(t, Findings, "check")
	for text, want := range map[string]int{"Error: Address is invalid": 20, "There are 30 more of these.": 1, "Warning: Instances are not known here": 1, "There are 49 more of these.": 1} {
		if n := strings.Count(errs, text); n != want {
			t.Errorf("%q is there %d times, want %d: %s", text, n, want, errs)
		}
	}
}

// TestSecretsAreNotPrinted checks that an error about a sensitive value does not show the value.
func TestSecretsAreNotPrinted(t *testing.T) {
	enter(t, map[string]string{"main.tf": "variable \"s\" {\n  default   = \"hush\"\n  sensitive = true\n}\nlocals {\n  a = regex(\"z\", var.s)\n}\n", "s.auto.tfvars": "s = \"hush\""})
	if _, errs := must(t, Findings, "check"); !strings.Contains(errs, "Error in function call") || strings.Contains(strings.ReplaceAll(errs, `default = "hush"`, ""), "hush") {
		t.Errorf("it prints %s", errs)
	}
}

// unmarked is a configuration of n VPCs that do not declare their address.
func unmarked(n int) string {
	var b strings.Builder
	for k := range n {
		fmt.Fprintf(&b, "resource \"estate_vpc\" \"v%d\" {\n  cidr_block = \"10.0.0.0/16\"\n}\n\n", k)
	}
	return b.String()
}

// TestProviderFunctions shows that check knows the provider's functions, under the name that a module gives it.
func TestProviderFunctions(t *testing.T) {
	enter(t, map[string]string{"main.tf": `terraform {
  required_providers {
    mark = { source = "tofu-estate/estate" }
  }
}
resource "terraform_data" "a" {
  for_each = {
    (provider::mark::address("", "aws_vpc", "main", 2))                = 1
    (provider::mark::parse_address("module.x.aws_vpc.a").module[0].name) = 1
    (can(provider::mark::parse_address("nonsense")))                   = 1
  }
}
`})
	if out, _ := must(t, Fine, "addresses"); out != "terraform_data.a[\"aws_vpc.main[2]\"]\nterraform_data.a[\"false\"]\nterraform_data.a[\"x\"]\n" {
		t.Errorf("it prints\n%s", out)
	}
}
