package discovery

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// configOf returns a configuration from the members of a JSON object. The value "?" is unknown.
func configOf(t *testing.T, members string) tfvalue.Object {
	t.Helper()
	var values map[string]any
	if err := json.Unmarshal([]byte("{"+members+"}"), &values); err != nil {
		t.Fatal(err)
	}
	config := tfvalue.Object{}
	for name, value := range values {
		if config[name], _ = msgpack.Marshal(value); value == "?" {
			config[name] = unknownValue
		}
	}
	return config
}

// similarCase is a configuration, AWS's responses, and the import IDs of the result. A star marks a default resource, and an
// exclamation mark an obstacle. shows has a listed value of the first, as name=value, and obstacle a part of its sentence.
type similarCase struct {
	typeName, config, want, shows, obstacle, request string
	answers                                          canned.Answers
}

func (tt similarCase) check(t *testing.T) {
	t.Helper()
	a, fake := account(t, tt.answers)
	r := &Resolver{Source: a}
	all, err := r.Similar(t.Context(), Query{Type: tt.typeName, Config: configOf(t, tt.config)})
	if err != nil || !all.Complete {
		t.Errorf("%s %s: %+v, %v", tt.typeName, tt.config, all, err)
		return
	}
	var got []string
	for _, c := range all.All {
		id := r.CommandID(tt.typeName, "", c)
		if c.IsDefault {
			id += "*"
		}
		if c.Obstacle != "" {
			id += "!"
		}
		got = append(got, id)
	}
	if calls := strings.Join(fake.Calls(), "\n"); strings.Join(got, " ") != tt.want || !strings.Contains(calls, tt.request) {
		t.Errorf("%s %s: %q, want %q after\n%s", tt.typeName, tt.config, got, tt.want, calls)
	} else if name, value, _ := strings.Cut(tt.shows, "="); tt.want != "" {
		if listed, _ := all.All[0].Listed.IDPart(name); listed != value || !strings.Contains(all.All[0].Obstacle, tt.obstacle) {
			t.Errorf("%s %s: %s is listed as %q, with the obstacle %q", tt.typeName, tt.config, name, listed, all.All[0].Obstacle)
		}
	}
}

func TestSimilarResourcesHaveAnyName(t *testing.T) {
	policy := `{"Statement":[{"Sid":"lambda-1f","Principal":{"Service":"sns.amazonaws.com"},"Condition":{"ArnLike":{"AWS:SourceArn":"t"}}}]}`
	topic := canned.ARN("sns", "jobs")
	for _, tt := range []similarCase{
		{typeName: "aws_cloudwatch_log_group", config: `"name":"app"`, want: "/aws/other", request: "DescribeLogGroups {}",
			answers: canned.Answers{"DescribeLogGroups": {`{"logGroups":[{"logGroupName":"/aws/other"}]}`}}},
		{typeName: "aws_iam_role", config: `"name_prefix":"app-"`, want: "web", shows: "path=/service-role/", answers: canned.Answers{
			"ListRoles": {"<Roles><member><RoleName>web</RoleName><Path>/service-role/</Path></member></Roles>"}}},
		{typeName: "aws_secretsmanager_secret", config: `"name":"db"`, want: "a", shows: "name=prod/db",
			answers: canned.Answers{"ListSecrets": {`{"SecretList":[{"ARN":"a","Name":"prod/db"}]}`}}},
		{typeName: "aws_s3_object", config: `"bucket":"b","key":"a.txt"`, want: "b/A.txt",
			answers: canned.Answers{"ListObjectsV2": {"<ListBucketResult><Contents><Key>A.txt</Key></Contents></ListBucketResult>"}}},
		{typeName: "aws_ecs_task_definition", config: `"family":"web"`, want: "t/web:2 t/api:1",
			answers: canned.Answers{"ListTaskDefinitions": {`{"taskDefinitionArns":["t/web:2","t/web:1","t/api:1"]}`}}},
		{typeName: "aws_route_table", config: `"vpc_id":"vpc-1"`, want: "rtb-1*", request: "vpc-1", answers: canned.Answers{"DescribeRouteTables": {
			ec2Items("routeTableSet", element("routeTableId", "rtb-1")+ec2Items("associationSet", element("main", "true")))}}},
		{typeName: "aws_vpc", want: "vpc-1*",
			answers: canned.Answers{"DescribeVpcs": {ec2Items("vpcSet", element("vpcId", "vpc-1")+element("isDefault", "true"))}}},
		{typeName: "aws_ec2_transit_gateway_route_table", want: "tgw-rtb-1*", answers: canned.Answers{"DescribeTransitGatewayRouteTables": {ec2Items(
			"transitGatewayRouteTables", element("transitGatewayRouteTableId", "tgw-rtb-1")+element("defaultAssociationRouteTable", "true"))}}},
		{typeName: "aws_cloudwatch_event_target", config: `"rule":"r","target_id":"jobs","arn":"x"`, want: "default/r/Id5c", shows: "arn=y",
			answers: canned.Answers{"ListTargetsByRule": {`{"Targets":[{"Id":"Id5c","Arn":"y"}]}`}}},
		{typeName: "estate_iam_role_policy", config: `"role":"job"`, want: "job:Publish", shows: "role=job",
			answers: canned.Answers{"ListRolePolicies": {"<PolicyNames><member>Publish</member></PolicyNames>"}}},
		{typeName: "aws_iam_role_policy", config: `"role":"gone"`, answers: canned.Answers{"ListRolePolicies": {"!404 NoSuchEntity no role"}}},
		{typeName: "aws_lambda_permission", config: `"function_name":"f","statement_id":"sns"`, want: "f/lambda-1f", shows: "source_arn=t",
			answers: canned.Answers{"GetPolicy": {`{"Policy":` + strconv.Quote(policy) + `}`}}},
		{typeName: "aws_apigatewayv2_integration", config: `"api_id":"a","integration_uri":"invoke"`, want: "a/i", shows: "integration_uri=f",
			answers: canned.Answers{"GetIntegrations": {`{"items":[{"integrationId":"i","integrationUri":"f"}]}`}}},
		{typeName: "aws_sns_topic_subscription", config: `"topic_arn":"` + topic + `","endpoint":"x"`, want: topic + ":1", shows: "endpoint=y",
			answers: canned.Answers{"ListSubscriptionsByTopic": {
				"<Subscriptions><member><SubscriptionArn>" + topic + ":1</SubscriptionArn><Endpoint>y</Endpoint></member></Subscriptions>"}}},
		{typeName: "aws_kms_alias", config: `"target_key_id":"k","name":"alias/a"`, want: "alias/b", shows: "name=alias/b",
			answers: canned.Answers{"ListAliases": {`{"Aliases":[{"AliasName":"alias/b"}]}`}}},
		{typeName: "aws_cloudwatch_log_metric_filter", config: `"log_group_name":"g","name":"a"`, want: "g:b", shows: "pattern=ERROR",
			answers: canned.Answers{"DescribeMetricFilters": {`{"metricFilters":[{"filterName":"b","filterPattern":"ERROR"}]}`}}},
		{typeName: "aws_route", config: `"route_table_id":"rtb-1"`, want: "rtb-1_0.0.0.0/0", shows: "gateway_id=igw-1",
			answers: canned.Answers{"DescribeRouteTables": {ec2Items("routeTableSet", element("routeTableId", "rtb-1")+ec2Items("routeSet",
				element("destinationCidrBlock", "10.0.0.0/16")+element("gatewayId", "local"),
				element("destinationCidrBlock", "0.0.0.0/0")+element("gatewayId", "igw-1")))}}},
	} {
		tt.check(t)
	}
}

