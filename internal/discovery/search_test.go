package discovery

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const (
	suffix    = "20260101000000000000000001"
	hashed    = "tofu-0123456789abcdef0123"
	truncated = "<IsTruncated>true</IsTruncated><Marker>m</Marker>"
)

// block returns the arguments "name=value name=value". The value "?" is unknown.
func block(arguments string) func(string) (string, bool) {
	return func(name string) (string, bool) {
		for pair := range strings.FieldsSeq(arguments) {
			if value, ok := strings.CutPrefix(pair, name+"="); ok {
				return value, value != "?"
			}
		}
		return "", true
	}
}

func TestSearch(t *testing.T) {
	named := func(resource string) string { return element("Arn", iamARN+resource) }
	zone := func(id, name string) string {
		return element("HostedZones", element("HostedZone", element("Id", "/hostedzone/"+id)+element("Name", name)))
	}
	next := func(name string) string { return "<IsTruncated>true</IsTruncated>" + element("NextDNSName", name) }
	subscription := func(id, endpoint string) string {
		return element("SubscriptionArn", id) + "<Protocol>https</Protocol>" + element("Endpoint", endpoint)
	}
	items := func(kind string, bodies ...string) string {
		return element("Items", element(kind, strings.Join(bodies, "</"+kind+"><"+kind+">")))
	}
	delegationSet := func(id, name string) string {
		return element("DelegationSet", element("Id", "/delegationset/"+id)+element("CallerReference", name+"-terraform-"+suffix))
	}
	cidr := func(id, block, state string) string {
		return element("item", element("associationId", id)+element("cidrBlock", block)+element("cidrBlockState", element("state", state)))
	}
	aclAssociation := func(id, subnet string) string {
		return element("item", element("networkAclAssociationId", id)+element("subnetId", subnet))
	}
	for _, c := range []struct {
		typeName, arguments, want, action string
		pages                             []string
	}{
		{"aws_iam_role", "name_prefix=app-", "app-" + suffix, "ListRoles", []string{
			members("Roles", named("role/app-admin"), named("role/app-worker-"+suffix)) + truncated,
			members("Roles", named("role/team/app-"+suffix)),
		}},
		{"aws_iam_policy", "", iamARN + "policy/terraform-" + suffix, "ListPolicies", []string{
			members("Policies", named("policy/terraform-state"), named("policy/terraform-"+suffix)),
		}},
		{"aws_iam_role_policy", "role=r", "r:terraform-" + suffix, "ListRolePolicies", []string{
			members("PolicyNames", "manual", "terraform-"+suffix),
		}},
		{"aws_iam_role_policy", "role=missing", "", "ListRolePolicies", []string{"!404 NoSuchEntity no role"}},
		{"aws_iam_access_key", "user=u", "K1", "ListAccessKeys", []string{members("AccessKeyMetadata", element("AccessKeyId", "K1"))}},
		{"aws_iam_user_ssh_key", "username=u encoding=SSH", "u:K1:SSH", "ListSSHPublicKeys", []string{
			members("SSHPublicKeys", element("SSHPublicKeyId", "K1")),
		}},
		{"aws_route53_zone", "name=0/25.Example", "Z1 Z2", "ListHostedZonesByName", []string{
			element("R", zone("Z1", `0\05725.example.`)+next(`0\05725.example.`)),
			element("R", zone("Z2", `0\05725.example.`)+next("z.example.")),
		}},
		{"aws_route53_zone", "name=a.example", "", "ListHostedZonesByName", []string{element("R", zone("Z3", "b.example."))}},
		{"aws_ecs_service", "name=web", "default/web", "DescribeServices", []string{`{"services":[{"status":"ACTIVE"}]}`}},
		{"aws_ecs_service", "name=web", "", "DescribeServices", []string{`{"services":[{"status":"INACTIVE"}]}`}},
		{"aws_s3_bucket", "bucket_prefix=b-", "b-" + suffix, "ListBuckets", []string{
			"<R><Buckets><Bucket><Name>b-logs</Name></Bucket></Buckets><ContinuationToken>n</ContinuationToken></R>",
			"<R><Buckets><Bucket><Name>b-" + suffix + "</Name></Bucket></Buckets></R>",
		}},
		{"aws_kms_alias", "target_key_id=k", "alias/" + suffix, "ListAliases", []string{
			`{"Aliases":[{"AliasName":"alias/app"},{"AliasName":"alias/` + suffix + `"}]}`,
		}},
		{"aws_kms_grant", "key_id=k name=a grantee_principal=?", "k:1", "ListGrants", []string{
			`{"Grants":[{"GrantId":"1","Name":"a","GranteePrincipal":"p"},{"GrantId":"2","Name":"b"}]}`,
		}},
		{"aws_lambda_permission", "function_name=f qualifier=v statement_id_prefix=p", "f:v/p" + suffix + " f:v/" + hashed, "GetPolicy", []string{
			fmt.Sprintf(`{"Policy":%q}`, `{"Statement":[{"Sid":"public"},{"Sid":"p`+suffix+`"},{"Sid":"`+hashed+`"}]}`),
		}},
		{"aws_lambda_layer_version", "layer_name=l description=a", "l:1", "ListLayerVersions", []string{
			`{"LayerVersions":[{"LayerVersionArn":"l:2"},{"LayerVersionArn":"l:1","Description":"a"}]}`,
		}},
		{"aws_cloudwatch_event_target", "rule=r arn=a", "default/r/" + hashed, "ListTargetsByRule", []string{
			`{"Targets":[{"Id":"manual","Arn":"a"},{"Id":"terraform-` + suffix + `","Arn":"b"}],"NextToken":"n"}`,
			`{"Targets":[{"Id":"` + hashed + `","Arn":"a"}]}`,
		}},
		{"aws_sns_topic_subscription", "protocol=https endpoint=https://u:pw@a", regional("sns", "t:1"), "ListSubscriptionsByTopic", []string{
			members("Subscriptions", subscription(regional("sns", "t:1"), "https://u:****@a"),
				subscription(regional("sns", "t:2"), "https://b"), subscription("PendingConfirmation", "https://u:****@a")),
		}},
		{"aws_vpc_ipv4_cidr_block_association", "vpc_id=vpc-1", "c", "DescribeVpcs", []string{
			element("vpcSet", element("item", element("cidrBlock", "10.0.0.0/16")+element("cidrBlockAssociationSet",
				cidr("a", "10.0.0.0/16", "associated")+cidr("b", "10.1.0.0/16", "disassociated")+cidr("c", "10.1.0.0/16", "associated")))),
		}},
		{"aws_network_acl_association", "network_acl_id=acl-1 subnet_id=s-1", "b", "DescribeNetworkAcls", []string{
			element("networkAclSet", element("item", element("networkAclId", "acl-1")+element("associationSet",
				aclAssociation("a", "s-2")+aclAssociation("b", "s-1")))),
		}},
		{"aws_network_acl_association", "network_acl_id=acl-1 subnet_id=s-1", "", "DescribeNetworkAcls", []string{
			element("networkAclSet", element("item", element("networkAclId", "acl-2")+element("associationSet", aclAssociation("b", "s-1")))),
		}},
		{"aws_backup_selection", "plan_id=p name=daily", "p|2", "ListBackupSelections", []string{
			`{"BackupSelectionsList":[{"SelectionId":"1","SelectionName":"weekly"}],"NextToken":"n"}`,
			`{"BackupSelectionsList":[{"SelectionId":"2","SelectionName":"daily"}]}`,
		}},
		{"aws_securityhub_standards_subscription", "standards_arn=arn:aws:securityhub:::ruleset/cis/v/1.2.0",
			regional("securityhub", "subscription/cis/v/1.2.0"), "", nil},
		{"aws_apigatewayv2_model", "api_id=a name=m", "a/2", "GetModels", []string{
			`{"items":[{"modelId":"1","name":"other"}],"nextToken":"n"}`, `{"items":[{"modelId":"2","name":"m"}]}`,
		}},
		{"aws_apigatewayv2_route_response", "api_id=a route_id=r route_response_key=k", "a/r/2", "GetRouteResponses", []string{
			`{"items":[{"routeResponseId":"1","routeResponseKey":"other"},{"routeResponseId":"2","routeResponseKey":"k"}]}`,
		}},
		{"aws_apigatewayv2_integration_response", "api_id=a integration_id=i integration_response_key=k", "a/i/2",
			"GetIntegrationResponses", []string{
				`{"items":[{"integrationResponseId":"1"},{"integrationResponseId":"2","integrationResponseKey":"k"}]}`,
			}},
		{"aws_api_gateway_resource", "rest_api_id=a parent_id=p path_part=x", "a/2", "GetResources", []string{
			`{"item":[{"id":"1","parentId":"q","pathPart":"x"}],"position":"n"}`, `{"item":[{"id":"2","parentId":"p","pathPart":"x"}]}`,
		}},
		{"aws_apigatewayv2_route", "api_id=a route_key=$default", "a/2", "GetRoutes", []string{
			`{"items":[{"routeId":"1","routeKey":"GET /"},{"routeId":"2","routeKey":"$default"}]}`,
		}},
		{"aws_scheduler_schedule", "name=s", "default/s", "", nil},
		{"aws_cloudfront_origin_access_control", "name=site", "E2", "ListOriginAccessControls", []string{
			element("R", items("OriginAccessControlSummary", "<Id>E1</Id><Name>other</Name>")+"<NextMarker>m</NextMarker>"),
			element("R", items("OriginAccessControlSummary", "<Id>E2</Id><Name>site</Name>")),
		}},
		{"aws_cloudfront_key_group", "name=site", "G", "ListKeyGroups", []string{element("R", items("KeyGroupSummary",
			"<KeyGroup><Id>G</Id><KeyGroupConfig><Name>site</Name></KeyGroupConfig></KeyGroup>", "<KeyGroup/>",
		))}},
		{"aws_cloudfront_public_key", "", "K2", "ListPublicKeys", []string{element("R", items("PublicKeySummary",
			"<Id>K1</Id><Name>manual</Name>", "<Id>K2</Id>"+element("Name", "tf-"+suffix),
		))}},
		{"aws_route53_delegation_set", "reference_name=dns", "N2", "ListReusableDelegationSets", []string{
			element("R", element("DelegationSets", delegationSet("N1", "dns-old")+delegationSet("N2", "dns"))),
		}},
		{"aws_route53_query_log", "zone_id=Z", "q", "ListQueryLoggingConfigs", []string{
			element("R", element("QueryLoggingConfigs", element("QueryLoggingConfig", "<Id>q</Id>"))),
		}},
		{"aws_route53_resolver_query_log_config_association", "resource_id=v", "b", "ListResolverQueryLogConfigAssociations", []string{
			`{"ResolverQueryLogConfigAssociations":[{"Id":"a","ResourceId":"w"},{"Id":"b","ResourceId":"v"}]}`,
		}},
		{"aws_transfer_ssh_key", "server_id=s user_name=u body=B", "s/u/b", "DescribeUser", []string{
			`{"User":{"SshPublicKeys":[{"SshPublicKeyId":"a","SshPublicKeyBody":"A"},{"SshPublicKeyId":"b","SshPublicKeyBody":"B\n"}]}}`,
		}},
		{"aws_globalaccelerator_endpoint_group", "listener_arn=l", "b", "ListEndpointGroups", []string{
			`{"EndpointGroups":[{"EndpointGroupArn":"a","EndpointGroupRegion":"us-west-2"}],"NextToken":"n"}`,
			`{"EndpointGroups":[{"EndpointGroupArn":"b","EndpointGroupRegion":"eu-west-1"}]}`,
		}},
		{"aws_globalaccelerator_listener", "accelerator_arn=a", "l", "ListListeners", []string{`{"Listeners":[{"ListenerArn":"l"}]}`}},
		{"aws_apigatewayv2_deployment", "api_id=a", "a/2", "GetDeployments", []string{
			`{"items":[{"deploymentId":"1","autoDeployed":true},{"deploymentId":"2"}]}`,
		}},
		{"aws_s3_account_public_access_block", "", canned.Account, "", nil},
	} {
		t.Run(c.typeName, func(t *testing.T) {
			a, _ := account(t, canned.Answers{c.action: c.pages})
			if got, err := a.Search(t.Context(), c.typeName, "", block(c.arguments)); err != nil || strings.Join(got, " ") != c.want {
				t.Errorf("got %q, %v; want %q", got, err, c.want)
			}
		})
	}
}

