package awsclient

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestDefaultRegions(t *testing.T) {
	file := filepath.Join(t.TempDir(), "config")
	if err := os.WriteFile(file, []byte("[profile a]\nregion = eu-west-2\n[profile b]\nregion = eu-west-3\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("AWS_CONFIG_FILE", file)
	t.Setenv("AWS_PROFILE", "a")
	t.Setenv("AWS_REGION", "eu-west-1")
	for profile, want := range map[string][]string{"": {"eu-west-1", "eu-west-2"}, "b": {"eu-west-1", "eu-west-3"}, "missing": {"eu-west-1"}} {
		if got := DefaultRegions(t.Context(), profile); !slices.Equal(got, want) {
			t.Errorf("the profile %q gives %q, want %q", profile, got, want)
		}
	}
}
