package discovery

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	"github.com/aws/aws-sdk-go-v2/service/sns"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
)

// deletionCheck reports whether a resource is deleted. A "not found" error means deleted too.
type deletionCheck func(context.Context, *awsclient.Session, arn.ARN) (bool, error)

// deletionChecks has a check for each service and kind of ARN.
var deletionChecks = map[string]deletionCheck{
	"ec2:customer-gateway":       customerGatewayDeleted,
	"ec2:elastic-ip":             addressDeleted,
	"ec2:instance":               instanceDeleted,
	"ec2:internet-gateway":       gatewayDeleted,
	"ec2:natgateway":             natGatewayDeleted,
	"ec2:route-table":            routeTableDeleted,
	"ec2:security-group":         groupDeleted,
	"ec2:security-group-rule":    groupRuleDeleted,
	"ec2:subnet":                 subnetDeleted,
	"ec2:volume":                 volumeDeleted,
	"ec2:vpc":                    vpcDeleted,
	"ec2:vpc-endpoint":           endpointDeleted,
	"ec2:vpc-peering-connection": peeringDeleted,
	"ecs:cluster":                clusterDeleted,
	"ecs:service":                serviceDeleted,
	"ecs:task-definition":        taskDefinitionDeleted,
	"events:rule":                ruleDeleted,
	"kms:key":                    keyDeleted,
	"lambda:function":            functionDeleted,
	"logs:log-group":             logGroupDeleted,
	"route53:hostedzone":         zoneDeleted,
	"sns:":                       topicDeleted,
}

// Deleted returns the ARNs of listed resources that no longer exist or are being deleted; the tagging API shows them
// for hours. It asks the services, in the ARN's region. A resource that it cannot check counts as existing.
// With an error it still returns what the other checks found.
func Deleted(ctx context.Context, s *awsclient.Session, arns []string) (map[string]bool, error) {
	type outcome struct {
		deleted bool
		err     error
	}
	arns = withoutExistingLogGroups(ctx, s, arns)
	outcomes, err := inParallel(ctx, arns, func(ctx context.Context, name string) (outcome, error) {
		deleted, err := isDeleted(ctx, s, name)
		return outcome{deleted, err}, nil
	})
	out := map[string]bool{}
	for i, o := range outcomes {
		if o.deleted {
			out[arns[i]] = true //nolint:gosec // G602: there is one result for each ARN.
		}
		err = cmp.Or(err, o.err)
	}
	return out, err
}

// IsDead implements Source.
func (a *Account) IsDead(ctx context.Context, typeName, region, id string) (bool, error) {
	s, err := a.session(region)
	if err != nil {
		return false, err
	}
	service, resource, _ := strings.Cut(strings.Replace(awstypes.Of(typeName).ARNs[0].Format, "{id}", id, 1), ":")
	return isDeleted(ctx, s, arn.ARN{Partition: s.Partition, Service: service, Region: s.Region, Resource: resource}.String())
}

func isDeleted(ctx context.Context, s *awsclient.Session, name string) (bool, error) {
	a, _ := arn.Parse(name) // anything else has no check
	check := deletionChecks[a.Service+":"+imports.Kind(a.Resource)]
	if check == nil || a.AccountID != "" && s.Account != "" && a.AccountID != s.Account {
		return false, nil
	}
	deleted, err := check(ctx, s.In(a.Region), a)
	if err != nil && !notFound(err) {
		return false, fmt.Errorf("checking whether %s still exists: %w", name, err)
	}
	return deleted || notFound(err), nil
}

func keyDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	out, err := kmsAPI(s).DescribeKey(ctx, &kms.DescribeKeyInput{KeyId: aws.String(a.String())})
	return err == nil && out.KeyMetadata != nil && pendingDeletion(out.KeyMetadata.KeyState), err
}

func ruleDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	bus, name := path.Split(strings.TrimPrefix(a.Resource, "rule/"))
	in := &eventbridge.DescribeRuleInput{Name: &name, EventBusName: ifSet(strings.TrimSuffix(bus, "/"))}
	_, err := eventsAPI(s).DescribeRule(ctx, in)
	return false, err
}

func functionDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	_, err := lambdaAPI(s).GetFunction(ctx, &lambda.GetFunctionInput{FunctionName: aws.String(a.String())})
	return false, err
}

func logGroupName(a arn.ARN) string {
	return strings.TrimSuffix(strings.TrimPrefix(a.Resource, "log-group:"), ":*")
}

// withoutExistingLogGroups leaves out the log groups that batched reads find, so that only the rest need a call each.
func withoutExistingLogGroups(ctx context.Context, s *awsclient.Session, arns []string) (rest []string) {
	byRegion := map[string][]arn.ARN{}
	for _, name := range arns {
		if a, _ := arn.Parse(name); a.Service == "logs" && imports.Kind(a.Resource) == "log-group" {
			byRegion[a.Region] = append(byRegion[a.Region], a)
		} else {
			rest = append(rest, name)
		}
	}
	for region, all := range byRegion {
		for groups := range slices.Chunk(all, awslist.LogGroupsAtOnce) {
			var names []string
			for _, a := range groups {
				names = append(names, logGroupName(a))
			}
			var exists map[string]bool
			if len(names) > 1 {
				exists, _ = existingLogGroups(ctx, s.In(region), names) // the single checks report a failure
			}
			for _, a := range groups {
				if !exists[logGroupName(a)] {
					rest = append(rest, a.String())
				}
			}
		}
	}
	return rest
}

// logGroupDeleted needs only the first group: they are sorted by name, so an exact match comes first.
func logGroupDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	name := logGroupName(a)
	first, _, err := awsclient.First(awslist.LogGroups(ctx, s, &name))
	return err == nil && aws.ToString(first.LogGroupName) != name, err
}

func zoneDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	_, err := awsclient.Route53(s).GetHostedZone(ctx, &route53.GetHostedZoneInput{Id: aws.String(lastPart(a.Resource))})
	return false, err
}

func topicDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	_, err := snsAPI(s).GetTopicAttributes(ctx, &sns.GetTopicAttributesInput{TopicArn: aws.String(a.String())})
	return false, err
}