type denyAll struct{}

func (denyAll) Do(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusForbidden, Header: http.Header{}, Body: http.NoBody}, nil
}

func TestDenialIsNeverAbsence(t *testing.T) {
	s := awsclient.New(aws.Config{HTTPClient: denyAll{}}, canned.Account, canned.Region)
	a := New(func() (*awsclient.Session, error) { return s, nil }, []string{"prod"})
	used := map[string]bool{}
	for row := range awstypes.All() {
		if row.Search != "" {
			used[row.Search] = true
			ids, err := a.Search(t.Context(), row.Name, "", func(string) (string, bool) { return "x", true })
			if err == nil && len(ids) == 0 || errors.Is(err, ErrUnsupported) {
				t.Errorf("a denied search for %s gave %v", row.Name, err)
			}
		}
		if row.Listing != "" || row.Name == "aws_vpc" {
			if _, err := a.List(t.Context(), row.Name, ""); err == nil {
				t.Errorf("a denied listing of %s reports absence", row.Name)
			}
		}
	}
	if len(used) != len(searches) {
		t.Errorf("the type table names %d of %d searches", len(used), len(searches))
	}
	for kind := range deletionChecks {
		service, resource, _ := strings.Cut(kind+"/a/b", ":")
		if service == "sns" {
			resource = "topic"
		}
		if deleted, err := Deleted(t.Context(), s, []string{regional(service, resource)}); err == nil || len(deleted) > 0 {
			t.Errorf("a denied check of %s gave %v, %v", kind, deleted, err)
		}
	}
}

