package tagrules

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// manager is a tag that another tool or service puts on the resources that it creates.
type manager struct {
	// key is the tag's key. If it ends with a slash, the rest of the key names the manager, and otherwise the value does.
	key string
	// value is the only value that counts, if it is set.
	value string
	// phrase has %s in place of the name, if there is one.
	phrase string
	// types, if set, are the only ones that the manager creates. On a resource of another type, a user has set the tag.
	types []string
	// mayBeFromStack is set if a template can have the tag. On a resource of a stack, the stack then decides who manages it.
	mayBeFromStack bool
}

// managers are ordered from the most specific: node groups work through Auto Scaling.
// Tags that AWS or a controller adds to a resource that a user made do not belong here. Examples are
// AmazonECSManaged, aws:eks:cluster-name, karpenter.sh/discovery, and kubernetes.io/cluster/NAME with the value "shared".
var managers = []manager{
	{key: "elasticbeanstalk:environment-name", phrase: "the Elastic Beanstalk environment %s", mayBeFromStack: true},
	{key: "aws:servicecatalog:provisionedProductArn", phrase: "the Service Catalog product %s", mayBeFromStack: true},
	{key: "eks:nodegroup-name", phrase: "the EKS node group %s"},
	{key: "karpenter.sh/nodepool", phrase: "the Karpenter node pool %s"},
	{key: "karpenter.sh/provisioner-name", phrase: "the Karpenter provisioner %s"},
	{key: "karpenter.k8s.aws/ec2nodeclass", phrase: "the Karpenter node class %s"},
	{key: "karpenter.k8s.aws/cluster", phrase: "Karpenter in the cluster %s"},
	{key: "aws:autoscaling:groupName", phrase: "the Auto Scaling group %s"},
	{key: "aws:elasticmapreduce:job-flow-id", phrase: "the EMR cluster %s"},
	{key: "aws:cloud9:environment", phrase: "the Cloud9 environment %s"},
	{key: "aws:ec2spot:fleet-request-id", phrase: "the Spot Fleet %s"},
	{key: "aws:ec2:fleet-id", phrase: "the EC2 Fleet %s"},
	{key: "eks:eks-cluster-name", phrase: "the EKS cluster %s"},
	{key: "aws:backup:source-resource", phrase: "AWS Backup"},
	{key: "aws:dlm:lifecycle-policy-id", phrase: "the Data Lifecycle Manager policy %s"},
	{key: "aws:secretsmanager:owningService", phrase: "the AWS service %s"},
	// On a cluster or an instance, this tag asks GuardDuty to monitor it.
	{key: "GuardDutyManaged", value: "true", phrase: "GuardDuty", types: []string{"aws_security_group", "aws_vpc_endpoint"}},
	{key: "elbv2.k8s.aws/cluster", phrase: "the AWS Load Balancer Controller of the cluster %s"},
	{key: "ingress.k8s.aws/stack", phrase: "the AWS Load Balancer Controller, for the ingress %s"},
	{key: "service.k8s.aws/stack", phrase: "the AWS Load Balancer Controller, for the service %s"},
	{key: "CSIVolumeName", phrase: "the EBS CSI driver, for the volume %s"},
	{key: "CSIVolumeSnapshotName", phrase: "the EBS CSI driver, for the snapshot %s"},
	{key: "ebs.csi.aws.com/cluster", phrase: "the EBS CSI driver"},
	{key: "efs.csi.aws.com/cluster", phrase: "the EFS CSI driver"},
	{key: "node.k8s.amazonaws.com/instance_id", phrase: "the VPC CNI plugin of the node %s"},
	{key: "services.k8s.aws/controller-version", phrase: "AWS Controllers for Kubernetes"},
	{key: "crossplane-name", phrase: "the Crossplane resource %s"},
	{key: "sigs.k8s.io/cluster-api-provider-aws/cluster/", value: "owned", phrase: "Cluster API, for the cluster %s"},
	{key: "kops.k8s.io/instancegroup", phrase: "the kOps instance group %s"},
	{key: "kubernetes.io/service-name", phrase: "the Kubernetes service %s"},
	{key: "kubernetes.io/created-for/pv/name", phrase: "the Kubernetes volume %s"},
	{key: "kubernetes.io/cluster/", value: "owned", phrase: "the Kubernetes cluster %s", mayBeFromStack: true}, // eksctl sets it
}

// OtherManager returns a noun phrase for the tool or service that a resource's tags name as its manager, or "". A tag
// whose key the configuration sets itself is no evidence. It disregards stacks and the tools that work through them: see StackOf.
func OtherManager(typeName string, live, configured map[string]string) string {
	hasStack := hasStackTags(live)
	return firstManager(live, configured, func(m manager) bool {
		return (m.types == nil || slices.Contains(m.types, awstypes.Name(typeName))) && (!hasStack || !m.mayBeFromStack)
	})
}

func firstManager(live, configured map[string]string, counts func(manager) bool) string {
	keys := slices.Sorted(maps.Keys(live))
	for _, m := range managers {
		if !counts(m) {
			continue
		}
		for _, key := range keys {
			name, matches := live[key], key == m.key
			if strings.HasSuffix(m.key, "/") {
				name, matches = strings.CutPrefix(key, m.key)
			}
			if _, own := configured[key]; matches && !own && (m.value == "" || m.value == live[key]) {
				return strings.Replace(m.phrase, "%s", strconv.Quote(name), 1)
			}
		}
	}
	return ""
}

// The tags that CloudFormation puts on a resource. They stay when the stack retains the resource.
const (
	stackIDKey   = "aws:cloudformation:stack-id"
	stackNameKey = "aws:cloudformation:stack-name"
	logicalIDKey = "aws:cloudformation:logical-id"
)

// Stack is the CloudFormation stack that has created a resource.
type Stack struct {
	// ID is the stack's ARN, and LogicalID the name of the resource in the template. Either is "" without its tag.
	ID, LogicalID string
	// Phrase is a noun phrase for the stack, with the tool that works through it.
	Phrase string
}

// NamedStack returns a stack that is known in another way than by tags.
func NamedStack(id, name string) *Stack {
	return StackOf(map[string]string{stackIDKey: id, stackNameKey: name})
}

func hasStackTags(live map[string]string) bool { return live[stackIDKey]+live[stackNameKey] != "" }

// StackOf returns the stack that a resource's tags name, or nil. The instances of an Auto Scaling group have the tags of the
// group's stack, so OtherManager takes precedence.
func StackOf(live map[string]string) *Stack {
	if !hasStackTags(live) {
		return nil
	}
	phrase := "the CloudFormation stack " + strconv.Quote(cmp.Or(live[stackNameKey], live[stackIDKey]))
	if tool := firstManager(live, nil, func(m manager) bool { return m.mayBeFromStack }); tool != "" {
		phrase += " of " + tool
	}
	return &Stack{ID: live[stackIDKey], LogicalID: live[logicalIDKey], Phrase: phrase}
}
