package configuration_test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// tree is an archive in testdata: a configuration, or the directories "before" and "after" of a refactoring. The file
// "arguments" has command-line arguments, and "environment" has variables. Each test describes the other files that it
// reads. The archive's comment may contain "only: OpenTofu".
type tree struct {
	name, comment string
	files         map[string]string
	// tool is the CLI whose rules apply.
	tool tfcli.Tool
}

func trees(t *testing.T, dir string) []tree {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("testdata", dir, "*.txtar"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no archives in %s: %v", dir, err)
	}
	var out []tree
	for _, file := range files {
		archive, err := txtar.ParseFile(file)
		if err != nil {
			t.Fatal(err)
		}
		x := tree{strings.TrimSuffix(filepath.Base(file), ".txtar"), string(archive.Comment), map[string]string{}, tfcli.OpenTofu}
		for _, f := range archive.Files {
			x.files[f.Name] = string(f.Data)
		}
		out = append(out, x)
	}
	return out
}

// isFor reports whether the archive applies to a CLI.
func (x tree) isFor(tool string) bool {
	return !strings.Contains(x.comment, "only: ") || strings.Contains(x.comment, "only: "+tool)
}

// lines returns the lines of a file that is not configuration.
func (x tree) lines(name string) []string {
	text := strings.TrimSpace(x.files[name])
	if text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}

// write writes the files into dir. If from is set, it writes only that directory of the archive.
func (x tree) write(t *testing.T, dir, from string) string {
	t.Helper()
	for name, text := range x.files {
		name, ok := strings.CutPrefix(name, from)
		if !ok {
			continue
		}
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// options reads the values that the archive gives.
func (x tree) options(loaded *configuration.Tree, dir string) (configuration.Options, error) {
	var given []tfcli.Option
	for _, a := range x.lines("arguments") {
		name, text, _ := strings.Cut(strings.TrimPrefix(a, "-"), "=")
		if name == "var-file" {
			text = filepath.Join(dir, text)
		}
		given = append(given, tfcli.Option{Name: name, Value: text})
	}
	values, diags := configuration.ReadValues(loaded, x.lines("environment"), given)
	o := configuration.Options{Values: values}
	if diags.HasErrors() {
		return o, diags
	}
	return o, nil
}

// evaluated loads and evaluates the configuration in dir.
func (x tree) evaluated(t *testing.T, dir string) *configuration.Evaluation {
	t.Helper()
	loaded, diags := configuration.Load(dir, x.tool)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	o, err := x.options(loaded, dir)
	if err != nil {
		t.Fatal(err)
	}
	e := configuration.Evaluate(loaded, o)
	if listing := e.List(); len(listing.Unexpanded) > 0 || e.Diagnostics().HasErrors() {
		t.Fatal(listing.Unexpanded, e.Diagnostics())
	}
	return e
}

// eachTool runs each CLI on the archives that apply to it, in parallel and in separate directories.
func eachTool(t *testing.T, archives string, run func(t *testing.T, c cli, x tree, dir string)) {
	t.Helper()
	tier.Needs(t, tier.CI)
	if os.Getenv("ESTATE_ACCEPTANCE") == "" {
		t.Skip("needs the tools: run make test")
	}
	found, err := clis.Find(t.Context(), "../../..")
	if err != nil || len(found) == 0 {
		t.Fatalf("OpenTofu and Terraform: %v, %v", found, err)
	}
	for _, c := range found {
		for _, x := range trees(t, archives) {
			tooOld := strings.Contains(x.comment, "since 1.12") && !c.AtLeast("1.12")
			if x.isFor(c.Name) && c.IsModel() && !tooOld {
				t.Run(c.Name+"/"+x.name, func(t *testing.T) {
					t.Parallel()
					run(t, cli{c, x.lines("environment")}, x, t.TempDir())
				})
			}
		}
	}
}

// cli is a CLI with the environment variables of an archive.
type cli struct {
	clis.CLI
	env []string
}

func (c cli) run(t *testing.T, dir string, args ...string) (string, error) {
	t.Helper()
	command := exec.CommandContext(context.WithoutCancel(t.Context()), c.Path, args...) //nolint:gosec // G204: the tool under test.
	command.Dir = dir
	// The user's CLI settings must not affect the results.
	command.Env = slices.DeleteFunc(os.Environ(), func(e string) bool { return strings.HasPrefix(e, "TF_") })
	command.Env = append(command.Env, "TF_IN_AUTOMATION=1", "TF_CLI_CONFIG_FILE="+os.DevNull, "CHECKPOINT_DISABLE=1")
	command.Env = append(command.Env, c.env...)
	var out bytes.Buffer
	command.Stdout, command.Stderr = &out, &out
	err := command.Run()
	return out.String(), err
}

func (c cli) must(t *testing.T, dir string, args ...string) string {
	t.Helper()
	out, err := c.run(t, dir, args...)
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", c.Name, strings.Join(args, " "), err, out)
	}
	return out
}

// apply applies the configuration in dir.
func (c cli) apply(t *testing.T, x tree, dir string) {
	t.Helper()
	c.must(t, dir, "init", "-no-color")
	c.must(t, dir, append([]string{"apply", "-auto-approve", "-no-color"}, x.lines("arguments")...)...)
}

func inOrder(lines []string) []string { return slices.Sorted(slices.Values(lines)) }
