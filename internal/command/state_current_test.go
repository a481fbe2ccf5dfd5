package command

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// instance is the topic id in a state, in the block name. If it has a binding, it has recorded the tag of the block tagged.
type instance struct{ name, id, tagged, binding string }

func versionedState(t *testing.T, lineage string, serial int, instances ...instance) string {
	t.Helper()
	var resources []any
	for _, i := range instances {
		var private ownership.WrappedState
		if i.binding != "" {
			private = ownership.WrappedState{Estate: "shop", Address: "aws_sns_topic." + i.tagged, Binding: i.binding}
		}
		resources = append(resources, map[string]any{"mode": "managed", "type": "aws_sns_topic", "name": i.name, "instances": []any{
			map[string]any{"attributes": map[string]any{"arn": topic(i.id), "tags": nil}, "private": private.Join(nil)},
		}})
	}
	text, err := json.Marshal(map[string]any{"version": 4, "lineage": lineage, "serial": serial, "resources": resources})
	noErrors(t, err)
	return string(text)
}

func topicTags(estate, name, binding string) map[string]string {
	return map[string]string{markers.EstateKey: estate, markers.AddressKeys[0]: "aws_sns_topic." + name, markers.BindingKey: binding}
}

func currentLocation(t *testing.T) string {
	t.Helper()
	here, err := location.In(".")
	noErrors(t, err)
	return here.ID
}

func write(t *testing.T, name, text string) {
	t.Helper()
	noErrors(t, os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o600))
}

func TestOldCopyOfTheStateWritesNothing(t *testing.T) {
	old := instance{name: "old", id: "1"}
	for backend, main := range map[string]string{"local": "", "pulled": "terraform {\n  backend \"inmem\" {}\n}"} {
		t.Run(backend, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{
				"main.tf": main, "terraform.tfstate": versionedState(t, "x", 2, instance{name: "new", id: "1"}),
				"backup": versionedState(t, "x", 1, old), "other": versionedState(t, "y", 9, old),
				"unpushed": versionedState(t, "x", 3, instance{name: "newer", id: "1"}),
			})
			if main != "" {
				write(t, ".terraform/terraform.tfstate", `{"backend":{"type":"inmem","config":{}}}`)
			}
			must(t, Fine, "mark", "-estate=shop", "-write")
			fake.done = 0
			for _, args := range []string{
				"mark", "mark -anywhere -readdress", "mark -remove", "release aws_sns_topic.old",
				"mv aws_sns_topic.new aws_sns_topic.old", "adopt aws_sns_topic.old " + topic("1"),
			} {
				for _, state := range []string{"backup", "other"} {
					line := strings.Fields(strings.Replace(args+" ", " ", " -estate=shop -write -state="+state+" ", 1))
					if _, errs := must(t, Failed, line...); fake.done > 0 || !strings.Contains(errs, notCurrentSummary) {
						t.Fatalf("%s wrote %d times: %s", line, fake.done, errs)
					}
				}
			}
			must(t, Fine, "mark", "-estate=shop", "-write", "-state=unpushed")
			if got := fake.tags[topic("1")][markers.AddressKeys[0]]; got != "aws_sns_topic.newer" {
				t.Errorf("a newer state left the address %s", got)
			}
		})
	}
}

