package discovery

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/backup"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	logstypes "github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs/types"
	"github.com/aws/aws-sdk-go-v2/service/ecs"
	ecstypes "github.com/aws/aws-sdk-go-v2/service/ecs/types"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/secretsmanager"
	"github.com/aws/aws-sdk-go-v2/service/sns"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// This file lists the resources of IAM and of regional services other than EC2.

func allRoles(ctx context.Context, l *listing) error {
	return awsclient.Each(awslist.Roles(ctx, l.session), func(r iamtypes.Role) {
		if !marksOfAWS["aws_iam_role"].pattern.MatchString(aws.ToString(r.Arn)) {
			l.add(r.RoleName, attributes{"arn": r.Arn, "name": r.RoleName, "path": r.Path, "description": r.Description})
		}
	})
}

func allInstanceProfiles(ctx context.Context, l *listing) error {
	p := iam.NewListInstanceProfilesPaginator(awsclient.IAM(l.session), &iam.ListInstanceProfilesInput{MaxItems: aws.Int32(awslist.IAMPage)})
	return eachPage(ctx, p, func(page *iam.ListInstanceProfilesOutput) {
		for _, profile := range page.InstanceProfiles {
			values := attributes{"arn": profile.Arn, "name": profile.InstanceProfileName, "path": profile.Path}
			if len(profile.Roles) > 0 {
				values["role"] = profile.Roles[0].RoleName
			}
			l.add(profile.InstanceProfileName, values)
		}
	})
}

func allPolicies(ctx context.Context, l *listing) error {
	arns, err := policies.arns(ctx, l.account, l.session)
	for _, name := range arns {
		_, rest, _ := strings.Cut(name, "/")
		l.add(nil, attributes{"arn": &name, "path": new("/" + strings.TrimSuffix(rest, lastPart(name)))})
	}
	return err
}

func allServiceLinkedRoles(ctx context.Context, l *listing) error {
	arns, err := roles.arns(ctx, l.account, l.session)
	for _, name := range arns {
		if _, rest, ok := strings.Cut(name, ":role/aws-service-role/"); ok {
			service, role, _ := strings.Cut(rest, "/")
			values := attributes{"arn": &name, "aws_service_name": &service}
			if service != "application-autoscaling.amazonaws.com" && !strings.HasSuffix(service, ".application-autoscaling.amazonaws.com") {
				_, suffix, _ := strings.Cut(role, "_") // the names of Application Auto Scaling have an underscore of their own
				values["custom_suffix"] = &suffix
			}
			l.add(&name, values)
		}
	}
	return err
}

func (k keyKind) all(ctx context.Context, l *listing) error {
	keys, err := l.account.keys(ctx, l.session)
	for _, key := range keys {
		if key.hidden {
			l.items = append(l.items, Item{Omitted: true, Denied: true})
		} else if key.tags != nil && key.kind == k {
			values := attributes{"arn": &key.arn, "id": &key.id, "key_id": &key.id, "description": &key.description}
			l.add(&key.id, values).Tags = key.tags
		}
	}
	return err
}

func allBuckets(ctx context.Context, l *listing) error {
	names, err := l.account.buckets(ctx, l.session)
	for _, name := range names {
		l.add(&name, attributes{"bucket": &name})
	}
	return err
}

func allLogGroups(ctx context.Context, l *listing) error {
	prefix := ifSet(cmp.Or(l.scope["name"], l.scope["name_prefix"]))
	return awsclient.Each(awslist.LogGroups(ctx, l.session, prefix), func(g logstypes.LogGroup) {
		l.add(g.LogGroupName, attributes{"name": g.LogGroupName, "retention_in_days": text(new(aws.ToInt32(g.RetentionInDays)))})
	})
}

func allTopics(ctx context.Context, l *listing) error {
	return eachPage(ctx, sns.NewListTopicsPaginator(snsAPI(l.session), &sns.ListTopicsInput{}), func(page *sns.ListTopicsOutput) {
		for _, topic := range page.Topics {
			l.add(topic.TopicArn, attributes{"arn": topic.TopicArn})
		}
	})
}

func allScalingGroups(ctx context.Context, l *listing) error {
	groups, err := l.account.scalingGroups(ctx, l.session)
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		l.add(nil, attributes{"arn": &name})
	}
	return err
}

// latestRevisions is how many revisions of a task definition are candidates. Deployments can leave thousands active.
const latestRevisions = 10

func allTaskDefinitions(ctx context.Context, l *listing) error {
	wanted, revisions := l.scope["family"], map[string]int{}
	in := &ecs.ListTaskDefinitionsInput{
		FamilyPrefix: ifSet(wanted), Status: ecstypes.TaskDefinitionStatusActive, Sort: ecstypes.SortOrderDesc,
	}
	count := bounded.Counter(ctx)
	for p := ecs.NewListTaskDefinitionsPaginator(ecsAPI(l.session), in); p.HasMorePages() && revisions[wanted] <= latestRevisions; {
		if err := count(); err != nil {
			return err
		}
		page, err := p.NextPage(ctx)
		if err != nil {
			return err
		}
		for _, name := range page.TaskDefinitionArns {
			family, revision, _ := strings.Cut(lastPart(name), ":")
			if wanted == "" || family == wanted {
				revisions[family]++
				item := l.add(&name, attributes{"arn": &name, "family": &family, "revision": &revision})
				item.Omitted, item.OnlyByName = revisions[family] > latestRevisions, revisions[family] > 1
			}
		}
	}
	return nil
}

