package discovery

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	kmstypes "github.com/aws/aws-sdk-go-v2/service/kms/types"
	"github.com/aws/aws-sdk-go-v2/service/route53"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// This file has the evidence that someone else manages a resource.

// mark is an attribute whose value shows that a resource is AWS's own.
type mark struct {
	attribute string
	pattern   *regexp.Regexp
}

func marked(attribute, pattern string) mark { return mark{attribute, regexp.MustCompile(pattern)} }

var (
	namedDefault  = marked("name", `^default$`)
	defaultFamily = marked("name", `^default[.:]`)
	managedPolicy = marked("name", `^Managed-`)
)

var marksOfAWS = map[string]mark{
	"aws_athena_data_catalog":                marked("name", `^AwsDataCatalog$`),
	"aws_backup_vault":                       marked("name", `^aws/`),
	"aws_cloudfront_cache_policy":            managedPolicy,
	"aws_cloudfront_origin_request_policy":   managedPolicy,
	"aws_cloudfront_response_headers_policy": managedPolicy,
	"aws_cloudwatch_event_bus":               namedDefault,
	"aws_cloudwatch_metric_alarm":            marked("alarm_description", `^DO NOT EDIT OR DELETE\. For TargetTrackingScaling`),
	"aws_db_option_group":                    defaultFamily,
	"aws_db_parameter_group":                 defaultFamily,
	"aws_db_subnet_group":                    namedDefault,
	"aws_docdb_cluster_parameter_group":      defaultFamily,
	"aws_ec2_managed_prefix_list":            marked("owner_id", `^AWS$`),
	"aws_ecs_capacity_provider":              marked("name", `^FARGATE(_SPOT)?$`),
	"aws_elasticache_parameter_group":        defaultFamily,
	"aws_elasticache_subnet_group":           namedDefault,
	"aws_iam_role":                           marked("arn", `:role/aws-(service-role|reserved)/`),
	"aws_kms_alias":                          marked("name", `^alias/aws/`),
	"aws_lb_listener_rule":                   marked("priority", `^99999$`), // how hashicorp/aws shows the default rule
	"aws_memorydb_acl":                       marked("name", `^open-access$`),
	"aws_memorydb_parameter_group":           defaultFamily,
	"aws_neptune_cluster_parameter_group":    defaultFamily,
	"aws_neptune_parameter_group":            defaultFamily,
	"aws_rds_cluster_parameter_group":        defaultFamily,
	"aws_redshift_parameter_group":           defaultFamily,
	"aws_route53_resolver_rule":              marked("id", `^rslvr-autodefined-`),
	"aws_scheduler_schedule_group":           namedDefault,
	"aws_secretsmanager_secret":              marked("name", `!`), // only an owning service can use this character
	"aws_security_group":                     namedDefault,
	"aws_ssm_document":                       marked("owner", `^Amazon$`),
	"aws_ssm_parameter":                      marked("name", `^/aws/`),
}

// IsManagedByAWS reports whether a resource is AWS's own, so that it must not be imported as the query's type even if
// another resource refers to it. A default VPC or a main route table is not: a user may have made or adopted it.
func (r *Resolver) IsManagedByAWS(ctx context.Context, q Query, f *Resource) (bool, error) {
	typeName := awstypes.Name(q.Type)
	if a, err := arn.Parse(f.ARN); err == nil && a.AccountID == "aws" {
		return true, nil
	}
	if m, ok := marksOfAWS[typeName]; ok {
		value, _ := f.State.IDPart(m.attribute)
		return m.pattern.MatchString(value), nil
	}
	if managedChecks[typeName] == nil {
		return false, nil
	}
	return remember(ctx, r, q, "managed "+f.ID(), func() (bool, error) {
		return r.Source.IsManagedByAWS(ctx, typeName, q.Region, f.ID())
	})
}

