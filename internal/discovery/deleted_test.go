package discovery

import (
	"maps"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestDeleted(t *testing.T) {
	nat := func(state string) string { return element("natGatewaySet", element("item", element("state", state))) }
	endpoint := func(state string) string { return element("vpcEndpointSet", element("item", element("state", state))) }
	peering := func(code string) string {
		return element("vpcPeeringConnectionSet", element("item", element("status", element("code", code))))
	}
	for _, c := range []struct{ service, resource, action, exists, deleted string }{
		{"ec2", "instance/i-1", "DescribeInstances", "<reservationSet><item/></reservationSet>", "<reservationSet/>"},
		{"ec2", "natgateway/nat-1", "DescribeNatGateways", nat("available"), nat("deleted")},
		{"ec2", "natgateway/nat-2", "DescribeNatGateways", nat("pending"), nat("failed")},
		{"ec2", "vpc-endpoint/vpce-1", "DescribeVpcEndpoints", endpoint("rejected"), endpoint("Failed")},
		{"ec2", "vpc-peering-connection/pcx-1", "DescribeVpcPeeringConnections", peering("pending-acceptance"), peering("rejected")},
		{"ecs", "service/c/s", "DescribeServices", `{"services":[{"status":"ACTIVE"}]}`, `{"failures":[{"reason":"MISSING"}]}`},
		{"ecs", "cluster/c", "DescribeClusters", `{"clusters":[{"status":"ACTIVE"}]}`, `{"clusters":[{"status":"INACTIVE"}]}`},
		{"ecs", "task-definition/t:1", "DescribeTaskDefinition", `{"taskDefinition":{"status":"ACTIVE"}}`, `{"taskDefinition":{"status":"INACTIVE"}}`},
		{"events", "rule/bus/r", "DescribeRule", "", "!ResourceNotFoundException no rule"},
		{"kms", "key/k", "DescribeKey", `{"KeyMetadata":{"KeyState":"Disabled"}}`, `{"KeyMetadata":{"KeyState":"PendingDeletion"}}`},
		{"logs", "log-group:/a:*", "DescribeLogGroups", `{"logGroups":[{"logGroupName":"/a"}]}`, `{"logGroups":[{"logGroupName":"/ab"}]}`},
		{"sns", "topic", "GetTopicAttributes", "", "!404 NotFound no topic"},
	} {
		name := regional(c.service, c.resource)
		s, _ := canned.New(t, canned.Answers{c.action: {c.exists, c.deleted}})
		for _, want := range []bool{false, true} {
			if got, err := Deleted(t.Context(), s, []string{name}); err != nil || got[name] != want {
				t.Errorf("%s: got %v, %v; want %v", name, got, err, want)
			}
		}
	}
}

func TestServiceShowsTheDeathThatTheProviderHides(t *testing.T) {
	failed := element("natGatewaySet", element("item", element("state", "failed")))
	s, calls := canned.New(t, canned.Answers{"DescribeNatGateways": {failed}})
	a := New(func() (*awsclient.Session, error) { return s, nil }, nil)
	for row := range awstypes.All() {
		if !row.HidesDeath {
			continue
		}
		if isDead, err := a.IsDead(t.Context(), row.Name, "", "id-1"); !isDead || err != nil {
			t.Errorf("%s: got %v and %v", row.Name, isDead, err)
		}
	}
	calls.Want("DescribeNatGateways Filter.1.Name=nat-gateway-id Filter.1.Value.1=id-1")
}

func TestDeletedListsAKindOfEC2Once(t *testing.T) {
	tables := func(id string) string { return element("routeTableSet", element("item", element("routeTableId", id))) }
	listed, created, deleted := regional("ec2", "route-table/rtb-1"), regional("ec2", "route-table/rtb-2"), regional("ec2", "route-table/rtb-3")
	s, _ := canned.New(t, canned.Answers{
		"DescribeRouteTables": {tables("rtb-1"), tables("rtb-2"), "<routeTableSet/>"}, "DescribeVpcs": {"!UnauthorizedOperation no"},
	})
	for _, name := range []string{listed, listed, created, deleted, regional("ec2", "vpc/vpc-1")} {
		if got, err := Deleted(t.Context(), s, []string{name}); err != nil || got[name] != (name == deleted) {
			t.Errorf("%s: got %v, %v", name, got, err)
		}
	}
}

func TestDeletedDoesNotTakeANameForAnID(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{"DescribeVpcs": {"<vpcSet/>"}})
	if got, err := Deleted(t.Context(), s, []string{regional("ec2", "placement-group/vpc-prod")}); err != nil || len(got) > 0 {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestDeletedKeepsWhatItCannotCheck(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{"DescribeKey": {"!AccessDeniedException no"}, "GetTopicAttributes": {"!404 NotFound no"}})
	topic := regional("sns", "topic")
	got, err := Deleted(t.Context(), s, []string{
		regional("kms", "key/k"), regional("ecs", "service/short"), regional("rds", "db:d"), "arn:aws:ec2:eu-west-1:2:instance/i-1", topic,
	})
	if !awsclient.IsDenied(err) || !maps.Equal(got, map[string]bool{topic: true}) {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestEmptyPageIsNotADeletion(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{
		"DescribeLogGroups": {`{"nextToken":"n"}`, `{"logGroups":[{"logGroupName":"/a"}],"nextToken":"unread"}`},
		"DescribeInstances": {"<nextToken>n</nextToken>", "<reservationSet><item/></reservationSet>"},
	})
	got, err := Deleted(t.Context(), s, []string{regional("logs", "log-group:/a"), regional("ec2", "instance/i-1")})
	if len(got) > 0 || err != nil {
		t.Errorf("got %v, %v", got, err)
	}
}
