package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestInstallExplainsTheCLIConfiguration(t *testing.T) {
	home := t.TempDir()
	for _, name := range []string{"TF_CLI_CONFIG_FILE", "TERRAFORM_CONFIG", "XDG_DATA_HOME", "APPDATA"} {
		t.Setenv(name, "")
	}
	t.Setenv("HOME", home)
	t.Setenv("XDG_CONFIG_HOME", home)
	config := filepath.Join(home, "opentofu", "tofurc")
	write(t, config, "provider_installation {\n}\n")
	_, errs := must(t, Findings, "install")
	_, advice, _ := strings.Cut(errs, "Add this inside it:")
	advice, _, _ = strings.Cut(advice, "If it has")
	write(t, config, "provider_installation {\n"+advice+"\n}\n")
	must(t, Fine, "install")
	for block, want := range map[string]int{
		`direct {}`: Findings, `direct { exclude = ["example.com/*/*x", "other/*"] }`: Findings, `direct { include = ["*/*"] }`: Findings,
		`network_mirror { url = "https://mirror.example/" }`: Findings, `direct { include = ["hashicorp/*"] }`: Fine,
		`direct { exclude = ["tofu-estate/estate"] }`: Fine, `direct { exclude = ["registry.opentofu.org/tofu-estate/*"] }`: Fine,
		`direct { exclude = ["registry.terraform.io/tofu-estate/*"] }`: Findings, `direct { include = ["example.com/*/*"] }`: Fine,
		`direct { exclude = ["*/*/*"] }`: Fine,
	} {
		write(t, config, "provider_installation {\n"+advice+"\n"+block+"\n}\n")
		if _, errs := must(t, want, "install"); strings.Contains(errs, `exclude = ["tofu-estate/estate"]`) != (want == Findings) {
			t.Errorf("with %s, install prints %s", block, errs)
		}
	}
	if _, err := os.Stat(filepath.Join(home, ".terraform.d")); err == nil {
		t.Error("~/.terraform.d now hides OpenTofu's directory in XDG_CONFIG_HOME")
	}
	must(t, Fine, "install", "-undo")
	if out, _ := must(t, Fine, "install", "-undo"); !strings.Contains(out, "not installed") {
		t.Errorf("a second undo prints %s", out)
	}
}

func TestInstallElsewhereNamesTheDirectoryForInit(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "my plugins")
	t.Setenv("TF_CLI_CONFIG_FILE", os.DevNull)
	if out, _ := must(t, Fine, "install", "-dir", dir); !strings.Contains(out, "tofu init -plugin-dir='"+dir+"'") {
		t.Errorf("it prints %s", out)
	}
}
