package command

import (
	"os"
	"path/filepath"
	"testing"
)

func TestDetectCLI(t *testing.T) {
	enter(t, map[string]string{
		"both/tofu": "", "both/terraform": "", "one/terraform": "",
		"by-terraform/.terraform.lock.hcl": `# Written by "terraform init".`,
		"by-tofu/.terraform.lock.hcl":      `# Written by "tofu init".`,
	})
	for _, path := range []string{"both/tofu", "both/terraform", "one/terraform"} {
		if err := os.Chmod(path, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ path, dir, flag, want string }{
		{"both", "by-terraform", "", "terraform"},
		{"both", "by-tofu", "", "tofu"},
		{"both", ".", "", "tofu"},
		{"one", ".", "", "terraform"},
		{"one", "by-tofu", "", ""},
		{"one", "by-terraform", "both/tofu", "tofu"},
	} {
		path, _ := filepath.Abs(c.path)
		t.Setenv("PATH", path)
		got, err := (&cliOptions{cli: c.flag}).detectCLI(c.dir)
		if (err != nil) != (c.want == "") || err == nil && (got.name() != c.want || !filepath.IsAbs(got.path)) {
			t.Errorf("%+v: got %+v, %v", c, got, err)
		}
	}
}
