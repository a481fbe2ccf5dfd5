package wrapper

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// markAddress writes the address tag as `mark -write` does for a resource that is already bound.
func (d *workdir) markAddress(address string) {
	d.live(address).Tags["tofu-address"] = markers.Escape(address)
}

func TestApplySaysOnceThatAddressesNeedMark(t *testing.T) {
	inBothModes(t, vpcBlock+twinBlock, func(_ *testing.T, d *workdir) {
		const summary = "Address tags not written"
		plan := d.plan().warns("Ambiguous resource addresses", "aws_instance.twin[1]")
		plan.diagnostics = nil
		r := d.applyPlan(plan, d.saved).succeeds().warns(summary, "mark -estate shop -write")
		r.require(len(r.diagnostics) == 1, "one warning")
		d.plan().isEmpty()

		for _, index := range []string{"0", "1"} {
			d.markAddress("aws_instance.twin[" + index + "]")
			d.live("aws_instance.twin[" + index + "]").Tags[markers.SlotKey] = index
		}
		d.apply().writesNothing().isEmpty()
		d.destroy().writesOnly("delete aws_instance.twin[1]", "delete aws_instance.twin[0]", "delete aws_vpc.main")
	})
}

func TestUpdateWritesTheAddressFromTheState(t *testing.T) {
	inBothModes(t, twinBlock, func(_ *testing.T, d *workdir) {
		d.apply().succeeds()
		d.edit("count = 2", `count = 2; instance_type = "large"`)
		d.apply().succeeds()
		d.requireTagged("shop")
		d.requireSlots("aws_instance.twin", "0", "1")
	})
}

func TestStateCorrectsAWrongInference(t *testing.T) {
	const config = `variable "names" {}; resource "aws_sns_topic" "t" {; count = 2; name = var.names[count.index]; }`
	names := func(a, b string) map[string]cty.Value {
		return map[string]cty.Value{"names": cty.ListVal([]cty.Value{cty.StringVal(a), cty.StringVal(b)})}
	}
	d := newWorkdir(t, config)
	d.variables, d.misread = names("a", "b"), names("b", "a")
	d.apply().require(d.live("aws_sns_topic.t[0]").Tags["tofu-address"] == "aws_sns_topic.t:1", "a wrong address")
	d.apply().writesOnly()
	d.requireTagged("shop")
	d.plan().isEmpty()
}

func TestMarkedAddressStaysWithoutInference(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.env[ownership.FindAddressesVariable] = "false"
	r := d.apply()
	r.require(len(r.diagnostics) == 0, "no warning")
	d.markAddress("aws_vpc.main")
	d.apply().writesNothing().isEmpty()
}

func TestUnloadableConfigurationIsReported(t *testing.T) {
	d := newWorkdir(t, vpcBlock+subnetBlock)
	d.apply().succeeds()
	d.configErr = errors.New("main.tf:3: unsupported block")
	r := d.apply().writesNothing().warns("Configuration not loaded", "main.tf:3")
	r.require(len(r.diagnostics) == 1, "one warning")
}

func TestAmbiguousAddressesAreThoseToCreate(t *testing.T) {
	const summary = "Ambiguous resource addresses"
	d := newWorkdir(t, twinBlock)
	d.apply().succeeds()
	d.edit("count = 2", "count = 4")
	r := d.plan().warns(summary, "aws_instance.twin[3]")
	r.require(!strings.Contains(fmt.Sprint(r.diagnostics), "aws_instance.twin[0]"), "no existing instance in the warning")
	d.state = nil
	r = d.apply().stops()
	r.require(!strings.Contains(fmt.Sprint(r.diagnostics), summary), "no warning about creates that were stopped")
}
