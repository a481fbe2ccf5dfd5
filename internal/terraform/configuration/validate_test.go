package configuration_test

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// TestValidateAcceptsWhatTheCLIsApply uses the configurations that TestStateLists applies.
func TestValidateAcceptsWhatTheCLIsApply(t *testing.T) {
	for _, x := range trees(t, "trees") {
		if at, diags := firstError(t, x, x.write(t, t.TempDir(), "")); at != "" {
			t.Errorf("%s: %v", x.name, diags.Errs())
		}
	}
}

const syntaxWithProviders = `
terraform {
  state_store "x_store" {
    provider "x" {}
  }
  encryption {
    key_provider "pbkdf2" "k" { passphrase = var.password }
  }
  provider_meta "aws" { user_agent = ["x"] }
}
language {
  compatible_with { opentofu = ">= 1.12" }
}
variable "password" {
  default   = "secret"
  ephemeral = true
}
locals { regions = toset(["eu-west-1"]) }
provider "aws" {
  alias    = "regional"
  for_each = local.regions
  region   = each.key
}
ephemeral "aws_secret" "s" { name = var.password }
action "aws_lambda_invoke" "notify" {
  config { payload = aws_db.main["eu-west-1"].id }
}
import {
  for_each = local.regions
  to       = aws_db.main[each.key]
  identity = { name = each.key }
  provider = aws.regional[each.key]
}
resource "aws_db" "main" {
  for_each    = local.regions
  provider    = aws.regional[each.key]
  password_wo = var.password
  token_wo    = ephemeral.aws_secret.s.value
  dynamic "rule" {
    for_each = [[1]]
    iterator = outer
    content {
      dynamic "port" {
        for_each = outer.value
        content { number = port.value + outer.key }
      }
    }
  }
  provisioner "local-exec" {
    when       = destroy
    on_failure = continue
    command    = self.id
  }
  lifecycle {
    ignore_changes  = [tags.Name, rule[0]]
    prevent_destroy = length(local.regions) > 1
    destroy         = false
    action_trigger {
      events  = [after_create]
      actions = [action.aws_lambda_invoke.notify]
    }
    postcondition {
      condition     = self.password_wo == null
      error_message = "The password is stored."
    }
  }
}
output "databases" { value = aws_db.main }
`

func TestSyntaxThatNeedsProviders(t *testing.T) {
	e := configuration.Evaluate(loadFiles(t, map[string]string{"main.tf": syntaxWithProviders}), configuration.Options{})
	e.Validate()
	if instances := e.List().Instances; len(instances) != 2 || len(e.Diagnostics()) > 0 {
		t.Errorf("instances %v, diagnostics %v", instances, e.Diagnostics().Errs())
	}
}

func TestUnknownSyntaxLoadsButDoesNotValidate(t *testing.T) {
	files := map[string]string{"main.tf": block("future") + block(`resource "a" "b"`, block("lifecycle", "future = 1"))}
	e := configuration.Evaluate(loadFiles(t, files), configuration.Options{})
	if len(e.List().Instances) != 1 || len(e.Diagnostics()) > 0 {
		t.Fatal(e.Diagnostics())
	}
	if e.Validate(); len(e.Diagnostics().Errs()) != 2 {
		t.Errorf("want two errors, got %v", e.Diagnostics().Errs())
	}
}

func TestVariableInModuleSource(t *testing.T) {
	const installed = `{"Modules": [{"Key": "m", "Source": "./a", "Dir": "a"}]}`
	option := []tfcli.Option{{Name: "var", Value: "name=b"}}
	for _, c := range []struct {
		manifest  string
		variables []tfcli.Option
		want      string
	}{{"{}", nil, "Unknown module source"}, {"{}", option, "./b"}, {installed, nil, "./a"}, {installed, option, "./b"}} {
		dir := tree{files: map[string]string{
			"main.tf":   block(`variable "name"`) + block(`module "m"`, `source = "./${var.name}"`),
			"a/main.tf": "", "b/main.tf": "", ".terraform/modules/modules.json": c.manifest,
		}}.write(t, t.TempDir(), "")
		loaded, diags := configuration.LoadWith(dir, configuration.LoadOptions{Variables: c.variables})
		got := loaded.Root.Calls["m"].Source
		if diags.HasErrors() {
			got = diags[0].Summary
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
