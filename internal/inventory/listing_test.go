package inventory

import (
	"context"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// byRegion responds in process from separate lists for each region. As a configuration source it turns FIPS on.
type byRegion map[string]*canned.AWS

func (b byRegion) Do(r *http.Request) (*http.Response, error) {
	if strings.HasPrefix(r.URL.Host, "tagging-fips.") {
		return nil, os.ErrNotExist
	}
	if strings.HasPrefix(r.URL.Host, "iam") {
		return b["iam"].Do(r)
	}
	return b[awsmiddleware.GetRegion(r.Context())].Do(r)
}

func (byRegion) GetUseFIPSEndpoint(context.Context) (aws.FIPSEndpointState, bool, error) {
	return aws.FIPSEndpointStateEnabled, true, nil
}

const accelerator = "arn:aws:globalaccelerator::" + account + ":accelerator/edge"

// busyAccount has copied tags, a deleted service, FIPS endpoints and a policy that denies us-east-1.
func busyAccount(t *testing.T) *awsclient.Session {
	t.Helper()
	api := byRegion{}
	_, api["eu-west-1"] = canned.New(t, canned.Answers{
		"GetResources": {canned.TaggedResources(
			canned.ARN("rds", "db:main"), "aws_db_instance.main", canned.ARN("rds", "snapshot:daily"), "aws_db_instance.main",
			canned.ARN("ecs", "service/c/old"), "aws_ecs_service.old", canned.ARN("ecs", "task/c/1"), "aws_ecs_service.old",
			canned.ARN("cloudformation", "stack/app/1"), "aws_cloudformation_stack.app",
			canned.ARN("cloudformation", "stack/app-Net-X/2"), "aws_cloudformation_stack.app",
			canned.ARN("sqs", "member"), "aws_cloudformation_stack.app",
			canned.ARN("sqs", "twin"), "", canned.ARN("backup", "recovery-point:1"), "",
		)},
		"DescribeTags": {""}, "DescribeAutoScalingGroups": {canned.TaggedScalingGroup},
		"DescribeServices": {`{"services":[{"status":"INACTIVE"}]}`}, "GetHostedZone": {"<R/>"},
	})
	_, api["us-east-1"] = canned.New(t, canned.Answers{
		"GetResources":    {canned.RegionDenied, canned.RegionDenied},
		"ListHostedZones": {"<R><HostedZones><HostedZone><Id>/hostedzone/Z1</Id></HostedZone></HostedZones></R>"},
		"ListTagsForResources": {"<R><ResourceTagSets><ResourceTagSet><ResourceId>Z1</ResourceId><Tags>" +
			"<Tag><Key>tofu-estate</Key><Value>prod</Value></Tag><Tag><Key>tofu-address</Key><Value>aws_route53_zone.main</Value></Tag>" +
			"</Tags></ResourceTagSet></ResourceTagSets></R>"},
	})
	_, api["us-west-2"] = canned.New(t, canned.Answers{"GetResources": {canned.TaggedResources(
		accelerator, "aws_globalaccelerator_accelerator.edge", "arn:aws:sqs:us-west-2:1:far", "aws_sqs_queue.far",
	)}})
	_, api["iam"] = canned.New(t, canned.Answers{"GetAccountAuthorizationDetails": {""}, "ListPolicies": {""}})
	return awsclient.New(aws.Config{
		HTTPClient: api, ConfigSources: []any{api}, Retryer: func() aws.Retryer { return aws.NopRetryer{} },
	}, account, "eu-west-1")
}

func TestAuditReportsNothingFalse(t *testing.T) {
	at := func(name string) string { return `"arn":"` + name + `"` }
	all := state(t,
		"aws_db_instance.main", at(canned.ARN("rds", "db:main"))+`,"tofu_binding":"u@before"`,
		"aws_cloudformation_stack.app", `"id":"`+canned.ARN("cloudformation", "stack/app/1")+`"`,
		"aws_sqs_queue.twin[0]", at(canned.ARN("sqs", "twin"))+`,"tofu_binding":"u@here"`,
		"aws_autoscaling_group.web", at(canned.ARN("autoscaling", "autoScalingGroup:1f:autoScalingGroupName/web")),
		"aws_globalaccelerator_accelerator.edge", at(accelerator),
		"aws_waf_web_acl.hidden", at("arn:aws:waf::"+account+":webacl/1"),
		"aws_s3_object.o", at("arn:aws:s3:::files/o"),
	)
	var declared []StateResource
	for _, h := range all {
		declared = append(declared, StateResource{Address: h.Address, Taggable: true})
	}
	for estate, known := range map[string][]StateResource{"": all, "prod": declared} {
		s, got := busyAccount(t), map[string]int{}
		live := List(t.Context(), s, Scope{Regions: []string{s.Region}, Estate: estate, Known: known}, func(int) {})
		for _, o := range Audit(estate, Listed{Area{Session: s, Known: known}, live}) {
			got[o.Class]++
		}
		if !maps.Equal(got, map[string]int{InState: 5, Copied: 5, Unseen: 2}) || len(live.Problems) != 1 {
			t.Errorf("-estate %q: %v, problems %q", estate, got, live.Problems)
		}
	}
}

func TestRecoverImportsOnlyOriginals(t *testing.T) {
	want := values{
		"aws_db_instance.main": "main", "aws_cloudformation_stack.app": "app", "aws_autoscaling_group.web": "web",
		"aws_ecs_service.old": "", "aws_iam_role.new": "", "aws_iam_policy.new": "", "aws_waf_web_acl.hidden": "",
		"aws_route53_zone.main": "Z1",
	}
	scope := Scope{Regions: []string{"eu-west-1"}, Estate: "prod"}
	for address := range want {
		scope.Known = append(scope.Known, state(t, address, `"id":""`)...)
	}
	s, got := busyAccount(t), values{}
	live := List(t.Context(), s, scope, func(int) {})
	if types := slices.Collect(maps.Keys(live.Unlisted)); !slices.Equal(types, []string{"aws_waf_web_acl"}) || !live.IsOnlyDenied {
		t.Errorf("unlisted: %v, only denied: %t", live.Unlisted, live.IsOnlyDenied)
	}
	for address := range want {
		got[address], _ = importID(t, s, live, "prod", address)
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
