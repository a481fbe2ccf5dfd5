package datasources

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestAuditOfCopiesAndDeniedHomeRegions(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{
		"GetResources": {canned.TaggedResources(
			canned.ARN("ecs", "service/c/old"), "aws_ecs_service.old", canned.ARN("ecs", "task/c/1"), "aws_ecs_service.old",
			canned.ARN("sqs", "twin1"), "", canned.ARN("sqs", "twin2"), "", canned.ARN("rds", "snapshot:twin"), "",
		), canned.RegionDenied, canned.RegionDenied},
		"DescribeServices":          {`{"services":[{"status":"INACTIVE"}]}`},
		"DescribeAutoScalingGroups": {canned.TaggedScalingGroup},
	})
	q := query{estates: []string{"prod"}, regions: []string{home}, allOwners: true}
	a := auditor{estates: q.estates, regions: q.regions, partition: "aws", now: noon, addresses: declared([]string{
		"aws_sqs_queue.twin[0]", "aws_sns_topic.new", "aws_autoscaling_group.web", "aws_autoscaling_group.new",
		"aws_cloudfront_distribution.a", "aws_globalaccelerator_accelerator.a",
	})}
	a.resources, a.listings = newSurvey(q, nil, &engine.Walk{Configuration: engine.Configuration{Session: s}}).run(t.Context())
	var got []string
	for _, f := range a.run() {
		name := cmp.Or(f.ARN.ValueString(), f.Address.ValueString())
		got = append(got, f.Class+" "+name[strings.LastIndexAny(name, ":/")+1:])
		if f.Class == "copied" && !f.ImportID.IsNull() {
			t.Errorf("the copy %s has an import id", name)
		}
	}
	want := []string{
		"bound web", "bound twin1", "copied twin", "copied 1", "dead old", "missing aws_autoscaling_group.new",
		"missing aws_sns_topic.new", "orphan twin2", "unscanned aws_cloudfront_distribution.a",
		"unscanned aws_globalaccelerator_accelerator.a",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	if failed := incomplete(a.listings); len(failed) != 1 || !strings.Contains(failed[0], global) {
		t.Errorf("warnings: %q", failed)
	}
	if slices.ContainsFunc(a.resources, func(s *listedResource) bool { return s.status() == "marked" && !s.Marker.Decoded }) {
		t.Error("a resource without an address is marked")
	}
}
