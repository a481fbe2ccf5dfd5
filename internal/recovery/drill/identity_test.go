package drill

import (
	"strings"
	"testing"
)

// parseAttributes reads "name=value name=value".
func parseAttributes(text string) attributes {
	out := attributes{}
	for pair := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(pair, "=")
		out[name] = value
	}
	return out
}

func TestSameResource(t *testing.T) {
	const generated, function = "id=r-20260101120000123400000001", "arn:aws:lambda:eu-west-1:1:function:"
	for _, c := range []struct {
		typeName, both, want, got string
		same                      bool
	}{
		{"aws_vpc", "tags=", "id=vpc-1", "id=vpc-1", true},
		{"aws_vpc", "tags=", "id=vpc-1", "id=vpc-2", false},
		{"aws_dynamodb_table", "tags= id=t", "region=eu-west-1", "region=us-east-1", false},
		{"aws_ecs_task_definition", "tags= id=web", "arn=web:1", "arn=web:2", false},
		{"aws_s3_object", "tags= arn=b/k", "id=k", "id=b/k", true},
		{"aws_iam_role_policy_attachment", "role=r policy_arn=p", generated, "id=r-p", true},
		{"aws_iam_role_policy_attachment", "policy_arn=p", generated + " role=r", "id=s-p role=s", false},
		{"aws_alb_target_group_attachment", "target_group_arn=g target_id=i", generated, "id=g-i", true},
		{"aws_alb_target_group_attachment", "target_group_arn=g target_id=i", generated, "id=g-i port=80", false},
		{"aws_lambda_permission", "id=s statement_id=s", "function_name=f", "function_name=" + function + "f", true},
		{"aws_lambda_permission", "id=s statement_id=s", "function_name=f", "function_name=" + function + "of", false},
		{"aws_lambda_permission", "id=s statement_id=s function_name=f", "qualifier=a", "qualifier=b", false},
		{"aws_security_group_rule", "id=sgrule-1 security_group_id=g", "to_port=65535", "to_port=0", true},
		{"aws_route53_record", "zone_id=Z type=A", "id=Z_Www._A name=Www.", "id=Z_www_A name=www", true},
		{"aws_secretsmanager_secret_version", "arn=s secret_id=s", "id=s|1 version_id=1", "id=s|2 version_id=2", false},
		{"aws_apigatewayv2_integration", "api_id=a", "id=1", "id=2", false},
		{"aws_ebs_encryption_by_default", "", generated, "id=default", true},
		{"aws_cloudformation_stack", "tags=", "id=arn:aws:cloudformation:eu-west-1:1:stack/s/0a", "id=s", true},
		{"aws_cloudformation_stack", "tags=", "id=arn:aws:cloudformation:eu-west-1:1:stack/s/0a", "id=t", false},
		{"aws_not_in_the_table", "parent=a", generated, "id=a", true},
		{"aws_not_in_the_table", "", "parent=a", "parent=b", false},
	} {
		if sameResource(c.typeName, parseAttributes(c.both+" "+c.want), parseAttributes(c.both+" "+c.got)) != c.same {
			t.Errorf("wrong result for %+v", c)
		}
	}
}