func TestSimilarNeedsTheParentOfAChild(t *testing.T) {
	r := &Resolver{Source: New(unreachable, nil)}
	for _, tt := range []struct {
		typeName, config string
		want             error
	}{
		{"aws_iam_role_policy", `"role":"?"`, ErrUnknownArgument},
		{"aws_route_table_association", `"subnet_id":"?"`, ErrUnknownArgument},
		{"aws_security_group_rule", `"security_group_id":"sg-1","source_security_group_id":"?"`, ErrUnknownArgument},
		{"aws_iam_role_policy_attachment", `"role":"app"`, ErrUnsupported},
		{"aws_s3_bucket_policy", `"bucket":"app"`, ErrUnsupported},
	} {
		if _, err := r.Similar(t.Context(), Query{Type: tt.typeName, Config: configOf(t, tt.config)}); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.typeName, err, tt.want)
		}
	}
}

func TestObstacles(t *testing.T) {
	rule := func(id, protocol, port, source string) string {
		return element("securityGroupRuleId", id) + element("ipProtocol", protocol) + element("fromPort", port) + element("toPort", port) + source
	}
	rules := func() canned.Answers {
		return canned.Answers{"DescribeSecurityGroupRules": {ec2Items("securityGroupRuleSet",
			rule("sgr-1", "tcp", "22", element("cidrIpv4", "192.0.2.0/24")), rule("sgr-2", "tcp", "80", element("cidrIpv4", "198.51.100.0/24")),
			rule("sgr-3", "-1", "-1", element("referencedGroupInfo", element("groupId", "sg-1"))))}}
	}
	records := func() canned.Answers {
		record := func(name, kind string) string {
			return element("ResourceRecordSet", element("Name", name)+element("Type", kind))
		}
		return canned.Answers{"ListResourceRecordSets": {element("ListResourceRecordSetsResponse",
			element("ResourceRecordSets", record("a.example.", "SOA")+record(`\052.a.example.`, "A")))}}
	}
	volumes := func(isShareable string) canned.Answers {
		return canned.Answers{"DescribeVolumes": {ec2Items("volumeSet", element("volumeId", "vol-1")+element("multiAttachEnabled", isShareable)+
			ec2Items("attachmentSet", element("instanceId", "i-1")+element("device", "/dev/sdf")))}}
	}
	const ssh = `"security_group_id":"sg-1","protocol":"6","from_port":22,"to_port":22,"cidr_blocks":["192.0.2.0/24","198.51.100.0/24"],"type":`
	for _, tt := range []similarCase{
		{typeName: "aws_security_group_rule", config: ssh + `"ingress"`, answers: rules(),
			want: "sg-1_ingress_6_22_22_192.0.2.0/24!", obstacle: "for 192.0.2.0/24, and"},
		{typeName: "aws_secretsmanager_secret", config: `"name":"db"`, want: "a!", obstacle: "scheduled for deletion", answers: canned.Answers{
			"ListSecrets": {`{"SecretList":[{"ARN":"a","Name":"db","DeletedDate":1},{"ARN":"b","Name":"db-2","DeletedDate":1}]}`}}},
		{typeName: "aws_security_group_rule", config: ssh + `"egress"`, answers: rules()},
		{typeName: "aws_security_group_rule", answers: rules(), want: "sg-1_ingress_all_0_0_self!",
			config: `"security_group_id":"sg-1","type":"ingress","protocol":"all","from_port":0,"to_port":0,"self":true,"prefix_list_ids":["pl-1"]`},
		{typeName: "aws_route_table_association", config: `"subnet_id":"subnet-1","route_table_id":"rtb-1"`, want: "subnet-1/rtb-2!", obstacle: "rtb-2",
			answers: canned.Answers{"DescribeRouteTables": {ec2Items("routeTableSet",
				element("routeTableId", "rtb-2")+ec2Items("associationSet", element("subnetId", "subnet-1"), element("subnetId", "subnet-2")))}}},
		{typeName: "aws_subnet", config: `"vpc_id":"vpc-1","cidr_block":"10.0.1.0/24"`, want: "subnet-2! subnet-1", obstacle: "10.0.0.0/20",
			answers: canned.Answers{"DescribeSubnets": {ec2Items("subnetSet",
				element("subnetId", "subnet-1")+element("vpcId", "vpc-1")+element("cidrBlock", "10.0.16.0/20"),
				element("subnetId", "subnet-2")+element("vpcId", "vpc-1")+element("cidrBlock", "10.0.0.0/20"))}}},
		{typeName: "aws_iam_policy", config: `"name":"app"`, want: "arn:aws:iam::1:policy/service-role/App!", answers: canned.Answers{
			"ListPolicies": {"<Policies><member><Arn>arn:aws:iam::1:policy/service-role/App</Arn></member></Policies>"}}},
		{typeName: "aws_security_group", config: `"vpc_id":"vpc-1","name":"web"`, want: "sg-1!", answers: canned.Answers{
			"DescribeSecurityGroups": {ec2Items("securityGroupInfo", element("groupId", "sg-1")+element("groupName", "Web"))}}},
		{typeName: "aws_internet_gateway_attachment", config: `"vpc_id":"vpc-1","internet_gateway_id":"igw-1"`, want: "igw-2:vpc-1!",
			answers: canned.Answers{"DescribeInternetGateways": {ec2Items("internetGatewaySet",
				element("internetGatewayId", "igw-2")+ec2Items("attachmentSet", element("vpcId", "vpc-1")),
				element("internetGatewayId", "igw-3")+ec2Items("attachmentSet", element("vpcId", "vpc-3")))}}},
		{typeName: "aws_volume_attachment", config: `"instance_id":"i-1","volume_id":"vol-2","device_name":"/dev/sdf"`, answers: volumes("true"),
			want: "/dev/sdf:vol-1:i-1!"},
		{typeName: "aws_volume_attachment", config: `"instance_id":"i-2","volume_id":"vol-1"`, answers: volumes("false"), want: "/dev/sdf:vol-1:i-1!"},
		{typeName: "aws_volume_attachment", config: `"instance_id":"i-2","volume_id":"vol-1"`, answers: volumes("true")},
		{typeName: "aws_route53_record", config: `"zone_id":"Z","name":"*","type":"CNAME"`, answers: records(), want: "Z_*_A! Z_a.example_SOA*"},
		{typeName: "aws_route53_record", config: `"zone_id":"Z","name":"*.a.example","type":"A","set_identifier":"blue"`, answers: records(),
			want: "Z_*.a.example_A! Z_a.example_SOA*"},
		{typeName: "aws_route53_record", config: `"zone_id":"Z","name":"*","type":"TXT"`, answers: records(), want: "Z_a.example_SOA* Z_*.a.example_A"},
		{typeName: "aws_cloudfront_distribution", config: `"aliases":["a.example","b.example"]`, want: "E1!", obstacle: "b.example",
			answers: canned.Answers{"ListDistributions": {"<DistributionList><Items><DistributionSummary><Id>E1</Id>" +
				"<Aliases><Items><CNAME>b.example</CNAME></Items></Aliases></DistributionSummary></Items></DistributionList>"}}},
		{typeName: "aws_lb_listener_rule", config: `"listener_arn":"l","priority":10`, want: "r!", obstacle: "priority", answers: canned.Answers{
			"DescribeRules": {"<Rules><member><RuleArn>r</RuleArn><Priority>10</Priority></member></Rules>"}}},
	} {
		tt.check(t)
	}
}
