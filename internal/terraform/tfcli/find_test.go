package tfcli

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestFind(t *testing.T) {
	t.Chdir(t.TempDir())
	for path, text := range map[string]string{
		"both/tofu": "", "both/terraform": "", "one/terraform": "",
		"by-terraform/.terraform.lock.hcl": `# Written by "terraform init".`,
		"by-tofu/.terraform.lock.hcl":      `# Written by "tofu init".`,
	} {
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o700)); err != nil {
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
		got, err := Find(c.dir, c.flag)
		if (err != nil) != (c.want == "") || err == nil && (got.Name() != c.want || !filepath.IsAbs(got.Path)) {
			t.Errorf("%+v: got %+v, %v", c, got, err)
		}
	}
}