func TestSearchThatCannotBeMade(t *testing.T) {
	a, _ := account(t, nil)
	for typeName, want := range map[string]error{"aws_vpc": ErrUnsupported, "aws_iam_role_policy": ErrUnknownArgument} {
		if _, err := a.Search(t.Context(), typeName, "", block("role=?")); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", typeName, err, want)
		}
	}
}

func TestSearchKeys(t *testing.T) {
	for _, c := range []struct {
		key, estate, want string
		denied            bool
	}{
		{`{"KeyMetadata":{"KeyManager":"CUSTOMER"}}`, "prod", "k", false},
		{`{"KeyMetadata":{"KeyManager":"CUSTOMER"}}`, "dev", "", false},
		{`{"KeyMetadata":{"KeyManager":"AWS"}}`, "prod", "", false},
		{`{"KeyMetadata":{"KeyState":"PendingDeletion"}}`, "prod", "", false},
		{`{"KeyMetadata":{"Origin":"EXTERNAL"}}`, "prod", "", false},
		{`{"KeyMetadata":{"MultiRegionConfiguration":{"MultiRegionKeyType":"REPLICA"}}}`, "prod", "", false},
		{"!AccessDeniedException because no resource-based policy allows the kms:DescribeKey action", "", "", false},
		{"!AccessDeniedException because no identity-based policy allows the kms:DescribeKey action", "", "", true},
	} {
		a, _ := account(t, canned.Answers{
			"ListKeys": {`{"Keys":[{"KeyId":"k"}]}`}, "DescribeKey": {c.key},
			"ListResourceTags": {`{"Tags":[{"TagKey":"tofu-estate","TagValue":"` + c.estate + `"}]}`},
		})
		for range 2 { // the second search has no responses left, and must not need any
			if got, err := a.Search(t.Context(), "aws_kms_key", "", block("")); (err != nil) != c.denied || strings.Join(got, " ") != c.want {
				t.Errorf("%s of %s: got %q, %v", c.key, c.estate, got, err)
			}
		}
	}
}
