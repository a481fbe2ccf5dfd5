package discovery

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/ecs"
	ecstypes "github.com/aws/aws-sdk-go-v2/service/ecs/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

func ecsServices(ctx context.Context, q *query) error {
	cluster, name := cmp.Or(lastPart(q.value("cluster")), "default"), q.value("name")
	active, err := serviceActive(ctx, q.session, cluster, name)
	if active {
		q.add(cluster + "/" + name)
	}
	return err
}

// serviceActive reports whether a service exists. ECS shows a deleted one as DRAINING and then as INACTIVE.
func serviceActive(ctx context.Context, s *awsclient.Session, cluster, name string) (bool, error) {
	out, err := ecsAPI(s).DescribeServices(ctx, &ecs.DescribeServicesInput{Cluster: &cluster, Services: []string{name}})
	if err != nil {
		return false, err
	}
	active := func(s ecstypes.Service) bool { return aws.ToString(s.Status) == "ACTIVE" }
	return slices.ContainsFunc(out.Services, active), ecsFailure(out.Failures)
}

// ecsFailure returns the first failure in a response that does not mean absence.
func ecsFailure(failures []ecstypes.Failure) error {
	for _, f := range failures {
		if reason := aws.ToString(f.Reason); reason != "MISSING" {
			return fmt.Errorf("ECS cannot describe %s: %s", aws.ToString(f.Arn), reason)
		}
	}
	return nil
}

func serviceDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	cluster, name, ok := strings.Cut(strings.TrimPrefix(a.Resource, "service/"), "/")
	if !ok { // a short ARN does not name the cluster to ask
		return false, nil
	}
	active, err := serviceActive(ctx, s, cluster, name)
	return !active, err
}

func clusterDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	out, err := ecsAPI(s).DescribeClusters(ctx, &ecs.DescribeClustersInput{Clusters: []string{a.String()}})
	if err != nil {
		return false, err
	}
	return len(out.Clusters) == 0 || aws.ToString(out.Clusters[0].Status) == "INACTIVE", ecsFailure(out.Failures)
}

func taskDefinitionDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	out, err := ecsAPI(s).DescribeTaskDefinition(ctx, &ecs.DescribeTaskDefinitionInput{TaskDefinition: aws.String(a.String())})
	if awsclient.HasCode(err, "ClientException") && strings.Contains(awsclient.Message(err), "Unable to describe task definition") {
		return true, nil
	}
	return err == nil && out.TaskDefinition != nil && out.TaskDefinition.Status != ecstypes.TaskDefinitionStatusActive, err
}
