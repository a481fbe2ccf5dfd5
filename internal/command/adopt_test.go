package command

import (
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestAdoptWarnsAboutAnAddressInUse(t *testing.T) {
	const summary = "Address is in use"
	fake := enterInitialized(t, map[string]string{"main.tf": "", "site.tfvars": ""})
	binding := "u@" + currentLocation(t)
	write(t, "terraform.tfstate", versionedState(t, "x", 1, instance{Block: "a", Topic: "1", Tagged: "a", Binding: binding}))
	fake.Tags[topic("1")], fake.Tags[topic("2")] = topicTags("shop", "a", binding), map[string]string{}
	adopt := func(status int, args string) string {
		t.Helper()
		_, errs := must(t, status, strings.Fields("adopt -estate=shop -var-file=site.tfvars "+args+" "+topic("2"))...)
		return errs
	}
	if errs := adopt(Findings, "aws_sns_topic.a"); !strings.Contains(errs, summary) || !strings.Contains(errs, topic("1")) {
		t.Errorf("the preview does not name the other resource:\n%s", errs)
	}
	warning := adopt(Fine, "-write aws_sns_topic.a")

	// To manage the new resource instead of the other.
	release := regexp.MustCompile(`estate (release .*?) Then `).FindStringSubmatch(warning)
	if release == nil || !strings.Contains(warning, " state rm") {
		t.Fatalf("the warning lacks a command:\n%s", warning)
	}
	must(t, Fine, strings.Fields(release[1])...)
	if fake.Tags[topic("1")][markers.EstateKey] != "" || fake.Tags[topic("2")][markers.EstateKey] != "shop" {
		t.Errorf("tags after %s: %v", release[1], fake.Tags)
	}

	// To manage both.
	delete(fake.Tags[topic("2")], markers.EstateKey)
	errs := adopt(Fine, "-write aws_sns_topic.b")
	if got := fake.Tags[topic("2")][markers.AddressKeys[0]]; got != "aws_sns_topic.b" || strings.Contains(errs, summary) {
		t.Errorf("at a free address, the tag is %s, after:\n%s", got, errs)
	}
}
