package imports

import (
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
)

// TestOf has the documentation's example of each way in which an id comes out of an ARN. %s stands for the ARN.
func TestOf(t *testing.T) {
	const own = "arn:aws:SERVICE:us-east-1:123456789012:"
	for _, c := range []struct{ resourceType, service, resource, id string }{
		{"aws_vpc", "ec2", "vpc/vpc-a01106c2", "vpc-a01106c2"},
		{"aws_lb", "elasticloadbalancing", "loadbalancer/app/front/50dc6c495c0c9188", "%s"},
		{"aws_alb", "elasticloadbalancing", "loadbalancer/app/front/50dc6c495c0c9188", "%s"},
		{"aws_api_gateway_domain_name", "apigateway", "/domainnames/dev.example.com", "dev.example.com"},
		{"aws_api_gateway_domain_name", "apigateway", "/domainnames/dev.example.com+abcde12345", "dev.example.com/abcde12345"},
		{"aws_apigatewayv2_stage", "apigateway", "/apis/aabbccddee/stages/$default", "aabbccddee/$default"},
		{"aws_wafv2_ip_set", "wafv2", "global/ipset/example/a1b2c3d4", "a1b2c3d4/example/CLOUDFRONT"},
		{"aws_ecr_repository", "ecr", "repository/team/test-service", "team/test-service"},
		{"aws_ecs_service", "ecs", "service/cluster-name/service-name", "cluster-name/service-name"},
		{"aws_autoscaling_group", "autoscaling", "autoScalingGroup:a0b1-00:autoScalingGroupName/web", "web"},
		{"aws_db_snapshot", "rds", "snapshot:rds:mydb-2026-01-01", "rds:mydb-2026-01-01"},
		{"aws_glue_connection", "glue", "connection/MyConnection", "123456789012:MyConnection"},
		{"aws_sqs_queue", "sqs", "MyQueue", "https://sqs.us-east-1.amazonaws.com/123456789012/MyQueue"},
		{"aws_cloudwatch_event_rule", "events", "rule/sign-in", "sign-in"},
		{"aws_cloudwatch_event_rule", "events", "rule/aws.partner/example.com/one/sign-in", "aws.partner/example.com/one/sign-in"},
		{"aws_iam_role", "iam", "role/a/b:c/developer_name", "developer_name"},
		{"aws_cognito_identity_pool", "cognito-identity", "identitypool/us-west-2:1a234567", "us-west-2:1a234567"},
		{"aws_ssm_parameter", "ssm", "parameter/my_path/my_paramname", "/my_path/my_paramname"},
		{"aws_cloudwatch_log_group", "logs", "log-group:/aws/lambda/yada:*", "/aws/lambda/yada"},
		{"aws_cloudwatch_metric_alarm", "cloudwatch", "alarm:5xx: web/api", "5xx: web/api"},

		// An import of ours would read some keys as something else.
		{"estate_iam_role", "iam", "role/app", "app"},
		{"estate_iam_role", "iam", "role/id=x", "id=id=x"},
		{"estate_cloudwatch_log_group", "logs", "log-group:module.a.estate_cloudwatch_log_group.a", "id=module.a.estate_cloudwatch_log_group.a"},
		{"estate_cloudwatch_log_group", "logs", "log-group:estate_vpc.a", "estate_vpc.a"},
	} {
		name := strings.Replace(own, "SERVICE", c.service, 1) + c.resource
		want := strings.Replace(c.id, "%s", name, 1)
		if id, err := Of(c.resourceType, name); err != nil || id != want {
			t.Errorf("%s of %s: got %q, %v, want %s", c.resourceType, name, id, err, want)
		}
	}
	if id, err := Of("aws_sqs_queue", "arn:aws-cn:sqs:cn-north-1:1:q"); id != "https://sqs.cn-north-1.amazonaws.com.cn/1/q" {
		t.Errorf("a queue in China: %q, %v", id, err)
	}
}

