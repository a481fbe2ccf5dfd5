package providerconfig

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const environments = `
variable "env" { default = "dev" }
variable "cidr" { default = "10.0.0.0/16" }
provider "aws" { estate = "shop-${var.env}" }
resource "aws_vpc" "main" {
  cidr_block = var.cidr
  tags       = { Name = "shop-${var.env}", Team = "new" }
}
resource "aws_sqs_queue" "jobs" {
  name              = "jobs-${var.env}"
  policy            = jsonencode({ Id = var.env })
  kms_master_key_id = "alias/${var.env}"
  lifecycle { ignore_changes = [kms_master_key_id] }
}`

const production = `{"version": 4, "resources": [
{"mode": "managed", "type": "aws_vpc", "name": "main", "instances": [{"attributes":
  {"id": "vpc-1", "cidr_block": "10.0.0.0/16", "tags_all": {"Name": "shop-prod", "Team": "old"}}}]},
{"mode": "managed", "type": "aws_sqs_queue", "name": "jobs", "instances": [{"attributes":
  {"id": "q", "name": "jobs-prod", "policy": "{ }", "kms_master_key_id": "alias/other"}}]}]}`

func TestVariablesAreComparedWithTheState(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(environments), 0o600); err != nil {
		t.Fatal(err)
	}
	state, err := tfstate.Parse([]byte(production))
	if err != nil {
		t.Fatal(err)
	}
	ofEnv := []string{"aws_sqs_queue.jobs: name", "aws_vpc.main: tags.Name"}
	for variables, want := range map[string]struct {
		misfits []string
		stops   bool
	}{
		"":                          {ofEnv, true},
		"env=test":                  {ofEnv, true},
		"env=prod":                  {},
		"env=prod cidr=10.1.0.0/16": {[]string{"aws_vpc.main: cidr_block"}, false},
	} {
		var options configuration.LoadOptions
		for _, v := range strings.Fields(variables) {
			options.Variables = append(options.Variables, tfcli.Option{Name: "var", Value: v})
		}
		settings, _, err := Load(dir, options, func(*configuration.Tree) map[string]function.Function { return nil })
		if err != nil {
			t.Fatal(err)
		}
		resources := inventory.FromState(state)
		if got := slices.Sorted(slices.Values(settings.Misfits(resources))); !slices.Equal(got, want.misfits) {
			t.Errorf("%q: got %q, want %q", variables, got, want.misfits)
		}
		if err := settings.CheckEstateVariables(resources, "shop", "confirm"); (err != nil) != want.stops {
			t.Errorf("%q: got %v", variables, err)
		}
	}
}
