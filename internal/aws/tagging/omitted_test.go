package tagging

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestListingThatFailsOnALaterPageIsAnError(t *testing.T) {
	const principals = "<RoleDetailList><member><Arn>r</Arn></member></RoleDetailList>" +
		"<UserDetailList><member><Arn>u</Arn></member></UserDetailList><IsTruncated>true</IsTruncated><Marker>m</Marker>"
	s, _ := canned.New(t, canned.Answers{
		"GetAccountAuthorizationDetails": {principals, "!403 AccessDenied no"},
		"DescribeAutoScalingGroups":      {canned.TaggedScalingGroup + "<NextToken>n</NextToken>", "!403 AccessDenied no"},
	})
	if got, err := Principals(t.Context(), s); len(got) != 2 || !awsclient.IsDenied(err) {
		t.Errorf("roles and users: %v, %v", got, err)
	}
	if got, err := ScalingGroups(t.Context(), s); len(got) != 1 || !awsclient.IsDenied(err) {
		t.Errorf("Auto Scaling groups: %v, %v", got, err)
	}
}

func TestScalingGroupsOfManyEstates(t *testing.T) {
	s, api := canned.New(t, canned.Answers{"DescribeAutoScalingGroups": {"", canned.TaggedScalingGroup}})
	if got, err := ScalingGroups(t.Context(), s, strings.Fields("a b c d e prod")...); len(got) != 1 || err != nil {
		t.Fatalf("got %v, %v", got, err)
	}
	const want = "DescribeAutoScalingGroups Filters.member.1.Name=tag:tofu-estate Filters.member.1.Values.member.1=prod MaxRecords=100"
	if got := api.Calls()[1]; got != want {
		t.Errorf("the second call is %s", got)
	}
}
