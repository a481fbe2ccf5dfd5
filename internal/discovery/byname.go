package discovery

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

func hostedZones(ctx context.Context, q *query) error {
	return eachZoneNamed(ctx, q.session, q.value("name"), func(zone r53types.HostedZone) { q.add(lastPart(aws.ToString(zone.Id))) })
}

// eachZoneNamed visits the public and private zones of a name. Route 53 lists all zones in order, starting at the name.
func eachZoneNamed(ctx context.Context, s *awsclient.Session, name string, visit func(r53types.HostedZone)) error {
	name = zoneName(name)
	in := &route53.ListHostedZonesByNameInput{DNSName: &name}
	for {
		page, err := awsclient.Route53(s).ListHostedZonesByName(ctx, in)
		if err != nil {
			return err
		}
		for _, zone := range page.HostedZones {
			if zoneName(aws.ToString(zone.Name)) == name {
				visit(zone)
			}
		}
		if !page.IsTruncated || zoneName(aws.ToString(page.NextDNSName)) != name {
			return nil
		}
		in.HostedZoneId = page.NextHostedZoneId
	}
}

var escapedInZones = regexp.MustCompile(`[^a-z0-9_.\\-]`)

// zoneName writes a name as Route 53 does: in lower case, with octal escapes and a final dot.
func zoneName(name string) string {
	name = strings.ToLower(strings.TrimSuffix(name, ".")) + "."
	return escapedInZones.ReplaceAllStringFunc(name, func(c string) string { return fmt.Sprintf(`\%03o`, c[0]) })
}

func queryDefinitions(ctx context.Context, q *query) error {
	s, name := q.session, q.value("name")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &cloudwatchlogs.DescribeQueryDefinitionsInput{QueryDefinitionNamePrefix: &name, NextToken: token}
		page, err := awsclient.Logs(s).DescribeQueryDefinitions(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, definition := range page.QueryDefinitions {
			if aws.ToString(definition.Name) == name {
				id := "query-definition:" + aws.ToString(definition.QueryDefinitionId)
				q.add(arn.ARN{Partition: s.Partition, Service: "logs", Region: s.Region, AccountID: s.Account, Resource: id}.String())
			}
		}
		return page.NextToken, nil
	})
}

// schedule returns the one id that a schedule can have. A plan leaves the default group unknown.
func schedule(_ context.Context, q *query) error {
	if q.value("name") == "" {
		return ErrUnsupported
	}
	q.add(cmp.Or(q.value("group_name"), "default") + "/" + q.value("name"))
	return nil
}

// accountSetting returns the one id that a setting of an account can have. A plan leaves the default account unknown.
func accountSetting(_ context.Context, q *query) error {
	id := cmp.Or(q.value("account_id"), q.session.Account)
	if id == "" {
		return ErrUnsupported
	}
	q.add(id)
	return nil
}

// standardsSubscription makes no call: a subscription's ARN ends with the name and version of its standard.
func standardsSubscription(_ context.Context, q *query) error {
	_, standard, _ := strings.Cut(q.value("standards_arn"), "/")
	s := q.session
	q.add("arn:" + s.Partition + ":securityhub:" + s.Region + ":" + s.Account + ":subscription/" + standard)
	return nil
}
