package configuration_test

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestEveryInputHasANestingLimit(t *testing.T) {
	deep := strings.Repeat("[", 3_000_000)
	template, variable := "${"+deep+"}", block(`variable "v"`, "type = any")
	local := func(expr string) string { return block("locals", "a = "+expr) }
	for name, files := range map[string]map[string]string{
		"native":         {"main.tf": local(deep)},
		"JSON":           {"main.tf.json": `{"locals": {"a": ` + deep},
		"JSON template":  {"main.tf.json": `{"locals": {"a": "` + template + `"}}`},
		"JSON type":      {"main.tf.json": `{"variable": {"v": {"type": "` + deep + `"}}}`},
		"tfvars":         {"main.tf": variable, "terraform.tfvars": "v = " + deep},
		"JSON tfvars":    {"main.tf": variable, "a.auto.tfvars.json": `{"v": ` + deep},
		"option":         {"main.tf": variable, "arguments": "-var=v=" + deep},
		"environment":    {"main.tf": variable, "environment": "TF_VAR_v=" + deep},
		"templatefile":   {"main.tf": local(`templatefile("f", {})`), "f": template},
		"templatestring": {"main.tf": local(`templatestring(file("f"), {})`), "f": template},
		"jsondecode":     {"main.tf": local(`jsondecode(file("f"))`), "f": deep},
		"yamldecode":     {"main.tf": local(`yamldecode(file("f"))`), "f": deep},
	} {
		t.Run(name, func(t *testing.T) {
			x := tree{files: files}
			if _, diags := firstError(t, x, x.write(t, t.TempDir(), "")); !strings.Contains(diags.Error(), "1000 levels deep") {
				t.Errorf("got %.300s", diags.Error())
			}
		})
	}
	if _, err := tfstate.Parse([]byte(deep)); !errors.Is(err, input.ErrLimit) {
		t.Errorf("state: %v", err)
	}
}

func TestEveryFileHasASizeLimit(t *testing.T) {
	for _, name := range []string{"b.tf", "b.tf.json", "terraform.tfvars", "f", "t"} {
		x := tree{files: map[string]string{
			"main.tf": block("locals", `a = [file("f"), templatefile("t", {})]`), "f": "", "t": "", name: "",
		}}
		dir := x.write(t, t.TempDir(), "")
		if err := os.Truncate(filepath.Join(dir, name), input.MaxState+1); err != nil {
			t.Fatal(err)
		}
		if _, diags := firstError(t, x, dir); !strings.Contains(diags.Error(), "larger than 64 MiB") {
			t.Errorf("%s: %v", name, diags)
		}
		if _, err := tfstate.ReadFile(filepath.Join(dir, name)); !errors.Is(err, input.ErrLimit) {
			t.Errorf("%s as a state: %v", name, err)
		}
	}
}

func TestLongChainOfReferences(t *testing.T) {
	lines := []string{"a = local.n" + strconv.Itoa(input.MaxChain), "n0 = 1"}
	for n := range input.MaxChain {
		lines = append(lines, "n"+strconv.Itoa(n+1)+" = local.n"+strconv.Itoa(n))
	}
	x := tree{files: map[string]string{"main.tf": block("locals", lines...)}}
	if _, diags := firstError(t, x, x.write(t, t.TempDir(), "")); !strings.Contains(diags.Error(), "each refer to the next") {
		t.Error(diags)
	}
}

// The CLIs decode such a document, so the fallback of try would be a wrong value.
func TestTryDoesNotHideALimit(t *testing.T) {
	loaded := loadFiles(t, map[string]string{
		"main.tf": block("locals", `v = try(jsondecode(file("f")), "fallback")`),
		"f":       strings.Repeat("[", input.MaxDepth+1) + strings.Repeat("]", input.MaxDepth+1),
	})
	root := configuration.Evaluate(loaded, configuration.Options{}).Root()
	if got, _ := root.Value(loaded.Root.Locals["v"], configuration.Repetition{}); got.IsKnown() {
		t.Errorf("got a known %s", got.Type().FriendlyName())
	}
}
