package tfcli

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestConfigurationErrorsAreToldFromThoseOfTheBackend(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"main.tf": "terraform {\n required_version = \"< 1\"\n backend \"s3\" {\n profile = \"x\"\n }\n encryption {\n }\n}\nimport {\n}\n",
		"cut.tf":  "terraform {\n backend \"s3\" {\n", "main.tf.json": "{}",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for stderr, want := range map[string]bool{
		"Error: Duplicate import configuration\n\n  on main.tf line 9, in import:":               true,
		"Error: Duplicate import configuration\n\n  on " + dir + "/main.tf line 9:":              true,
		"Error: Unsupported Terraform Core version\n\n  on main.tf line 2, in terraform:":        true,
		"Error: Unclosed configuration block\n\n  on cut.tf line 2, in terraform:":               true,
		"Error: Extraneous JSON object property\n\n  on main.tf.json line 1, in resource:":       true,
		"Error: Required plugins are not installed":                                              true,
		"Error: No valid credential sources found":                                               false,
		"Error: Backend initialization required":                                                 false,
		"Error: Failed to get shared config profile\n\n  on main.tf line 4, in terraform:":       false,
		"Error: Unable to fetch encryption key data\n\n  on main.tf line 6:":                     false,
		"Error: Unable to fetch encryption key data\n\n  on TF_ENCRYPTION line 1:":               false,
		"Error: Invalid role\n\n  on main.tf.json line 1, in terraform.backend.s3:":              false,
		"Error: AccessDenied\n\nWarning: Deprecated argument\n\n  on main.tf line 9, in import:": false,
	} {
		cli := CLI{Dir: dir, Variables: []Option{{Name: "var", Value: "key=prod"}}, Runner: failingWithVariables(stderr)}
		_, err := cli.PullExistingState(t.Context())
		if _, got := errors.AsType[*ConfigurationError](err); err == nil || got != want {
			t.Errorf("got %t for %v", got, err)
		}
	}
}
