package discovery

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const (
	iamARN  = "arn:aws:iam::" + canned.Account + ":"
	ourTags = "<Tags><member><Key>tofu-estate</Key><Value>prod</Value></member></Tags>"
)

func regional(service, resource string) string {
	return "arn:aws:" + service + ":" + canned.Region + ":" + canned.Account + ":" + resource
}

func account(t *testing.T, answers canned.Answers) (*Account, *canned.AWS) {
	t.Helper()
	s, fake := canned.New(t, answers)
	return New(func() (*awsclient.Session, error) { return s, nil }, []string{"prod"}), fake
}

func element(name, content string) string { return "<" + name + ">" + content + "</" + name + ">" }

func members(list string, items ...string) string {
	return element(list, element("member", strings.Join(items, "</member><member>")))
}

func taggedPage(token string, arns ...string) string {
	var items []string
	for _, name := range arns {
		items = append(items, fmt.Sprintf(`{"ResourceARN":%q,"Tags":[{"Key":"tofu-estate","Value":"prod"}]}`, name))
	}
	return fmt.Sprintf(`{"PaginationToken":%q,"ResourceTagMappingList":[%s]}`, token, strings.Join(items, ","))
}

func ec2Page(id, key, value string) string {
	return element("tagSet", element("item", element("resourceId", id)+element("key", key)+element("value", value)))
}

func wantListed(t *testing.T, a *Account, typeName string, complete bool, want ...string) Listing {
	t.Helper()
	l, err := a.List(t.Context(), typeName, "")
	if got := slices.Sorted(maps.Keys(l.Tags)); err != nil || l.Complete != complete || !slices.Equal(got, want) {
		t.Errorf("%s: got %q, complete %v, error %v; want %q, complete %v", typeName, got, l.Complete, err, want, complete)
	}
	return l
}

func TestListEC2ReadsOnlyTheTagsOfTheType(t *testing.T) {
	const more = "<nextToken>n</nextToken>"
	a, fake := account(t, canned.Answers{"DescribeTags": {
		ec2Page("snap-1", "tofu-estate", "prod") + more, ec2Page("vol-1", "tofu-estate", "prod"),
		ec2Page("vol-1", "tofu-estate", "prod") + more, ec2Page("vol-1", "tofu-address", "aws_ebs_volume.a"),
	}})
	if tags := wantListed(t, a, "aws_ebs_volume", true, "vol-1").Tags["vol-1"]; len(tags) != 2 {
		t.Errorf("the tags of two pages were not merged: %v", tags)
	}
	wantListed(t, a, "aws_vpc", true)
	ids := "DescribeTags Filter.1.Name=key Filter.1.Value.1=tofu-estate Filter.2.Name=value Filter.2.Value.1=prod MaxResults=1000"
	tags := "DescribeTags Filter.1.Name=resource-id Filter.1.Value.1=vol-1 MaxResults=1000"
	fake.Want(ids, ids+" NextToken=n", tags, tags+" NextToken=n")
}

func TestListSharesOneListingAndDropsCopies(t *testing.T) {
	db, queue := regional("rds", "db:main"), regional("sqs", "jobs")
	a, _ := account(t, canned.Answers{"GetResources": {taggedPage("n", db, regional("rds", "snapshot:s")), taggedPage("", queue)}})
	var all sync.WaitGroup
	for range 10 {
		all.Go(func() { wantListed(t, a, "aws_db_instance", false, db) })
		all.Go(func() { wantListed(t, a, "aws_sqs_queue", false, queue) })
	}
	all.Wait()
}

func TestListDropsDeletedServices(t *testing.T) {
	web := regional("ecs", "service/main/web")
	for status, want := range map[string][]string{"ACTIVE": {web}, "DRAINING": nil, "INACTIVE": nil} {
		a, _ := account(t, canned.Answers{
			"GetResources":     {taggedPage("", web, regional("ecs", "task/main/1"))},
			"DescribeServices": {`{"services":[{"status":"` + status + `"}]}`},
		})
		wantListed(t, a, "aws_ecs_service", false, want...)
	}
}

