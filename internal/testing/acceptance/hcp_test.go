package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakehcp"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// The default of the variable leads to the topic of another deployment.
func TestImportWriteWithRemoteExecution(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, bare, AWSBlock(), `resource "aws_sns_topic" "all" {
  for_each = toset(["orders-dev", "orders-prod"])
  name     = each.key
}`)
		w.Apply(t.Context()).Must(t)
		must(t, w.ForgetState())
		var sent map[string]string
		server := &fakehcp.Server{
			Variables: []fakehcp.Variable{{Key: "envs", Value: `["prod"]`, IsHCL: true}, {Key: "name", IsSensitive: true}},
			Plan: func(_ []byte, variables map[string]string) []byte {
				sent = variables
				return []byte(`{"format_version": "1.2"}`)
			},
		}
		host, settings := server.Start(t)
		usual, err := os.ReadFile(w.cliConfig())
		must(t, err)
		must(t, w.Write("cli.tfrc", string(usual)+settings))
		w.Env = append(w.Env, "TF_CLI_CONFIG_FILE="+filepath.Join(w.Dir, "cli.tfrc"))
		const line = "terraform-provider-estate import -write -auto-approve -var name=orders -var note=typed"

		for _, c := range []struct {
			block, want string
			exit        int
		}{{"cloud", "No changes.", 0}, {`backend "remote"`, "The final plan cannot be checked here", 1}} {
			must(t, w.Write("main.tf", fmt.Sprintf(`
terraform {
  %s {
    hostname     = %q
    organization = %q
    workspaces { name = %q }
  }
}
variable "envs" { default = ["dev"] }
variable "name" {}
variable "note" { default = "" }
resource "aws_sns_topic" "orders" { name = "${var.name}-${var.envs[0]}" }`, c.block, host, fakehcp.Organization, fakehcp.Workspace)))
			server.State = nil
			must(t, os.RemoveAll(filepath.Join(w.Dir, ".terraform", "terraform.tfstate")))
			must(t, os.RemoveAll(filepath.Join(w.Dir, ".terraform", "environment")))
			w.Init(t.Context()).Must(t)
			r := runInShell(t, w, line)
			text := strings.Join(strings.Fields(r.Stderr), " ")
			if stored := string(server.State); r.Exit != c.exit || !strings.Contains(text, c.want) || !strings.Contains(stored, ":orders-prod") {
				t.Fatalf("%s: status %d, and the state %s\n%s", c.block, r.Exit, stored, r.Stderr)
			}
			if strings.Contains(text, "-var") {
				t.Errorf("%s: a step has variables that the backend rejects, or a temporary file: %s", c.block, text)
			}
		}
		if fmt.Sprint(sent) != `map[note:"typed"]` {
			t.Errorf("the run got %v", sent)
		}

		before := len(server.Writes())
		runInShell(t, w, "terraform-provider-estate drill -var name=orders").Must(t)
		if writes := server.Writes()[before:]; len(writes) > 0 {
			t.Errorf("the drill sent %q", writes)
		}
	})
}
