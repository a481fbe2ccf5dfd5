package discovery

import (
	"cmp"
	"context"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatch"
	"github.com/aws/aws-sdk-go-v2/service/ecs"
	"github.com/aws/aws-sdk-go-v2/service/elasticloadbalancingv2"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/scheduler"
	"github.com/aws/aws-sdk-go-v2/service/sfn"
	"github.com/aws/aws-sdk-go-v2/service/ssm"
	ssmtypes "github.com/aws/aws-sdk-go-v2/service/ssm/types"
)

// This file lists what runs, balances and monitors an application.

var (
	cloudwatchAPI = client("cloudwatch", cloudwatch.NewFromConfig)
	schedulerAPI  = client("scheduler", scheduler.NewFromConfig)
	statesAPI     = client("sfn", sfn.NewFromConfig)
)

func allAlarms(ctx context.Context, l *listing) error {
	p := cloudwatch.NewDescribeAlarmsPaginator(cloudwatchAPI(l.session), &cloudwatch.DescribeAlarmsInput{MaxRecords: aws.Int32(100)})
	return eachPage(ctx, p, func(page *cloudwatch.DescribeAlarmsOutput) {
		for _, a := range page.MetricAlarms {
			l.add(a.AlarmName, attributes{
				"arn": a.AlarmArn, "alarm_name": a.AlarmName, "alarm_description": a.AlarmDescription, "namespace": a.Namespace,
				"metric_name": a.MetricName, "statistic": text(&a.Statistic), "comparison_operator": text(&a.ComparisonOperator),
				"threshold": text(a.Threshold), "period": text(a.Period), "evaluation_periods": text(a.EvaluationPeriods),
			}).addTo("alarm_actions", a.AlarmActions...)
		}
	})
}

func allDashboards(ctx context.Context, l *listing) error {
	p := cloudwatch.NewListDashboardsPaginator(cloudwatchAPI(l.session), &cloudwatch.ListDashboardsInput{})
	return eachPage(ctx, p, func(page *cloudwatch.ListDashboardsOutput) {
		for _, d := range page.DashboardEntries {
			l.add(d.DashboardName, attributes{"dashboard_name": d.DashboardName})
		}
	})
}

func allStateMachines(ctx context.Context, l *listing) error {
	p := sfn.NewListStateMachinesPaginator(statesAPI(l.session), &sfn.ListStateMachinesInput{})
	return eachPage(ctx, p, func(page *sfn.ListStateMachinesOutput) {
		for _, m := range page.StateMachines {
			l.add(m.StateMachineArn, attributes{"arn": m.StateMachineArn, "name": m.Name, "type": text(&m.Type)})
		}
	})
}

func allDocuments(ctx context.Context, l *listing) error {
	in := &ssm.ListDocumentsInput{Filters: []ssmtypes.DocumentKeyValuesFilter{{Key: new("Owner"), Values: []string{"Self"}}}}
	return eachPage(ctx, ssm.NewListDocumentsPaginator(ssmAPI(l.session), in), func(page *ssm.ListDocumentsOutput) {
		for _, d := range page.DocumentIdentifiers {
			l.add(d.Name, attributes{"name": d.Name, "document_type": text(&d.DocumentType)})
		}
	})
}

// allLayers lists the latest version of each layer. A search by the configured name finds the earlier ones.
func allLayers(ctx context.Context, l *listing) error {
	return eachPage(ctx, lambda.NewListLayersPaginator(lambdaAPI(l.session), &lambda.ListLayersInput{}), func(page *lambda.ListLayersOutput) {
		for _, layer := range page.Layers {
			if v := layer.LatestMatchingVersion; v != nil {
				l.add(v.LayerVersionArn, attributes{"arn": v.LayerVersionArn, "layer_name": layer.LayerName, "description": v.Description})
			}
		}
	})
}

func allSchedules(ctx context.Context, l *listing) error {
	p := scheduler.NewListSchedulesPaginator(schedulerAPI(l.session), &scheduler.ListSchedulesInput{GroupName: ifSet(l.scope["group_name"])})
	return eachPage(ctx, p, func(page *scheduler.ListSchedulesOutput) {
		for _, s := range page.Schedules {
			l.add(joined("/", s.GroupName, s.Name), attributes{"arn": s.Arn, "name": s.Name, "group_name": s.GroupName})
		}
	})
}

func allServices(ctx context.Context, l *listing) error {
	cluster := cmp.Or(lastPart(l.scope["cluster"]), "default")
	p := ecs.NewListServicesPaginator(ecsAPI(l.session), &ecs.ListServicesInput{Cluster: &cluster, MaxResults: aws.Int32(100)})
	return eachPage(ctx, p, func(page *ecs.ListServicesOutput) {
		for _, service := range page.ServiceArns {
			name := lastPart(service)
			l.add(joined("/", &cluster, &name), attributes{"arn": &service, "name": &name})
		}
	})
}

func allLoadBalancers(ctx context.Context, l *listing) error {
	p := elasticloadbalancingv2.NewDescribeLoadBalancersPaginator(balancingAPI(l.session), &elasticloadbalancingv2.DescribeLoadBalancersInput{})
	return eachPage(ctx, p, func(page *elasticloadbalancingv2.DescribeLoadBalancersOutput) {
		for _, b := range page.LoadBalancers {
			item := l.add(b.LoadBalancerArn, attributes{
				"arn": b.LoadBalancerArn, "name": b.LoadBalancerName, "dns_name": b.DNSName, "vpc_id": b.VpcId, "load_balancer_type": text(&b.Type),
			})
			item.addTo("security_groups", b.SecurityGroups...)
			for _, zone := range b.AvailabilityZones {
				item.addTo("subnets", aws.ToString(zone.SubnetId))
			}
		}
	})
}

func allTargetGroups(ctx context.Context, l *listing) error {
	p := elasticloadbalancingv2.NewDescribeTargetGroupsPaginator(balancingAPI(l.session), &elasticloadbalancingv2.DescribeTargetGroupsInput{})
	return eachPage(ctx, p, func(page *elasticloadbalancingv2.DescribeTargetGroupsOutput) {
		for _, g := range page.TargetGroups {
			l.add(g.TargetGroupArn, attributes{
				"arn": g.TargetGroupArn, "name": g.TargetGroupName, "vpc_id": g.VpcId, "port": text(g.Port), "protocol": text(&g.Protocol),
				"target_type": text(&g.TargetType),
			})
		}
	})
}

func allListeners(ctx context.Context, l *listing) error {
	in := &elasticloadbalancingv2.DescribeListenersInput{LoadBalancerArn: new(l.scope["load_balancer_arn"])}
	p := elasticloadbalancingv2.NewDescribeListenersPaginator(balancingAPI(l.session), in)
	return eachPage(ctx, p, func(page *elasticloadbalancingv2.DescribeListenersOutput) {
		for _, one := range page.Listeners {
			l.add(one.ListenerArn, attributes{
				"arn": one.ListenerArn, "load_balancer_arn": one.LoadBalancerArn, "port": text(one.Port), "protocol": text(&one.Protocol),
			})
		}
	})
}
