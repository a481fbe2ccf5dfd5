package discovery

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// describeItems returns the IDs of items. A star marks a default one, and a question mark one that is omitted.
func describeItems(items []Item) string {
	var out []string
	for _, item := range items {
		if item.Omitted {
			item.ImportID = "?"
		} else if item.IsDefault {
			item.ImportID += "*"
		}
		out = append(out, item.ImportID)
	}
	return strings.Join(out, " ")
}

func ec2Items(set string, bodies ...string) string {
	return element(set, element("item", strings.Join(bodies, "</item><item>")))
}

func TestListAll(t *testing.T) {
	key := func(id, more string) string { return `{"KeyMetadata":{"KeyId":"` + id + `"` + more + `}}` }
	for _, tt := range []struct {
		typeName, want, request string
		scope                   map[string]string
		answers                 canned.Answers
	}{
		{typeName: "aws_subnet", want: "subnet-1* subnet-3", request: "Filter.1.Value.1=vpc-1", scope: map[string]string{"vpc_id": "vpc-1"},
			answers: canned.Answers{"DescribeSubnets": {
				ec2Items("subnetSet", element("subnetId", "subnet-1")+element("defaultForAz", "true"),
					element("subnetId", "subnet-2")+element("ownerId", "999999999999")) + element("nextToken", "n"),
				ec2Items("subnetSet", element("subnetId", "subnet-3")+element("ownerId", canned.Account)),
			}}},
		{typeName: "aws_security_group", want: "sg-1", request: "Filter.1.Value.1=vpc-d", scope: map[string]string{"vpc_id": DefaultVPC},
			answers: canned.Answers{
				"DescribeVpcs":           {ec2Items("vpcSet", element("vpcId", "vpc-d"))},
				"DescribeSecurityGroups": {ec2Items("securityGroupInfo", element("groupId", "sg-1"))},
			}},
		{typeName: "aws_security_group", scope: map[string]string{"vpc_id": DefaultVPC}, answers: canned.Answers{"DescribeVpcs": {""}}},
		{typeName: "aws_route_table", want: "rtb-1* rtb-2", answers: canned.Answers{"DescribeRouteTables": {ec2Items("routeTableSet",
			element("routeTableId", "rtb-1")+ec2Items("associationSet", element("main", "true")), element("routeTableId", "rtb-2"))}}},
		{typeName: "aws_nat_gateway", want: "nat-2", answers: canned.Answers{"DescribeNatGateways": {ec2Items("natGatewaySet",
			element("natGatewayId", "nat-1")+element("state", "deleted"), element("natGatewayId", "nat-2")+element("state", "available"))}}},
		{typeName: "aws_kms_key", answers: canned.Answers{
			"ListKeys": {`{"Keys":[{"KeyId":"k"}]}`}, "DescribeKey": {key("k", `,"KeyManager":"AWS"`)},
		}},
		{typeName: "aws_kms_key", want: "k", answers: canned.Answers{
			"ListKeys": {`{"Keys":[{"KeyId":"k"}]}`}, "DescribeKey": {key("k", "")}, "ListResourceTags": {""},
		}},
		{typeName: "aws_kms_key", want: "?", answers: canned.Answers{
			"ListKeys": {`{"Keys":[{"KeyId":"k"}]}`}, "DescribeKey": {"!AccessDeniedException no resource-based policy allows it"},
		}},
		{typeName: "aws_ecs_task_definition", want: "t/web:2 t/web:1", request: `"sort":"DESC"`, scope: map[string]string{"family": "web"},
			answers: canned.Answers{"ListTaskDefinitions": {`{"taskDefinitionArns":["t/web2:1","t/web:2","t/web:1"]}`}}},
		{typeName: "aws_secretsmanager_secret", scope: map[string]string{"name": "db"},
			answers: canned.Answers{"DescribeSecret": {`{"ARN":"a","Name":"db","DeletedDate":1}`}}},
	} {
		a, fake := account(t, tt.answers)
		items, err := a.ListAll(t.Context(), tt.typeName, "", tt.scope)
		if calls := strings.Join(fake.Calls(), "\n"); err != nil || describeItems(items) != tt.want || !strings.Contains(calls, tt.request) {
			t.Errorf("%s %v: %q, %v, want %q after\n%s", tt.typeName, tt.scope, describeItems(items), err, tt.want, calls)
		}
	}
}

func TestEveryListerReportsAFailure(t *testing.T) {
	for typeName := range allListers() {
		if items, err := New(unreachable, nil).ListAll(t.Context(), typeName, "", nil); err == nil {
			t.Errorf("%s: %v, and no error", typeName, items)
		}
	}
}

func allListers() map[string]lister {
	all := map[string]lister{}
	for row := range awstypes.All() {
		if how, ok := listerOf(row.Name); ok {
			all[row.Name] = how
		}
	}
	maps.Copy(all, listers)
	maps.Copy(all, furtherListers)
	return all
}

func TestListAllListsTheRegionOnceForManyParents(t *testing.T) {
	const parents = 100
	var rules []string
	for n := range parents {
		rules = append(rules, fmt.Sprintf("<securityGroupRuleId>sgr-%d</securityGroupRuleId><groupId>sg-%[1]d</groupId>", n))
	}
	var pages []string
	for _, rule := range rules[:narrowListings] {
		pages = append(pages, ec2Items("securityGroupRuleSet", rule))
	}
	a, _ := account(t, canned.Answers{"DescribeSecurityGroupRules": append(pages, ec2Items("securityGroupRuleSet", rules...))})
	for n := range parents {
		scope := map[string]string{"security_group_id": fmt.Sprint("sg-", n)}
		items, err := a.ListAll(t.Context(), "aws_vpc_security_group_ingress_rule", "", scope)
		if err != nil || describeItems(items) != fmt.Sprint("sgr-", n) {
			t.Fatalf("%v: %s, %v", scope, describeItems(items), err)
		}
	}
}

func TestServicesTellWhatAWSManages(t *testing.T) {
	for typeName, answers := range map[string]canned.Answers{
		"aws_kms_key":               {"DescribeKey": {`{"KeyMetadata":{"KeyManager":"AWS"}}`, `{"KeyMetadata":{"KeyManager":"CUSTOMER"}}`}},
		"aws_cloudwatch_event_rule": {"DescribeRule": {`{"ManagedBy":"ecs.amazonaws.com"}`, `{}`}},
		"aws_network_interface": {"DescribeNetworkInterfaces": {
			ec2Items("networkInterfaceSet", element("requesterManaged", "true")),
			ec2Items("networkInterfaceSet", element("interfaceType", "interface")),
		}},
	} {
		a, _ := account(t, answers)
		for _, want := range []bool{true, false} {
			if got, err := a.IsManagedByAWS(t.Context(), typeName, "", "x"); got != want || err != nil {
				t.Errorf("%s: %t, %v, want %t", typeName, got, err, want)
			}
		}
	}
}

// unreachable returns a session whose calls all fail.
func unreachable() (*awsclient.Session, error) {
	config := aws.Config{
		Region: canned.Region, Credentials: aws.AnonymousCredentials{}, HTTPClient: noNetwork{},
		Retryer: func() aws.Retryer { return aws.NopRetryer{} },
	}
	return awsclient.New(config, canned.Account, canned.Region), nil
}

type noNetwork struct{}

func (noNetwork) Do(*http.Request) (*http.Response, error) { return nil, errors.New("no network") }
