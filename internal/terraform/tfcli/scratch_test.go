package tfcli

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestWithoutEncryptionKeepsKeysAndEnforcement(t *testing.T) {
	for _, current := range []string{
		"key_provider \"pbkdf2\" \"k\" {}\nstate {\n method = method.aes_gcm.m\n enforced = true\n}",
		`{"key_provider": {"pbkdf2": {"k": {}}}, "state": {"method": "method.aes_gcm.m", "enforced": true}}`,
	} {
		got := withoutEncryption(current)
		for part, want := range map[string]int{"pbkdf2": 1, "enforced": 1, "aes_gcm": 0, plainMethod: 3} {
			if strings.Count(got, part) != want {
				t.Errorf("want %s %d times in:\n%s", part, want, got)
			}
		}
	}
}

func TestPlanVariables(t *testing.T) {
	t.Setenv("TF_CLI_ARGS_plan", `-target=a.b -var 'x=a b' -destroy`)
	t.Setenv("TF_CLI_ARGS", "--var-file=f -lock=true")
	dir := t.TempDir()
	got, err := WithPlanVariables(dir, []Option{{"var", "y=1"}})
	if want := []Option{{"var", "x=a b"}, {"var-file", filepath.Join(dir, "f")}, {"var", "y=1"}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

func TestResolveKeepsAParentDirectoryForTheSystem(t *testing.T) {
	dir := t.TempDir()
	for name, want := range map[string]string{"./a": dir + "/a", "../a": dir + "/../a", dir: dir} {
		if got := Resolve(dir, name); filepath.ToSlash(got) != filepath.ToSlash(want) {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}
