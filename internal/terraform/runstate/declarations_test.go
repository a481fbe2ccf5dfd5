package runstate

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// A copied block's address is found even under another provider alias, using the variables from the command line.
func TestDeclared(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(`
variable "copies" {}

variable "size" {}

resource "estate_vpc" "a" {
  tofu_address = "estate_vpc.a"
  cidr_block   = var.size
}

resource "estate_vpc" "b" {
  provider     = estate.other
  count        = var.copies
  tofu_address = "estate_vpc.a"
}

resource "aws_vpc" "a" {}

resource "aws_vpc" "b" {
  provider     = aws.other
  tofu_address = "aws_vpc.a"
}
`), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		address string
		here    location.Location
		want    int
	}{
		{"estate_vpc.a", location.Location{Variables: []tfcli.Option{{Name: "var", Value: "copies=1"}}}, 2},
		{"estate_vpc.a", location.Location{Variables: []tfcli.Option{{Name: "var", Value: "copies=0"}}}, 1},
		{"estate_vpc.a", location.Location{Saved: true}, 1},
		{"aws_vpc.a", location.Location{}, 2}, // a block without tofu_address declares its actual address
	} {
		a, err := markers.Parse(c.address)
		if err != nil {
			t.Fatal(err)
		}
		if got := Declarations(Open(dir, c.here))(a).Count; got != c.want {
			t.Errorf("%s, with %+v: %d instances, want %d", c.address, c.here, got, c.want)
		}
	}
}
