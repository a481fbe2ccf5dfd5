package command

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakehcp"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

// enterWorkspace enters a root module with a cloud block, whose topic has the value of a variable as its key.
func enterWorkspace(t *testing.T, server *fakehcp.Server) *faketopics.AWS {
	t.Helper()
	host, settings := server.Start(t)
	fake := enterInitialized(t, map[string]string{
		"main.tf": fmt.Sprintf(`
terraform {
  cloud { hostname = %q }
}
variable "env" { default = "dev" }
resource "aws_sns_topic" "a" { for_each = toset([var.env]) }`, host),
		".terraform/terraform.tfstate": fmt.Sprintf(
			`{"backend": {"type": "cloud", "config": {"hostname": %q, "organization": %q, "workspaces": {"name": %q}}}}`,
			host, fakehcp.Organization, fakehcp.Workspace),
		"cli.tfrc": settings,
	})
	t.Setenv("TF_CLI_CONFIG_FILE", "cli.tfrc")
	t.Setenv("AWS_DEFAULT_REGION", "")
	t.Setenv("TMPDIR", t.TempDir())
	for _, env := range []string{"dev", "prod"} {
		tags := topicTags("shop", "a", "u@s3/default/1")
		tags["tofu-address"] = "aws_sns_topic.a:" + env
		fake.Tags[topic(env)] = tags
	}
	return fake
}

func TestRecoverUsesTheVariablesOfTheWorkspace(t *testing.T) {
	enterWorkspace(t, &fakehcp.Server{Variables: []fakehcp.Variable{
		{Key: "env", Value: "prod"}, {Key: "AWS_DEFAULT_REGION", Value: "eu-west-1", IsEnv: true},
	}})
	t.Setenv("AWS_REGION", "us-east-1")
	out, errs := must(t, Fine, "recover", "-estate=shop", "-anywhere")
	if !strings.Contains(out, topic("prod")) || strings.Contains(out, topic("dev")) || strings.Contains(errs, "-var-file") {
		t.Errorf("printed %s%s", out, errs)
	}
	if left, _ := os.ReadDir(os.TempDir()); len(left) > 0 || os.Getenv("AWS_REGION") != "eu-west-1" {
		t.Errorf("left %v, and searched %s", left, os.Getenv("AWS_REGION"))
	}
}

func TestNothingIsSearchedWithoutAValueOfTheWorkspace(t *testing.T) {
	for name, server := range map[string]*fakehcp.Server{
		"sensitive": {Variables: []fakehcp.Variable{{Key: "env", IsSensitive: true}}},
		"denied":    {Failures: map[string]int{"vars": 404}},
	} {
		t.Run(name, func(t *testing.T) {
			enterWorkspace(t, server)
			for _, line := range []string{"import", "import -write -auto-approve", "recover -estate=shop", "recover -estate=shop -state-out=new", "drill"} {
				if _, errs := must(t, Failed, strings.Fields(line)...); !strings.Contains(errs, "-var env=VALUE") {
					t.Errorf("%s: %s", line, errs)
				}
			}
			if out, _ := must(t, Fine, "recover", "-estate=shop", "-anywhere", "-var", "env=prod"); !strings.Contains(out, topic("prod")) {
				t.Errorf("with the value: %s", out)
			}
		})
	}
}

func TestRecoverTakesNoDefaultBeforeInit(t *testing.T) {
	enterWorkspace(t, &fakehcp.Server{})
	noErrors(t, os.RemoveAll(".terraform"))
	if _, errs := must(t, Failed, "recover", "-estate=shop", "-anywhere"); !strings.Contains(errs, "-var env=VALUE") {
		t.Error(errs)
	}
}

func TestAnswersLastAsLongAsTheValuesOfTheWorkspace(t *testing.T) {
	enter(t, nil)
	deploymentWith := func(text string) string {
		option, remove, err := tfcli.WriteWorkspaceValues([]byte(text))
		noErrors(t, err)
		kept, err := loadAnswers(recovery.Options{CLI: tfcli.CLI{Variables: []tfcli.Option{option}}}, "state")
		noErrors(t, err, remove())
		return kept.deployment
	}
	if first := deploymentWith("a = 1"); first != deploymentWith("a = 1") || first == deploymentWith("a = 2") {
		t.Error("the answers do not depend on the values, or on more than those")
	}
}
