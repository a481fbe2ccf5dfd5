package acceptance

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
)

// TestMovedFromAWS hands the states that hashicorp/aws 5 and 6 write of each type to the type here, as a moved block does: the object
// stays the same, and so do the arguments that say what it is.
func TestMovedFromAWS(t *testing.T) {
	server := provider.Server("test")()
	said, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	must(t, err)
	for name, schema := range said.ResourceSchemas {
		source := "aws_" + strings.TrimPrefix(name, "estate_")
		for version, provider := range map[string]string{"v5": "aws", "v6": "registry.terraform.io/hashicorp/aws"} { // as OpenTofu before 1.12 names it, and as others do
			was := recorded(t, filepath.Join("testdata", "moved", version, source+".json"))
			state, err := json.Marshal(was.Attributes)
			must(t, err)
			answer, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
				SourceProviderAddress: provider, SourceTypeName: source, SourceSchemaVersion: was.Version,
				SourceState: &tfprotov6.RawState{JSON: state}, SourcePrivate: was.Private, TargetTypeName: name,
			})
			must(t, err)
			for _, d := range answer.Diagnostics {
				if source != "aws_security_group" || d.Summary != "Inline rules are no longer managed" {
					t.Errorf("%s %s: %s: %s", version, source, d.Summary, d.Detail)
				}
			}
			value, err := answer.TargetState.Unmarshal(schema.ValueType())
			must(t, err)
			var now map[string]tftypes.Value
			must(t, value.As(&now))
			same := 0
			for attribute, before := range was.Attributes {
				text, _ := before.(string)
				after, also := now[attribute]
				if attribute == "id" || text == "" || !also || after.IsNull() {
					continue
				}
				if !after.Equal(tftypes.NewValue(tftypes.String, text)) {
					t.Errorf("%s %s: %s was %q and is %s", version, source, attribute, text, after)
				}
				same++
			}
			if same == 0 || now["id"].IsNull() {
				t.Errorf("%s %s: nothing was moved: %s", version, source, value)
			}
		}
	}
}

// recordedState is an instance of a state file.
type recordedState struct {
	Version    int64          `json:"schema_version"`
	Attributes map[string]any `json:"attributes"`
	Private    []byte         `json:"private"`
}

// placeholder stands for an id of the account in which a state was recorded.
var placeholder = regexp.MustCompile(`{{\.(\w+)}}`)

func recorded(t *testing.T, file string) recordedState {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	plain := placeholder.ReplaceAllString(strings.ReplaceAll(string(text), "{{.tags}}", "{}"), "$1")
	var state struct {
		Resources []struct {
			Instances []recordedState `json:"instances"`
		} `json:"resources"`
	}
	must(t, json.Unmarshal([]byte(plain), &state))
	return state.Resources[0].Instances[0]
}