// managedChecks ask the service, for the types whose attributes do not tell.
var managedChecks = map[string]func(ctx context.Context, s *awsclient.Session, id string) (bool, error){
	"aws_cloudwatch_event_rule": func(ctx context.Context, s *awsclient.Session, id string) (bool, error) {
		name := lastPart(id)
		bus := strings.TrimSuffix(strings.TrimSuffix(id, name), "/")
		out, err := eventsAPI(s).DescribeRule(ctx, &eventbridge.DescribeRuleInput{Name: &name, EventBusName: ifSet(bus)})
		return err == nil && aws.ToString(out.ManagedBy) != "", err
	},
	"aws_eip": func(ctx context.Context, s *awsclient.Session, id string) (bool, error) {
		out, err := awsclient.EC2(s).DescribeAddresses(ctx, &ec2.DescribeAddressesInput{Filters: where("allocation-id", id)})
		return err == nil && len(out.Addresses) > 0 && out.Addresses[0].ServiceManaged != "", err
	},
	"aws_kms_key": func(ctx context.Context, s *awsclient.Session, id string) (bool, error) {
		out, err := kmsAPI(s).DescribeKey(ctx, &kms.DescribeKeyInput{KeyId: &id})
		return err == nil && out.KeyMetadata != nil && out.KeyMetadata.KeyManager == kmstypes.KeyManagerTypeAws, err
	},
	"aws_network_acl": func(ctx context.Context, s *awsclient.Session, id string) (bool, error) {
		out, err := awsclient.EC2(s).DescribeNetworkAcls(ctx, &ec2.DescribeNetworkAclsInput{NetworkAclIds: []string{id}})
		return err == nil && len(out.NetworkAcls) > 0 && aws.ToBool(out.NetworkAcls[0].IsDefault), err
	},
	"aws_network_interface": func(ctx context.Context, s *awsclient.Session, id string) (bool, error) {
		in := &ec2.DescribeNetworkInterfacesInput{NetworkInterfaceIds: []string{id}}
		out, err := awsclient.EC2(s).DescribeNetworkInterfaces(ctx, in)
		return err == nil && slices.ContainsFunc(out.NetworkInterfaces, isServiceInterface), err
	},
	"aws_route53_zone": func(ctx context.Context, s *awsclient.Session, id string) (bool, error) {
		out, err := awsclient.Route53(s).GetHostedZone(ctx, &route53.GetHostedZoneInput{Id: &id})
		return err == nil && out.HostedZone != nil && out.HostedZone.LinkedService != nil, err
	},
}

// IsManagedByAWS implements Source.
func (a *Account) IsManagedByAWS(ctx context.Context, typeName, region, id string) (bool, error) {
	s, err := a.session(region)
	check := managedChecks[awstypes.Name(typeName)]
	if err != nil || check == nil {
		return false, err
	}
	managed, err := check(ctx, s, id)
	if err != nil {
		return false, fmt.Errorf("asking whether AWS manages %s: %w", id, err)
	}
	return managed, nil
}

// AllTags returns the tags of each resource, including those that hashicorp/aws hides: the ones that begin with "aws:",
// and ignored ones. It reads them in batches. Where AWS has no such call, it returns the tags of the resource's state.
func (r *Resolver) AllTags(ctx context.Context, typeName, region string, all []*Resource) ([]map[string]string, error) {
	home, err := r.Source.Home(region)
	if err != nil {
		return nil, err
	}
	names := make([]string, len(all))
	for i, f := range all {
		names[i] = r.nameForTags(typeName, home, f)
	}
	var hidden tagsByName
	if asked := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == "" }); len(asked) > 0 {
		if hidden, err = r.Source.ReadTags(ctx, typeName, region, asked); err != nil {
			return nil, err
		}
	}
	out := make([]map[string]string, len(all))
	for i, f := range all {
		out[i] = map[string]string{}
		maps.Copy(out[i], hidden[names[i]])
		maps.Copy(out[i], TagsOf(f.State)) // the tagging API may lag behind the read
	}
	return out, nil
}

// nameForTags returns the EC2 ID or the ARN by which a batch call returns a resource's tags, or "" if none does.
func (r *Resolver) nameForTags(typeName string, home arn.ARN, f *Resource) string {
	row := r.Describe(typeName)
	switch {
	case r.Provider != nil && !r.Provider.Schemas.Taggable(typeName), row.NoARN, row.S3Object, strings.HasPrefix(row.Name, "aws_iam_"):
		return ""
	case row.Name == "aws_elastic_beanstalk_environment": // its hidden tags name itself as the manager
		return ""
	case imports.OfEC2(typeName):
		return cmp.Or(f.State.GetString(row.TagID), lastPart(f.ID()))
	}
	if a := row.ARNForTags(home, f.State.GetString); a.Service != "" {
		return a.String()
	}
	if name := cmp.Or(f.ARN, f.ID()); arn.IsARN(name) {
		return strings.TrimSuffix(name, ":*")
	}
	return ""
}

// ReadTags implements Source.
func (a *Account) ReadTags(ctx context.Context, typeName, region string, names []string) (map[string]map[string]string, error) {
	s, err := a.taggingSession(typeName, region)
	switch {
	case err != nil:
		return nil, err
	case imports.OfEC2(typeName):
		return tagging.EC2Tags(ctx, s, names)
	case awstypes.Of(typeName).Listing == awstypes.ListAutoScaling:
		return a.scalingGroups(ctx, s)
	}
	return tagging.Listed(ctx, s, names)
}

func (a *Account) scalingGroups(ctx context.Context, s *awsclient.Session) (tagsByName, error) {
	return once(ctx, a, s.Region, "all Auto Scaling groups", func() (tagsByName, error) { return tagging.ScalingGroups(ctx, s) })
}

// taggingSession returns the session of the region whose tagging API lists a type.
func (a *Account) taggingSession(typeName, region string) (*awsclient.Session, error) {
	s, err := a.session(region)
	if err != nil {
		return nil, err
	}
	return s.In(cmp.Or(tagging.HomeRegionOfType(s.Partition, awstypes.Name(typeName)), s.Region)), nil
}
