package configuration_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

func (x tree) addresses(t *testing.T, dir string) []string {
	t.Helper()
	var out []string
	for _, r := range x.evaluated(t, dir).List().Instances {
		if r.Mode != addrs.Ephemeral {
			out = append(out, r.String())
		}
	}
	return out
}

// TestAddresses expands each tree: its "list" is what the state lists after an apply.
func TestAddresses(t *testing.T) {
	for _, x := range trees(t, "trees") {
		t.Run(x.name, func(t *testing.T) {
			if got := x.addresses(t, x.write(t, t.TempDir(), "")); !slices.Equal(got, x.lines("list")) {
				t.Errorf("addresses\n  %s", strings.Join(got, "\n  "))
			}
		})
	}
}

// TestStateLists applies each tree with the real CLIs, and compares `state list` with the archive.
func TestStateLists(t *testing.T) {
	eachTool(t, "trees", func(t *testing.T, c cli, x tree, dir string) {
		c.apply(t, x, x.write(t, dir, ""))
		if got := strings.TrimSpace(c.must(t, dir, "state", "list", "-no-color")); got != strings.Join(x.lines("list"), "\n") {
			t.Errorf("the state lists\n%s", got)
		}
	})
}

// TestLinks checks that symbolic links are resolved before a relative module source is.
func TestLinks(t *testing.T) {
	const block = `resource "terraform_data" "a" { for_each = toset([path.module]) }`
	x := tree{files: map[string]string{
		"root/main.tf":           "module \"link\" {\n  source = \"./link\"\n}\nmodule \"beside\" {\n  source = \"../beside\"\n}\n",
		"root/real/deep/main.tf": "module \"near\" {\n  source = \"../near\"\n}\n" + block, "root/real/near/main.tf": block, "beside/main.tf": block,
	}}
	dir := x.write(t, t.TempDir(), "")
	root, also := filepath.Join(dir, "root"), filepath.Join(t.TempDir(), "also")
	for name, target := range map[string]string{filepath.Join(root, "link"): filepath.Join("real", "deep"), also: root} {
		if err := os.Symlink(target, name); err != nil {
			t.Fatal(err)
		}
	}
	want := []string{`module.beside.terraform_data.a["../beside"]`, `module.link.terraform_data.a["real/deep"]`, `module.link.module.near.terraform_data.a["real/near"]`}
	for _, dir := range []string{root, also} {
		if got := x.addresses(t, dir); !slices.Equal(got, want) {
			t.Errorf("addresses of %s: %q", dir, got)
		}
	}
}

// firstError validates a configuration, and returns the position of its first error as FILE:LINE, or a dash if it has
// none.
func firstError(t *testing.T, x tree, dir string) (string, hcl.Diagnostics) {
	t.Helper()
	loaded, diags := configuration.Load(dir, x.tool)
	if !diags.HasErrors() {
		o, err := x.options(loaded, dir)
		if err != nil {
			return "values", hcl.Diagnostics{{Detail: err.Error()}}
		}
		e := configuration.Evaluate(loaded, o)
		e.Validate()
		diags = slices.Concat(diags, e.List().Diagnostics(), e.Diagnostics(), e.CheckMoves())
	}
	for _, d := range diags {
		switch {
		case d.Severity != hcl.DiagError:
		case d.Subject == nil:
			return "-", diags
		default:
			name, err := filepath.Rel(dir, d.Subject.Filename)
			if err != nil { // a value on the command line
				name = d.Subject.Filename
			}
			return fmt.Sprintf("%s:%d", name, d.Subject.Start.Line), diags
		}
	}
	return "", diags
}

// TestWrong checks the position of the first error in each invalid configuration.
func TestWrong(t *testing.T) {
	for _, x := range trees(t, "wrong") {
		t.Run(x.name, func(t *testing.T) {
			if got, diags := firstError(t, x, x.write(t, t.TempDir(), "")); !slices.Contains(x.lines("list"), got) {
				t.Errorf("the first error is at %q, want %q:\n%v", got, x.lines("list"), diags)
			}
		})
	}
}

// TestToolsRefuseWrong checks that the real CLIs reject each invalid configuration.
func TestToolsRefuseWrong(t *testing.T) {
	eachTool(t, "wrong", func(t *testing.T, c cli, x tree, dir string) {
		x.write(t, dir, "")
		var out string
		var err error
		if strings.Contains(x.files["main.tf"], `module "`) {
			out, err = c.run(t, dir, "get", "-no-color")
		}
		if err == nil {
			out, err = c.run(t, dir, append([]string{"plan", "-no-color", "-input=false"}, x.lines("arguments")...)...)
		}
		if err == nil || strings.Contains(out, "flag provided but not defined") {
			t.Errorf("%s does not reject the configuration:\n%s", c.Name, out)
		}
	})
}

// TestLocalState checks that the state of a local backend is found, and that any other backend is named in the error.
func TestLocalState(t *testing.T) {
	for backend, want := range map[string]string{
		"": "t.terr", `backend "local" { path = "kept/s.json" }`: "t.kept", `backend "s3" {}`: `"s3"`, `cloud {}`: `"cloud"`,
	} {
		x := tree{files: map[string]string{"main.tf": "terraform {\n  " + backend + "\n}\n"}}
		for _, name := range []string{"terraform.tfstate", "kept/s.json"} {
			x.files[name] = fmt.Sprintf(`{"version": 4, "resources": [{"mode": "managed", "type": "t", "name": %q, "instances": [{}]}]}`, name[:4])
		}
		loaded, diags := configuration.Load(x.write(t, t.TempDir(), ""), x.tool)
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		s, err := loaded.LocalState()
		if err != nil && !strings.Contains(err.Error(), want) || err == nil && s.Objects[0].String() != want {
			t.Errorf("%s: %v %v; want %s", backend, s, err, want)
		}
	}
}
