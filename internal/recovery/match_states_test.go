package recovery

import (
	"fmt"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// stateOf returns a state with one instance, which has the given fields.
func stateOf(t *testing.T, typeName, fields string) *tfstate.State {
	t.Helper()
	state, err := tfstate.Parse(fmt.Appendf(nil,
		`{"version": 4, "resources": [{"mode": "managed", "type": %q, "name": "x", "instances": [{%s}]}]}`, typeName, fields))
	if err != nil {
		t.Fatal(err)
	}
	return state
}

func TestStateWithFlatAttributesExcludesItsResources(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "app"`)
	p.add("aws_iam_role", nil, "name=app")
	p.Matching.OtherStates = []source.OtherState{{Name: "old.json", State: stateOf(t, "aws_iam_role", `"attributes_flat": {"id": "app", "tags.%": "0"}`)}}
	p.rebuildState().has().explains("aws_iam_role.r", "The state old.json has it as aws_iam_role.x.")
}
