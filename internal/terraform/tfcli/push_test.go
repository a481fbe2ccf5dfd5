package tfcli

import (
	"errors"
	"slices"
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