func TestListAsksIAMAndAutoScalingThemselves(t *testing.T) {
	group := regional("autoscaling", "autoScalingGroup:1:autoScalingGroupName/web")
	named := func(resource string) string { return element("Arn", iamARN+resource) }
	a, _ := account(t, canned.Answers{
		"GetAccountAuthorizationDetails": {
			members("RoleDetailList", named("role/a")+ourTags, named("role/untagged")) + truncated,
			members("UserDetailList", named("user/a")+ourTags, named("user/b")+strings.ReplaceAll(ourTags, "prod", "dev")),
		},
		"ListPolicies":         {members("Policies", named("policy/a"))},
		"GetPolicy":            {element("Policy", ourTags)},
		"ListInstanceProfiles": {members("InstanceProfiles", named("instance-profile/a"))},
		"GetInstanceProfile":   {element("InstanceProfile", ourTags)},
		"DescribeAutoScalingGroups": {members("AutoScalingGroups", element("AutoScalingGroupARN", group)+ourTags,
			element("AutoScalingGroupARN", group+"-old")+ourTags+"<Status>Delete in progress</Status>")},
	})
	wantListed(t, a, "aws_iam_role", true, iamARN+"role/a")
	wantListed(t, a, "aws_iam_user", true, iamARN+"user/a")
	wantListed(t, a, "aws_iam_policy", true, iamARN+"policy/a")
	wantListed(t, a, "aws_iam_instance_profile", true, iamARN+"instance-profile/a")
	wantListed(t, a, "aws_autoscaling_group", true, group)
}

func TestListKeepsADenialButNotACancellation(t *testing.T) {
	a, _ := account(t, canned.Answers{"GetResources": {taggedPage("n", regional("sqs", "jobs")), "!AccessDeniedException no"}})
	for range 2 {
		if l, err := a.List(t.Context(), "aws_sqs_queue", ""); awsclient.DeniedAction(err) != "tag:GetResources" || l.Tags != nil {
			t.Errorf("a denied second page gave %v, %v", l, err)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	_, _ = once(ctx, a, "", "x", func() (int, error) { cancel(); return 0, ctx.Err() })
	if got, err := once(t.Context(), a, "", "x", func() (int, error) { return 1, nil }); got != 1 {
		t.Errorf("another caller's cancellation was kept: %v", err)
	}
}

// recorder replaces the network and records the host of each request. As a configuration source it asks for FIPS.
type recorder struct {
	hosts []string
}

func (r *recorder) Do(request *http.Request) (*http.Response, error) {
	r.hosts = append(r.hosts, request.URL.Host)
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Body: http.NoBody}, nil
}

func (*recorder) GetUseFIPSEndpoint(context.Context) (aws.FIPSEndpointState, bool, error) {
	return aws.FIPSEndpointStateEnabled, true, nil
}

func (r *recorder) account(region string) *Account {
	s := awsclient.New(aws.Config{HTTPClient: r, ConfigSources: []any{r}}, canned.Account, region)
	return New(func() (*awsclient.Session, error) { return s, nil }, []string{"prod"})
}

func TestListChoosesTheHostUnderFIPS(t *testing.T) {
	for _, c := range []struct{ provider, typeName, want string }{
		{"us-east-2", "aws_vpc", "ec2-fips.us-east-2.amazonaws.com"},
		{"us-east-2", "aws_sqs_queue", "tagging.us-east-2.amazonaws.com"},
		{"us-east-2", "aws_route53_resolver_rule", "tagging.us-east-2.amazonaws.com"},
		{"us-east-2", "aws_route53_zone", "tagging.us-east-1.amazonaws.com"},
		{"us-east-2", "aws_globalaccelerator_accelerator", "tagging.us-west-2.amazonaws.com"},
		{"us-east-2", "aws_dx_gateway", "tagging.us-east-1.amazonaws.com"},
		{"us-east-2", "aws_dx_connection", "tagging.us-east-2.amazonaws.com"},
		{"us-east-2", "aws_savingsplans_savings_plan", "tagging.us-east-1.amazonaws.com"},
		{"us-gov-east-1", "aws_route53_zone", "tagging.us-gov-west-1.amazonaws.com"},
		{"cn-north-1", "aws_cloudfront_distribution", "tagging.cn-northwest-1.amazonaws.com.cn"},
		{"cn-northwest-1", "aws_iam_saml_provider", "tagging.cn-north-1.amazonaws.com.cn"},
	} {
		r := &recorder{}
		if _, err := r.account(c.provider).List(t.Context(), c.typeName, ""); err != nil || !slices.Equal(r.hosts, []string{c.want}) {
			t.Errorf("%s in %s asked %q (error %v), want %s", c.typeName, c.provider, r.hosts, err, c.want)
		}
	}
}

func TestListKeepsRegionsApart(t *testing.T) {
	r := &recorder{}
	a := r.account("us-east-2")
	for _, region := range []string{"", "us-west-1", "us-east-2"} {
		if _, err := a.List(t.Context(), "aws_sqs_queue", region); err != nil {
			t.Fatal(err)
		}
	}
	if !slices.Equal(r.hosts, []string{"tagging.us-east-2.amazonaws.com", "tagging.us-west-1.amazonaws.com"}) {
		t.Errorf("asked %q", r.hosts)
	}
}
