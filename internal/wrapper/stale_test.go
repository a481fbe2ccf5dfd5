package wrapper

import (
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
)

func TestStaleReadAfterATagWrite(t *testing.T) {
	// An update of the last one would restart it.
	d := newWorkdir(t, namedTopic+namedRole+widgetBlock+`resource "aws_launch_template" "t" { image_id = "a" };`)
	d.applyBare()
	d.aws.lag = &conformance.Lag[*fakeResource]{}
	r := d.apply().writesOnly()
	r.require(len(r.diagnostics) == 0 && len(r.writes) == 4, "one tag write for each resource, and no warning")
}

// afterAdoption runs a test with a recovered role, and the role as it was before the recovery.
func afterAdoption(t *testing.T, test func(d *workdir, old cliState, before *fakeResource)) {
	synctest.Test(t, func(t *testing.T) {
		d := newWorkdir(t, namedRole)
		d.apply().succeeds()
		old, before := d.state, *d.live("aws_iam_role.app")
		before.tags, d.state = maps.Clone(before.tags), nil
		time.Sleep(time.Second)
		d.apply().writesOnly()
		d.aws.lag = &conformance.Lag[*fakeResource]{}
		d.aws.lag.Wrote(before.lagKey(), &before)
		test(d, old, &before)
	})
}

func TestEarlierBindingIsReadAgain(t *testing.T) {
	afterAdoption(t, func(d *workdir, _ cliState, _ *fakeResource) {
		r := d.destroy().writesOnly("delete aws_iam_role.app")
		r.require(len(r.diagnostics) == 0, "no warning")
	})
}

func TestStaleReadDoesNotDestroyADeposedInstancesSuccessor(t *testing.T) {
	afterAdoption(t, func(d *workdir, old cliState, before *fakeResource) {
		deposed := old[0]
		deposed.Deposed = "00000001"
		d.state, d.noRefresh = append(slices.Clone(d.state), deposed), true
		plan := d.plan()
		d.aws.lag.Wrote(before.lagKey(), before)
		d.applyPlan(plan, false).writesNothing().warns("NOT destroyed", d.live("aws_iam_role.app").tags[markers.BindingKey])
	})
}

// PutMetricAlarm and PutRule ignore the tags if the resource exists.
func TestReplacementThatOverwritesWithoutRetagging(t *testing.T) {
	d := newWorkdir(t, `resource "aws_sns_topic" "news" {; name = "news"; lifecycle { create_before_destroy = true }; }`)
	d.apply().succeeds()
	d.aws.keepsTags, d.replaceAll = true, true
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
	d.replaceAll, d.aws.afterApply = true, func() {
		d.aws.lag = &conformance.Lag[*fakeResource]{}
		d.aws.lag.Wrote(before.lagKey(), &before)
	}
	d.apply().writesOnly("overwrite aws_sns_topic.news").warns("NOT destroyed")
}
