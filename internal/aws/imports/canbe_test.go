package imports

import (
	"strings"
	"testing"
)

func TestCanBe(t *testing.T) {
	for _, c := range []struct {
		typeName, resource string
		want               bool
	}{
		{"aws_instance", "i-1", true},
		{"aws_instance", "ami-1", false},
		{"aws_instance", "sir-1", false},
		{"estate_vpc", "ec2 vpc/vpc-1", true},
		{"aws_ebs_volume", "ec2 snapshot/snap-1", false},
		{"aws_vpc_endpoint", "vpce-svc-1", false},
		{"aws_ami_copy", "ami-1", true},
		{"aws_ami_copy", "snap-1", false},
		{"aws_spot_instance_request", "sir-1", true},
		{"aws_spot_instance_request", "i-1", false},
		{"aws_ecs_service", "ecs service/main/web", true},
		{"aws_ecs_service", "ecs task/main/1", false},
		{"aws_db_instance", "rds snapshot:rds:main", false},
		{"aws_db_snapshot_copy", "rds snapshot:copy", true},
		{"aws_cloudformation_stack", "appstream stack/member", false},
		{"aws_dynamodb_table", "dynamodb global-table/t", false},
		{"aws_eks_addon", "eks addon/an-unknown-variant", true},
		{"aws_apprunner_service", "apprunner service/web/1", true},
		{"aws_apprunner_service", "sqs queue", false},
		{"aws_apprunner_service", "ecs task/main/1", false},
		{"aws_apprunner_service", "fleet-1", false},
	} {
		name := c.resource
		if service, resource, ok := strings.Cut(name, " "); ok {
			name = "arn:aws:" + service + ":eu-west-1:1:" + resource
		}
		if got := CanBe(c.typeName, name); got != c.want {
			t.Errorf("CanBe(%s, %s) = %v", c.typeName, name, got)
		}
	}
}
