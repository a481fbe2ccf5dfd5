package setup

import (
	"regexp"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

func TestUndoStopsInAnotherAccount(t *testing.T) {
	state := regexp.MustCompile(`\d{12}`).ReplaceAllString(topicState("a"), "999999999999")
	fake := enter(t, map[string]string{"main.tf": `provider "aws" { estate = "site" }`, "terraform.tfstate": state})
	fake.must(finished, "-install-only -write")
	suggested := fake.mustStop("-undo -write", "Wrong AWS account")
	write(t, "main.tf", `provider "aws" {}`)
	fake.must(finished, suggested[0], "The wrapper is removed")
}

func TestUndoStopsAtResourcesOfAnotherOwner(t *testing.T) {
	const original = "u@s3/default/1"
	for name, c := range map[string]struct{ estate, state string }{
		"copied state":          {"site", versionedState(t, "x", 1, faketopics.Bound("a", original))},
		"state before transfer": {"bank", topicState("a")},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enter(t, map[string]string{"main.tf": `provider "aws" { estate = "site" }`, "terraform.tfstate": c.state})
			fake.Tags[topic("a")] = topicTags(c.estate, "a", original)
			fake.must(finished, "-install-only -write")
			moved := fake.mustStop("-undo -write", "Resource has another owner")[0]
			if c.estate == "site" {
				fake.must(finished, moved, "Remove the ownership tags from 1 resource")
			} else {
				fake.mustStop(moved, "Resource has another owner")
			}
		})
	}
}

func TestUndoStopsIfTheEnvironmentSetsTheEstate(t *testing.T) {
	const original = "u@s3/default/1"
	state := versionedState(t, "x", 1, faketopics.Bound("a", original))
	fake := enter(t, map[string]string{"main.tf": `provider "aws" {}`, "terraform.tfstate": state})
	fake.Tags[topic("a")] = topicTags("site", "a", original)
	t.Setenv("TOFU_ESTATE", "site")
	fake.must(finished, "-install-only -write")
	fake.cli.States["default"] = regexp.MustCompile(`\d{12}`).ReplaceAllString(state, "999999999999")
	fake.mustStop("-undo -write", "Wrong AWS account")

	fake.cli.States["default"] = state
	fake.mustStop("-undo -write", "Resource has another owner")
	t.Setenv("TOFU_ESTATE", "") // it may be set only in CI
	moved := fake.mustStop("-estate=site -undo -write", "Resource has another owner")[0]
	fake.must(finished, moved, "Remove the ownership tags from 1 resource")
}

func TestUndoTakesTheEstateFromTheState(t *testing.T) {
	const binding = "u@s3/default/1"
	state := versionedState(t, "x", 1, faketopics.Bound("a", binding))
	fake := enter(t, map[string]string{"main.tf": `provider "aws" {}`, "terraform.tfstate": state})
	fake.must(finished, "-install-only -write")
	fake.Tags[topic("a")] = topicTags("bank", "a", "v@s3/default/2")
	fake.mustStop("-undo -write", "whose state has adopted it")
	fake.Tags[topic("a")] = topicTags("shop", "a", binding)
	fake.must(finished, fake.mustStop("-undo -write", "Resource has another owner")[0], "Remove the ownership tags from 1 resource")
	fake.must(finished, "-undo -write", "Nothing to change")

	// The state still has the binding from before it was moved.
	fake.must(finished, "-estate=shop -write", drilled)
	if got, want := fake.Tags[topic("a")][markers.BindingKey], "u@"+currentLocation(t); got != want {
		t.Errorf("a new setup wrote the binding %q, want %q", got, want)
	}
}

// The old state is in the backend, so only the tags and the configuration show its age.
func TestRestoredStateWritesNothing(t *testing.T) {
	for name, c := range faketopics.RestoredStates {
		t.Run(name, func(t *testing.T) {
			fake := enter(t, map[string]string{"main.tf": faketopics.RestoredConfiguration})
			fake.cli.States["default"] = c.Build(t, fake.AWS, currentLocation(t))
			if fake.must(unfinished, "-write -anywhere", "left"); fake.Writes > 0 {
				t.Fatalf("setup wrote %d times", fake.Writes)
			}
			fake.mustStop("-undo -write", "State is not the current one")
		})
	}
}
