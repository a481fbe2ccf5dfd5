package wrapper

import (
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

func TestStaleReadAfterATagWrite(t *testing.T) {
	// An update of the last one would restart it.
	d := newWorkdir(t, namedTopic+namedRole+widgetBlock+`resource "aws_launch_template" "t" { image_id = "a" };`)
	d.applyBare()
	d.aws.Lag = &conformance.Lag[*fakeaws.Resource]{}
	r := d.apply().writesOnly()
	r.require(len(r.diagnostics) == 0 && len(r.writes) == 4, "one tag write for each resource, and no warning")
}

// afterAdoption runs a test with a recovered role, and the role as it was before the recovery.
func afterAdoption(t *testing.T, test func(d *workdir, old cliState, before *fakeaws.Resource)) {
	synctest.Test(t, func(t *testing.T) {
		d := newWorkdir(t, namedRole)
		d.apply().succeeds()
		old, before := d.state, *d.live("aws_iam_role.app")
		before.Tags, d.state = maps.Clone(before.Tags), nil
		time.Sleep(time.Second)
		d.apply().writesOnly()
		d.aws.Lag = &conformance.Lag[*fakeaws.Resource]{}
		d.aws.Lag.Wrote(before.LagKey(), &before)
		test(d, old, &before)
	})
}

func TestEarlierBindingIsReadAgain(t *testing.T) {
	afterAdoption(t, func(d *workdir, _ cliState, _ *fakeaws.Resource) {
		r := d.destroy().writesOnly("delete aws_iam_role.app")
		r.require(len(r.diagnostics) == 0, "no warning")
	})
}

func TestStaleReadDoesNotDestroyADeposedInstancesSuccessor(t *testing.T) {
	afterAdoption(t, func(d *workdir, old cliState, before *fakeaws.Resource) {
		deposed := old[0]
		deposed.Deposed = "00000001"
		d.state, d.noRefresh = append(slices.Clone(d.state), deposed), true
		plan := d.plan()
		d.aws.Lag.Wrote(before.LagKey(), before)
		d.applyPlan(plan, false).writesNothing().warns("NOT destroyed", d.live("aws_iam_role.app").Tags[markers.BindingKey])
	})
}

// PutMetricAlarm and PutRule ignore the tags if the resource exists.
func TestReplacementThatOverwritesWithoutRetagging(t *testing.T) {
	d := newWorkdir(t, `resource "aws_sns_topic" "news" {; name = "news"; lifecycle { create_before_destroy = true }; }`)
	d.apply().succeeds()
	d.aws.KeepsTags, d.replaceAll = true, true
	d.apply().writesOnly("overwrite aws_sns_topic.news").warns("NOT destroyed")
	d.replaceAll = false
	d.plan().isEmpty()
	d.destroy().writesOnly("delete aws_sns_topic.news")
}

// The result of the create shows the new tags, and the read before the destroy the old ones.
func TestStaleReadAfterACreateThatOverwrites(t *testing.T) {
	d := newWorkdir(t, `resource "aws_sns_topic" "news" {; name = "news"; lifecycle { create_before_destroy = true }; }`)
	d.apply().succeeds()
	before := *d.live("aws_sns_topic.news")
	d.replaceAll, d.aws.AfterApply = true, func() {
		d.aws.Lag = &conformance.Lag[*fakeaws.Resource]{}
		d.aws.Lag.Wrote(before.LagKey(), &before)
	}
	d.apply().writesOnly("overwrite aws_sns_topic.news").warns("NOT destroyed")
}
