package command

import (
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

func TestRecoverTellsADamagedStateFromALostOne(t *testing.T) {
	const config, remote = `resource "aws_sns_topic" "a" {}`, "\nterraform {\n backend \"s3\" {}\n}"
	fake := enterInitialized(t, map[string]string{
		"damaged/main.tf": config, "damaged/terraform.tfstate": topicState("a")[:40],
		"empty/main.tf": config, "empty/terraform.tfstate": "",
		"encrypted/main.tf": config, "encrypted/terraform.tfstate": `{"encrypted_data":"x"}`,
		"remote/main.tf": config + remote, "remote/terraform.tfstate": "{",
	})
	fake.Tags[topic("a")] = topicTags("shop", "a", "u@s3/default/1")
	for _, dir := range []string{"empty", "encrypted", "remote"} {
		if out, _ := must(t, Fine, "recover", "-estate=shop", "-anywhere", dir); !strings.Contains(out, topic("a")) {
			t.Errorf("%s: %s", dir, out)
		}
	}
	if out, errs := must(t, Failed, "recover", "-estate=shop", "-anywhere", "damaged"); out != "" || !strings.Contains(errs, "move the file away") {
		t.Errorf("printed %q and %s", out, errs)
	}
	noErrors(t, os.Rename("damaged/terraform.tfstate", "damaged.tfstate"))
	must(t, Fine, "recover", "-estate=shop", "-anywhere", "damaged")
}

func TestRecoverUsesThePreviousEstatesOfItsOwnEstate(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": `
provider "aws" {
  estate           = "store"
  previous_estates = ["shop"]
}
resource "aws_sns_topic" "a" {}`})
	fake.Tags[topic("a")] = topicTags("shop", "a", "u@s3/default/1")
	for estate, status := range map[string]int{"store": Fine, "shop": Fine, "bank": Findings} {
		if out, _ := must(t, status, "recover", "-anywhere", "-estate", estate); strings.Contains(out, topic("a")) != (status == Fine) {
			t.Errorf("-estate %s: %s", estate, out)
		}
	}
}

func TestRecoverNamesTheResourcesOfOtherProviders(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": `
resource "aws_sns_topic" "a" {}
resource "random_pet" "name" {}
data "local_file" "notes" { filename = "notes" }`})
	fake.Tags[topic("a")] = topicTags("shop", "a", "u@"+currentLocation(t))
	_, errs := must(t, Fine, "recover", "-estate=shop")
	if !strings.Contains(errs, "random_pet.name") || strings.Contains(errs, "local_file") || strings.Contains(errs, "aws_sns_topic.a") {
		t.Errorf("it prints %s", errs)
	}
}

func TestDerivedIDsNeedATaggedResourceOrANamedEstate(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": `
variable "env" { default = "staging" }
provider "aws" { estate = var.env }
resource "aws_sns_topic" "a" { name = "a" }
resource "aws_sns_topic" "b" { name = "b" }
resource "aws_iam_role_policy" "a" {
  role = var.env
  name = "a"
}`})
	const derived = `"staging:a"`
	if out, errs := must(t, Findings, "recover"); strings.Contains(out, derived) || !strings.Contains(errs, "add -estate staging") {
		t.Errorf("without tags:\n%s%s", out, errs)
	}
	fake.Tags[topic("b")] = topicTags("prod", "b", "u@"+currentLocation(t))
	if out, errs := must(t, Findings, "recover", "-estate=prod"); strings.Contains(out, derived) || !strings.Contains(out, topic("b")) ||
		!strings.Contains(errs, "set env") {
		t.Errorf("with the estate of other variables:\n%s%s", out, errs)
	}
	if out, _ := must(t, Findings, "recover", "-estate=prod", "-var=env=prod"); !strings.Contains(out, `"prod:a"`) {
		t.Errorf("with its own variables:\n%s", out)
	}
	delete(fake.Tags, topic("b"))
	named, _ := must(t, Findings, "recover", "-estate=staging")
	fake.Tags[topic("a")] = topicTags("staging", "a", "u@"+currentLocation(t))
	if tagged, _ := must(t, Findings, "recover"); !strings.Contains(named, derived) || !strings.Contains(tagged, derived) {
		t.Errorf("with -estate:\n%swith a tag:\n%s", named, tagged)
	}
}

func TestPipedVariablesStopCommandsThatPlan(t *testing.T) {
	enterInitialized(t, map[string]string{"main.tf": `provider "aws" { estate = "shop" }`})
	for _, args := range [][]string{{"setup"}, {"drill"}, {"recover", "-state-out=new"}} {
		if _, errs := must(t, Failed, append(args, "-var-file="+os.DevNull)...); !strings.Contains(errs, "regular file") {
			t.Errorf("%s: %s", args, errs)
		}
	}
}

func TestRecoverAppendsNoBlockTwice(t *testing.T) {
	fake := enterInitialized(t, map[string]string{
		"main.tf": `resource "aws_sns_topic" "a" {}`, "imports.tf": "/*\n" + importreport.Block("aws_sns_topic.a", source.Target{ImportID: topic("a")}) + "*/\n",
	})
	fake.Tags[topic("a")] = topicTags("shop", "a", "u@"+currentLocation(t))
	for range 2 {
		file, err := os.OpenFile("imports.tf", os.O_APPEND|os.O_WRONLY, 0o600)
		noErrors(t, err)
		var errs strings.Builder
		status := Run([]string{"recover", "-estate=shop"}, file, &errs)
		noErrors(t, file.Close())
		if text := rootFiles(".")["imports.tf"]; status != Fine || strings.Count(text, "import {") != 2 ||
			!strings.HasPrefix(errs.String(), "Instances: 1 found,") || !strings.HasSuffix(errs.String(), "\n  tofu plan\n") {
			t.Fatalf("status %d:\n%s\n%s", status, &errs, text)
		}
	}
}

func TestRecoverEndsWithImportWrite(t *testing.T) {
	enterInitialized(t, map[string]string{"main.tf": `resource "aws_sns_topic" "a" {}` + "\n" + `resource "random_pet" "name" {}`})
	_, errs := must(t, Findings, "recover", "-write", "-estate=shop")
	if !strings.Contains(errs, "0 found, 0 need a decision, 0 absent, 1 not checked") || !strings.Contains(errs, "Do not apply yet") ||
		!strings.HasSuffix(errs, program+" import -write -estate=shop") {
		t.Error(errs)
	}
}
