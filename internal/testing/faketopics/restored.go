package faketopics

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Restored is an old state that was put back into its backend, with the newer tags of the topic "1". HERE in a binding
// stands for the location of the state.
type Restored struct {
	state           []Instance
	tagged, binding string
}

// RestoredConfiguration is the current configuration of each Restored.
const RestoredConfiguration = "provider \"aws\" { estate = \"shop\" }\n" + `resource "aws_sns_topic" "new" {}`

const adopted = "01j00000000000000000next00@HERE"

// RestoredStates are named after what has happened since the state was saved.
var RestoredStates = map[string]Restored{
	"renamed":                   {[]Instance{{"old", "1", "old", "u@HERE"}}, "gone", "u@HERE"},
	"renamed before an apply":   {[]Instance{{"old", "1", "", ""}}, "new", "u@HERE"},
	"swapped":                   {[]Instance{{"old", "1", "old", "u@HERE"}, {"new", "2", "new", "w@HERE"}}, "new", "u@HERE"},
	"adopted":                   {[]Instance{{"old", "1", "old", "u@HERE"}}, "new", "v@HERE"},
	"adopted before an apply":   {[]Instance{{"old", "1", "", ""}}, "old", adopted},
	"refreshed after adoption":  {[]Instance{{"old", "1", "old", ownership.LostBinding}}, "old", adopted},
	"left in the first backend": {[]Instance{{"old", "1", "old", "u@HERE"}}, "old", "u@s3/default/1"},
}

// Build sets the tags in an account, and returns the state for a location.
func (r Restored) Build(t *testing.T, account *AWS, location string) string {
	t.Helper()
	here, state := strings.NewReplacer("HERE", location), slices.Clone(r.state)
	for i := range state {
		state[i].Binding = here.Replace(state[i].Binding)
	}
	account.Tags[ARN("1")] = Tags("shop", r.tagged, here.Replace(r.binding))
	if len(state) > 1 {
		account.Tags[ARN("2")] = Tags("shop", "old", state[1].Binding)
	}
	return VersionedState(t, "x", 1, state...)
}
