package faketopics

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// ARN returns the ARN of a topic.
func ARN(name string) string { return canned.ARN("sns", name) }

// Tags returns the ownership tags of aws_sns_topic.NAME.
func Tags(estate, name, binding string) map[string]string {
	return canned.OwnershipTags(estate + " " + binding + " aws_sns_topic." + name)
}

// State returns a state of topics that have no binding. Each has the name of its block.
func State(names ...string) string {
	var resources []string
	for _, name := range names {
		resources = append(resources, fmt.Sprintf(
			`{"mode":"managed","type":"aws_sns_topic","name":%q,"instances":[{"attributes":{"arn":%q,"tags":null}}]}`, name, ARN(name)))
	}
	return `{"version":4,"resources":[` + strings.Join(resources, ",") + `]}`
}

// Instance is a topic in a state.
type Instance struct {
	Block, Topic string
	// If Binding is set, the state has recorded that it wrote the address of the block Tagged, in the estate "shop".
	Tagged, Binding string
}

// Bound returns an instance whose block, topic and recorded address have one name.
func Bound(name, binding string) Instance { return Instance{name, name, name, binding} }

// VersionedState returns a state with a lineage and a serial.
func VersionedState(t *testing.T, lineage string, serial int, instances ...Instance) string {
	t.Helper()
	var resources []any
	for _, i := range instances {
		var private ownership.WrappedState
		if i.Binding != "" {
			private = ownership.WrappedState{Estate: "shop", Address: "aws_sns_topic." + i.Tagged, Binding: i.Binding}
		}
		resources = append(resources, map[string]any{"mode": "managed", "type": "aws_sns_topic", "name": i.Block, "instances": []any{
			map[string]any{"attributes": map[string]any{"arn": ARN(i.Topic), "tags": nil}, "private": private.Join(nil)},
		}})
	}
	text, err := json.Marshal(map[string]any{"version": 4, "lineage": lineage, "serial": serial, "resources": resources})
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