// The old state is in the backend, so only the tags and the configuration show its age. HERE stands for its location.
func TestRestoredStateWritesNothing(t *testing.T) {
	const takeover = "01j00000000000000000next00@HERE"
	for name, c := range map[string]struct {
		state           []instance
		tagged, binding string
	}{
		"renamed":                   {[]instance{{"old", "1", "old", "u@HERE"}}, "gone", "u@HERE"},
		"renamed before an apply":   {[]instance{{"old", "1", "", ""}}, "new", "u@HERE"},
		"swapped":                   {[]instance{{"old", "1", "old", "u@HERE"}, {"new", "2", "new", "w@HERE"}}, "new", "u@HERE"},
		"adopted":                   {[]instance{{"old", "1", "old", "u@HERE"}}, "new", "v@HERE"},
		"adopted before an apply":   {[]instance{{"old", "1", "", ""}}, "old", takeover},
		"refreshed after adoption":  {[]instance{{"old", "1", "old", ownership.LostBinding}}, "old", takeover},
		"left in the first backend": {[]instance{{"old", "1", "old", "u@HERE"}}, "old", "u@s3/default/1"},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{"main.tf": "provider \"aws\" { estate = \"shop\" }\n" +
				`resource "aws_sns_topic" "new" {}`})
			here := strings.NewReplacer("HERE", currentLocation(t))
			for i := range c.state {
				c.state[i].binding = here.Replace(c.state[i].binding)
			}
			write(t, "terraform.tfstate", versionedState(t, "x", 1, c.state...))
			fake.tags[topic("1")] = topicTags("shop", c.tagged, here.Replace(c.binding))
			if len(c.state) > 1 {
				fake.tags[topic("2")] = topicTags("shop", "old", c.state[1].binding)
			}
			for args, status := range map[string]int{
				"mark -estate=shop -write": Findings, "mark -estate=shop -write -anywhere": Findings,
				"mark -estate=shop -write -remove": Findings, "release -estate=shop -write -anywhere aws_sns_topic.old": Findings,
				"setup -write -anywhere": Failed, // because the stand-in CLI cannot drill
			} {
				if out, _ := must(t, status, strings.Fields(args)...); fake.done > 0 || !strings.Contains(out, "left") {
					t.Fatalf("%s wrote %d times:\n%s", args, fake.done, out)
				}
			}
			before := setupFiles()
			mustSetup(t, Failed, "-undo -write", notCurrentSummary)
			if mustHaveSetupFiles(t, before); fake.done > 0 {
				t.Errorf("-undo wrote %d times", fake.done)
			}
		})
	}
}

func TestStateThatIsNewerThanItsTagsWritesThem(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": ""})
	u, w := "u@"+currentLocation(t), "w@"+currentLocation(t)
	write(t, "terraform.tfstate", versionedState(t, "x", 1, instance{"b", "1", "a", u}, instance{"a", "2", "b", w}))
	fake.tags = map[string]map[string]string{topic("1"): topicTags("shop", "a", u), topic("2"): topicTags("shop", "b", w)}
	must(t, Fine, "mark", "-estate=shop", "-write")
	want := map[string]map[string]string{topic("1"): topicTags("shop", "b", u), topic("2"): topicTags("shop", "a", w)}
	if !reflect.DeepEqual(fake.tags, want) {
		t.Errorf("after a swap in the state: %v", fake.tags)
	}
}

func TestAdoptKeepsTheBindingOfTheState(t *testing.T) {
	const binding = "u@s3/default/1"
	fake := enterInitialized(t, map[string]string{
		"main.tf": "", "terraform.tfstate": versionedState(t, "x", 1, instance{"a", "1", "a", binding}),
	})
	for want, before := range map[string]map[string]string{
		"u@" + currentLocation(t) + " -from=whole": topicTags("whole", "a", binding), binding: {"Team": "web"},
	} {
		want, from, _ := strings.Cut(want, " ")
		fake.tags[topic("1")] = maps.Clone(before)
		adopt := "adopt -estate=part -write " + from + " aws_sns_topic.%s " + topic("1")
		must(t, Failed, strings.Fields(fmt.Sprintf(adopt, "elsewhere"))...)
		out, _ := must(t, Fine, strings.Fields(fmt.Sprintf(adopt, "a"))...)
		if got := fake.tags[topic("1")]; got[markers.BindingKey] != want || got[markers.EstateKey] != "part" || strings.Contains(out, "import") {
			t.Errorf("tags %v, want the binding %s, after:\n%s", got, want, out)
		}
	}
}
