package advice

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestCommandsSelectTheSameState(t *testing.T) {
	t.Setenv("TF_DATA_DIR", ".green one")
	t.Setenv("TF_WORKSPACE", "prod")
	const same = "TF_DATA_DIR='.green one' TF_WORKSPACE=prod "
	c := NewCommands(tfcli.CLI{Dir: "site", Tool: tfcli.Terraform}, "", []tfcli.Option{{Name: "var-file", Value: "/a.tfvars"}})
	full, _ := c.InFull()
	for _, line := range []struct{ got, want string }{
		{c.Setup("-write"), Program + " setup -write -var-file=/a.tfvars site"},
		{c.Release("-write", "aws_vpc.a[0]"), Program + " release -write -var-file=/a.tfvars 'aws_vpc.a[0]' site"},
		{c.State("rm"), "terraform -chdir=site state rm"},
		{full.State("push"), "terraform -chdir=site state push"},
	} {
		if line.got != same+line.want {
			t.Errorf("the command is\n%s\nwant\n%s", line.got, same+line.want)
		}
	}
}
