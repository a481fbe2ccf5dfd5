package command

import (
	"bytes"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

// mustSetup runs setup, and checks its status and a phrase of its output.
func mustSetup(t *testing.T, status int, args string, phrases ...string) {
	t.Helper()
	out, errs := must(t, status, strings.Fields("setup "+args)...)
	for _, phrase := range phrases {
		if !strings.Contains(out+errs, phrase) {
			t.Fatalf("setup %s does not print %q:\n%s%s", args, phrase, out, errs)
		}
	}
}

func TestSetupPreviewsAndRejectsFlags(t *testing.T) {
	enterInitialized(t, map[string]string{"main.tf": `variable "size" {}`, "terraform.tfstate": topicState("a"), "p.tfvars": "size = 1"})
	mustSetup(t, Failed, "-undo -install-only -json", "cannot be combined")
	mustSetup(t, Failed, "-estate=shop", "No value for required variable")
	t.Setenv("TF_CLI_ARGS_plan", "-var-file=p.tfvars")
	mustSetup(t, Findings, "-estate=shop -json", `"written": false`, `"Write ownership tags on 1 resource"`, `"result": "changed"`)
}

func TestSetupWritesAndUndoes(t *testing.T) {
	const old = "u@s3/default/1"
	fake := enterInitialized(t, map[string]string{
		"main.tf": `provider "aws" { estate = "shop" }`, "terraform.tfstate": versionedState(t, "x", 1, faketopics.Bound("a", old)),
	})
	fake.Tags[topic("a")] = topicTags("shop", "a", old)
	var out bytes.Buffer
	status := Run([]string{"setup", "-write"}, &out, &out)
	before, after, _ := strings.Cut(out.String(), "- Install the wrapper")
	if status != Failed || !strings.Contains(before, "Warning: "+mark.EstateInUseSummary) || !strings.Contains(after, "drill could not run") {
		t.Errorf("want a warning, the changes and then the drill; got the status %d and:\n%s", status, &out)
	}
	mustSetup(t, Fine, "-undo -anywhere -write", "Remove the ownership tags from 1 resource", "The wrapper is removed")
}