// TestOfRefuses is about answers that are none: each error says why.
func TestOfRefuses(t *testing.T) {
	const ec2 = "arn:aws:ec2:eu-west-1:123456789012:"
	for _, c := range []struct{ resourceType, arn, want string }{
		{"aws_vpc", "vpc-1", `"vpc-1" is no ARN`},
		{"aws_vpc", ec2 + "subnet/subnet-1", "subnet-1 is of aws_default_subnet or aws_subnet, not of aws_vpc"},
		{"aws_vpc", ec2 + "vpc/", "is not of aws_vpc, whose ARNs are arn:*:ec2:*:*:vpc/{id}"},
		{"aws_vpc", ec2 + "vpc/vpc-1/more", "whose ARNs are"},
		{"aws_vpc", "arn:aws:rds:eu-west-1:123456789012:vpc/vpc-1", "whose ARNs are"},
		{"aws_cloudwatch_log_group", "arn:aws:logs:eu-west-1:1:log-group:a:log-stream:b", "log-group:{name:} or arn:*:logs:*:*:log-group:{name:}:*"},
		{"aws_iam_role", "arn:aws:iam::1:role/path/", "whose ARNs are"},
		{"aws_sqs_queue", "arn:aws:sqs::1:q", "import wants the region, and arn:aws:sqs::1:q tells none"},
		{"aws_sqs_queue", "arn:aws-mars:sqs:eu-west-1:1:q", "import wants the domain"},
		{"aws_key_pair", ec2 + "key-pair/key-0123456789abcdef0", "of aws_key_pair does not tell what import wants: it is the name"},
		{"estate_iam_role_policy", "arn:aws:iam::1:role/r", "estate_iam_role_policy is imported by its arguments, and not by an ARN: ROLE:NAME"},
		{"estate_nothing", ec2 + "vpc/vpc-1", `"estate_nothing" is not known here: see https://registry.terraform.io/providers/hashicorp/aws/latest/docs/resources/nothing#import`},
		{"google_vpc", ec2 + "vpc/vpc-1", `"google_vpc" is no resource type of AWS`},
		{"estate_", ec2 + "vpc/vpc-1", "is no resource type of AWS"},
	} {
		if id, err := Of(c.resourceType, c.arn); err == nil || id != "" || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s of %s: got %q, %v, want an error with %q", c.resourceType, c.arn, id, err, c.want)
		}
	}
}

func TestNamed(t *testing.T) {
	home := arn.ARN{Partition: "aws", Region: "eu-west-1", AccountID: "1"}
	for _, c := range []struct {
		typeName  string
		arguments map[string]string
		want      string
	}{
		{"aws_s3_bucket", map[string]string{"bucket": "b"}, "b"},
		{"aws_s3_bucket", nil, ""}, // AWS names it, or a prefix does
		{"aws_sqs_queue", map[string]string{"name": "q"}, "https://sqs.eu-west-1.amazonaws.com/1/q"},
		{"aws_sns_topic", map[string]string{"name": "t"}, "arn:aws:sns:eu-west-1:1:t"},
		{"aws_lb", map[string]string{"name": "l"}, ""}, // its ARN ends with an id
		{"aws_cloudwatch_event_rule", map[string]string{"name": "r"}, "r"},
		{"aws_cloudwatch_event_rule", map[string]string{"name": "r", "event_bus_name": "b"}, "b/r"},
		{"aws_ssm_parameter", map[string]string{"name": "p"}, "p"},
		{"aws_ecs_service", map[string]string{"cluster": "arn:aws:ecs:eu-west-1:1:cluster/c", "name": "s"}, "c/s"},
		{"aws_iam_policy", map[string]string{"name": "p", "path": "/a/"}, "arn:aws:iam::1:policy/a/p"},
		{"aws_iam_openid_connect_provider", map[string]string{"url": "https://x.example"}, "arn:aws:iam::1:oidc-provider/x.example"},
		{"aws_secretsmanager_secret", map[string]string{"name": "s"}, ""},
		{"aws_s3_object", map[string]string{"bucket": "b", "key": "a/k"}, "b/a/k"},
		{"aws_s3_object", map[string]string{"key": "k"}, ""},
		{"aws_cloudwatch_event_rule", map[string]string{"name": "r", "event_bus_name": "default"}, "r"},
		{"aws_batch_compute_environment", map[string]string{"name": "v6"}, "v6"},
		{"aws_batch_compute_environment", map[string]string{"compute_environment_name": "v5"}, "v5"},
		{"aws_cloudfront_function", map[string]string{"name": "f"}, "f"},
		{"aws_default_route_table", map[string]string{"default_route_table_id": "rtb-1"}, "rtb-1"},
		{"aws_vpc_peering_connection_accepter", map[string]string{"vpc_peering_connection_id": "pcx-1"}, "pcx-1"},
		{"aws_appautoscaling_target", map[string]string{"service_namespace": "n", "resource_id": "r", "scalable_dimension": "d"}, "n/r/d"},
		{"aws_eks_capability", map[string]string{"cluster_name": "c", "capability_name": "a"}, "c,a"},
		{"aws_service_discovery_private_dns_namespace", map[string]string{"name": "n", "vpc": "vpc-1"}, ""},
		{"aws_service_discovery_private_dns_namespace", map[string]string{"id": "ns-1", "vpc": "vpc-1"}, "ns-1:vpc-1"},
		{"aws_unheard_of", map[string]string{"name": "x"}, ""},
	} {
		if got := Named(c.typeName, home, func(name string) string { return c.arguments[name] }); got != c.want {
			t.Errorf("%s %v: got %q, want %q", c.typeName, c.arguments, got, c.want)
		}
	}
}