func allEventRules(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &eventbridge.ListRulesInput{EventBusName: ifSet(l.scope["event_bus_name"]), NextToken: token}
		page, err := eventsAPI(l.session).ListRules(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, rule := range page.Rules {
			if aws.ToString(rule.ManagedBy) == "" {
				l.add(nil, attributes{
					"arn": rule.Arn, "name": rule.Name, "description": rule.Description, "schedule_expression": rule.ScheduleExpression,
				})
			}
		}
		return page.NextToken, nil
	})
}

func allFunctions(ctx context.Context, l *listing) error {
	p := lambda.NewListFunctionsPaginator(lambdaAPI(l.session), &lambda.ListFunctionsInput{})
	return eachPage(ctx, p, func(page *lambda.ListFunctionsOutput) {
		for _, f := range page.Functions {
			l.add(f.FunctionName, attributes{
				"arn": f.FunctionArn, "function_name": f.FunctionName, "role": f.Role, "description": f.Description, "handler": f.Handler,
				"runtime": text(&f.Runtime), "memory_size": text(f.MemorySize), "timeout": text(f.Timeout),
			})
		}
	})
}

func allEventSourceMappings(ctx context.Context, l *listing) error {
	in := &lambda.ListEventSourceMappingsInput{FunctionName: ifSet(l.scope["function_name"])}
	p := lambda.NewListEventSourceMappingsPaginator(lambdaAPI(l.session), in)
	return eachPage(ctx, p, func(page *lambda.ListEventSourceMappingsOutput) {
		for _, m := range page.EventSourceMappings {
			l.add(m.UUID, attributes{"id": m.UUID, "event_source_arn": m.EventSourceArn, "function_arn": m.FunctionArn})
		}
	})
}

func allBackupPlans(ctx context.Context, l *listing) error {
	p := backup.NewListBackupPlansPaginator(backupAPI(l.session), &backup.ListBackupPlansInput{})
	return eachPage(ctx, p, func(page *backup.ListBackupPlansOutput) {
		for _, plan := range page.BackupPlansList {
			if !strings.HasPrefix(aws.ToString(plan.BackupPlanName), "aws/") {
				l.add(plan.BackupPlanId, attributes{"id": plan.BackupPlanId, "name": plan.BackupPlanName})
			}
		}
	})
}

func allSecrets(ctx context.Context, l *listing) error {
	if name := l.scope["name"]; name != "" {
		out, err := secretsAPI(l.session).DescribeSecret(ctx, &secretsmanager.DescribeSecretInput{SecretId: &name})
		if err == nil && out.DeletedDate == nil && aws.ToString(out.Name) == name {
			l.add(out.ARN, attributes{"arn": out.ARN, "name": out.Name})
		} else if !notFound(err) {
			return err
		}
		return nil
	}
	l.items = append(l.items, Item{Omitted: true, OnlyByName: true}) // ListSecrets may lack the changes of the last five minutes
	p := secretsmanager.NewListSecretsPaginator(secretsAPI(l.session), &secretsmanager.ListSecretsInput{
		MaxResults: aws.Int32(100), IncludePlannedDeletion: aws.Bool(true),
	})
	return eachPage(ctx, p, func(page *secretsmanager.ListSecretsOutput) {
		for _, s := range page.SecretList {
			if aws.ToString(s.OwningService) == "" {
				item := l.add(s.ARN, attributes{"arn": s.ARN, "name": s.Name, "description": s.Description})
				item.Tags, item.IsDeleted = awsclient.TagMap(s.Tags), s.DeletedDate != nil
			}
		}
	})
}

func allDeliveries(ctx context.Context, l *listing) error {
	p := cloudwatchlogs.NewDescribeDeliveriesPaginator(awsclient.Logs(l.session), &cloudwatchlogs.DescribeDeliveriesInput{})
	return eachPage(ctx, p, func(page *cloudwatchlogs.DescribeDeliveriesOutput) {
		for _, d := range page.Deliveries {
			l.add(d.Id, attributes{"id": d.Id, "delivery_source_name": d.DeliverySourceName, "delivery_destination_arn": d.DeliveryDestinationArn})
		}
	})
}

func allCodeSigningConfigs(ctx context.Context, l *listing) error {
	p := lambda.NewListCodeSigningConfigsPaginator(lambdaAPI(l.session), &lambda.ListCodeSigningConfigsInput{})
	return eachPage(ctx, p, func(page *lambda.ListCodeSigningConfigsOutput) {
		for _, c := range page.CodeSigningConfigs {
			l.add(c.CodeSigningConfigArn, attributes{"arn": c.CodeSigningConfigArn, "description": c.Description})
		}
	})
}
