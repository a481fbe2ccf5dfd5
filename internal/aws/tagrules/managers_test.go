package tagrules

import "testing"

func TestOtherManager(t *testing.T) {
	type tags = map[string]string
	for _, tt := range []struct {
		live, configured tags
		want             string
	}{
		{tags{"aws:cloudformation:stack-name": "web", "aws:cloudformation:stack-id": "arn"}, nil, ""},
		{tags{"aws:cloudformation:stack-name": "eksctl", "kubernetes.io/cluster/c": "owned"}, nil, ""},
		{tags{"aws:cloudformation:stack-name": "web", "aws:autoscaling:groupName": "x"}, nil, `the Auto Scaling group "x"`},
		{tags{"aws:cloudformation:stack-name": "awseb", "elasticbeanstalk:environment-name": "e"}, nil, ""},
		{tags{"elasticbeanstalk:environment-name": "e"}, nil, `the Elastic Beanstalk environment "e"`},
		{tags{"aws:autoscaling:groupName": "x", "aws:ec2:fleet-id": "f"}, nil, `the Auto Scaling group "x"`},
		{tags{"elbv2.k8s.aws/cluster": "c"}, tags{"Name": "a"}, `the AWS Load Balancer Controller of the cluster "c"`},
		{tags{"aws:backup:source-resource": "vol-1"}, nil, "AWS Backup"},
		{tags{"kubernetes.io/cluster/c": "owned"}, nil, `the Kubernetes cluster "c"`},
		{tags{"kubernetes.io/cluster/c": "owned"}, tags{"kubernetes.io/cluster/c": "owned"}, ""},
		{tags{"kubernetes.io/cluster/c": "owned"}, tags{"kubernetes.io/cluster/d": "owned"}, `the Kubernetes cluster "c"`},
		{tags{"kubernetes.io/cluster/c": "shared", "karpenter.sh/discovery": "c", "AmazonECSManaged": ""}, nil, ""},
		{tags{"aws:ec2launchtemplate:id": "lt-1"}, nil, ""},
	} {
		if got := OtherManager("aws_instance", tt.live, tt.configured); got != tt.want {
			t.Errorf("%v, configured %v: %q, want %q", tt.live, tt.configured, got, tt.want)
		}
	}
}

func TestGuardDutyManagesOnlyWhatItCreates(t *testing.T) {
	for typeName, want := range map[string]string{
		"aws_vpc_endpoint": "GuardDuty", "aws_security_group": "GuardDuty", "estate_security_group": "GuardDuty",
		"aws_eks_cluster": "", "aws_ecs_cluster": "", "aws_instance": "",
	} {
		if got := OtherManager(typeName, map[string]string{"GuardDutyManaged": "true"}, nil); got != want {
			t.Errorf("%s: %q, want %q", typeName, got, want)
		}
	}
}

func TestStackOfNamesTheToolBehindTheStack(t *testing.T) {
	got := StackOf(map[string]string{stackIDKey: "arn", stackNameKey: "awseb", logicalIDKey: "Group", "elasticbeanstalk:environment-name": "e"})
	if want := (Stack{"arn", "Group", `the CloudFormation stack "awseb" of the Elastic Beanstalk environment "e"`}); got == nil || *got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
