package command

import (
	"fmt"
	"maps"
	"reflect"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

func TestOldCopyOfTheStateWritesNothing(t *testing.T) {
	old := instance{Block: "old", Topic: "1"}
	for backend, main := range map[string]string{"local": "", "pulled": "terraform {\n  backend \"inmem\" {}\n}"} {
		t.Run(backend, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{
				"main.tf": main, "terraform.tfstate": versionedState(t, "x", 2, instance{Block: "new", Topic: "1"}),
				"backup": versionedState(t, "x", 1, old), "other": versionedState(t, "y", 9, old),
				"unpushed": versionedState(t, "x", 3, instance{Block: "newer", Topic: "1"}),
			})
			if main != "" {
				write(t, ".terraform/terraform.tfstate", `{"backend":{"type":"inmem","config":{}}}`)
			}
			must(t, Fine, "mark", "-estate=shop", "-write")
			fake.Writes = 0
			for _, args := range []string{
				"mark", "mark -anywhere -readdress", "mark -remove", "release aws_sns_topic.old",
				"mv aws_sns_topic.new aws_sns_topic.old", "adopt aws_sns_topic.old " + topic("1"),
			} {
				for _, state := range []string{"backup", "other"} {
					line := strings.Fields(strings.Replace(args+" ", " ", " -estate=shop -write -state="+state+" ", 1))
					if _, errs := must(t, Failed, line...); fake.Writes > 0 || !strings.Contains(errs, "State is not the current one") {
						t.Fatalf("%s wrote %d times: %s", line, fake.Writes, errs)
					}
				}
			}
			must(t, Fine, "mark", "-estate=shop", "-write", "-state=unpushed")
			if got := fake.Tags[topic("1")][markers.AddressKeys[0]]; got != "aws_sns_topic.newer" {
				t.Errorf("a newer state left the address %s", got)
			}
		})
	}
}

// The old state is in the backend, so only the tags and the configuration show its age.
func TestRestoredStateWritesNothing(t *testing.T) {
	for name, c := range faketopics.RestoredStates {
		t.Run(name, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{"main.tf": faketopics.RestoredConfiguration})
			write(t, "terraform.tfstate", c.Build(t, fake, currentLocation(t)))
			for args, status := range map[string]int{
				"mark -estate=shop -write": Findings, "mark -estate=shop -write -anywhere": Findings,
				"mark -estate=shop -write -remove": Findings, "release -estate=shop -write -anywhere aws_sns_topic.old": Findings,
			} {
				if out, _ := must(t, status, strings.Fields(args)...); fake.Writes > 0 || !strings.Contains(out, "left") {
					t.Fatalf("%s wrote %d times:\n%s", args, fake.Writes, out)
				}
			}
		})
	}
}

func TestStateThatIsNewerThanItsTagsWritesThem(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": ""})
	u, w := "u@"+currentLocation(t), "w@"+currentLocation(t)
	write(t, "terraform.tfstate", versionedState(t, "x", 1, instance{Block: "b", Topic: "1", Tagged: "a", Binding: u}, instance{Block: "a", Topic: "2", Tagged: "b", Binding: w}))
	fake.Tags = map[string]map[string]string{topic("1"): topicTags("shop", "a", u), topic("2"): topicTags("shop", "b", w)}
	must(t, Fine, "mark", "-estate=shop", "-write")
	want := map[string]map[string]string{topic("1"): topicTags("shop", "b", u), topic("2"): topicTags("shop", "a", w)}
	if !reflect.DeepEqual(fake.Tags, want) {
		t.Errorf("after a swap in the state: %v", fake.Tags)
	}
}

func TestAdoptKeepsTheBindingOfTheState(t *testing.T) {
	const binding = "u@s3/default/1"
	fake := enterInitialized(t, map[string]string{
		"main.tf": "", "terraform.tfstate": versionedState(t, "x", 1, instance{Block: "a", Topic: "1", Tagged: "a", Binding: binding}),
	})
	for want, before := range map[string]map[string]string{
		"u@" + currentLocation(t) + " -from=whole": topicTags("whole", "a", binding), binding: {"Team": "web"},
	} {
		want, from, _ := strings.Cut(want, " ")
		fake.Tags[topic("1")] = maps.Clone(before)
		adopt := "adopt -estate=part -write " + from + " aws_sns_topic.%s " + topic("1")
		must(t, Failed, strings.Fields(fmt.Sprintf(adopt, "elsewhere"))...)
		out, _ := must(t, Fine, strings.Fields(fmt.Sprintf(adopt, "a"))...)
		if got := fake.Tags[topic("1")]; got[markers.BindingKey] != want || got[markers.EstateKey] != "part" || strings.Contains(out, "import") {
			t.Errorf("tags %v, want the binding %s, after:\n%s", got, want, out)
		}
	}
}
