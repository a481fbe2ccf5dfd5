package provider

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
)

func TestIgnoringFindsTheBlock(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(`
variable "prompted" {}

resource "estate_iam_role_policy" "counted" {
  count = 2
  role  = var.prompted
  name  = "p${count.index}"
  lifecycle { ignore_changes = [policy] }
}

resource "estate_iam_role_policy" "plain" {
  role = "fixed"
  name = "p1"
}
`), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	g := newIgnoring(runstate.Open(dir, location.Location{}))
	for key, want := range map[string]int{"any:p1": 1, "any:p2": 0, "fixed:p1": 0, "fixed:p0": 1} {
		role, name, _ := strings.Cut(key, ":")
		if got := g.blocks("estate_iam_role_policy", map[string]string{"role": role, "name": name}); len(got) != want {
			t.Errorf("%s: %d blocks, want %d", key, len(got), want)
		}
	}
}
