package tfcli

import (
	"strings"
	"testing"
)

func TestPlanFile(t *testing.T) {
	for _, c := range []struct{ line, env, want string }{
		{"tofu -chdir=x apply p", "", "p"},
		{"tofu apply p -no-color", "", "p"},
		{"tofu apply apply", "", "apply"},
		{"tofu apply -- -p", "", "-p"},
		{"tofu apply", "-lock-timeout 1m 'my plan'", "my plan"},
		{"tofu apply -target a.b", "-var a=b", ""},
		{"tofu import a.b id", "", ""},
	} {
		t.Setenv("TF_CLI_ARGS_apply", c.env)
		if got := (Caller{Args: strings.Fields(c.line)}).PlanFile(); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestTool(t *testing.T) {
	for _, c := range []struct {
		executable, name string
		want             Tool
	}{
		{"/missing/tofu", "terraform", OpenTofu},
		{"/missing/tofu/terraform_1.15", "tf", Terraform},
		{"", "Terraform.exe", Terraform},
	} {
		if got := (Caller{Executable: c.executable, Args: []string{c.name}}).Tool(); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
