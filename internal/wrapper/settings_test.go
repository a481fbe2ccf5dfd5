package wrapper

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

func TestInvalidEnvironment(t *testing.T) {
	for name, value := range map[string]string{
		"TOFU_ESTATE": "my estate!", "TOFU_ON_EXISTING": "eror", "TOFU_FIND_ADDRESSES": "maybe", "TOFU_ALLOW_CREATE": "true",
	} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, vpcBlock)
			d.provider, d.env[name] = "", value
			d.apply().stops("Invalid environment variable", name, value)
		})
	}
}

func TestInvalidProviderArguments(t *testing.T) {
	for body, want := range map[string]string{
		`estate = "my estate!"`:            "Invalid estate name",
		`previous_estates = ["old one!"]`:  "Invalid estate name",
		`on_existing = "eror"`:             "on_existing",
		`exclude_types = ["aws_vpc.main"]`: "exclude_types",
		`exclude_addresses = ["aws_vpc"]`:  "exclude_addresses",
	} {
		d := newWorkdir(t, vpcBlock)
		d.provider = body
		d.apply().stops(want)
	}
}

func TestInvalidResourceArguments(t *testing.T) {
	for body, want := range map[string]string{
		`tofu_address = "aws_subnet.main"`:         "tofu_address",
		`tofu_on_destroy = "kepp"`:                 "tofu_on_destroy",
		`tags = { tofu-estate = "bank" }`:          "tofu-estate",
		`count = 2; tofu_address = "aws_vpc.main"`: "Duplicate address",
	} {
		newWorkdir(t, `resource "aws_vpc" "main" {;`+body+`;}`).apply().stops(want)
	}
}

func TestEstateFromTheEnvironment(t *testing.T) {
	for body, want := range map[string]string{"": "bank", shopEstate: "shop"} {
		d := newWorkdir(t, vpcBlock)
		d.provider, d.env[ownership.EstateVariable] = body, "bank"
		d.apply().succeeds()
		d.requireTagged(want)
	}
}

func TestOnExisting(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.loseState()
	d.provider += `; on_existing = "error"`
	d.apply().stops("Resource already exists")
	d.env[ownership.OnExistingVariable] = "create"
	d.apply().writesOnly("create aws_vpc.main").warns("Second aws_vpc")
}

func TestExclusions(t *testing.T) {
	const excluding = shopEstate + `; exclude_types = ["aws_sns_topic"]; exclude_addresses = ["aws_subnet.a[1]"]`
	inBothModes(t, vpcBlock+subnetBlock+topicBlock, func(_ *testing.T, d *workdir) {
		for range 2 { // first as a create, then after they were tagged
			d.provider = excluding
			r := d.apply()
			r.require(len(r.diagnostics) == 0 && d.live("aws_subnet.a[0]").Binding() != "", "the other subnet tagged, and no warning")
			d.requireUntagged("aws_subnet.a[1]")
			d.requireUntagged("aws_sns_topic.events")
			d.plan().isEmpty()

			d.state = nil
			d.followAdvice(d.apply().stops("aws_subnet.a[1]"))
			d.requireRecovery()
			d.provider = shopEstate
			d.apply().writesOnly()
			d.requireTagged("shop")
		}
	})
}
