package ec2

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestLongestAddressIsListed(t *testing.T) {
	address := strings.Repeat("a", markers.MaxValue)
	gateway := func(id, address string) string {
		return "<item><internetGatewayId>" + id + "</internetGatewayId><tagSet><item><key>tofu-estate</key><value>prod</value></item>" +
			"<item><key>tofu-address</key><value>" + address + "</value></item></tagSet></item>"
	}
	s, server := canned.New(t, canned.Answers{"DescribeInternetGateways": {
		"<internetGatewaySet>" + gateway("igw-1", address[1:]+"b") + gateway("igw-2", address) + "</internetGatewaySet>",
	}})
	found, err := awsclient.All(gatewayReader.list(t.Context(), s, markers.Filter{Estates: []string{"prod"}, Address: address}))
	if err != nil || len(found) != 1 || found[0].Key.String() != "igw-2" {
		t.Errorf("got %v, %v", found, err)
	}
	if call := server.Calls()[0]; !strings.HasSuffix(call, "="+address[:254]+"*") {
		t.Errorf("the call is %s", call)
	}
}

func TestGroupNameInAnotherCaseIsFound(t *testing.T) {
	s, server := canned.New(t, canned.Answers{
		"CreateSecurityGroup": {"!InvalidGroup.Duplicate it exists"},
		"DescribeSecurityGroups": {"<securityGroupInfo><item><groupId>sg-1</groupId><groupName>db</groupName></item>" +
			"<item><groupId>sg-2</groupId><groupName>web</groupName></item></securityGroupInfo>"},
	})
	plan := &securityGroup{GroupName: str("Web"), Description: str("d"), VpcID: str("vpc-1")}
	if _, err := createSecurityGroup(t.Context(), s, plan, nil, ""); err == nil {
		t.Fatal("the create succeeded")
	}
	if key, err := findGroupByName(t.Context(), s, plan); err != nil || !slices.Equal(key, engine.Key{"sg-2"}) {
		t.Errorf("got %v, %v", key, err)
	}
	if call := server.Calls()[1]; strings.Contains(call, "group-name") {
		t.Errorf("EC2 compares filters with regard to case: %s", call)
	}
}
