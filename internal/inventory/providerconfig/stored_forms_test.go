package providerconfig

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// storedAs returns a configuration whose estate and arguments use one variable, and a state with some values for them.
func storedAs(t *testing.T, configured string, stored map[string]string) (Settings, []inventory.StateResource) {
	t.Helper()
	source := fmt.Sprintf("variable \"v\" { default = %q }\nprovider \"aws\" { estate = \"e${length(var.v)}\" }\n", configured)
	source += "resource \"aws_ecs_service\" \"web\" {\nname = var.v\ntask_definition = var.v\ncluster = var.v\n}\n"
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	settings, _, err := Load(dir, configuration.LoadOptions{}, func(*configuration.Tree) map[string]function.Function { return nil })
	if err != nil {
		t.Fatal(err)
	}
	attributes, _ := json.Marshal(stored)
	state, err := tfstate.Parse(fmt.Appendf(nil, `{"version": 4, "resources": [
		{"mode": "managed", "type": "aws_ecs_service", "name": "web", "instances": [{"attributes": %s}]}]}`, attributes))
	if err != nil {
		t.Fatal(err)
	}
	return settings, inventory.FromState(state)
}

func TestOtherFormsAreNoMisfits(t *testing.T) {
	const ecs = "arn:aws:ecs:us-east-1:111111111111:"
	for pair, isMisfit := range map[[2]string]bool{
		{"web", "web:12"}:                                         false,
		{"web", ecs + "task-definition/web:12"}:                   false,
		{ecs + "cluster/web", "web"}:                              false,
		{"example.com.", "example.com"}:                           false,
		{"8.0", "8.0.35"}:                                         false,
		{"alias/web", "arn:aws:kms:us-east-1:111111111111:key/1"}: false,
		{"2001:DB8:0::/56", "2001:db8::/56"}:                      false,
		{"2030-01-01T01:00:00+01:00", "2030-01-01T00:00:00Z"}:     false,
		{"abc", "a9993e364706816aba3e25717850c26c9cd0d89d"}:       false,

		{"web", "web-prod"}:                       true,
		{"web", "web-prod:12"}:                    true,
		{"web:11", "web:12"}:                      true,
		{"web", ecs + "cluster/prod-web"}:         true,
		{"8.0", "8.04"}:                           true,
		{"alias/dev", "alias/prod"}:               true,
		{"example.com", "example.com.staging.io"}: true,
	} {
		settings, resources := storedAs(t, pair[0], map[string]string{"task_definition": pair[1]})
		if got := settings.Misfits(resources); len(got) > 0 != isMisfit {
			t.Errorf("%q stored as %q: got the misfits %q", pair[0], pair[1], got)
		}
	}
}

func TestOtherFormsDoNotOutvoteAMisfit(t *testing.T) {
	settings, resources := storedAs(t, "web", map[string]string{"name": "prod", "task_definition": "web:1", "cluster": "web."})
	if settings.CheckEstateVariables(resources, "shop", "confirm") == nil {
		t.Error("another deployment's variables may write a first tag")
	}
}
