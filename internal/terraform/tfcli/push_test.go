package tfcli

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestPushIsRepeatedOnlyForItsVariables(t *testing.T) {
	for _, c := range []struct {
		tool   Tool
		stderr string
		// want has, for each push, whether it was given the variables.
		want []bool
	}{
		{OpenTofu, "flag provided but not defined: -var", []bool{true, false}},
		{OpenTofu, "Error: Invalid value for variable", []bool{true}},
		{Terraform, "Error: No value for required variable", []bool{false, true}},
		{Terraform, "Failed to persist state", []bool{false}},
	} {
		var got []bool
		err := CLI{Tool: c.tool, Variables: []Option{{"var", "a=1"}}, Runner: respond(func(command Command) (string, error) {
			got = append(got, slices.Contains(command.Args, "-var=a=1"))
			return "", &RunError{Err: errors.New("exit status 1"), Stderr: c.stderr}
		})}.PushState(t.Context(), []byte("{}"))
		if err == nil || !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v and %v", c.stderr, got, err)
		}
	}
}

func TestEncryptionNeverPushesToTheRealState(t *testing.T) {
	_, err := CLI{Dir: t.TempDir(), Runner: respond(func(c Command) (string, error) {
		t.Errorf("ran %q without a backend to redirect", c.Args)
		return "", nil
	})}.EncryptState(t.Context(), []byte("{}"))
	if err == nil {
		t.Error("got no error")
	}
}

func TestScratchDirectoryHasTheProvidersOfARelativeDirectory(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("TF_DATA_DIR", "")
	if err := errors.Join(
		os.MkdirAll("shop/.terraform/providers/aws", 0o700), os.Mkdir("scratch", 0o700),
		os.WriteFile("shop/.terraform/terraform.tfstate", []byte(`{"backend": {"type": "http"}}`), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	cli := CLI{Dir: "shop", Runner: respond(func(c Command) (string, error) {
		var data string
		for _, entry := range c.Env {
			if value, ok := strings.CutPrefix(entry, "TF_DATA_DIR="); ok {
				data = Resolve(c.Dir, value)
			}
		}
		if _, err := os.Stat(filepath.Join(data, "providers", "aws")); err != nil {
			return "", err
		}
		return "", os.WriteFile(filepath.Join(data, "..", "state"), []byte("encrypted"), 0o600)
	})}
	if got, err := cli.EncryptState(t.Context(), []byte("{}")); string(got) != "encrypted" {
		t.Errorf("the encryption: %q, %v", got, err)
	}
	scratch, err := NewScratch(cli, "scratch", "")
	if err == nil {
		_, _, err = scratch.Plan(t.Context(), []byte("{}"))
	}
	if err != nil {
		t.Errorf("a plan: %v", err)
	}
}
