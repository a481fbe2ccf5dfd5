package acceptance

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// One directory serves two deployments. Only the command that the user types selects one, so the advice has to repeat that.
func TestSetupWithTwoBackends(t *testing.T) {
	tier.Needs(t, tier.CI)
	const resources = `
terraform {
  backend "local" {}
}

variable "extra" { default = 0 }

resource "aws_eip" "extra" { count = var.extra }
` + setupVPC
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		must(t, w.Write("main.tf", AWSBlock()+resources))
		deployment := func(name string) *Workspace {
			in := *w
			in.Env = append(slices.Clone(w.Env), "TF_DATA_DIR=."+name)
			in.Run(ctx, "init", "-backend-config=path="+name+".tfstate").Must(t)
			in.Apply(ctx).Must(t)
			return &in
		}
		blue, green := deployment("blue"), deployment("green")
		runSetup(t, blue, "-estate=site", "-write").Must(t)

		mark := w.Proxy.Mark()
		advice := runSetup(t, green, "-write").MustFail(t, "Estate used by another state")
		w.MustNotWrite(t, mark)
		must(t, w.Write("main.tf", AWSBlock(printedLine(t, advice, `estate = .*`))+resources+printedLine(t, advice, `variable .*`)+"\n"))
		runInShell(t, w, printedLine(t, advice, `.* -var estate=site-2 .*`)).Must(t).MustSay(t, "Drill passed")

		blue.Apply(ctx, "-var=extra=1").Must(t)
		green.Apply(ctx, "-var=extra=1", "-var=estate=site-2").Must(t)
		for _, estate := range []string{"site", "site-2"} {
			w.AWS.MustHold(t, estate, "estate_vpc", 1)
			w.AWS.MustHold(t, estate, "estate_eip", 1)
		}
	})
}

// The unit has its own resources, and Terragrunt generates its provider block.
func TestSetupInAUnitWithFiles(t *testing.T) {
	tier.Needs(t, tier.CI)
	if _, err := exec.LookPath("terragrunt"); err != nil {
		t.Skip("needs terragrunt on the PATH")
	}
	const unit = `
generate "provider" {
  path      = "provider.tf"
  if_exists = "overwrite_terragrunt"
  contents  = <<EOT
%sEOT
}
`
	withCLI(t, func(t *testing.T, w *Workspace) {
		w = newMachine(t, w)
		w.Env = append(w.Env, "TG_TF_PATH="+w.CLI.Path, "TG_NON_INTERACTIVE=true")
		must(t, w.Write("main.tf", setupVPC))
		must(t, w.Write("terragrunt.hcl", fmt.Sprintf(unit, AWSBlock())))
		runInShell(t, w, "terragrunt apply -auto-approve").Must(t)

		advice := runSetup(t, w, "-estate=unit", "-write").MustFail(t, "Directory is a Terragrunt unit")
		if files, _ := filepath.Glob(filepath.Join(w.Dir, "*.tf")); len(files) != 1 {
			t.Fatalf("setup has added a file: %s", strings.Join(files, " "))
		}
		must(t, w.Write("terragrunt.hcl", fmt.Sprintf(unit, AWSBlock(`estate = "unit"`))))
		runInShell(t, w, printedLine(t, advice, `terragrunt exec .*`)).Must(t)
		runInShell(t, w, "terragrunt plan -detailed-exitcode").Must(t)
		w.AWS.MustHold(t, "unit", "estate_vpc", 1)
	})
}

// Setup tags what a module with its own provider block has now. Its one piece of advice covers what the module adds later.
func TestSetupWithAProviderInAChildModule(t *testing.T) {
	tier.Needs(t, tier.CI)
	const resources = `
resource "aws_vpc" "this" {
  count      = %d
  provider   = aws.own
  cidr_block = "10.1.0.0/16"
}
`
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		must(t, w.Write("main.tf", AWSBlock()+setupVPC+`module "child" { source = "./child" }`))
		must(t, w.Write("child/main.tf", AWSBlock(`alias = "own"`)+fmt.Sprintf(resources, 1)))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)

		advice := runSetup(t, w, "-estate=shop", "-write").Must(t).MustSay(t, "Provider block in a child module", "Drill passed: 2 of 2")
		if text := advice.Text(); strings.Count(text, "Warning:") != 1 || strings.Contains(text, " mark ") {
			t.Errorf("there is more than one piece of advice\n%s", advice.explain())
		}
		w.AWS.MustHold(t, "shop", "estate_vpc", 2)

		must(t, w.Write("child/main.tf", AWSBlock(`alias = "own"`, printedLine(t, advice, `estate = .*`))+fmt.Sprintf(resources, 2)))
		w.Apply(ctx).Must(t)
		w.AWS.MustHold(t, "shop", "estate_vpc", 3)
	})
}
