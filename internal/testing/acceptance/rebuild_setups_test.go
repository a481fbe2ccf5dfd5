package acceptance

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// The state has three regions, a workspace, variables from the environment and a moved data directory. It is managed by
// hashicorp/aws alone, with tags from mark.
func TestRebuildS3BackendInThreeRegions(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx, s := t.Context(), &scenario{Workspace: w, t: t}
		s.createBucket("state")
		const ignore = `ignore_tags { key_prefixes = ["tofu-"] }`
		w.Env = append(w.Env, "TF_DATA_DIR=data", "TF_CLI_ARGS_plan=-var name=shop", "TF_CLI_ARGS_apply=-var name=shop")
		providers := AWSBlock(ignore) + AWSBlock(ignore, `alias = "us"`, `region = "us-west-2"`) +
			AWSBlock(ignore, `alias = "de"`, `region = "eu-central-1"`)
		startAWS(t, w, bare, providers, fmt.Sprintf(`
terraform {
  backend "s3" {
    bucket         = %q
    key            = "shop"
    use_path_style = true
    use_lockfile   = true
  }
}

variable "name" {}

resource "aws_eip" "identical" {
  count = 2
}

resource "aws_sns_topic" "us" {
  provider = aws.us
  name     = "${var.name}-${terraform.workspace}"
}

resource "aws_sns_topic" "de" {
  provider = aws.de
  name     = aws_sns_topic.us.name
}`, s.bucket("state")))
		w.Run(ctx, "workspace", "new", "prod").Must(t)
		w.Apply(ctx).Must(t)
		must(t, w.Write("pulled", w.Run(ctx, "state", "pull").Must(t).Stdout))
		withProgram(w, w.program(own)).Run(ctx, "mark", "-estate", "shop", "-state", "pulled", "-write").Must(t)
		lost := pullOutline(t, w)
		_, err := w.AWS.S3.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: aws.String(s.bucket("state")), Key: aws.String("env:/prod/shop")})
		must(t, err)
		w.Run(ctx, "workspace", "new", "prod").Must(t) // it was lost with its state
		rebuildAndPush(t, w, 0)
		if state := w.Run(ctx, "state", "pull").Stdout; strings.Contains(state, "tofu_") || strings.Contains(state, "tofu-") {
			t.Errorf("the state has the wrapper's attributes, or ignored tags:\n%s", state)
		}
		mustBeRestored(t, w, lost)
	})
}

func TestRebuildTerragrunt(t *testing.T) {
	tier.Needs(t, tier.CI)
	path, err := exec.LookPath("terragrunt")
	if err != nil {
		t.Skip("needs terragrunt on the PATH")
	}
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.TakeAWS(wrapped)
		w.Env = append(w.Env, "TG_TF_PATH="+w.CLI.Path, "TG_TF_FORWARD_STDOUT=true", "TG_NON_INTERACTIVE=true", "TOFU_ESTATE=shop")
		must(t, w.Write("module/main.tf", AWSBlock()+`variable "cidr" {}`+strings.Replace(rebuiltNetwork, `"10.0.0.0/16"`, "var.cidr", 1)))
		must(t, w.Write("terragrunt.hcl", `
terraform {
  source = "./module"
}

remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "${get_terragrunt_dir()}/terraform.tfstate" }
}

inputs = { cidr = "10.0.0.0/16" }
`))
		terragrunt, file := withProgram(w, path), filepath.Join(w.Dir, rebuiltFile)
		terragrunt.Apply(ctx).Must(t)
		lost := pullOutline(t, terragrunt)
		must(t, w.ForgetState())
		must(t, w.SetStateText(unrelatedState))
		followSteps(t, w, terragrunt.Run(ctx, "exec", "--in-download-dir", "--",
			w.program(own), "recover", "-estate", "shop", "-cli", w.CLI.Path, "-state-out", file).Must(t)).Must(t)
		if takeCopy(t, w) != unrelatedState {
			t.Error("the copy is not what was stored")
		}
		mustBeRestored(t, terragrunt, lost)
	})
}

func TestRebuildEncryptedStateWithProviderInstances(t *testing.T) {
	tier.Needs(t, tier.CI)
	withAbleCLI(t, func(cli CLI) bool { return cli.Command() == "tofu" }, func(t *testing.T, w *Workspace) {
		provider := AWSBlock(`estate = "shop"`, `alias = "in"`, `for_each = toset(["eu-west-1", "us-west-2"])`, `region = each.key`,
			`default_tags { tags = { Build = random_id.build.hex } }`)
		startAWS(t, w, wrapped, provider, `
terraform {
  encryption {
    key_provider "pbkdf2" "main" {
      passphrase = "correct horse battery staple"
      iterations = 200000
    }
    method "aes_gcm" "main" {
      keys = key_provider.pbkdf2.main
    }
    state {
      method = method.aes_gcm.main
    }
    plan {
      method = method.aes_gcm.main
    }
  }
}

resource "random_id" "build" {
  byte_length = 4
}

resource "aws_sns_topic" "main" {
  for_each = { eu = "eu-west-1", us = "us-west-2" }
  provider = aws.in[each.value]
  name     = each.key
}`)
		w.Apply(t.Context(), "-target=random_id.build").Must(t)
		w.Apply(t.Context()).Must(t)
		lost := pullOutline(t, w)
		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		mustBeRestored(t, w, lost)
	})
}
